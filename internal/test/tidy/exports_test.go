package tidy

import (
	"path"
	"path/filepath"
	"slices"
	"strings"
	"testing"
)

// applicationPackages are the packages whose names the manual shows to applications.
var applicationPackages = strings.Fields(
	". client client/api datadir embedded embedded/scratch verify verify/files")

// TestPackagesForApplications checks that every package that another module can import says whether
// it is for applications.
func TestPackagesForApplications(t *testing.T) {
	const engine = "engines/cometbft"
	engineSources, _, err := ReadModule(filepath.Join(root, engine))
	if err != nil {
		t.Fatal(err)
	}
	for _, s := range engineSources {
		s.Package = path.Join(engine, s.Package)
	}
	comments := make(map[string]string)
	for _, s := range slices.Concat(readModule(t).sources, engineSources) {
		if !s.Test && s.AST.Name.Name != "main" && !strings.Contains("/"+s.Package, "/internal/") {
			comments[s.Package] += strings.Join(strings.Fields(s.AST.Doc.Text()), " ")
		}
	}
	for pkg, comment := range comments {
		sentence := "This package is for applications"
		if !slices.Contains(applicationPackages, pkg) {
			sentence = "This package is not for applications"
		}
		if !strings.Contains(comment, sentence) {
			t.Errorf("the package comment of %s does not say %q", pkg, sentence)
		}
	}
}
