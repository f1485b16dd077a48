package importer

import (
	"go/ast"
	"go/parser"
	"go/token"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"
)

// advice is a text in the source that tells the user to give an option or to run a command, such as
// "the file names no currency: give --currency". A text with several options is listed for each.
type advice struct {
	position, text string
	option         string // "" if the option is not part of the text, as in "give %s"
}

var (
	adviceWords = regexp.MustCompile(`--[a-z]|(^|[,:;] |or |else )give |\brun:? $|\brun: `)
	adviceNames = regexp.MustCompile(`--[a-z-]+|"(?:post-status|skip-status|symbol) `)
	formatVerb  = regexp.MustCompile(`%[-+.\d\[\]]*[a-z]`)
)

// isIn reports whether a message was made from the advice.
func (a advice) isIn(message string) bool {
	return !slices.ContainsFunc(formatVerb.Split(a.text, -1), func(part string) bool {
		return !strings.Contains(message, part)
	})
}

// listAdvice returns the advice in the source of the importer and its readers. It leaves out the
// files of read_csv, whose remedies are arguments in SQL.
func listAdvice(t *testing.T) (all []advice) {
	set := token.NewFileSet()
	for _, pattern := range []string{"*.go", "../bookfile/*.go", "../bookfile/*/*.go"} {
		paths, _ := filepath.Glob(pattern)
		for _, path := range paths {
			if strings.HasSuffix(path, "_test.go") || strings.Contains(path, "/table") {
				continue
			}
			file, err := parser.ParseFile(set, path, nil, 0)
			if err != nil {
				t.Fatal(err)
			}
			ast.Inspect(file, func(n ast.Node) bool {
				text, ok := formatOf(n)
				if ok && adviceWords.MatchString(text) {
					all = append(all, adviceIn(set.Position(n.Pos()).String(), text)...)
				}
				return !ok
			})
		}
	}
	return all
}

func adviceIn(position, text string) (all []advice) {
	options := adviceNames.FindAllString(text, -1)
	slices.Sort(options)
	for _, option := range slices.Compact(options) {
		if option != "--rules" {
			all = append(all, advice{position, text, strings.Trim(option, `" `)})
		}
	}
	if len(all) == 0 {
		all = append(all, advice{position, text, ""})
	}
	return all
}

// formatOf returns the text of a string literal, or of a concatenation with some literal. Any other
// operand becomes %s.
func formatOf(n ast.Node) (text string, ok bool) {
	switch n := n.(type) {
	case *ast.BasicLit:
		text, err := strconv.Unquote(n.Value)
		return text, n.Kind == token.STRING && err == nil
	case *ast.BinaryExpr:
		left, isLeft := formatOf(n.X)
		right, isRight := formatOf(n.Y)
		if n.Op == token.ADD && (isLeft || isRight) {
			return left + right, true
		}
	}
	return "%s", false
}
