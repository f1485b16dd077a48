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
		pkg, ours := packageOf(name)
		switch {
		case ours && !mayImport(s, pkg):
			faults = append(faults, s.fault(spec.Pos(),
				"declare the interface you need in your own package and let cmd/juno wire it",
				"%s may not import %s", s.Package, pkg))
		case !ours && (thirdParty(name) || hasTenancy(name)):
			if why := refuseModule(s, name); why != "" {
				faults = append(faults, s.fault(spec.Pos(), "move the code into the package that "+
					"owns the module, or do without", "%s", why))
			}
		}
	}
	return faults
}

// packageOf turns an import path of this module into a package.
func packageOf(name string) (pkg string, ours bool) {
	if name == Module {
		return ".", true
	}
	pkg, ours = strings.CutPrefix(name, Module+"/")
	return pkg, ours
}

// mayImport says whether the file may import one of our packages.
func mayImport(s *Source, pkg string) bool {
	if !s.Test && slices.Contains(purePackages, s.Package) && !slices.Contains(purePackages, pkg) &&
		!slices.ContainsFunc(pureImports, func(folder string) bool { return under(pkg, folder) }) {
		return false
	}
	from, _, _ := strings.Cut(s.Package, "/")
	to, _, _ := strings.Cut(pkg, "/")
	connects := slices.ContainsFunc(connecting, func(f string) bool { return under(pkg, f) })
	if from == to || !slices.Contains(independent, from) ||
		!slices.Contains(independent, to) && !connects {
		return true
	}
	allowed := crossings[s.Package]
	if s.Test {
		allowed += " " + crossings[s.Package+"_test"]
	}
	return slices.Contains(strings.Fields(allowed), pkg)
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
		if t.pkg != s.Package || !under(name, t.module) {
			continue
		}
		if t.file == "" || s.Test || s.Path == t.file {
			return ""
		}
		return s.Path + " may not import " + name + ", only " + t.file + " may"
	}
	return s.Package + " may not import " + name + ", it has no tenancy there"
}

// thirdParty says whether an import path belongs neither to us nor to the standard library.
func thirdParty(name string) bool {
	host, _, _ := strings.Cut(name, "/")
	return strings.Contains(host, ".")
}

// hasTenancy says whether some package holds a package of the standard library for itself.
func hasTenancy(name string) bool {
	return slices.ContainsFunc(tenancies, func(t tenancy) bool { return under(name, t.module) })
}

// under says whether an import path is a package or lies below it.
func under(name, parent string) bool {
	return name == parent || strings.HasPrefix(name, parent+"/")
}
