package chart

import (
	"crypto/rand"
	"fmt"
	"net"
	"strings"
	"testing"

	"juno/internal/test/testcluster"
	"juno/internal/test/testenv"
)

// startControlPlane starts etcd, an API server and the controllers on loopback. There is no
// kubelet, so pods are admitted and never run.
func (w *workstation) startControlPlane() {
	testenv.Need(w, "helm", "kubectl", "etcd", "kube-apiserver", "kube-controller-manager")
	clients, peers := "http://"+testcluster.Address(w, 1), "http://"+testcluster.Address(w, 1)
	api := testcluster.Address(w, 1)
	host, port, err := net.SplitHostPort(api)
	w.must(err)
	token := rand.Text()
	w.writeCertificate()
	w.write("users.csv", token+",admin,1,system:masters\n")
	w.write("kubeconfig", fmt.Sprintf(`apiVersion: v1
kind: Config
clusters: [{ name: test, cluster: { server: "https://%s", certificate-authority: tls.crt } }]
users: [{ name: test, user: { token: %q } }]
contexts: [{ name: test, context: { cluster: test, user: test } }]
current-context: test`, api, token))
	serve := func(words ...string) {
		w.start(w.command("exec "+strings.Join(words, " ")), words[0]+".log")
	}
	serve("etcd", "--listen-client-urls", clients, "--advertise-client-urls", clients,
		"--listen-peer-urls", peers, "--initial-advertise-peer-urls", peers,
		"--initial-cluster", "default="+peers)
	serve("kube-apiserver", "--etcd-servers", clients, "--bind-address", host,
		"--advertise-address", host, "--secure-port", port, "--endpoint-reconciler-type=none",
		"--tls-cert-file=tls.crt --tls-private-key-file=tls.key --token-auth-file=users.csv",
		"--service-account-key-file=tls.crt --service-account-signing-key-file=tls.key",
		"--service-account-issuer=https://"+api, "--service-cluster-ip-range=10.0.0.0/24",
		"--authorization-mode=RBAC")
	w.awaitOutput("readyz check passed", "kubectl get --raw '/readyz?verbose'")
	serve("kube-controller-manager", "--kubeconfig=kubeconfig --secure-port=0 --leader-elect=false",
		"--controllers=statefulset,deployment,replicaset,resourcequota,serviceaccount,disruption")
}

func (w *workstation) awaitOutput(want, script string) {
	w.Helper()
	w.until(want, func() string { return w.sh(script + " || true") })
}

// enterNamespace creates a namespace that admits only restricted pods.
func (w *workstation) enterNamespace(name string) {
	w.sh("name=" + name + `
		kubectl create namespace $name
		kubectl label namespace $name pod-security.kubernetes.io/enforce=restricted
		kubectl config set-context --current --namespace $name`)
	w.awaitOutput("serviceaccount/default", "kubectl get serviceaccounts -o name")
}

// setQuota requires resources of every container, and gives none by default.
func (w *workstation) setQuota() {
	w.sh("kubectl create quota all --hard=requests.cpu=5,requests.memory=10Gi,limits.memory=28Gi")
	w.awaitOutput("limits.memory", "kubectl get quota all -o jsonpath='{.status.used}'")
}

// awaitPods waits for the names of the pods' init containers; the gateways come first.
func (w *workstation) awaitPods(names string) {
	w.Helper()
	w.awaitOutput("<"+names+">",
		"kubectl get pods -o jsonpath='<{.items[*].spec.initContainers[*].name}>'")
}

// markReady does for the pod of a node what a kubelet would.
func (w *workstation) markReady(number int) {
	w.sh("kubectl patch pod " + nodePod(number) + " --subresource=status -p " +
		`'{"status":{"phase":"Running","conditions":[{"type":"Ready","status":"True"}]}}'`)
}

func TestAPIServer(t *testing.T) {
	w := newWorkstation(t, *withKubernetes)
	w.startControlPlane()

	w.enterNamespace("defaults")
	w.setQuota()
	w.sh("helm install town " + chartPath + " --set plaintext=true")
	w.awaitPods("unpack volume volume volume volume")

	w.enterNamespace("settings")
	w.setQuota()
	w.sh("kubectl create serviceaccount archive; kubectl create priorityclass ledger --value=1")
	w.sh("helm install town " + chartPath + " " + w.allValues())
	w.awaitPods("unpack first unpack first" + strings.Repeat(" volume first", len(allNodes)))

	w.enterNamespace("upgrade")
	w.sh("helm install town " + releasedPath)
	w.awaitPods("unpack unpack unpack unpack unpack")
	const listClaims = "kubectl get pvc -o jsonpath='<{.items[*].metadata.uid}>'"
	claims := w.sh(listClaims)
	w.sh("helm upgrade town " + chartPath + " --reuse-values --set plaintext=true")
	w.setQuota()
	w.sh("helm upgrade town " + chartPath + " -f values.yaml")
	w.replaceNodes()
	w.contains(w.sh(listClaims), claims)
}

// replaceNodes runs the manual's loop, which must not begin while a node is not ready.
func (w *workstation) replaceNodes() {
	const list = "kubectl get pods -l juno/part=node " +
		"-o jsonpath='{.items[*].spec.initContainers[*].name}'"
	loop := w.manual("Upgrade", "sh")
	for _, number := range []int{1, 2, 4} {
		w.markReady(number)
	}
	w.refused(strings.Replace(loop, "=1h", "=1s", 1), "timed out")
	w.contains(w.sh(list), "unpack unpack unpack unpack")

	w.markReady(3)
	running := w.start(w.command(strings.Replace(loop, "=1h", "=1m", 1)), "loop.log")
	for _, number := range allNodes {
		w.awaitOutput("volume", list+" --field-selector metadata.name="+nodePod(number))
		w.markReady(number)
	}
	w.must(running.Wait())
}
