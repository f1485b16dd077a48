package main

import (
	"debug/buildinfo"
	"encoding/json"
	"flag"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"slices"
	"strings"
	"testing"

	"juno/datadir"
	"juno/internal/cli/release"
	"juno/internal/test/testcluster"
	"juno/internal/test/testenv"
	"juno/internal/test/typist"
)

var packageFlag = flag.String("package", "", "`directory` with what deploy/package has made")

// built returns the newest file in the directory of packages that matches.
func built(t *testing.T, pattern string) string {
	t.Helper()
	if *packageFlag == "" {
		t.Skip("only with -package: make packages static")
	}
	all, err := filepath.Glob(filepath.Join(*packageFlag, pattern))
	if err != nil || len(all) == 0 {
		t.Fatalf("there is no %s in %s: %v", pattern, *packageFlag, err)
	}
	age := func(name string) int64 {
		st, err := os.Stat(name)
		if err != nil {
			t.Fatal(err)
		}
		return st.ModTime().UnixNano()
	}
	return slices.MaxFunc(all, func(a, b string) int { return int(age(a) - age(b)) })
}

// run runs a program and returns what it prints.
func run(t *testing.T, env []string, name string, words ...string) string {
	t.Helper()
	c := exec.CommandContext(t.Context(), name, words...)
	c.Env = append(os.Environ(), env...)
	out, err := c.CombinedOutput()
	if err != nil {
		t.Fatalf("%s %s: %v\n%s", name, strings.Join(words, " "), err, out)
	}
	return string(out)
}

// TestPackage unpacks the deb: it has the manual, the program runs the README's example, and
// systemd takes the units.
func TestPackage(t *testing.T) {
	deb, root := built(t, "juno_*.deb"), t.TempDir()
	run(t, nil, "dpkg-deb", "--extract", deb, root)
	for _, name := range []string{
		"usr/share/man/man1/juno.1.gz", "usr/share/bash-completion/completions/juno",
		"usr/lib/sysusers.d/juno.conf", "usr/share/doc/juno/copyright",
	} {
		if st, err := os.Stat(filepath.Join(root, name)); err != nil || st.Size() == 0 {
			t.Errorf("%s: %v", name, err)
		}
	}
	juno := filepath.Join(root, "usr/bin/juno")
	checkManual(t, filepath.Join(root, "usr"))
	checkNotices(t, juno, *packageFlag)
	useInstalled(t, juno)
	typist.Session(t, filepath.Join(root, "usr/share/doc/juno", "README.md"), filepath.Dir(juno))
	needs := strings.TrimSpace(run(t, nil, "dpkg-deb", "--field", deb, "Depends"))
	if needs != "" {
		t.Errorf("the package depends on %s, and the program needs no library", needs)
	}
	checkUnits(t, root, "juno@", "juno-gateway@", "juno-witness@", "juno-archive@",
		"juno-books@")
}

// TestPackageComet unpacks both debs, and starts a cluster with the command of the unit.
func TestPackageComet(t *testing.T) {
	root := t.TempDir()
	for _, pattern := range []string{"juno_*.deb", "juno-comet_*.deb"} {
		run(t, nil, "dpkg-deb", "--extract", built(t, pattern), root)
	}
	built(t, "juno-comet-*.rpm")
	juno, comet := filepath.Join(root, "usr/bin/juno"), filepath.Join(root, "usr/bin/juno-comet")
	checkNotices(t, comet, filepath.Join(root, "usr/share/doc/juno-comet"))
	town := filepath.Join(root, "town")
	run(t, nil, juno, "init", town, "--nodes", "4", "--listen", testcluster.Address(t, 8))
	run(t, nil, comet, "init", town, "--apart", "4")
	start := run(t, nil, "sed", "-n", "s|^ExecStart=/||p",
		filepath.Join(root, "usr/lib/systemd/system/juno-comet@.service"))
	for _, node := range []string{"town/node1", "town/node2", "town/node3", "town/node4"} {
		c := exec.Command("sh", "-c", "exec "+strings.Replace(start, "/var/lib/juno/%i", node, 1))
		c.Dir = root
		testcluster.Serve(t, c, "")
	}
	run(t, nil, juno, "status", "--connect", town, "--wait", "1m")
	run(t, nil, juno, "shell", "--connect", town, "-c", "CreateAccount alice")
	checkUnits(t, root, "juno-comet@")
}

// checkUnits has systemd verify the units of unpacked packages.
func checkUnits(t *testing.T, root string, names ...string) {
	t.Helper()
	testenv.Need(t, "systemd-analyze")
	units := filepath.Join(root, "usr/lib/systemd/system")
	for _, unit := range names {
		text, err := os.ReadFile(filepath.Join(units, unit+".service"))
		if err != nil {
			t.Fatal(err)
		}
		// The program is not installed here.
		text = []byte(strings.ReplaceAll(string(text), "/usr/bin/juno", root+"/usr/bin/juno"))
		instance := filepath.Join(t.TempDir(), unit+"town.service")
		if err := os.WriteFile(instance, text, 0o600); err != nil {
			t.Fatal(err)
		}
		if says := run(t, nil, "systemd-analyze", "verify", "--man=no", instance); says != "" {
			t.Errorf("%s: %s", unit, says)
		}
	}
}

