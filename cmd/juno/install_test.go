package main

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"juno/internal/typist"
)

// checkout returns the root of the repository. Tests that build from it run with make packages.
func checkout(t *testing.T) string {
	t.Helper()
	if *packageFlag == "" {
		t.Skip("only with -package: make packages")
	}
	root, err := filepath.Abs(filepath.Join("..", ".."))
	if err != nil {
		t.Fatal(err)
	}
	return root
}

// TestInstall runs make install, and then the README's example with the installed binary.
func TestInstall(t *testing.T) {
	root, stage := checkout(t), t.TempDir()
	run(t, nil, "make", "-C", root, "install", "DESTDIR="+stage, "PREFIX=/opt/my ledger")
	prefix := filepath.Join(stage, "opt", "my ledger")
	for _, name := range []string{
		"bin/juno", "share/man/man1/juno.1", "share/bash-completion/completions/juno",
		"share/zsh/site-functions/_juno", "share/fish/vendor_completions.d/juno.fish",
		filepath.Join("share", "doc", "juno", "docs/OPERATIONS.md"),
	} {
		if st, err := os.Stat(filepath.Join(prefix, name)); err != nil || st.Size() == 0 {
			t.Fatalf("%s is missing or empty: %v", name, err)
		}
	}
	typist.Session(t, readme, filepath.Join(prefix, "bin"))
}

// TestGoModule follows the recipe of docs/CLIENTS.md in a new module, and runs that page's Go
// program there. It uses the last commit of this repository, to which git redirects the URL.
func TestGoModule(t *testing.T) {
	root := checkout(t)
	commit := strings.TrimSpace(run(t, nil, "git", "-C", root, "rev-parse", "HEAD"))
	recipe := strings.ReplaceAll(typist.Blocks(t, clientsPage, "text")[0], "COMMIT", commit)
	program := typist.Blocks(t, clientsPage, "go")[0]
	t.Chdir(t.TempDir())
	if err := os.WriteFile("main.go", []byte(program), 0o600); err != nil {
		t.Fatal(err)
	}
	env := []string{
		"GOPRIVATE=git.example.com", "GONOPROXY=git.example.com", "GONOSUMDB=git.example.com",
		"GIT_ALLOW_PROTOCOL=https:file", "GIT_CONFIG_COUNT=2",
		"GIT_CONFIG_KEY_0=url.file://" + root + ".insteadOf",
		"GIT_CONFIG_VALUE_0=https://git.example.com/juno.git",
		"GIT_CONFIG_KEY_1=url.file://" + root + ".insteadOf",
		"GIT_CONFIG_VALUE_1=https://git.example.com/juno",
		"CGO_ENABLED=0",
	}
	run(t, env, "bash", "-ec", "go mod init shop\n"+recipe+"go build -o shop .")
	if got, want := run(t, nil, "./shop"), "refused\nok\nok\n"; got != want {
		t.Errorf("the program prints %q, want %q", got, want)
	}
}
