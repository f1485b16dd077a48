package tidy

import (
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"testing"
)

var root = filepath.Join("..", "..", "..")

// parsedModule reads the whole module once for all tests.
var parsedModule = sync.OnceValues(func() (module, error) {
	sources, texts, err := ReadModule(root)
	return module{sources, texts}, err
})

type module struct {
	sources []*Source
	texts   []TextFile
}

func readModule(t *testing.T) module {
	t.Helper()
	m, err := parsedModule()
	if err != nil {
		t.Fatal(err)
	}
	return m
}

func report(t *testing.T, faults []Fault) {
	t.Helper()
	for _, f := range faults {
		t.Error(f)
	}
}

func TestModuleIsRead(t *testing.T) {
	m := readModule(t)
	var packages []string
	for _, s := range m.sources {
		packages = append(packages, s.Package)
	}
	for _, pkg := range []string{".", "internal/test/tidy"} {
		if !slices.Contains(packages, pkg) {
			t.Errorf("no file of %s was read: the rules look at the wrong directory", pkg)
		}
	}
	for _, s := range m.sources {
		for _, module := range beside {
			if strings.HasPrefix(s.Path, module+"/") {
				t.Errorf("%s was read; %s is a module of its own", s.Path, module)
			}
		}
	}
}

func TestArrows(t *testing.T) {
	sources := readModule(t).sources
	report(t, StaleTenancies(sources))
	for _, s := range sources {
		report(t, Arrows(s))
	}
}

func TestPurity(t *testing.T) {
	sources := readModule(t).sources
	pure := PurePackages(sources)
	for _, pkg := range strings.Fields(". cluster/consensus db/hopper db/state verify") {
		if !slices.Contains(pure, pkg) {
			t.Errorf("%s is not called pure, but all nodes must compute the same with it", pkg)
		}
	}
	packages, err := TypeCheck(root, pure, sources)
	if err != nil {
		t.Error(err)
	}
	for _, pkg := range packages {
		report(t, Purity(pkg))
	}
}

func TestEvidence(t *testing.T) {
	asking := make(map[string]bool)
	for _, s := range readModule(t).sources {
		report(t, Evidence(s, asking))
	}
	for _, pkg := range slices.Sorted(maps.Keys(quorums)) {
		if !asking[pkg] {
			t.Errorf("quorums lists %s, which asks for none; fix: take it out", pkg)
		}
	}
}

// beside are the modules beside the root module.
var beside = []string{"bench", "engines/cometbft"}

// The modules beside have their own imports, but the same hand.
func TestModulesBeside(t *testing.T) {
	for _, module := range beside {
		sources, texts, err := ReadModule(filepath.Join(root, module))
		if err != nil {
			t.Fatal(err)
		}
		if len(sources) == 0 {
			t.Errorf("no file of %s was read", module)
		}
		faults := PackageDocs(sources)
		pages := modulePages(t)
		for _, s := range sources {
			faults = append(faults, References(s, pages)...)
			faults = append(faults, Shape(s, nil)...)
			faults = append(faults, Docs(s)...)
		}
		for _, file := range texts {
			faults = append(faults, Words(file)...)
		}
		for i := range faults {
			faults[i].File = module + "/" + faults[i].File
		}
		report(t, faults)
	}
}

func TestShape(t *testing.T) {
	used := make(map[string]bool)
	for _, s := range readModule(t).sources {
		report(t, Shape(s, used))
	}
	for _, name := range slices.Sorted(maps.Keys(longFuncs)) {
		if !used[name] {
			t.Errorf("longFuncs excuses %q, which is short or gone; fix: take it out", name)
		}
	}
}

func TestDocs(t *testing.T) {
	m := readModule(t)
	report(t, PackageDocs(m.sources))
	for _, s := range m.sources {
		report(t, Docs(s))
	}
}

func TestWords(t *testing.T) {
	for _, file := range readModule(t).texts {
		report(t, Words(file))
	}
}

func TestModules(t *testing.T) {
	report(t, Modules(readModule(t).sources, page(t, "internals/DEPENDENCIES.md")))
}

// page reads one page of the documents.
func page(t *testing.T, name string) string {
	t.Helper()
	text, err := os.ReadFile(filepath.Join(root, "docs", name))
	if err != nil {
		t.Fatal(err)
	}
	return string(text)
}

// modulePages indexes the documents.
func modulePages(t *testing.T) *Pages {
	t.Helper()
	return NewPages(readModule(t).texts, func(name string) bool {
		_, err := os.Stat(filepath.Join(root, filepath.FromSlash(name)))
		return err == nil
	})
}

func TestReferences(t *testing.T) {
	m, pages := readModule(t), modulePages(t)
	for _, s := range m.sources {
		report(t, References(s, pages))
	}
	for _, file := range m.texts {
		if strings.HasSuffix(file.Path, ".md") {
			report(t, pages.Links(file))
		}
		if strings.HasPrefix(file.Path, "cluster/consensus/testdata/") {
			report(t, pages.Scenario(file))
		}
	}
}

func TestToolchain(t *testing.T) { report(t, Toolchain(readModule(t).texts)) }
