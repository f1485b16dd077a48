package main

import (
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"juno/internal/test/testenv"
)

// librariesEnv returns an environment in which a program finds the Python package.
func librariesEnv() []string {
	return append(os.Environ(), "PYTHONPATH=../../clients/python/src", "PYTHONDONTWRITEBYTECODE=1")
}

// runWithLibraries runs a program that finds the Python package and the program juno, and wants
// its output to contain a text.
func runWithLibraries(t *testing.T, want string, words ...string) {
	t.Helper()
	bin := t.TempDir()
	if err := os.Symlink(testenv.Juno(t), filepath.Join(bin, "juno")); err != nil {
		t.Fatal(err)
	}
	c := exec.CommandContext(t.Context(), words[0], words[1:]...)
	c.Env = append(librariesEnv(), "PATH="+bin+string(os.PathListSeparator)+os.Getenv("PATH"))
	got, err := c.CombinedOutput()
	t.Logf("%s prints\n%s", words, got)
	if err != nil || !strings.Contains(string(got), want) {
		t.Errorf("%s: %v, want the output %q", words, err, want)
	}
}

func TestClientsScratch(t *testing.T) {
	if !*clientsFlag {
		t.Skip("only with -clients: make test-clients")
	}
	runWithLibraries(t, "\nOK\n", "python3", "testdata/clients/on_scratch.py")
	runWithLibraries(t, " pass 5\n", "node", "testdata/clients/on_scratch.mjs")
	runWithLibraries(t, "after 6 days: 44.5\nafter 7 days: 64.5\n",
		"python3", "../../clients/python/wallet.py")
}

// TestClientsCardIssuer runs a day of payments through two gateways, one of which is killed.
func TestClientsCardIssuer(t *testing.T) {
	if !*clientsFlag {
		t.Skip("only with -clients: make test-clients")
	}
	testenv.Juno(t) // built before the nodes start, which must not compete with a compiler
	v := newVillage(t, 4)
	runWithLibraries(t, "the books agree\n", "python3", "testdata/clients/issuer.py", v.Paths[0])
}
