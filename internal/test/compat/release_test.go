package compat

import (
	_ "embed" // for the releases
	"encoding/json"
	"flag"
	"fmt"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"slices"
	"strings"
	"sync"
	"testing"

	"juno/internal/test/testenv"
)

// release is the commit of a released version, and the name of its folder in testdata.
type release string

//go:embed testdata/releases.txt
var releasesText string

// releases lists every release, oldest first. releasedNumbers has the number by which the manual
// names each, and releasedRules its newest rules version.
var releases, releasedNumbers, releasedRules = parseReleases()

// lastRelease is the only release whose programs must work together with the current ones.
var lastRelease = releases[len(releases)-1]

func parseReleases() (all []release, numbers map[release]string, rules map[release]uint8) {
	numbers, rules = make(map[release]string), make(map[release]uint8)
	for line := range strings.Lines(releasesText) {
		if strings.HasPrefix(line, "#") {
			continue
		}
		var r release
		var number string
		var version uint8
		if _, err := fmt.Sscan(line, &r, &number, &version); err != nil {
			panic(fmt.Sprintf("releases.txt has the line %q: %v", line, err))
		}
		all, numbers[r], rules[r] = append(all, r), number, version
	}
	return all, numbers, rules
}

var (
	withReleases = flag.Bool("releases", false,
		"also run the tests that build the last release from the Git history")
	withEarlier = flag.Bool("earlier", false, "with -releases, also build the earlier releases")
)

const moduleRoot = "../../.."

// eachRelease runs a parallel subtest for every release.
func eachRelease(t *testing.T, test func(*testing.T, release)) { eachOf(t, releases, test) }

func eachOf(t *testing.T, some []release, test func(*testing.T, release)) {
	t.Parallel()
	for _, r := range some {
		t.Run(string(r), func(t *testing.T) {
			t.Parallel()
			test(t, r)
		})
	}
}

// current returns the juno program of the working tree.
func current(t *testing.T) program {
	t.Helper()
	listTree(t)
	return program(testenv.Juno(t))
}

// listTree lists the module's directories. These tests build sources that they do not import, and
// go test reruns a cached test only if something that it imported, read or listed has changed.
func listTree(t *testing.T) {
	t.Helper()
	once(t, "tree", func() (string, error) {
		return "", filepath.WalkDir(moduleRoot, func(_ string, d fs.DirEntry, err error) error {
			if err == nil && d.IsDir() && (d.Name() == ".git" || d.Name() == "node_modules") {
				return filepath.SkipDir
			}
			return nil
		})
	})
}

// program returns the juno program of the release, which is kept beside its sources for later runs.
// It skips the test without -releases.
func (r release) program(t *testing.T) program {
	t.Helper()
	source := r.source(t)
	return program(once(t, "program "+string(r), func() (string, error) {
		return build(source)
	}))
}

// source returns a directory with the release's sources, which must not be changed. It skips the
// test without -releases. The path is the same in every run, so that Go's build cache applies.
func (r release) source(t *testing.T) string {
	t.Helper()
	if !*withReleases {
		t.Skip("needs -releases: run make compat")
	}
	if r != lastRelease && !*withEarlier {
		t.Skip("needs -earlier: run make compat-earlier")
	}
	return once(t, "source "+string(r), func() (string, error) {
		cache, err := os.UserCacheDir()
		if err != nil {
			return "", err
		}
		dir := filepath.Join(cache, "juno-releases", string(r))
		if _, err := os.Stat(dir); err == nil {
			return dir, nil
		}
		return dir, r.extract(dir)
	})
}

// extract creates dir atomically, with the files of the release's commit.
func (r release) extract(dir string) error {
	if err := os.MkdirAll(filepath.Dir(dir), 0o755); err != nil {
		return err
	}
	partial, err := os.MkdirTemp(filepath.Dir(dir), "partial-")
	if err != nil {
		return err
	}
	defer os.RemoveAll(partial)
	tar := partial + ".tar"
	defer os.Remove(tar)
	if _, err := tool(moduleRoot, "git", "archive", "-o", tar, string(r)); err != nil {
		return fmt.Errorf("%w\nin a shallow clone, run git fetch --unshallow", err)
	}
	if _, err := tool(partial, "tar", "xf", tar); err != nil {
		return err
	}
	if err = os.Rename(partial, dir); os.IsExist(err) {
		return nil // another run was faster
	}
	return err
}

// build creates the program of a release atomically, unless this toolchain has built it before.
func build(source string) (string, error) {
	path := fmt.Sprintf("%s-%s-%s", source, runtime.Version(), runtime.GOARCH)
	if _, err := exec.LookPath(path); err == nil {
		return path, nil
	}
	partial := fmt.Sprintf("%s.%d", path, os.Getpid())
	if err := goBuild(source, partial, "./cmd/juno"); err != nil {
		return "", err
	}
	return path, os.Rename(partial, path)
}

// TestReleasedProgram lets make compat build the last release before any process test starts.
func TestReleasedProgram(t *testing.T) {
	t.Parallel()
	got, want := lastRelease.program(t).run(t, "version"), releasedNumbers[lastRelease]
	if !strings.Contains(got, want) {
		t.Errorf("commit %s has the version %q, want %s", lastRelease, got, want)
	}
}

