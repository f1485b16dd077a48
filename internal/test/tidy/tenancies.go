package tidy

import (
	"fmt"
	"go/ast"
	"slices"
)

const tableFile = "internal/test/tidy/tables.go"

// StaleTenancies reports lines of the tables of modules that no file needs any more.
func StaleTenancies(sources []*Source) []Fault {
	var faults []Fault
	report := func(format string, args ...any) {
		faults = append(faults, Fault{
			File: tableFile, What: fmt.Sprintf(format, args...), Fix: "take the line out",
		})
	}
	imported := func(module string, where func(s *Source) bool) bool {
		return slices.ContainsFunc(sources, func(s *Source) bool {
			return where(s) && slices.ContainsFunc(s.AST.Imports, func(spec *ast.ImportSpec) bool {
				return under(importPath(spec), module)
			})
		})
	}
	for _, t := range tenancies {
		if !thirdParty(t.module) {
			continue // a line of a package of the standard library is there to forbid it elsewhere
		}
		if !imported(t.module, func(s *Source) bool {
			return s.Package == t.pkg && (t.file == "" || s.Test || s.Path == t.file)
		}) {
			report("%s does not import %s", t.pkg, t.module)
		}
	}
	for _, m := range testModules {
		if !imported(m, func(s *Source) bool { return s.Test }) {
			report("no test imports %s", m)
		}
	}
	return faults
}
