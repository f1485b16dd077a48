package tidy

import (
	"strings"
)

// Modules reports third-party modules that the code or its tests import and that are not in the
// first cell of a row in docs/internals/DEPENDENCIES.md, whose text is handed in.
func Modules(sources []*Source, dependencies string) []Fault {
	modules := make(map[string]bool)
	for _, line := range prose(dependencies) {
		if row, ok := strings.CutPrefix(line, "| "); ok {
			cell, _, _ := strings.Cut(row, "|")
			for _, span := range codeSpan.FindAllString(cell, -1) {
				modules[strings.Trim(span, "`")] = true
			}
		}
	}
	var faults []Fault
	seen := make(map[string]bool)
	for _, s := range sources {
		for _, spec := range s.AST.Imports {
			name := importPath(spec)
			if !thirdParty(name) || seen[name] {
				continue
			}
			seen[name] = true
			if !listed(name, modules) {
				faults = append(faults, s.fault(spec.Pos(),
					"add \"| `module/path` | its purpose, and why this one | its licence |\"",
					"%s has no row in docs/internals/DEPENDENCIES.md", name))
			}
		}
	}
	return faults
}

// listed says whether a package belongs to a module that has a row.
func listed(name string, modules map[string]bool) bool {
	for end := len(name); end > 0; end = strings.LastIndexByte(name[:end], '/') {
		if modules[name[:end]] {
			return true
		}
	}
	return false
}
