package release

import (
	"flag"
	"os"
	"regexp"
	"runtime/debug"
	"testing"
)

var rewrite = flag.Bool("rewrite", false, "copy the release number into the Helm chart")

// TestNumber requires a form that dpkg, rpm and Helm all accept and order alike.
func TestNumber(t *testing.T) {
	if !regexp.MustCompile(`^\d+\.\d+\.\d+$`).MatchString(Number()) {
		t.Errorf("VERSION holds %q, want a number such as 0.6.0", Number())
	}
}

func TestCommitSuffix(t *testing.T) {
	commit := debug.BuildSetting{Key: "vcs.revision", Value: "1a2b3c4d5e6f7a8b"}
	for want, settings := range map[string][]debug.BuildSetting{
		"":                {{Key: "-trimpath", Value: "true"}},
		"+1a2b3c4d":       {commit, {Key: "vcs.modified", Value: "false"}},
		"+1a2b3c4d-dirty": {commit, {Key: "vcs.modified", Value: "true"}},
	} {
		if got := commitSuffix(settings); got != want {
			t.Errorf("%v: got %q, want %q", settings, got, want)
		}
	}
}

// TestChart checks the only copy of the number. Helm cannot read it from another file.
func TestChart(t *testing.T) {
	const path = "../../../deploy/helm/juno/Chart.yaml"
	got, err := os.ReadFile(path)
	if err != nil {
		t.Fatal(err)
	}
	fields := regexp.MustCompile(`(?m)^(version|appVersion): .*$`)
	want := fields.ReplaceAll(got, []byte(`$1: "`+Number()+`"`))
	if *rewrite {
		if err := os.WriteFile(path, want, 0o644); err != nil {
			t.Fatal(err)
		}
	} else if string(got) != string(want) {
		t.Errorf("the chart is not of %s: run go test ./internal/cli/release -rewrite", Number())
	}
}
