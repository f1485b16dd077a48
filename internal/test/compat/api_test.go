package compat

import (
	"fmt"
	"go/importer"
	"go/token"
	"go/types"
	"io"
	"maps"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"golang.org/x/exp/apidiff"

	"juno/internal/test/testenv"
)

// TestAPI compares the Go API with every release's. The incompatible names must be exactly those
// that the notes in docs/releases list for the release.
func TestAPI(t *testing.T) {
	testenv.Long(t)
	eachRelease(t, func(t *testing.T, r release) {
		breaks := incompatibilities(loadAPI(t, r.source(t)), loadAPI(t, moduleRoot))
		maps.DeleteFunc(breaks, func(name, _ string) bool {
			return strings.Contains(name, ".Internal") // see package inside
		})
		for _, pattern := range documentedBreaks(t, r) {
			before := len(breaks)
			maps.DeleteFunc(breaks, func(name, _ string) bool {
				prefix, wildcard := strings.CutSuffix(pattern, "*")
				return name == pattern || wildcard && strings.HasPrefix(name, prefix)
			})
			if len(breaks) == before {
				t.Errorf("docs/releases lists %s twice, or it is compatible", pattern)
			}
		}
		for _, name := range slices.Sorted(maps.Keys(breaks)) {
			t.Errorf("%s: %s", name, breaks[name])
		}
	})
}

var codeSpan = regexp.MustCompile("`([^`]+)`")

// documentedBreaks returns the names of a release that the notes of later ones list as changed. A
// row has a package, its names, and their replacement. A name may end in *.
func documentedBreaks(t *testing.T, r release) (names []string) {
	t.Helper()
	pages, err := filepath.Glob(filepath.Join(moduleRoot, "docs", "releases", "*.md"))
	check(t, err)
	var lines []string
	for _, file := range pages {
		page, err := os.ReadFile(file)
		check(t, err)
		heading := "# Go names of " + releasedNumbers[r] + " that changed\n"
		_, section, _ := strings.Cut(string(page), heading)
		section, _, _ = strings.Cut(section, "\n#")
		lines = slices.AppendSeq(lines, strings.Lines(section))
	}
	for _, line := range lines {
		if !strings.HasPrefix(line, "| `") {
			continue
		}
		cells := strings.Split(line, "|")
		if len(cells) != 5 || strings.TrimSpace(cells[3]) == "" {
			t.Fatalf("docs/releases: want package, names and replacement in %s", line)
		}
		for _, name := range submatches(codeSpan, cells[2]) {
			names = append(names, strings.Trim(cells[1], "` ")+"."+name)
		}
	}
	return names
}

// api is the importable packages of a module, by path.
type api map[string]*types.Package

// loadAPI reads the packages of a source tree, those of its consensus engines included.
func loadAPI(t *testing.T, dir string) api {
	t.Helper()
	listTree(t)
	packages := loadModule(t, dir)
	engines, _ := filepath.Glob(filepath.Join(dir, "engines", "*", "go.mod"))
	for _, file := range engines {
		// These modules are built with -mod=mod, which must not change the tree.
		engine, copies := filepath.Dir(file), t.TempDir()
		_, err := tool(engine, "cp", "go.mod", "go.sum", copies)
		check(t, err)
		maps.Copy(packages,
			loadModule(t, engine, "-mod=mod", "-modfile="+filepath.Join(copies, "go.mod")))
	}
	return packages
}

// loadModule compiles a module and reads the types of its packages.
func loadModule(t *testing.T, dir string, flags ...string) api {
	t.Helper()
	out, err := goTool(dir, slices.Concat([]string{"list"}, flags, []string{
		"-buildvcs=false", "-export", "-deps", "-json=ImportPath,Name,Export,DepOnly,GoFiles",
		"./...",
	})...)
	check(t, err)
	type listed struct {
		ImportPath, Name, Export string
		DepOnly                  bool
		GoFiles                  []string
	}
	all, exports := decodeAll[listed](t, out), make(map[string]string)
	for _, p := range all {
		exports[p.ImportPath] = p.Export
	}
	open := func(path string) (io.ReadCloser, error) { return os.Open(exports[path]) }
	reader := importer.ForCompiler(token.NewFileSet(), "gc", open)
	packages := make(api)
	for _, p := range all {
		internal := slices.Contains(strings.Split(p.ImportPath, "/"), "internal")
		if !p.DepOnly && !internal && p.Name != "main" && len(p.GoFiles) > 0 {
			packages[p.ImportPath], err = reader.Import(p.ImportPath)
			check(t, err)
		}
	}
	if len(packages) == 0 {
		t.Fatalf("no package in %s", dir)
	}
	return packages
}

