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
			return s.Room == t.room && (t.file == "" || s.Test || s.Path == t.file)
		}) {
			report("%s does not import %s", t.room, t.module)
		}
	}
	for _, m := range testModules {
		if !imported(m, func(s *Source) bool { return s.Test }) {
			report("no test imports %s", m)
		}
	}
	return faults
}

// roomRow is a row of the package table in docs/ARCHITECTURE.md: name and purpose.
var roomRow = regexp.MustCompile("^\\| (`[^`|]+`|root) \\|[^|]+\\|$")

// Rooms reports differences between the packages and the tables of folders in
// docs/ARCHITECTURE.md, whose text is handed in. A row covers a folder and all packages below it;
// the root's row covers only the root, and internal cannot have one, so that each group needs its
// own. Every package is covered, and every row covers a package.
func Rooms(architecture string, sources []*Source) []Fault {
	const page = "docs/ARCHITECTURE.md"
	var faults []Fault
	var rows, rooms []string
	for _, s := range sources {
		if !slices.Contains(rooms, s.Room) {
			rooms = append(rooms, s.Room)
		}
	}
	for i, line := range prose(architecture) {
		m := roomRow.FindStringSubmatch(line)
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
		case !slices.ContainsFunc(rooms, func(room string) bool { return under(room, folder) }):
			fault.What, fault.Fix = "row of "+folder+", which has no package", "take the row out"
		default:
			rows = append(rows, folder)
			continue
		}
		faults = append(faults, fault)
	}
	for _, room := range rooms {
		if !slices.ContainsFunc(rows, func(folder string) bool { return under(room, folder) }) {
			faults = append(faults, Fault{
				File: page, What: "package " + room + " has no row, and is in no folder with one",
				Fix: "move it into a group, or add \"| " + quoted(room) + " | its purpose |\"",
			})
		}
	}
	return faults
}

// quoted writes the name of a room as docs/ARCHITECTURE.md does.
func quoted(room string) string {
	if room == "." {
		return "root"
	}
	return "`" + room + "`"
}

// unquoted is the inverse of quoted.
func unquoted(name string) string {
	if name == "root" {
		return "."
	}
	return strings.Trim(name, "`")
}
