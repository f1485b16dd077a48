package chart

import (
	"crypto/tls"
	"crypto/x509"
	"flag"
	"fmt"
	"net/http"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"juno/internal/test/testcluster"
	"juno/internal/test/testenv"
)

var before = flag.String("before", "", "the `program` of the image juno:0.5.0 (default: today's)")

var allNodes = []int{1, 2, 3, 4}

// namespace is the release town, with processes for pods.
type namespace struct {
	*workstation
	objects   map[string]object
	pods      map[string]*pod
	addresses map[string]string // by pod and port name
	client    http.Client
	token     string // of the application
	writes    int    // how many accounts it has opened
}

func newNamespace(t *testing.T) *namespace {
	n := &namespace{
		workstation: newWorkstation(t, *withHelm), pods: map[string]*pod{},
		addresses: map[string]string{},
	}
	kubectl, err := filepath.Abs("testdata/kubectl.sh")
	n.must(err)
	n.env = append(n.env, "BASH_ENV="+kubectl)
	n.writeCertificate()
	n.sh("mkdir -p bin secrets/town-tls; cp tls.* secrets/town-tls")
	n.must(os.Symlink(testenv.Juno(t), n.path("bin", "juno")))
	roots := x509.NewCertPool()
	roots.AppendCertsFromPEM([]byte(n.read("tls.crt")))
	n.client = http.Client{Timeout: testcluster.Timeout, Transport: &http.Transport{
		DisableKeepAlives: true, TLSClientConfig: &tls.Config{RootCAs: roots},
	}}
	return n
}

// program returns the entry point of an image.
func (n *namespace) program(image string) string {
	if *before != "" && strings.HasSuffix(image, ":0.5.0") {
		return *before
	}
	return "juno"
}

func (n *namespace) address(pod, port string) string {
	key := pod + ":" + port
	if n.addresses[key] == "" {
		n.addresses[key] = testcluster.Address(n.T, 1)
	}
	return n.addresses[key]
}

var nodeAddress = regexp.MustCompile(`town-node(\d|\$n):7101`)

// operate runs an operator's commands, with loopback addresses for the Services of the nodes.
func (n *namespace) operate(commands string) string {
	n.Helper()
	var table strings.Builder
	for _, number := range allNodes {
		fmt.Fprintf(&table, "address[%d]=%s\n", number, n.address(nodePod(number), "juno"))
	}
	return n.sh(table.String() + nodeAddress.ReplaceAllString(commands, "$${address[$1]}"))
}

// noteToken finds the token in the output of juno token.
func (n *namespace) noteToken(output string) {
	n.token = regexp.MustCompile(`[\w-]{24,}`).FindString(output)
}

func nodePod(number int) string { return fmt.Sprintf("town-node%d-0", number) }

func (n *namespace) node(number int) *pod { return n.pods[nodePod(number)] }

func (n *namespace) createNode(number int) *pod {
	return n.createPod(nodePod(number), n.objects[fmt.Sprint("StatefulSet/town-node", number)])
}

func (n *namespace) loseVolume(number int) {
	n.node(number).delete()
	n.must(os.RemoveAll(n.path("claims", "data-"+nodePod(number))))
}

func (n *namespace) awaitNodes() {
	n.Helper()
	for _, number := range allNodes {
		n.node(number).run()
	}
	for _, number := range allNodes {
		n.node(number).awaitReady()
	}
}

func gatewayPod(replica int) string { return fmt.Sprint("town-gateway-", replica) }

// rollGateways creates or replaces the gateways.
func (n *namespace) rollGateways() {
	n.Helper()
	deployment := n.objects["Deployment/town-gateway"]
	for replica := range deployment.Spec.Replicas {
		if old := n.pods[gatewayPod(replica)]; old != nil {
			old.delete()
		}
		p := n.createPod(gatewayPod(replica), deployment)
		p.run()
		p.awaitReady()
	}
}

// rollNodes replaces one node at a time, and writes while it is away.
func (n *namespace) rollNodes() {
	n.Helper()
	for _, number := range allNodes {
		n.node(number).delete()
		n.wantWrites()
		n.createNode(number)
		n.awaitNodes()
	}
}

// wantWrites opens an account through each gateway, and requires all earlier ones.
func (n *namespace) wantWrites() {
	n.Helper()
	for replica := range n.objects["Deployment/town-gateway"].Spec.Replicas {
		p := n.pods[gatewayPod(replica)]
		n.writes++
		n.contains(p.request("/v1/accounts", fmt.Sprintf(`{"name":"a%d"}`, n.writes)), "applied")
		n.contains(p.request("/v1/query?read=ordered",
			`{"sql":"SELECT count(*) || ' accounts' FROM accounts WHERE name LIKE 'a%'"}`),
			fmt.Sprintf(`"%d accounts"`, n.writes))
	}
}

// wantServingNode opens an account at a node with the application's token, and requires all
// earlier ones.
func (n *namespace) wantServingNode(number int) {
	n.Helper()
	p := n.node(number)
	post := func(path, body string) string {
		target := p.main.LivenessProbe
		target.HTTPGet.Path = path
		return p.send(target, n.token, body)
	}
	n.writes++
	n.contains(post("/v1/accounts", fmt.Sprintf(`{"name":"a%d"}`, n.writes)), "applied")
	n.contains(post("/v1/query?read=ordered",
		`{"sql":"SELECT count(*) || ' accounts' FROM accounts WHERE name LIKE 'a%'"}`),
		fmt.Sprintf(`"%d accounts"`, n.writes))
}
