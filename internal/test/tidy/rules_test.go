package tidy

import (
	"go/importer"
	"go/token"
	"io"
	"maps"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"
)

// A rule that cannot fail is worth nothing. Every snippet below marks the lines where the rule
// must speak with "// want `part of the message`"; a fault without a mark and a mark without a
// fault both fail.

var wantMark = regexp.MustCompile("want `([^`]+)`")

// expect compares faults with the marks of a text.
func expect(t *testing.T, text string, faults []Fault) {
	t.Helper()
	want := make(map[int]string)
	for i, line := range strings.Split(text, "\n") {
		if m := wantMark.FindStringSubmatch(line); m != nil {
			want[i+1] = m[1]
		}
	}
	for _, f := range faults {
		part, marked := want[f.Line]
		if !marked || !strings.Contains(f.What, part) {
			t.Errorf("got %v, want %q", f, part)
		}
		if f.Fix == "" || f.File == "" {
			t.Errorf("got %v, want a fault with a file and a fix", f)
		}
		delete(want, f.Line)
	}
	for _, line := range slices.Sorted(maps.Keys(want)) {
		t.Errorf("line %d: no fault, want one with %q", line, want[line])
	}
}

func parse(t *testing.T, name, text string) *Source {
	t.Helper()
	s, err := Parse(token.NewFileSet(), name, text)
	if err != nil {
		t.Fatal(err)
	}
	return s
}

func TestArrowsRule(t *testing.T) {
	for name, text := range map[string]string{
		"wal/wal.go": `package wal
import "juno"
import "juno/internal/sys/vfs"
import "juno/db" // want ` + "`wal may not import db`" + `
import "juno/snapshot" // want ` + "`wal may not import snapshot`" + `
import "os"
`,
		"wal/wal_test.go": `package wal_test
import "juno/wal"
import "pgregory.net/rapid"
import "juno/db" // want ` + "`wal may not import db`" + `
import "github.com/stretchr/testify/require" // want ` + "`it has no tenancy`" + `
`,
		"db/internal/store/store.go": `package store
import "github.com/dgraph-io/badger/v4/options"
`,
		"db/db.go": `package db
import "github.com/dgraph-io/badger/v4/options" // want ` + "`it has no tenancy`" + `
import "go.etcd.io/bbolt" // want ` + "`db may not import go.etcd.io/bbolt`" + `
import "pgregory.net/rapid" // want ` + "`it has no tenancy`" + `
import "crypto/ed25519" // want ` + "`db may not import crypto/ed25519`" + `
`,
		"db/db_test.go": `package db
import "juno/db/sql"
import "juno/internal/sys/vfs"
`,
		"cluster/node_test.go": `package cluster
import "juno/db/state"
import "juno/internal/node" // want ` + "`cluster may not import internal/node`" + `
`,
		"cluster/node.go": `package cluster
import "juno/db/state" // want ` + "`cluster may not import db/state`" + `
`,
		"cluster/consensus/raft.go": `package consensus
import "juno/wal" // want ` + "`cluster/consensus may not import wal`" + `
`,
		signatureFile: `package juno
import "github.com/oasisprotocol/curve25519-voi/primitives/ed25519"
import "crypto/ed25519"
import "golang.org/x/crypto/blake2b" // want ` + "`it has no tenancy`" + `
import "juno/wal" // want ` + "`. may not import wal`" + `
`,
		"keyring.go": `package juno
import "crypto/ed25519" // want ` + "`only signature.go may`" + `
import "crypto/sha256"
`,
		"keyring_test.go": `package juno
import "crypto/ed25519"
`,
		"cmd/juno/main.go": `package main
import "juno/cluster/consensus"
import "github.com/dgraph-io/badger/v4" // want ` + "`it has no tenancy`" + `
`,
	} {
		t.Run(name, func(t *testing.T) {
			expect(t, text, Arrows(parse(t, name, text)))
		})
	}
}

// restore puts a table back after a test that changes it.
func restore[T any](t *testing.T, table *T, changed T) {
	t.Helper()
	before := *table
	*table = changed
	t.Cleanup(func() { *table = before })
}

