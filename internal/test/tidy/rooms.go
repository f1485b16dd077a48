package tidy

import (
	"fmt"
	"go/ast"
	"maps"
	"regexp"
	"slices"
	"strings"
)

const tableFile = "internal/test/tidy/tables.go"

// StaleArrows reports lines of the tables that do not match the tree: of rooms that no file is in,
// to rooms that no line describes, for imports that no file makes; and cycles.
func StaleArrows(sources []*Source) []Fault {
	var faults []Fault
	report := func(fix, format string, args ...any) {
		faults = append(faults, Fault{
			File: tableFile, What: fmt.Sprintf(format, args...), Fix: fix,
		})
	}
	used, usedByTests := importsOf(sources)
	for _, room := range slices.Sorted(maps.Keys(arrows)) {
		if used[room] == nil {
			report("take the line out", "the line of %s describes no package", room)
		}
		if arrows[room] == everything {
			continue
		}
		for _, to := range strings.Fields(arrows[room]) {
			if _, known := arrows[to]; !known {
				report("add the line or correct the name",
					"the line of %s names %s, which has no line", room, to)
			} else if used[room] != nil && !used[room][to] {
				report("take it out, or put it into testArrows if only tests need it",
					"no file of %s imports %s", room, to)
			}
		}
		if below(room)[room] {
			report("arrows point down only: move the interface to its consumer",
				"room %s can be reached from itself", room)
		}
	}
	for _, room := range slices.Sorted(maps.Keys(testArrows)) {
		for _, to := range strings.Fields(testArrows[room]) {
			if !usedByTests[room][to] || below(room)[to] {
				report("take it out", "no test of %s needs an arrow of its own to %s", room, to)
			}
		}
	}
	return faults
}

// importsOf returns which of our rooms the files of each room import, tests by themselves. A room
// that has only tests has an entry among the others too.
func importsOf(sources []*Source) (code, tests map[string]map[string]bool) {
	code, tests = make(map[string]map[string]bool), make(map[string]map[string]bool)
	for _, s := range sources {
		for _, table := range []map[string]map[string]bool{code, tests} {
			if table[s.Room] == nil {
				table[s.Room] = make(map[string]bool)
			}
		}
		table := code
		if s.Test {
			table = tests
		}
		for _, spec := range s.AST.Imports {
			if room, ours := roomOf(importPath(spec)); ours {
				table[s.Room][room] = true
			}
		}
	}
	return code, tests
}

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

// Rooms reports differences between the import table and the tables of folders in
// docs/ARCHITECTURE.md, whose text is handed in. A row covers a folder and all packages below it;
// the root's row covers only the root, and internal cannot have one, so that each group needs its
// own. Every package is covered, and every row covers a package.
func Rooms(architecture string) []Fault {
	const page = "docs/ARCHITECTURE.md"
	var faults []Fault
	var rows []string
	rooms := slices.Sorted(maps.Keys(arrows))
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
			fault.What = "row of " + folder + ", which has no package in the table of arrows"
			fault.Fix = "take the row out, or add the line in " + tableFile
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
