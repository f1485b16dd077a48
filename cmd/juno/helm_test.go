package main

import (
	"flag"
	"os/exec"
	"strings"
	"testing"

	"juno/internal/cli/release"
)

var withHelm = flag.Bool("helm", false, "render the chart with helm (make test-services)")

// TestHelm: an upgrade restarts no node by itself, and a restart leaves key files private. Helm
// only renders the chart; it contacts no cluster.
func TestHelm(t *testing.T) {
	if !*withHelm {
		t.Skip("make test-services runs it")
	}
	helm := func(args ...string) string {
		command := exec.Command("helm", append(args, "../../deploy/helm/juno", "--set=nodes=7")...)
		command.Env = []string{"HOME=" + t.TempDir()}
		out, err := command.CombinedOutput()
		if err != nil {
			t.Fatalf("helm %s: %v\n%s", args[0], err, out)
		}
		return string(out)
	}
	helm("lint", "--strict")
	image := `image: "juno:` + release.Number() + `"`
	if !strings.Contains(helm("template", "town", "--set=image.tag="), image) {
		t.Errorf("an empty tag does not give %s", image)
	}
	nodes := 0
	rendered := helm("template", "--is-upgrade", "town", "--set=serviceAccountName=archive",
		"--set=env[0].name=JUNO_ARCHIVE,env[0].value=s3://books,envFrom[0].secretRef.name=s3")
	for object := range strings.SplitSeq(rendered, "\n---\n") {
		const readiness = "readinessProbe:\n            httpGet: { path: "
		if strings.Contains(object, "\nkind: Deployment\n") &&
			!strings.Contains(object, readiness+"/livez,") {
			t.Errorf("a halt takes the gateway out of its Service:\n%s", object)
		}
		if !strings.Contains(object, "\nkind: StatefulSet\n") {
			continue
		}
		nodes++
		for _, want := range []string{
			"\n  updateStrategy: { type: OnDelete }\n",
			"\n        fsGroupChangePolicy: OnRootMismatch\n",
			readiness + "/readyz,",
			"\n      serviceAccountName: \"archive\"\n",
			"\n          env:\n            - name: JUNO_ARCHIVE\n              value: s3://books\n",
			"\n          envFrom:\n            - secretRef:\n                name: s3\n",
		} {
			if !strings.Contains(object, want) {
				t.Errorf("no %q in\n%s", want, object)
			}
		}
	}
	if nodes != 7 {
		t.Errorf("%d StatefulSets, want 7", nodes)
	}
}