// attic returns the files of a module with three packages.
func attic(t *testing.T) []*Source {
	t.Helper()
	return []*Source{
		parse(t, "attic/a.go", "package attic\nimport \"juno/hall\"\nimport \"x.org/lamp/v2\"\n"),
		parse(t, "attic/a_test.go", "package attic\nimport \"juno/cellar\"\n"),
		parse(t, "attic/b_test.go", "package attic\nimport \"x.org/test\"\n"),
		parse(t, "hall/a.go", "package hall\n"),
		parse(t, "cellar/a_test.go", "package cellar\nimport \"juno/attic\"\n"),
	}
}

func TestPurePackages(t *testing.T) {
	restore(t, &purePackages, []string{"yard"})
	got := PurePackages([]*Source{
		parse(t, "attic/a.go", "// Package attic is pure.\npackage attic\n"),
		parse(t, "hall/a.go", "// Package hall has doors. It is\n// pure.\npackage hall\n"),
		parse(t, "cellar/a.go", "// Package cellar caches pure functions.\npackage cellar\n"),
	})
	if want := []string{"attic", "hall", "yard"}; !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}

func TestStaleTenanciesRule(t *testing.T) {
	restore(t, &testModules, []string{"x.org/test"})
	restore(t, &tenancies, []tenancy{
		{pkg: "attic", module: "x.org/lamp"},
		{pkg: "attic", module: "x.org/lamp", file: "attic/a.go"},
		{pkg: "hall", module: "crypto/lamp"},
	})
	if got := StaleTenancies(attic(t)); len(got) > 0 {
		t.Errorf("got %v, want no fault", got)
	}
	testModules = []string{"x.org/lamp"}
	tenancies = []tenancy{
		{pkg: "hall", module: "x.org/lamp"},
		{pkg: "attic", module: "x.org/lamp", file: "attic/b.go"},
		{pkg: "attic", module: "x.org/lam"},
	}
	if got := StaleTenancies(attic(t)); len(got) != 4 {
		t.Errorf("got %v, want four faults", got)
	}
}

// openExport opens a compiled package. importer.Default cannot find one in a test binary that was
// built with -trimpath.
func openExport(path string) (io.ReadCloser, error) {
	exports, err := exportData(".", []string{path})
	if err != nil {
		return nil, err
	}
	return os.Open(exports[path])
}

func purity(t *testing.T, name, text string) []Fault {
	t.Helper()
	s := parse(t, name, text)
	pkg := Checked{Package: s.Package, Sources: []*Source{s}}
	info, err := checkPackage(pkg, s.Fset, importer.ForCompiler(s.Fset, "gc", openExport))
	if err != nil {
		t.Fatal(err)
	}
	pkg.Info = info
	return Purity(pkg)
}

func TestPurityRule(t *testing.T) {
	for _, name := range []string{"concurrency", "clock", "imports", "floats", "maps", "printing"} {
		t.Run(name, func(t *testing.T) {
			text := puritySnippets[name]
			expect(t, text, purity(t, "db/state/state.go", text))
		})
	}
	t.Run("a file that is excused", func(t *testing.T) {
		text := "package juno\n\ntype Value struct{ Float float64 }\n"
		if got := purity(t, "value.go", text); len(got) != 0 {
			t.Errorf("got %v, want nothing", got)
		}
		if got := purity(t, "amount.go", text); len(got) != 1 {
			t.Errorf("got %v, want one fault", got)
		}
	})
}

