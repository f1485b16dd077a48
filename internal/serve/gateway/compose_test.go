package gateway

import (
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
)

// TestComposeTokens makes the tokens of deploy/compose.yml. Prometheus sees its own, which may
// read, and no volume with keys.
func TestComposeTokens(t *testing.T) {
	script, err := filepath.Abs("../../../deploy/docker/init")
	if err != nil {
		t.Fatal(err)
	}
	data, metrics := t.TempDir(), t.TempDir()
	if err := os.Mkdir(filepath.Join(data, "town"), 0o700); err != nil { // the cluster is there
		t.Fatal(err)
	}
	read := func(path ...string) string {
		t.Helper()
		text, err := os.ReadFile(filepath.Join(path...))
		if err != nil {
			t.Fatal(err)
		}
		return string(text)
	}
	before := ""
	for range 2 { // the second time it changes nothing
		c := exec.CommandContext(t.Context(), "sh", script, metrics)
		c.Dir = data
		out, err := c.CombinedOutput()
		if err != nil {
			t.Fatalf("%v: %s", err, out)
		}
		tokens, err := ReadTokens(strings.NewReader(read(data, "tokens")))
		if err != nil {
			t.Fatal(err)
		}
		watches, yours := read(metrics, "token"), read(data, "token")
		if got := tokens.role(watches); got != RoleRead {
			t.Errorf("the token of Prometheus may %s, want read", roleNames[got])
		}
		if got := tokens.role(yours); got != RoleAdmin || !strings.Contains(string(out), yours) {
			t.Errorf("the token %q may %s, want admin; it prints %s", yours, roleNames[got], out)
		}
		if before != "" && before != watches+yours {
			t.Error("the tokens are others the second time")
		}
		before = watches + yours
	}
	prometheus := regexp.MustCompile(`(?s)\n  prometheus:\n.*?\n\n`).
		FindString(read("../../../deploy/compose.yml"))
	mounts := regexp.MustCompile(`(?m)^ +- (\w+):/`).FindAllStringSubmatch(prometheus, -1)
	if len(mounts) != 1 || mounts[0][1] != "metrics" {
		t.Errorf("Prometheus mounts the volumes %q, want metrics alone", mounts)
	}
}
