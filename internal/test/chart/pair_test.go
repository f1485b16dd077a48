package chart

import (
	"strings"
	"testing"
)

// TestPair follows the manual, with a folder for the bucket. It then kills the primary.
func TestPair(t *testing.T) {
	n := newNamespace(t)
	const heading, bucket = "A primary and a standby", "s3://books/shop"
	local := strings.NewReplacer(bucket, n.path("vault"), "shop-", "town-")
	n.write("pair.yaml", local.Replace(n.manual(heading, "yaml")))
	n.objects = n.render(chartPath, "-f pair.yaml")
	if _, has := n.objects["StatefulSet/town-node1"]; has {
		t.Error("the chart also runs a cluster")
	}
	for _, name := range []string{"town-pair-0", "town-pair-1"} {
		n.contains(n.objects["Service/"+name].json, `"publishNotReadyAddresses":true`,
			`"statefulset.kubernetes.io/pod-name":"`+name+`"`)
	}
	n.noteToken(n.sh("juno token app submit > tokens"))
	for line := range strings.Lines(local.Replace(n.manual(heading, "sh"))) {
		if line = strings.TrimSpace(line); strings.HasPrefix(line, "juno gateway") {
			gateway := n.start(n.command("exec "+line+" --listen 127.0.0.1:0"), "gateway.log")
			n.until("is served at", func() string { return n.read("gateway.log") })
			n.must(gateway.Stop())
		} else if !strings.HasPrefix(line, "helm") {
			n.sh(line)
		}
	}
	start := func(name string) *pod {
		p := n.createPod(name, n.objects["StatefulSet/town-pair"])
		p.run()
		return p
	}
	first := start("town-pair-0")
	first.awaitReady()
	second := start("town-pair-1")
	n.until("503", func() string { return second.probe(second.main.ReadinessProbe) })
	n.contains(first.request("/v1/accounts", `{"name":"kept"}`), "20")
	first.process.Kill()
	n.contains(second.request("/v1/accounts/kept", ""), "200 OK") // A read needs no primary.
	second.awaitReady()
	n.contains(second.request("/v1/accounts/kept", ""), "200 OK")
}
