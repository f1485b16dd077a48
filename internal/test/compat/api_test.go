package compat

import (
	"fmt"
	"go/ast"
	"go/importer"
	"go/parser"
	"go/token"
	"go/types"
	"io"
	"os"
	"path"
	"slices"
	"strings"
	"testing"
)

// apiImports are the packages that the documented names and their types belong to.
var apiImports = strings.Fields(`context crypto iter math/big time juno juno/client juno/client/api
	juno/datadir juno/embedded juno/embedded/scratch juno/verify juno/verify/files`)

// A program outside the module can use each name that the manual shows, with its documented type.
func TestDocumentedGoAPI(t *testing.T) {
	t.Parallel()
	names := readLines(t, "testdata/documented-go-api.txt")
	if len(names) == 0 {
		t.Fatal("the list has no names")
	}
	broken := brokenNames(t, names)
	for _, line := range names {
		if err := broken[line]; err != nil {
			t.Errorf("%s: %v", strings.Fields(line)[0], err)
		}
	}
}

func TestBrokenNamesAreFound(t *testing.T) {
	t.Parallel()
	lines := []string{
		"juno.Amount\ttype\tneeded\t-",
		"juno.Gone\ttype\tneeded\t-",
		"juno.Outcome.Gone\tfield\tneeded\terror",
		"juno.Amount.Cmp\tmethod\tneeded\tfunc(b juno.Amount) bool",
		"juno/datadir.Gone\tfunc\tneeded\t-",
	}
	broken := brokenNames(t, lines)
	for i, line := range lines {
		if got, want := broken[line] != nil, i > 0; got != want {
			t.Errorf("%q is broken: %t, want %t", line, got, want)
		}
	}
}

// brokenNames type-checks a program that uses each line of documented-go-api.txt, and returns the
// errors by line.
func brokenNames(t *testing.T, lines []string) map[string]error {
	t.Helper()
	source := []string{"package application"}
	for _, path := range apiImports {
		source = append(source, fmt.Sprintf("import %q", path))
	}
	header := len(source)
	for _, line := range lines {
		source = append(source, declarationOf(t, line))
	}
	files := token.NewFileSet()
	file, err := parser.ParseFile(files, "application.go", strings.Join(source, "\n"), 0)
	check(t, err)

	broken := make(map[string]error)
	config := types.Config{Importer: compiledPackages(t, files), Error: func(err error) {
		e := err.(types.Error)
		switch i := files.Position(e.Pos).Line - 1 - header; {
		case i >= 0:
			broken[lines[i]] = err
		case !e.Soft: // An import that no line needs is a soft error.
			t.Error(err)
		}
	}}
	_, _ = config.Check("example.com/application", files, []*ast.File{file}, nil)
	return broken
}

// declarationOf returns one line of Go that compiles only if a name has its kind and its type.
func declarationOf(t *testing.T, line string) string {
	t.Helper()
	columns := strings.Split(line, "\t")
	if len(columns) != 4 {
		t.Fatalf("%q: want a name, a kind, a source and a type", line)
	}
	name, kind, typ := path.Base(columns[0]), columns[1], strings.TrimPrefix(columns[3], "-")
	switch kind {
	case "type":
		return "var _ *" + name
	case "const":
		if base, untyped := strings.CutPrefix(typ, "untyped "); untyped {
			return fmt.Sprintf("func _() { type own %s; const _ own = %s }", base, name)
		}
		return fmt.Sprintf("const _ %s = %s", typ, name)
	case "field", "method":
		dot := strings.LastIndex(name, ".")
		return fmt.Sprintf("func _(x %s) { var _ %s = x%s }", name[:dot], typ, name[dot:])
	}
	return fmt.Sprintf("var _ %s = %s", typ, name)
}

// compiledPackages imports from the compiler's export data. A module of its own would do as well,
// but under -trimpath the go command would compile all of Juno again for it.
func compiledPackages(t *testing.T, files *token.FileSet) types.Importer {
	t.Helper()
	listTree(t)
	listed := once(t, "exports", func() (string, error) {
		return goTool(moduleRoot, slices.Concat([]string{
			"list", "-buildvcs=false", "-export", "-deps", "-json=ImportPath,Export",
		}, apiImports)...)
	})
	exports := make(map[string]string)
	for _, p := range decodeAll[struct{ ImportPath, Export string }](t, listed) {
		exports[p.ImportPath] = p.Export
	}
	return importer.ForCompiler(files, "gc", func(path string) (io.ReadCloser, error) {
		return os.Open(exports[path])
	})
}