var onces sync.Map

// once calls f for the first test that asks for key, and gives its result to all of them.
func once(t *testing.T, key string, f func() (string, error)) string {
	t.Helper()
	first, _ := onces.LoadOrStore(key, sync.OnceValues(f))
	value, err := first.(func() (string, error))()
	check(t, err)
	return value
}

// file returns the path of one of the release's fixtures.
func (r release) file(name string) string { return filepath.Join("testdata", string(r), name) }

// has reports whether the release has a fixture.
func (r release) has(name string) bool {
	_, err := os.Stat(r.file(name))
	return err == nil
}

// unpack returns a new copy of one of the release's directories: single, cluster, archive, dataset.
func (r release) unpack(t *testing.T, name string) string {
	t.Helper()
	to := t.TempDir()
	_, err := tool(".", "tar", "xzf", r.file(name+".tar.gz"), "--no-same-owner", "-C", to)
	check(t, err)
	renewIdentities(t, to)
	return filepath.Join(to, name)
}

// The fixtures age, and a start after more than 360 days would take that for a leap of the clock.
func init() { _ = os.Setenv("JUNO_CLOCK_TRUSTED_UNTIL", "9999-01-01") }

// onlyFile returns the one file that matches a pattern in an unpacked fixture.
func onlyFile(t *testing.T, dir, pattern string) string {
	t.Helper()
	files, _ := filepath.Glob(filepath.Join(dir, pattern))
	if len(files) != 1 {
		t.Fatalf("%s matches %q, want one file", pattern, files)
	}
	return files[0]
}

// load decodes one of the release's JSON files.
func (r release) load(t *testing.T, name string, into any) {
	t.Helper()
	text, err := os.ReadFile(r.file(name))
	check(t, err)
	check(t, json.Unmarshal(text, into))
}

// facts are what a release reported about its fixtures.
type facts struct {
	Contracts bool   `json:"contracts"`
	Single    hashes `json:"single"`
	Cluster   hashes `json:"cluster"`
	// From eb8a9c4 on.
	Books     hashes `json:"books,omitzero"`
	Founded   hashes `json:"founded,omitzero"`
	Recovered hashes `json:"recovered,omitzero"`
	// From 64830f6 on.
	Payments hashes `json:"payments,omitzero"`
	Tiered   hashes `json:"tiered,omitzero"`
	// From d5df7d8 on.
	Quarters  hashes `json:"quarters,omitzero"`
	Backup    hashes `json:"backup,omitzero"`
	Held      hashes `json:"held,omitzero"`
	Rewound   hashes `json:"rewound,omitzero"`
	Continued hashes `json:"continued,omitzero"`
	// From 52fd91d on.
	Parties hashes `json:"parties,omitzero"`
	Second  hashes `json:"second,omitzero"`
	Standby hashes `json:"standby,omitzero"`
	Auditor hashes `json:"auditor,omitzero"`
	Sandbox hashes `json:"sandbox,omitzero"`
	// From 010412a on.
	Halts hashes `json:"halts,omitzero"`
	Joins hashes `json:"joins,omitzero"`
	// From dc40885 on.
	Indexes    hashes `json:"indexes,omitzero"`
	Unfinished hashes `json:"unfinished,omitzero"`
	Units      hashes `json:"units,omitzero"`
	// From 7b9665f on.
	Failover   hashes `json:"failover,omitzero"`
	Conditions hashes `json:"conditions,omitzero"`
	// From 7fcbdf897 on.
	Shares   hashes `json:"shares,omitzero"`
	Openings hashes `json:"openings,omitzero"`
	Tails    hashes `json:"tails,omitzero"`
	Attached hashes `json:"attached,omitzero"`
	Managed  hashes `json:"managed,omitzero"`
}

type hashes struct {
	State  string `json:"state"`
	Ledger string `json:"ledger"`
}

func (r release) facts(t *testing.T) (f facts) {
	t.Helper()
	r.load(t, "facts.json", &f)
	return f
}

// tool runs a command in dir and returns its standard output.
func tool(dir, name string, args ...string) (string, error) {
	cmd := exec.Command(name, args...)
	cmd.Dir = dir
	r := capture(cmd)
	return r.stdout, r.err
}

// goTool runs the go command in a module. Without cgo, it shares the build cache of the tests.
func goTool(module string, args ...string) (string, error) {
	return tool(module, "env", append([]string{"CGO_ENABLED=0", "go"}, args...)...)
}

// goBuild builds a program with the packages of a module.
func goBuild(module, binary string, sources ...string) error {
	args := []string{"build", "-buildvcs=false", "-ldflags=-s -w", "-o", binary}
	_, err := goTool(module, append(args, sources...)...)
	return err
}

// readLines returns the lines of a file, except blank ones and comments.
func readLines(t *testing.T, file string) []string {
	t.Helper()
	text, err := os.ReadFile(file)
	check(t, err)
	return slices.DeleteFunc(strings.Split(string(text), "\n"), func(line string) bool {
		return line == "" || line[0] == '#'
	})
}

func check(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}
