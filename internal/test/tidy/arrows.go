package tidy

import (
	"slices"
	"strings"
)

// Arrows reports every import of one file that the tables do not allow.
func Arrows(s *Source) []Fault {
	var faults []Fault
	for _, spec := range s.AST.Imports {
		name := importPath(spec)
		room, ours := roomOf(name)
		switch {
		case ours && !mayImport(s, room):
			faults = append(faults, s.fault(spec.Pos(),
				"declare the interface you need in your own package and let cmd/juno wire it",
				"%s may not import %s", s.Room, room))
		case !ours && (thirdParty(name) || hasTenancy(name)):
			if why := refuseModule(s, name); why != "" {
				faults = append(faults, s.fault(spec.Pos(), "move the code into the package that "+
					"owns the module, or do without", "%s", why))
			}
		}
	}
	return faults
}

// roomOf turns an import path of this module into a room.
func roomOf(name string) (room string, ours bool) {
	if name == Module {
		return ".", true
	}
	room, ours = strings.CutPrefix(name, Module+"/")
	return room, ours
}

// mayImport says whether the file may import one of our packages.
func mayImport(s *Source, room string) bool {
	if !s.Test && slices.Contains(pureRooms, s.Room) && !slices.Contains(pureRooms, room) &&
		!slices.ContainsFunc(pureImports, func(folder string) bool { return under(room, folder) }) {
		return false
	}
	from, _, _ := strings.Cut(s.Room, "/")
	to, _, _ := strings.Cut(room, "/")
	if from == to || !slices.Contains(independent, from) ||
		!slices.Contains(independent, to) && !slices.Contains(connecting, to) {
		return true
	}
	allowed := crossings[s.Room]
	if s.Test {
		allowed += " " + crossings[s.Room+"_test"]
	}
	return slices.Contains(strings.Fields(allowed), room)
}

// refuseModule says why a file may not import a third-party package, or "".
func refuseModule(s *Source, name string) string {
	if s.Test && !thirdParty(name) {
		return ""
	}
	for _, m := range testModules {
		if s.Test && under(name, m) {
			return ""
		}
	}
	for _, t := range tenancies {
		if t.room != s.Room || !under(name, t.module) {
			continue
		}
		if t.file == "" || s.Test || s.Path == t.file {
			return ""
		}
		return s.Path + " may not import " + name + ", only " + t.file + " may"
	}
	return s.Room + " may not import " + name + ", it has no tenancy there"
}

// thirdParty says whether an import path belongs neither to us nor to the standard library.
func thirdParty(name string) bool {
	host, _, _ := strings.Cut(name, "/")
	return strings.Contains(host, ".")
}

// hasTenancy says whether some room holds a package of the standard library for itself.
func hasTenancy(name string) bool {
	return slices.ContainsFunc(tenancies, func(t tenancy) bool { return under(name, t.module) })
}

// under says whether an import path is a package or lies below it.
func under(name, parent string) bool {
	return name == parent || strings.HasPrefix(name, parent+"/")
}
