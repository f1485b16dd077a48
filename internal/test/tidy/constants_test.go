package tidy

import (
	"fmt"
	"go/ast"
	"go/constant"
	"go/token"
	"go/types"
	"path"
	"testing"
	"time"
)

// constants are the package-level constants of the module, by package and name. They are computed
// from the syntax, because most are unexported and type-checking every package would be slow.
type constants map[[2]string]definition

type definition struct {
	file *Source
	expr ast.Expr
}

var durations = map[string]int64{
	"Millisecond": int64(time.Millisecond), "Second": int64(time.Second),
	"Minute": int64(time.Minute), "Hour": int64(time.Hour),
}

func readConstants(sources []*Source) constants {
	all := constants{}
	for _, s := range sources {
		for _, decl := range s.AST.Decls {
			group, ok := decl.(*ast.GenDecl)
			if !ok || s.Test || group.Tok != token.CONST {
				continue
			}
			for _, spec := range group.Specs {
				spec := spec.(*ast.ValueSpec)
				for i, expr := range spec.Values {
					all[[2]string{s.Package, spec.Names[i].Name}] = definition{s, expr}
				}
			}
		}
	}
	return all
}

// value returns a constant that is a whole number or a duration.
func (c constants) value(pkg, name string) (int64, error) {
	d, ok := c[[2]string{pkg, name}]
	if !ok {
		return 0, fmt.Errorf("%s has no constant %s", pkg, name)
	}
	return c.evaluate(d.file, d.expr)
}

func (c constants) evaluate(s *Source, expr ast.Expr) (int64, error) {
	switch e := ast.Unparen(expr).(type) {
	case *ast.Ident:
		return c.value(s.Package, e.Name)
	case *ast.SelectorExpr:
		qualifier := types.ExprString(e.X)
		if n, ok := durations[e.Sel.Name]; ok && qualifier == "time" {
			return n, nil
		}
		for _, spec := range s.AST.Imports {
			name := importPath(spec)
			if pkg, ours := packageOf(name); ours && path.Base(name) == qualifier {
				return c.value(pkg, e.Sel.Name)
			}
		}
	case *ast.BinaryExpr:
		x, err := c.evaluate(s, e.X)
		if err != nil {
			return 0, err
		}
		y, err := c.evaluate(s, e.Y)
		if err != nil {
			return 0, err
		}
		return wholeNumber(s, fmt.Sprintf("(%d) %s (%d)", x, e.Op, y))
	}
	return wholeNumber(s, types.ExprString(expr))
}

// wholeNumber computes an expression that consists of literals.
func wholeNumber(s *Source, expr string) (int64, error) {
	result, err := types.Eval(token.NewFileSet(), nil, token.NoPos, expr)
	if err == nil && result.Value != nil && result.Value.Kind() == constant.Int {
		if n, exact := constant.Int64Val(result.Value); exact {
			return n, nil
		}
	}
	return 0, fmt.Errorf("%s: %s is no whole number", s.Package, expr)
}

func parseAll(t *testing.T, files map[string]string) (sources []*Source) {
	t.Helper()
	for name, text := range files {
		s, err := Parse(token.NewFileSet(), name, text)
		if err != nil {
			t.Fatal(err)
		}
		sources = append(sources, s)
	}
	return sources
}