// incompatibilities returns apidiff's incompatible changes by name, such as "wal.Log.Find".
//
// apidiff looks at one package at a time, so it takes a type that moved to another package and left
// an alias for a different type. Here the two are the same, and their members are compared.
func incompatibilities(old, now api) map[string]string {
	moved := movedTypes(old, now)
	breaks := make(map[string]string)
	for path, before := range old {
		after := now[path]
		if after == nil {
			after = types.NewPackage(path, before.Name())
		}
		changes := apidiff.Changes(before, after).Changes
		for _, name := range before.Scope().Names() {
			if to := moved[path+"."+name]; to != nil {
				changes = slices.DeleteFunc(changes, func(c apidiff.Change) bool {
					return strings.HasPrefix(c.Message, name+": ")
				})
				from := before.Scope().Lookup(name).Type().(*types.Named)
				changes = append(changes,
					apidiff.Changes(alone(from, name), alone(to, name)).Changes...)
			}
		}
		for _, c := range changes {
			subject, what, _ := strings.Cut(c.Message, ": ")
			if !c.Compatible && !onlyMoved(what, path, now) {
				subject, _, _ = strings.Cut(subject, ",")
				subject = strings.NewReplacer("(", "", ")", "", "*", "").Replace(subject)
				subject = subject[strings.LastIndex(subject, "/")+1:]
				breaks[strings.TrimPrefix(path, "juno/")+"."+subject] = what
			}
		}
	}
	return breaks
}

// movedTypes returns the types that have become aliases, by their former qualified names.
func movedTypes(old, now api) map[string]*types.Named {
	moved := make(map[string]*types.Named)
	for path, before := range old {
		for _, name := range before.Scope().Names() {
			from, _ := before.Scope().Lookup(name).(*types.TypeName)
			if from == nil || !from.Exported() || from.IsAlias() || now[path] == nil {
				continue
			}
			if to, ok := now[path].Scope().Lookup(name).(*types.TypeName); ok && to.IsAlias() {
				if named, ok := types.Unalias(to.Type()).(*types.Named); ok {
					moved[path+"."+name] = named
				}
			}
		}
	}
	return moved
}

// alone returns a package with nothing but a copy of a type under the given name.
func alone(of *types.Named, name string) *types.Package {
	p := types.NewPackage("alone", "alone")
	object := types.NewTypeName(token.NoPos, p, name, nil)
	named := types.NewNamed(object, of.Underlying(), nil)
	for m := range of.Methods() {
		s, receiver := m.Signature(), types.Type(named)
		if _, ok := s.Recv().Type().(*types.Pointer); ok {
			receiver = types.NewPointer(named)
		}
		if m.Exported() {
			named.AddMethod(types.NewFunc(token.NoPos, p, m.Name(), types.NewSignatureType(
				types.NewVar(token.NoPos, p, "", receiver), nil, nil,
				s.Params(), s.Results(), s.Variadic())))
		}
	}
	p.Scope().Insert(object)
	return p
}

var (
	changedType = regexp.MustCompile(`^changed from (.*) to (.*)$`)
	typeName    = regexp.MustCompile(`(?:[\w/]+\.)?\b[A-Z]\w*`)
)

// onlyMoved reports whether a message of apidiff about a package names the same type twice, and
// an alias explains the difference that apidiff saw.
func onlyMoved(message, path string, now api) bool {
	m := changedType.FindStringSubmatch(message)
	if m == nil {
		return false
	}
	aliased := false
	resolve := func(name string) string {
		if public, ok := strings.CutPrefix(name, "juno/internal/vfs."); ok {
			name, aliased = "juno/vfs."+public, true
		} else if !strings.Contains(name, ".") {
			name = path + "." + name
		}
		if path, local, _ := strings.Cut(name, "."); now[path] != nil {
			if o, ok := now[path].Scope().Lookup(local).(*types.TypeName); ok && o.IsAlias() {
				name, aliased = fmt.Sprint(types.Unalias(o.Type())), true
			}
		}
		return name
	}
	from := typeName.ReplaceAllStringFunc(m[1], resolve)
	return from == typeName.ReplaceAllStringFunc(m[2], resolve) && aliased
}

// A type that moves behind an alias is compatible, but what it loses on the way is reported.
func TestIncompatibilities(t *testing.T) {
	load := func(a, b string) api {
		dir := t.TempDir()
		for name, text := range map[string]string{
			"go.mod": "module juno\ngo 1.26",
			"a/a.go": "package a\n" + a, "b/b.go": "package b\n" + b,
		} {
			check(t, os.MkdirAll(filepath.Dir(filepath.Join(dir, name)), 0o755))
			check(t, os.WriteFile(filepath.Join(dir, name), []byte(text), 0o644))
		}
		return loadAPI(t, dir)
	}
	old := load(`const C = 1; type I interface{ M() }; type T struct{ Kept, Lost int }
		func (*T) Same(T) {}; func (*T) Other(T) {}; func Gone() {}
		func F(T) {}; func G(T) {}`, "")
	now := load(`import "juno/b"; const C = 2; type I interface{ M(); N() }; type T = b.U
		func F(b.U) {}; func G(*T) {}; func Added() {}`,
		`type U struct{ Kept, Added int }; func (*U) Same(U) {}; func (*U) Other(int) {}`)
	got := slices.Sorted(maps.Keys(incompatibilities(old, now)))
	if want := strings.Fields("a.C a.G a.Gone a.I.N a.T.Lost a.T.Other"); !slices.Equal(got, want) {
		t.Errorf("got %v, want %v", got, want)
	}
}
