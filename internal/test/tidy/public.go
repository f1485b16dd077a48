package tidy

import (
	"go/ast"
	"path"
	"strings"
)

// Public reports types of internal packages in the API that a package offers to programs outside
// this module, which could not name them. Tests, commands and internal packages have no such API. A
// function named Internal… is not part of it either, and must take such a type.
func Public(s *Source) []Fault {
	if !s.isPublic() {
		return nil
	}
	hidden := make(map[string]string) // by the name in this file
	for _, spec := range s.AST.Imports {
		if name := importPath(spec); strings.HasPrefix(name, "juno/internal/") {
			as := path.Base(name)
			if spec.Name != nil {
				as = spec.Name.Name
			}
			hidden[as] = name
		}
	}
	hiddenIn := func(what string, n ast.Node) (faults []Fault) {
		ast.Inspect(n, func(n ast.Node) bool {
			if sel, ok := n.(*ast.SelectorExpr); ok {
				if x, ok := sel.X.(*ast.Ident); ok && hidden[x.Name] != "" {
					faults = append(faults, s.fault(sel.Pos(),
						"take or return a type of a package that everybody can import",
						"%s has %s of %s", what, sel.Sel.Name, hidden[x.Name]))
				}
			}
			return true
		})
		return faults
	}
	var faults []Fault
	check := func(what string, n ast.Node) { faults = append(faults, hiddenIn(what, n)...) }
	for _, decl := range s.AST.Decls {
		switch decl := decl.(type) {
		case *ast.FuncDecl:
			switch name := decl.Name.Name; {
			case !decl.Name.IsExported() || !onExported(decl.Recv):
			case !strings.HasPrefix(name, "Internal"):
				check(name, decl.Type)
			case len(hiddenIn(name, decl.Type.Params)) == 0:
				faults = append(faults, s.fault(decl.Pos(), "take an inside.Key",
					"other modules can call %s", name))
			}
		case *ast.GenDecl:
			for _, spec := range decl.Specs {
				if t, ok := spec.(*ast.TypeSpec); ok && t.Name.IsExported() {
					publicType(t, check)
				}
			}
		}
	}
	return faults
}

// isPublic reports whether programs outside this module can import what a file declares.
func (s *Source) isPublic() bool {
	return !s.Test && s.AST.Name.Name != "main" && !strings.Contains("/"+s.Package, "/internal/")
}

// publicType looks at what a program can see of a type.
func publicType(t *ast.TypeSpec, check func(string, ast.Node)) {
	s, ok := t.Type.(*ast.StructType)
	if !ok {
		check(t.Name.Name, t.Type)
		return
	}
	for _, f := range s.Fields.List {
		exported := len(f.Names) == 0 // embedded
		for _, name := range f.Names {
			exported = exported || name.IsExported()
		}
		if exported {
			check(t.Name.Name, f.Type)
		}
	}
}