// TestPackageVersion checks that both packages have the release number, and that apt takes the deb
// for an upgrade of the releases that were named by their commits.
func TestPackageVersion(t *testing.T) {
	deb := built(t, "juno_*.deb")
	if os.Getenv("VERSION") != "" {
		t.Skip("make was given another version")
	}
	got := strings.TrimSpace(run(t, nil, "dpkg-deb", "--field", deb, "Version"))
	if want := release.Number(); got != want {
		t.Errorf("the deb has version %s, want %s", got, want)
	}
	run(t, nil, "dpkg", "--compare-versions", got, "gt", "0.0.0~gitd5df7d85")
	built(t, "juno-"+release.Number()+"-*.rpm")
}

// TestPackageRemoval checks that what Python writes into the manual goes with the package.
func TestPackageRemoval(t *testing.T) {
	root := filepath.Join(t.TempDir(), "root")
	run(t, nil, "dpkg-deb", "--raw-extract", built(t, "juno_*.deb"), root)
	scripts := filepath.Join(root, "usr/share/doc/juno/clients/python")
	run(t, []string{"PYTHONPYCACHEPREFIX="}, "python3", "-m", "compileall", scripts)
	run(t, []string{"DPKG_ROOT=" + root}, filepath.Join(root, "DEBIAN/prerm"), "remove")
	if _, err := os.Stat(filepath.Join(scripts, "__pycache__")); !os.IsNotExist(err) {
		t.Errorf("the cache is not removed: %v", err)
	}
}

// TestPackageRPM checks that the rpm lists every page of the manual. Its header is not compressed.
func TestPackageRPM(t *testing.T) {
	rpm, err := os.ReadFile(built(t, "juno-[0-9]*.rpm"))
	if err != nil {
		t.Fatal(err)
	}
	pages, err := filepath.Glob(filepath.Join(checkout(t), "docs", "*", "*.md"))
	if err != nil || len(pages) == 0 {
		t.Fatalf("no pages in docs: %v", err)
	}
	names := []string{"/usr/share/doc/juno/docs/"}
	for _, page := range append(pages, "TUTORIAL.md", "CHANGELOG.md", "THIRD_PARTY_NOTICES") {
		names = append(names, filepath.Base(page))
	}
	for _, want := range names {
		if !strings.Contains(string(rpm), "\x00"+want+"\x00") {
			t.Errorf("the rpm does not list %s", want)
		}
	}
}

// TestBillOfMaterials wants every module that is in the program to be in the list of them.
func TestBillOfMaterials(t *testing.T) {
	text, err := os.ReadFile(built(t, "juno.cdx.json"))
	if err != nil {
		t.Fatal(err)
	}
	var bill struct {
		Format     string `json:"bomFormat"`
		Components []struct{ Name, Version string }
	}
	if err := json.Unmarshal(text, &bill); err != nil || bill.Format != "CycloneDX" {
		t.Fatalf("format %q, %v; want CycloneDX", bill.Format, err)
	}
	listed := make(map[string]bool)
	for _, c := range bill.Components {
		listed[c.Name+"@"+c.Version] = true
	}
	root := t.TempDir()
	run(t, nil, "dpkg-deb", "--extract", built(t, "juno_*.deb"), root)
	program, err := buildinfo.ReadFile(filepath.Join(root, "usr/bin/juno"))
	if err != nil || len(program.Deps) == 0 {
		t.Fatalf("the program does not say what it is made of: %v, %v", program, err)
	}
	for _, m := range program.Deps {
		if !listed[m.Path+"@"+m.Version] {
			t.Errorf("%s %s is in the program, and not in the list", m.Path, m.Version)
		}
	}
}

// TestStatic runs the program for this system that needs no library.
func TestStatic(t *testing.T) {
	for _, system := range []string{"linux-amd64", "linux-arm64", "darwin-*", "windows-*"} {
		checkNotices(t, built(t, "juno-"+system), *packageFlag)
	}
	juno := built(t, "juno-"+runtime.GOOS+"-"+runtime.GOARCH+"*")
	ledger := filepath.Join(t.TempDir(), "books")
	if _, err := datadir.Create(ledger, datadir.Options{Clients: []string{"alice"}}); err != nil {
		t.Fatal(err)
	}
	run(t, nil, juno, "shell", ledger, "--as", "alice", "-c", "CreateAccount alice")
	run(t, nil, juno, "receipt", ledger, "2", "-o", ledger+".json")
	for _, path := range []string{ledger, ledger + ".json"} {
		if says := run(t, nil, juno, "verify", path, "--unpinned"); says == "" {
			t.Errorf("%s: it says nothing", path)
		}
	}
	town := filepath.Join(t.TempDir(), "town")
	listen := testcluster.Address(t, 4)
	run(t, nil, juno, "init", town, "--nodes", "4", "--listen", listen)
	for _, node := range []string{"node1", "node2", "node3", "node4"} {
		testcluster.Serve(t, exec.Command(juno, "server", filepath.Join(town, node)), "")
	}
	run(t, nil, juno, "shell", "--connect", town, "-c", "CreateAccount alice")
}
