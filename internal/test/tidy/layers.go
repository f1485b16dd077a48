package tidy

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
)

const (
	layersPage = "docs/internals/ARCHITECTURE.md"
	// upwardImportsMax keeps the exceptions so few that the table of layers stays true.
	upwardImportsMax = 12
)

var (
	// folderRow is a row of the table of layers. Only the first row of a layer names it.
	folderRow = regexp.MustCompile("^\\|( [^`|]+)? \\| (`[^`|]+`|root) \\| [^|]+ \\|$")
	// exceptionRow is a row of the table of upward imports: the importer, the package, the reason.
	exceptionRow = regexp.MustCompile("^\\| (`[^`|]+`|root) \\| (`[^`|]+`) \\| [^|]+ \\|$")
)

// Layers are the two tables of the section "Layers" in docs/internals/ARCHITECTURE.md.
type Layers struct {
	Folders []Folder // from the lowest to the highest
	upward  []upwardImport
}

// Folder is a row of the table of layers. It covers all packages below Path that have no row of
// their own. The row of the root covers only the root.
type Folder struct {
	Layer, Path string
	line        int
}

// upwardImport is an import that may run against the order of the folders.
type upwardImport struct {
	from, to string
	line     int
}

// ReadLayers finds the tables in the text of the page.
func ReadLayers(architecture string) (l Layers) {
	inSection, layer := false, ""
	for i, line := range prose(architecture) {
		if strings.HasPrefix(line, "## ") {
			inSection = line == "## Layers"
		}
		if !inSection {
			continue
		}
		if m := exceptionRow.FindStringSubmatch(line); m != nil {
			l.upward = append(l.upward, upwardImport{unquoted(m[1]), unquoted(m[2]), i + 1})
		} else if m := folderRow.FindStringSubmatch(line); m != nil {
			if m[1] != "" {
				layer = m[1][1:]
			}
			l.Folders = append(l.Folders, Folder{layer, unquoted(m[2]), i + 1})
		}
	}
	return l
}

// rank returns the place of a package's folder in l.Folders, or -1.
func (l Layers) rank(pkg string) int {
	best := -1
	for i, f := range l.Folders {
		if under(pkg, f.Path) && (best < 0 || len(f.Path) > len(l.Folders[best].Path)) {
			best = i
		}
	}
	return best
}

// Check reports the packages without a folder, the upward imports that are not listed, and the rows
// of both tables that nothing needs. Test files may import any layer.
func (l Layers) Check(sources []*Source) (faults []Fault) {
	onPage := func(line int, what, fix string) {
		f := Fault{File: layersPage, Line: line, What: what, Fix: fix}
		if !slices.Contains(faults, f) {
			faults = append(faults, f)
		}
	}
	covers, needed := make([]bool, len(l.Folders)), make([]bool, len(l.upward))
	for _, s := range sources {
		own := l.rank(s.Package)
		if own < 0 {
			onPage(0, "package "+s.Package+" is in no layer", "move it into the folder of a layer")
			continue
		}
		covers[own] = true
		for _, spec := range s.AST.Imports {
			pkg, ours := packageOf(importPath(spec))
			if s.Test || !ours || l.rank(pkg) <= own {
				continue
			}
			listed := func(u upwardImport) bool { return u.from == s.Package && u.to == pkg }
			if i := slices.IndexFunc(l.upward, listed); i >= 0 {
				needed[i] = true
				continue
			}
			faults = append(faults, s.fault(spec.Pos(), "move what you need down, or declare an "+
				"interface; "+layersPage+" has the layers", "%s imports %s, which is above it",
				s.Package, pkg))
		}
	}
	for i, f := range l.Folders {
		if !covers[i] {
			onPage(f.line, "the row of "+f.Path+" covers no package", "take the row out")
		}
	}
	for i, u := range l.upward {
		if !needed[i] {
			onPage(u.line, u.from+" has no upward import of "+u.to, "take the row out")
		} else if i >= upwardImportsMax {
			onPage(u.line, fmt.Sprint("more than ", upwardImportsMax, " upward imports"),
				"move a package")
		}
	}
	return faults
}

// unquoted returns the package that a cell of the tables names.
func unquoted(name string) string {
	if name == "root" {
		return "."
	}
	return strings.Trim(name, "`")
}