func TestShapeRule(t *testing.T) {
	body := strings.Repeat("\tprintln()\n", funcLinesMax-2)
	fine := "package wal\n\nfunc f() {\n" + body + "}\n"
	long := "package wal\n\nfunc f() { // want `func f has 71 lines of code, at most 70`\n" +
		"\tprintln()\n" + body + "}\n"
	wide := "package wal\n\n// " + strings.Repeat("é", columnsMax-3) + "\n" +
		"//\t" + strings.Repeat("x", columnsMax) + " want `columns, at most 100`\n" +
		"// https://" + strings.Repeat("x", columnsMax) + "\n"
	lines := func(n int) string { return "package wal\n" + strings.Repeat("var _ int\n", n-1) }
	for _, test := range []struct{ name, file, text string }{
		{"a function as long as allowed", "wal/a.go", fine},
		{"a function one line too long", "wal/a.go", long},
		{"a long function of a test", "wal/a_test.go", strings.ReplaceAll(long, "want ", "")},
		{"columns", "wal/a.go", wide},
		{"a file as long as allowed", "wal/a.go", lines(fileLinesMax)},
		{"a test as long as allowed", "wal/a_test.go", lines(testFileLinesMax)},
	} {
		t.Run(test.name, func(t *testing.T) {
			expect(t, test.text, Shape(parse(t, test.file, test.text), nil))
		})
	}
	files := map[string]int{"wal/a.go": fileLinesMax, "wal/a_test.go": testFileLinesMax}
	for file, most := range files {
		got := Shape(parse(t, file, lines(most+1)), nil)
		if len(got) != 1 || got[0].Line != most+1 {
			t.Errorf("%s of %d lines: got %v, want one fault", file, most+1, got)
		}
	}
	longFuncs["wal/a.go f"] = "a test"
	defer delete(longFuncs, "wal/a.go f")
	used := make(map[string]bool)
	if got := Shape(parse(t, "wal/a.go", long), used); len(got) != 0 || !used["wal/a.go f"] {
		t.Errorf("got %v and used %v, want no fault and the excuse used", got, used)
	}
}

func TestShapeCountsOnlyCode(t *testing.T) {
	for _, test := range []struct {
		name, text string
		codeLines  int
	}{
		{"a comment", "\t// A reason.\n", 0},
		{"a blank line", "\n", 0},
		{"a block comment", "\t/*\n\tprintln()\n\t*/\n", 0},
		{"code before a comment", "\tprintln() // A reason.\n", 1},
		{"code before a block comment", "\tprintln() /*\n\t*/\n", 1},
		{"code after a block comment", "\t/*\n\t*/ println()\n", 1},
		{"a raw string", "\tprintln(`\n\n// text\n`)\n", 4},
	} {
		t.Run(test.name, func(t *testing.T) {
			// faults checks a file with a function, each of which has so many lines of code.
			faults := func(funcLines, fileLines int) int {
				text := "package wal\nfunc f() {\n" + test.text +
					strings.Repeat("\tprintln()\n", funcLines-2-test.codeLines) + "}\n" +
					strings.Repeat("var _ int\n", fileLines-1-funcLines)
				return len(Shape(parse(t, "wal/a.go", text), nil))
			}
			if got := faults(funcLinesMax, fileLinesMax); got != 0 {
				t.Errorf("at both limits: got %d faults, want none", got)
			}
			if got := faults(funcLinesMax+1, fileLinesMax+1); got != 2 {
				t.Errorf("one line beyond both limits: got %d faults, want 2", got)
			}
		})
	}
}

func TestDocsRule(t *testing.T) {
	text := docsSnippet
	expect(t, text, Docs(parse(t, "wal/wal.go", text)))
	if got := Docs(parse(t, "wal/wal_test.go", text)); len(got) != 0 {
		t.Errorf("test file: got %v, want nothing", got)
	}
}

func TestPackageDocsRule(t *testing.T) {
	more := strings.Repeat("\n// And more.", packageDocLinesMin-1) + "\n"
	for _, test := range []struct {
		name  string
		files map[string]string
		want  int
	}{
		{"one file says it", map[string]string{
			"wal/a.go": "package wal", "wal/doc.go": "// Package wal keeps." + more + "package wal",
		}, 0},
		{"it says one line", map[string]string{
			"wal/a.go": "// Package wal keeps the log.\npackage wal",
		}, 1},
		{"nobody says it", map[string]string{
			"wal/a.go": "package wal", "wal/b.go": "package wal",
		}, 1},
		{"it names another", map[string]string{
			"wal/a.go": "// Package log is it." + more + "package wal",
		}, 1},
		{"only a test says it", map[string]string{
			"wal/a.go":      "package wal",
			"wal/a_test.go": "// Package wal keeps." + more + "package wal",
		}, 1},
		{"a command", map[string]string{
			"cmd/juno/main.go": "// Command juno is all.\npackage main",
		}, 0},
		{"a mute command", map[string]string{"cmd/juno/main.go": "// Juno.\npackage main"}, 1},
		{"two packages", map[string]string{"wal/a.go": "package wal", "db/b.go": "package db"}, 2},
	} {
		var sources []*Source
		for _, name := range slices.Sorted(maps.Keys(test.files)) {
			sources = append(sources, parse(t, name, test.files[name]))
		}
		if got := PackageDocs(sources); len(got) != test.want {
			t.Errorf("%s: got %v, want %d faults", test.name, got, test.want)
		}
	}
}

