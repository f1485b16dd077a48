package tidy

import (
	"go/ast"
	"path"
	"path/filepath"
	"slices"
	"strings"
	"testing"
)

// applicationPackages are the only public packages that may get new exported names.
var applicationPackages = strings.Fields(
	". client client/api datadir embedded embedded/scratch verify verify/files")

// frozenExports has the number of exported names of every other public package in release 0.8.0.
// Counting suffices to find a new name, because TestAPI in internal/test/compat finds a lost one.
var frozenExports = map[string]int{
	"archive":               23,
	"cluster":               136,
	"cluster/client":        50,
	"cluster/consensus":     383,
	"cluster/raft":          111,
	"cluster/rpc":           224,
	"cluster/sim":           156,
	"cluster/stream":        17,
	"cluster/tls":           2,
	"cluster/wire":          197,
	"cluster/wire/wiretest": 11,
	"cluster/zmq":           28,
	"contracts":             5,
	"dataset":               70,
	"db":                    93,
	"db/audit":              51,
	"db/hopper":             283,
	"db/hopper/hoplite":     16,
	"db/hopper/script":      29,
	"db/sql":                298,
	"db/state":              264,
	"engines/cometbft":      50,
	"feed":                  36,
	"gateway":               41,
	"gateway/explorer":      47,
	"objects":               7,
	"postgres":              35,
	"postgres/catalog":      64,
	"postgres/dialect":      91,
	"postgres/reference":    4,
	"postgres/system":       21,
	"remote":                12,
	"server":                68,
	"shell":                 74,
	"snapshot":              57,
	"vfs":                   87,
	"wal":                   152,
	"witness":               53,
}

// TestPackagesForApplications checks that every public package says whether it is for applications,
// and that the others export no more than they did when they were released.
func TestPackagesForApplications(t *testing.T) {
	const engine = "engines/cometbft"
	engineSources, _, err := ReadModule(filepath.Join(root, engine))
	if err != nil {
		t.Fatal(err)
	}
	for _, s := range engineSources {
		s.Package = path.Join(engine, s.Package)
	}
	exports, comments := make(map[string][]string), make(map[string]string)
	for _, s := range slices.Concat(readModule(t).sources, engineSources) {
		if s.isPublic() {
			exports[s.Package] = append(exports[s.Package], exportedNames(s.AST)...)
			comments[s.Package] += strings.Join(strings.Fields(s.AST.Doc.Text()), " ")
		}
	}
	for pkg, names := range exports {
		sentence := "This package is for applications"
		if !slices.Contains(applicationPackages, pkg) {
			sentence = "This package is not for applications"
			slices.Sort(names) // files for different systems declare the same names
			if got, want := len(slices.Compact(names)), frozenExports[pkg]; got != want {
				t.Errorf("%s is not for applications, and exports %d names, want %d; fix: make "+
					"new names unexported, or put them into an internal package", pkg, got, want)
			}
		}
		if !strings.Contains(comments[pkg], sentence) {
			t.Errorf("the package comment of %s does not say %q", pkg, sentence)
		}
	}
	for pkg := range frozenExports {
		if exports[pkg] == nil {
			t.Errorf("frozenExports lists %s, which exports nothing", pkg)
		}
	}
}

// exportedNames returns the exported names that a file declares, with the methods and struct fields
// of exported types as "Type.Name". It leaves out functions whose names begin with Internal.
func exportedNames(file *ast.File) (names []string) {
	add := func(prefix string, all ...*ast.Ident) {
		for _, name := range all {
			if name.IsExported() {
				names = append(names, prefix+name.Name)
			}
		}
	}
	ast.Inspect(file, func(n ast.Node) bool {
		switch n := n.(type) {
		case *ast.File, *ast.GenDecl:
			return true
		case *ast.FuncDecl:
			if onExported(n.Recv) && !strings.HasPrefix(n.Name.Name, "Internal") {
				add(receiverPrefix(n), n.Name)
			}
		case *ast.ValueSpec:
			add("", n.Names...)
		case *ast.TypeSpec:
			add("", n.Name)
			if s, ok := n.Type.(*ast.StructType); ok && n.Name.IsExported() {
				for _, field := range s.Fields.List {
					add(n.Name.Name+".", field.Names...)
				}
			}
		}
		return false
	})
	return names
}

// receiverPrefix returns "Type." for a method, and "" for a function.
func receiverPrefix(f *ast.FuncDecl) string {
	if f.Recv != nil {
		for n := range ast.Preorder(f.Recv.List[0].Type) {
			if name, ok := n.(*ast.Ident); ok {
				return name.Name + "."
			}
		}
	}
	return ""
}
