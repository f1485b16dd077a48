package chart

import (
	"fmt"
	"path/filepath"
	"testing"

	"juno/internal/cli/release"
)

const template = "helm template " + chartPath + " "

// allValues returns the flags for the manual's values and every setting of a pod.
func (w *workstation) allValues() string {
	path, err := filepath.Abs("testdata/pod.yaml")
	w.must(err)
	return fmt.Sprintf("-f values.yaml -f %q", path)
}

func TestValues(t *testing.T) {
	w := newWorkstation(t, *withHelm)
	w.sh("helm lint --strict -f values.yaml " + chartPath)
	objects := w.render(chartPath, w.allValues()+" --set nodes=7,gateway.image.tag=0.5.0")
	node, gateway := objects["StatefulSet/town-node7"].json, objects["Deployment/town-gateway"].json
	for _, pod := range []string{node, gateway} {
		w.contains(pod, `"memory":"3Gi"`, `"--access-log"]`, `"value":"s3://books"`,
			`"envFrom":[{"secretRef":{"name":"s3"}}]`, `"serviceAccountName":"archive"`,
			`"annotations":{"owner":"treasury"}`, `"runAsUser":1000`, `"disk":"ssd"`,
			`"tolerations":[{"key":"ledger"`, `"topologyKey":"rack"`, `"mountPath":"/agent"`,
			`"priorityClassName":"ledger"`, `{"emptyDir":{},"name":"agent"}`, `"name":"first"`,
			`"name":"sidecar"`, `"imagePullSecrets":[{"name":"registry"}]`,
			`"fsGroupChangePolicy":"OnRootMismatch"`, `"mountPath":"/tmp"`)
	}
	w.contains(node, `"updateStrategy":{"type":"OnDelete"}`, "/juno:"+release.Number(),
		`"juno/part":"node","team":"books"`)
	w.contains(gateway, "/juno:0.5.0", `"juno/part":"gateway","team":"books"`)
	w.contains(objects["Service/town-gateway"].json, "LoadBalancer", "internal", `"port":7132`)
	w.contains(objects["Service/town-node3"].json, `"port":7132`)
	w.refused(template+"-f values.yaml --set 'gateway.nodes={5}'", "there is no node 5")
	w.contains(objects["PodDisruptionBudget/town-nodes"].json, `"maxUnavailable":2`)
	w.contains(objects["PodDisruptionBudget/town-gateway"].json, `"maxUnavailable":1`)
}

func TestArchiveValues(t *testing.T) {
	w := newWorkstation(t, *withHelm)
	w.write("archive.yaml", w.manual("Archive", "yaml"))
	objects := w.render(chartPath, "-f values.yaml -f archive.yaml --set archive.every=10s")
	w.contains(objects["StatefulSet/town-node4"].json, "town-s3",
		`"--archive=s3://books/town","--archive-every=10s"`,
		`"env":[{"name":"JUNO_ARCHIVE","value":"s3://books/town"}]`)
	// helm upgrade --reuse-values leaves the value out.
	objects = w.render(chartPath, "-f values.yaml --set archive=null")
	w.contains(objects["StatefulSet/town-node1"].json, `"--log-format=json"]`)
	w.refused(template+"-f values.yaml --set archive.every=10s", "needs archive.location")
	w.refused(template+"-f values.yaml -f archive.yaml --set 'env[0].name=JUNO_ARCHIVE'",
		"remove it from env")
}

func TestClearTextIsAChoice(t *testing.T) {
	w := newWorkstation(t, *withHelm)
	const proxy = "--set 'gateway.extraArgs={--trusted-proxy=10.0.0.0/8}' "
	const pair = "--set pair.enabled=true,archive.location=s3://books "
	for _, flags := range []string{
		"", pair, proxy + "--set gateway.postgres=true", proxy + "--set nodeTokensSecret=metrics",
	} {
		w.refused(template+flags, "set gateway.tlsSecret, or plaintext=true")
	}
	const gateway, node = "Deployment/town-gateway", "StatefulSet/town-node1"
	for _, c := range []struct{ flags, object, want string }{
		{"--set plaintext=true", gateway, `/tokens/tokens","--plaintext"]`},
		{proxy, gateway, `/tokens/tokens","--trusted-proxy=10.0.0.0/8"]`},
		{pair + "--set plaintext=true", "StatefulSet/town-pair", `"--plaintext"]`},
		{"--set gateway.enabled=false", node, `"--tokens=/dev/null"`},
		{"--set plaintext=true,nodeTokensSecret=metrics", node, `/tokens/tokens","--plaintext"`},
	} {
		w.contains(w.render(chartPath, c.flags)[c.object].json, c.want)
	}
}

func TestPodMonitors(t *testing.T) {
	w := newWorkstation(t, *withHelm)
	w.write("monitor.yaml", w.manual("Monitoring", "yaml"))
	objects := w.render(chartPath, "-f values.yaml -f monitor.yaml")
	for _, part := range []string{"node", "gateway"} {
		w.contains(objects["PodMonitor/town-"+part].json, `"juno/part":"`+part,
			`"juno/books/town","targetLabel":"job"`, part+`","targetLabel":"part"`, "town-metrics",
			"https", "town-gateway.books.svc")
	}
	w.refused(template+"-f values.yaml --set podMonitor.enabled=true", "tokenSecret must name")
	w.refused(template+"-f values.yaml -f monitor.yaml --set nodeTokensSecret=",
		"needs nodeTokensSecret")
}

func TestNotesAgreeWithTheManual(t *testing.T) {
	w := newWorkstation(t, *withHelm)
	w.contains(w.notes(chartPath, "-f values.yaml"),
		w.manual("Install", "sh")+w.manual("Seed the volumes", "sh"))
	w.contains(w.notes(chartPath, "-f values.yaml --is-upgrade"), w.manual("Upgrade", "sh"))
}
