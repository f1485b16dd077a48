package main

import (
	"bytes"
	"cmp"
	"errors"
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"
)

const (
	ruleMark  = "// rule: "
	rulesPath = "juno/internal/test/mutate/rules"
)

// ruleFiles edits every Go file below a directory in which a condition is marked as a rule, and
// returns the new texts by the names of the files. No rule may have the name of another.
func ruleFiles(root string) (map[string]string, error) {
	edited, seen := make(map[string]string), make(map[string]string)
	err := filepath.WalkDir(root, func(path string, d fs.DirEntry, err error) error {
		switch {
		case err != nil:
			return err
		case d.IsDir() && (d.Name() == "testdata" || len(d.Name()) > 2 && d.Name()[0] == '.'):
			return filepath.SkipDir
		case d.IsDir() || !strings.HasSuffix(path, ".go") || strings.HasSuffix(path, "_test.go"):
			return nil
		}
		source, err := os.ReadFile(path)
		if err != nil || !bytes.Contains(source, []byte(ruleMark)) {
			return err
		}
		text, names, err := wrapRules(path, source)
		if err != nil || len(names) == 0 {
			return err
		}
		for _, name := range names {
			if other := seen[name]; other != "" {
				return fmt.Errorf("%s: rule %s has the name of one in %s", path, name, other)
			}
			seen[name] = path
		}
		absolute, err := filepath.Abs(path)
		edited[absolute] = text
		return err
	})
	return edited, err
}

// insertion is a text that is put into a source.
type insertion struct {
	offset int
	text   string
}

// wrapRules puts the conditions of all rules of a file through rules.Broken, and returns the rules'
// names. No line moves.
func wrapRules(path string, source []byte) (text string, names []string, err error) {
	files := token.NewFileSet()
	file, err := parser.ParseFile(files, path, source,
		parser.ParseComments|parser.SkipObjectResolution)
	if err != nil {
		return "", nil, err
	}
	marks := make(map[int]string) // by line
	for _, group := range file.Comments {
		for _, c := range group.List {
			if name, is := strings.CutPrefix(c.Text, ruleMark); is {
				marks[files.Position(c.Pos()).Line] = name
			}
		}
	}
	all := []insertion{{
		files.Position(file.Name.End()).Offset, fmt.Sprintf("; import %q", rulesPath),
	}}
	ast.Inspect(file, func(n ast.Node) bool {
		condition, end := conditionOf(n)
		if condition == nil {
			return true
		}
		line := files.Position(end).Line
		if name := marks[line]; name != "" {
			names = append(names, name)
			delete(marks, line)
			from, to := files.Position(condition.Pos()), files.Position(condition.End())
			all = append(all, insertion{from.Offset, fmt.Sprintf("rules.Broken(%q, ", name)},
				insertion{to.Offset, ")"})
		}
		return true
	})
	for line, name := range marks {
		err = errors.Join(err, fmt.Errorf("%s:%d: rule %s follows no condition", path, line,
			name))
	}
	slices.SortStableFunc(all, func(a, b insertion) int { return cmp.Compare(a.offset, b.offset) })
	var b strings.Builder
	at := 0
	for _, i := range all {
		b.Write(source[at:i.offset])
		b.WriteString(i.text)
		at = i.offset
	}
	b.Write(source[at:])
	return b.String(), names, err
}

// conditionOf returns the condition of an if, or of a case of a switch without a value, and what
// ends its line; nil for all other nodes.
func conditionOf(n ast.Node) (condition ast.Expr, end token.Pos) {
	switch n := n.(type) {
	case *ast.IfStmt:
		return n.Cond, n.Body.Lbrace
	case *ast.CaseClause:
		if len(n.List) == 1 {
			return n.List[0], n.Colon
		}
	}
	return nil, token.NoPos
}