func TestEvidenceRule(t *testing.T) {
	asking := make(map[string]bool)
	const text = "package x\nfunc f(c config) bool { return n >= c.Quorum() || n > c.Faulty() }\n"
	expect(t, text, Evidence(parse(t, "db/state/a_test.go", text), asking))
	expect(t, text, Evidence(parse(t, "verify/a.go", text), asking))
	if !asking["verify"] || len(asking) != 1 {
		t.Errorf("packages that ask: %v, want verify", asking)
	}
	if faults := Evidence(parse(t, "server/a.go", text), asking); len(faults) != 2 {
		t.Errorf("a package that counts by itself: %d faults, want 2: %v", len(faults), faults)
	}
	const fine = "package x\nfunc f(m members) bool { return m.Quorum(n) && m.Correct(n) }\n"
	expect(t, fine, Evidence(parse(t, "server/a.go", fine), asking))
}

func TestWordsRule(t *testing.T) {
	for _, test := range []struct {
		file, line string
		want       bool
	}{
		{"wal/a.go", "// TO" + "DO: later", true},
		{"docs/A.md", "FIX" + "ME", true},
		{"docs/A.md", "XX" + "X: later", true},
		{"docs/A.md", "the currency XX" + "X", false},
		{"docs/A.md", "os.MkdirTemp juno-XX" + "XX and METHODO" + "LOGY", false},
		{"wal/a.go", "context.TO" + "DO()", true},
		{"wal/a.go", "errors.New(\"Not " + "implemented\")", true},
		{"wal/a.go", "// a st" + "ub", true},
		{"wal/a.go", "// stubborn", false},
		{"docs/A.md", "the st" + "ub resolver", false},
		{"wal/a_test.go", "\ttime." + "Sleep(1)", true},
		{"wal/a.go", "\ttime." + "Sleep(1)", false},
		{"Makefile", "cd /wo" + "rk/main", true},
		{"docs/A.md", "see /ho" + "me/me/x", true},
		{"docs/A.md", "the net" + "work/home page and http://x/wo" + "rk/x", false},
		{"wal/a_test.go", "os.Open(\"/t" + "mp/x\")", true},
		{"README.md", "juno init /t" + "mp/x", false},
		{"db/a_test.go", "../../sha" + "red/x", true},
		{"Makefile", "GOPROXY=https://pro" + "xy.golang.org", true},
	} {
		got := Words(TextFile{Path: test.file, Text: "fine\n" + test.line + "\n"})
		if (len(got) == 1) != test.want || test.want && got[0].Line != 2 {
			t.Errorf("%s %q: got %v, want a fault: %v", test.file, test.line, got, test.want)
		}
	}
}

func TestModulesRule(t *testing.T) {
	text := "package db\nimport \"os\"\nimport \"juno\"\n" +
		"import \"github.com/dgraph-io/badger/v4/y\"\n"
	sources := []*Source{parse(t, "db/db.go", text)}
	for _, test := range []struct {
		page string
		want int
	}{
		{"| `github.com/dgraph-io/badger/v4` | Store | MIT |\n", 0},
		{"| `x.org/a`, `github.com/dgraph-io/badger/v4` | Store | MIT |\n", 0},
		{"| `x.org/a` | Unlike `github.com/dgraph-io/badger/v4` | MIT |\n", 1},
		{"text about `github.com/dgraph-io/badger/v4`\n", 1},
		{"| `github.com/dgraph-io/badger/v3` | Store | MIT |\n", 1},
		{"", 1},
	} {
		if got := Modules(sources, test.page); len(got) != test.want {
			t.Errorf("%q: got %v, want %d faults", test.page, got, test.want)
		}
	}
}

func TestReadModuleLeavesOut(t *testing.T) {
	for name, want := range map[string]bool{
		"wal/a.go": true, "Makefile": true, ".ci/run": true, "docs/A.md": true, "a.png": false,
		"wal/testdata/a.txt": true, "LICENSE": false,
	} {
		if got := isText(name); got != want {
			t.Errorf("isText(%q): got %v, want %v", name, got, want)
		}
	}
}
