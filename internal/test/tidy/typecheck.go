package tidy

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"go/ast"
	"go/build"
	"go/importer"
	"go/token"
	"go/types"
	"io"
	"os"
	"os/exec"
	"path"
	"path/filepath"
)

// TypeCheck checks the non-test files of the packages that exist. root is the directory of the
// module. Imports are read from the build cache, which the go command fills on the way, so a
// second run is quick. The packages that do compile are returned beside the error about the others.
func TypeCheck(root string, packages []string, sources []*Source) ([]Checked, error) {
	files := make(map[string][]*Source)
	for _, s := range sources {
		// Of files with build constraints, those for this machine.
		built, err := build.Default.MatchFile(filepath.Join(root, s.Package), path.Base(s.Path))
		if !s.Test && (built || err != nil) {
			files[s.Package] = append(files[s.Package], s)
		}
	}
	var checked []Checked
	var patterns []string
	for _, pkg := range packages {
		if len(files[pkg]) > 0 {
			checked = append(checked, Checked{Package: pkg, Sources: files[pkg]})
			patterns = append(patterns, "./"+pkg)
		}
	}
	if len(checked) == 0 {
		return nil, nil
	}
	exports, err := exportData(root, patterns)
	if err != nil {
		return nil, err
	}
	fset := checked[0].Sources[0].Fset
	imports := importer.ForCompiler(fset, "gc", func(path string) (io.ReadCloser, error) {
		if exports[path] == "" {
			return nil, fmt.Errorf("tidy: no export data for %s: does it compile?", path)
		}
		return os.Open(exports[path])
	})
	var broken []error
	sound := checked[:0]
	for _, pkg := range checked {
		if pkg.Info, err = checkPackage(pkg, fset, imports); err != nil {
			broken = append(broken, err)
			continue
		}
		sound = append(sound, pkg)
	}
	return sound, errors.Join(broken...)
}

// checkPackage checks the types of one package.
func checkPackage(pkg Checked, fset *token.FileSet, imports types.Importer) (*types.Info, error) {
	info := &types.Info{
		Types: make(map[ast.Expr]types.TypeAndValue),
		Defs:  make(map[*ast.Ident]types.Object),
		Uses:  make(map[*ast.Ident]types.Object),
	}
	var trees []*ast.File
	for _, s := range pkg.Sources {
		trees = append(trees, s.AST)
	}
	config := types.Config{Importer: imports}
	if _, err := config.Check(pkg.Package, fset, trees, info); err != nil {
		return nil, fmt.Errorf("tidy: check types of %s: %w", pkg.Package, err)
	}
	return info, nil
}

// exportData asks the go command where the compiled form of every package lies that the
// patterns need.
func exportData(root string, patterns []string) (map[string]string, error) {
	args := []string{"list", "-e", "-export", "-deps", "-json=ImportPath,Export"}
	args = append(args, patterns...)
	cmd := exec.Command("go", args...)
	cmd.Dir = root
	var stderr bytes.Buffer
	cmd.Stderr = &stderr
	out, err := cmd.Output()
	if err != nil {
		return nil, fmt.Errorf("tidy: go list -export: %w: %s", err, stderr.Bytes())
	}
	exports := make(map[string]string)
	decoder := json.NewDecoder(bytes.NewReader(out))
	for {
		var p struct{ ImportPath, Export string }
		if err := decoder.Decode(&p); errors.Is(err, io.EOF) {
			return exports, nil
		} else if err != nil {
			return nil, fmt.Errorf("tidy: go list -export: %w", err)
		}
		exports[p.ImportPath] = p.Export
	}
}
