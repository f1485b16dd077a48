package gateway

import (
	"bytes"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"juno/internal/node"
)

// debianPython has pip, setuptools and wheel, so that nothing is downloaded.
const debianPython = "/usr/bin/python3"

func runAt(t *testing.T, dir string, args ...string) string {
	t.Helper()
	c := exec.CommandContext(t.Context(), args[0], args[1:]...)
	c.Dir, c.Env = dir, append(os.Environ(), "PYTHONPATH=site", "PYTHONDONTWRITEBYTECODE=1")
	var stderr bytes.Buffer
	c.Stderr = &stderr
	out, err := c.Output()
	if err != nil {
		t.Fatalf("%.300q: %v\n%s%s", args, err, out, &stderr)
	}
	return string(out)
}

// cloneOf returns a git clone of the files of a client that a commit would have now.
func cloneOf(t *testing.T, language string) string {
	t.Helper()
	origin, clone := t.TempDir(), t.TempDir()
	tree, err := filepath.Abs("../../..")
	must(t, err)
	runAt(t, origin, "git", "init", "-q")
	runAt(t, tree, "git", "--git-dir", origin+"/.git", "--work-tree", ".", "add",
		"clients/"+language)
	runAt(t, origin, "git", "-c", "user.name=test", "-c", "user.email=test@example.com",
		"-c", "commit.gpgsign=false", "commit", "-qm", "clients")
	runAt(t, origin, "git", "clone", "-q", ".", clone)
	return clone
}

// readme returns the examples of a client's README as one program.
func readme(t *testing.T, language, pattern string) (program string) {
	t.Helper()
	text, err := os.ReadFile(filepath.Join("..", "..", "..", "clients", language, "README.md"))
	must(t, err)
	for _, m := range regexp.MustCompile(pattern).FindAllSubmatch(text, -1) {
		program += string(m[1])
	}
	return program
}

// runReadme runs that program in a directory. Its comments say what it prints; … is any text.
func runReadme(t *testing.T, dir string, client int, run ...string) {
	t.Helper()
	c := clients[client]
	program, want := readme(t, c.name, c.inREADME), ""
	for _, m := range regexp.MustCompile(c.prints).FindAllStringSubmatch(program, -1) {
		want += m[1] + "\n"
	}
	s := newSite(t, Options{Sign: &node.Client{}})
	got := runAt(t, dir, append(run, serveBooks(s, s).Replace(program))...)
	pattern := "^" + strings.ReplaceAll(regexp.QuoteMeta(want), "…", ".*") + "$"
	if want == "" || !regexp.MustCompile(pattern).MatchString(got) {
		t.Errorf("the README prints\n%s\nwant\n%s", got, want)
	}
}

func TestClientsInstallPython(t *testing.T) {
	needClients(t)
	t.Parallel()
	clone, wheels := cloneOf(t, "python"), t.TempDir()
	pip := func(dir, verb string, args ...string) {
		runAt(t, dir, append([]string{
			debianPython, "-m", "pip", verb, "--no-index", "--no-deps", "--no-build-isolation",
			"--no-cache-dir",
		}, args...)...)
	}
	pip(clone, "wheel", "--wheel-dir", wheels, "./clients/python")
	wheel, _ := filepath.Glob(filepath.Join(wheels, "juno_ledger-*.whl"))
	receipt, err := filepath.Abs("../../../clients/typescript/receipt.json")
	must(t, err)
	var app string
	for _, from := range []string{"git+file://" + clone + "#subdirectory=clients/python", wheel[0]} {
		app = t.TempDir()
		pip(app, "install", "--target", "site", from)
		runAt(t, app, "sh", "-c", `cmp "$0" "$(find site -name LICENSE)"`, licencePath(t))
		runReadme(t, app, 0, debianPython, "-c")
		runAt(t, app, debianPython, "-m", "juno", "verify", receipt, "--unpinned")
		runAt(t, app, debianPython, "-m", "juno_export", "--help")
	}
	runAt(t, app, "mypy", "--strict", "--cache-dir", os.DevNull, "-c",
		readme(t, "python", clients[0].inREADME))
}

// juno.py is generated from the package, and works when it is copied alone.
func TestClientsPythonFile(t *testing.T) {
	needClients(t)
	t.Parallel()
	file, err := os.ReadFile("../../../clients/python/juno.py")
	must(t, err)
	if runAt(t, "../../../clients/python", "python3", "bundle.py") != string(file) {
		t.Error("juno.py is out of date: run python3 bundle.py > juno.py in clients/python")
	}
	app := t.TempDir()
	must(t, os.WriteFile(filepath.Join(app, "juno.py"), file, 0o600))
	runReadme(t, app, 0, "python3", "-c")
}

func TestClientsInstallTypeScript(t *testing.T) {
	needClients(t)
	t.Parallel()
	source := filepath.Join(cloneOf(t, "typescript"), "clients", "typescript")
	packed := t.TempDir()
	archive := strings.TrimSpace(runAt(t, packed, "npm", "pack", "--silent", source))
	tools, err := filepath.Abs("../../../clients/typescript/node_modules")
	must(t, err)
	var app string
	for _, from := range []string{source, filepath.Join(packed, archive)} {
		app = t.TempDir()
		must(t, os.WriteFile(app+"/package.json", []byte(`{"type":"module"}`), 0o600))
		runAt(t, app, "npm", "install", "--offline", "--no-audit", "--no-fund", from)
		runAt(t, app, "cmp", licencePath(t), "node_modules/juno-ledger/LICENSE")
		checkBundledNotices(t, tools, app+"/node_modules/juno-ledger/THIRD_PARTY_NOTICES")
		runReadme(t, app, 1, clients[1].run...)
	}
	checkBundledNotices(t, tools, "../explorer/static/LICENSES")
	program := readme(t, "typescript", clients[1].inREADME) +
		"// @ts-expect-error: a number is no amount\ndebit(\"alice\", 0.1, \"USD\");\n"
	must(t, os.WriteFile(filepath.Join(app, "app.ts"), []byte(program), 0o600))
	runAt(t, app, tools+"/.bin/tsc", "--strict", "--module", "nodenext", "--noEmit",
		"--skipDefaultLibCheck", "--typeRoots", tools+"/@types", "--types", "node", "app.ts")
}

func licencePath(t *testing.T) string {
	path, err := filepath.Abs("../../../LICENSE")
	must(t, err)
	return path
}

// checkBundledNotices requires a file to have the licence of each npm package that juno.js bundles.
func checkBundledNotices(t *testing.T, modules, file string) {
	t.Helper()
	notices, err := os.ReadFile(file)
	must(t, err)
	// A bundle that is not minified names its inputs in comments.
	bundle := runAt(t, filepath.Dir(modules), modules+"/.bin/esbuild", "src/juno.ts", "--bundle",
		"--format=esm", "--external:node:crypto")
	input := regexp.MustCompile(`(?m)^// node_modules/((@[^/]+/)?[^/]+)/`)
	inputs := input.FindAllStringSubmatch(bundle, -1)
	if len(inputs) == 0 {
		t.Error("the bundle names no package")
	}
	for _, m := range inputs {
		licence, err := os.ReadFile(filepath.Join(modules, m[1], "LICENSE"))
		must(t, err)
		if !strings.Contains(string(notices), strings.TrimSpace(string(licence))) {
			t.Errorf("%s lacks the licence of %s", file, m[1])
		}
	}
}
