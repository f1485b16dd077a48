package tidy

import (
	"fmt"
	"go/ast"
	"regexp"
	"slices"
	"strings"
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

// packageRow is a row of the package table in docs/internals/ARCHITECTURE.md: name and purpose.
var packageRow = regexp.MustCompile("^\\| (`[^`|]+`|root) \\|[^|]+\\|$")

// PackageRows reports differences between the packages and the tables of folders in
// docs/internals/ARCHITECTURE.md, whose text is handed in. A row covers a folder and all packages
// below it; the root's row covers only the root, and internal cannot have one, so that each group
// needs its own. Every package is covered, and every row covers a package.
func PackageRows(architecture string, sources []*Source) []Fault {
	const page = "docs/internals/ARCHITECTURE.md"
	var faults []Fault
	var rows, packages []string
	for _, s := range sources {
		if !slices.Contains(packages, s.Package) {
			packages = append(packages, s.Package)
		}
	}
	for i, line := range prose(architecture) {
		m := packageRow.FindStringSubmatch(line)
		if m == nil {
			continue
		}
		folder := unquoted(m[1])
		fault := Fault{File: page, Line: i + 1}
		switch {
		case slices.Contains(rows, folder):
			fault.What, fault.Fix = "second row of "+folder, "take one of them out"
		case folder == "internal":
			fault.What, fault.Fix = "row of internal", "give each of its groups a row"
		case !slices.ContainsFunc(packages, func(pkg string) bool { return under(pkg, folder) }):
			fault.What, fault.Fix = "row of "+folder+", which has no package", "take the row out"
		default:
			rows = append(rows, folder)
			continue
		}
		faults = append(faults, fault)
	}
	for _, pkg := range packages {
		if !slices.ContainsFunc(rows, func(folder string) bool { return under(pkg, folder) }) {
			faults = append(faults, Fault{
				File: page, What: "package " + pkg + " has no row, and is in no folder with one",
				Fix: "move it into a group, or add \"| " + quoted(pkg) + " | its purpose |\"",
			})
		}
	}
	return faults
}

// quoted writes the name of a package as docs/internals/ARCHITECTURE.md does.
func quoted(pkg string) string {
	if pkg == "." {
		return "root"
	}
	return "`" + pkg + "`"
}

// unquoted is the inverse of quoted.
func unquoted(name string) string {
	if name == "root" {
		return "."
	}
	return strings.Trim(name, "`")
}
