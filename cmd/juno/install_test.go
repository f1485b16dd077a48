package main

import (
	"cmp"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"juno/internal/test/typist"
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

// useInstalled runs init, import, a query and verify in a directory outside the checkout.
func useInstalled(t *testing.T, juno string) {
	t.Helper()
	dir := t.TempDir()
	books := filepath.Join(dir, "books")
	files := map[string]string{
		"bank.csv":   "Date,Description,Amount\n2026-01-13,Sale,5000.00\n2026-01-15,Rent,-900.25\n",
		"bank.rules": "account assets:bank\ncurrency EUR\nmatch rent -> expenses:rent\n",
	}
	for name, text := range files {
		if err := os.WriteFile(filepath.Join(dir, name), []byte(text), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	for _, step := range []struct {
		args []string
		want string
	}{
		{[]string{"init", books, "--clients", "shop"}, "ledger "},
		{[]string{"import", books, "bank.csv", "--rules", "bank.rules", "--create"}, "2 added"},
		{[]string{
			"shell", books, "-c", "SELECT book_balance FROM accounts WHERE name = 'assets:bank'",
		}, "4099.75"},
		{[]string{"verify", books}, "ok"},
	} {
		c := exec.CommandContext(t.Context(), juno, step.args...)
		c.Dir = dir
		out, err := c.CombinedOutput()
		if err != nil || !strings.Contains(string(out), step.want) {
			t.Fatalf("juno %v: %v, want %q in:\n%s", step.args, err, step.want, out)
		}
	}
}

// checkManual checks that a prefix has every page that the man page cites, and every page that
// the manual's index links to. The man page holds the help of all subcommands.
func checkManual(t *testing.T, prefix string) {
	t.Helper()
	docs := filepath.Join(prefix, "share", "doc", "juno", "docs")
	index, err := os.ReadFile(filepath.Join(docs, "README.md"))
	if err != nil {
		t.Fatal(err)
	}
	man := run(t, nil, filepath.Join(prefix, "bin", "juno"), "manual")
	for pattern, text := range map[string]string{
		`docs/([\w./]+\.md)`: man, `\]\(([\w./]+\.md)`: string(index),
	} {
		cited := regexp.MustCompile(pattern).FindAllStringSubmatch(text, -1)
		if len(cited) == 0 {
			t.Errorf("nothing matches %s", pattern)
		}
		for _, page := range cited {
			if st, err := os.Stat(filepath.Join(docs, page[1])); err != nil || st.Size() == 0 {
				t.Errorf("%s is cited, but missing or empty: %v", page[1], err)
			}
		}
	}
	checkNotices(t, filepath.Join(prefix, "bin", "juno"), filepath.Dir(docs))
	checkVerifiers(t, filepath.Join(docs, "..", "clients"))
}

// checkVerifiers checks that the verifiers that the clients' pages name are installed, and start.
func checkVerifiers(t *testing.T, clients string) {
	t.Helper()
	for script, interpreter := range map[string]string{
		"python/juno.py": "python3", "python/juno_export.py": "python3",
		"typescript/verify.js": "node",
	} {
		out, err := exec.Command(interpreter, filepath.Join(clients, script)).CombinedOutput()
		if !strings.HasPrefix(string(out), "usage:") {
			t.Errorf("%s prints %q, want its usage: %v", script, out, err)
		}
	}
}

// TestInstall clones the last commit from a git URL, runs make install there, deletes the clone,
// and uses the installed binary and manual.
func TestInstall(t *testing.T) {
	clone, stage := filepath.Join(t.TempDir(), "juno"), t.TempDir()
	run(t, nil, "git", "clone", "--quiet", "--depth", "1", "file://"+checkout(t), clone)
	run(t, nil, "make", "-C", clone, "install", "DESTDIR="+stage, "PREFIX=/opt/my ledger")
	number := run(t, nil, "git", "-C", clone, "show", "HEAD:internal/cli/release/VERSION")
	commit := run(t, nil, "git", "-C", clone, "rev-parse", "--short=8", "HEAD")
	want := cmp.Or(os.Getenv("VERSION"), strings.TrimSpace(number)+"+"+strings.TrimSpace(commit))
	if got := run(t, nil, filepath.Join(clone, "bin/juno"), "version"); got != "juno "+want+"\n" {
		t.Errorf("juno version prints %q, want %s", got, want)
	}
	if err := os.RemoveAll(clone); err != nil {
		t.Fatal(err)
	}
	prefix := filepath.Join(stage, "opt", "my ledger")
	for _, name := range []string{
		"bin/juno", "share/man/man1/juno.1", "share/bash-completion/completions/juno",
		"share/zsh/site-functions/_juno", "share/fish/vendor_completions.d/juno.fish",
		filepath.Join("share", "doc", "juno", "docs/operate/OPERATIONS.md"),
	} {
		if st, err := os.Stat(filepath.Join(prefix, name)); err != nil || st.Size() == 0 {
			t.Fatalf("%s is missing or empty: %v", name, err)
		}
	}
	checkManual(t, prefix)
	useInstalled(t, filepath.Join(prefix, "bin", "juno"))
	typist.Session(t, readme, filepath.Join(prefix, "bin"))
}

// TestGoModule follows the recipe of docs/develop/GO.md in a new module, and runs that page's Go
// program there. It uses the last commit of this repository, to which git redirects the URL.
func TestGoModule(t *testing.T) {
	root := checkout(t)
	commit := strings.TrimSpace(run(t, nil, "git", "-C", root, "rev-parse", "HEAD"))
	recipe := strings.ReplaceAll(typist.Blocks(t, goPage, "text")[0], "COMMIT", commit)
	program := typist.Blocks(t, goPage, "go")[0]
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
	const want = "replayed: true\ncash 12.5 USD\nsales 12.5 USD\n"
	if got := run(t, nil, "./shop"); got != want {
		t.Errorf("the program prints %q, want %q", got, want)
	}
}
