package tidy

import (
	"go/ast"
	"go/printer"
	"go/token"
	"regexp"
	"slices"
	"strings"
)

const (
	bareStatementFix = "put the statement on its own line, before the if"
	messageMatchFix  = "return a typed error, and use errors.Is or errors.As; texts of released " +
		"nodes are matched in " + releasedTextsPath + ", and others listed in " + exemptIdiomsPath
	releasedTextsPath = "internal/query/released.go"
	exemptIdiomsPath  = "internal/test/tidy/testdata/idioms.txt"
)

// matchers are the functions of strings, fmt and regexp that look into a text.
var matchers = regexp.MustCompile(`^(Contains|Has(Pre|Suf)fix|Cut|(Last)?Index|EqualFold|` +
	`Trim(Pre|Suf)fix|Sscan|MatchString|Find(All)?String)`)

// Idioms reports, outside tests, a statement in an if that sets nothing for its condition, and
// code that matches the text of an error. exempt counts the tolerated cases by "package: code", and
// each case that is found uses one up.
func Idioms(s *Source, exempt map[string]int) (faults []Fault) {
	if s.Test {
		return nil
	}
	found := func(n ast.Node, what, fix string) {
		key := s.Package + ": " + s.code(n)
		if exempt[key] > 0 {
			exempt[key]--
			return
		}
		faults = append(faults, s.fault(n.Pos(), fix, "%s in %s", what, key))
	}
	for _, decl := range s.AST.Decls {
		variables := make(messageVariables)
		for n := range ast.Preorder(decl) {
			if statement, ok := n.(*ast.IfStmt); ok && s.hasBareStatement(statement) {
				found(statement.Init, "bare statement", bareStatementFix)
			}
			if match := variables.visit(n); match != nil && s.Path != releasedTextsPath {
				found(match, "match of a message", messageMatchFix)
			}
		}
	}
	return faults
}

// code prints a node on one line.
func (s *Source) code(n ast.Node) string {
	var b strings.Builder
	_ = printer.Fprint(&b, s.Fset, n) // a Builder does not fail
	return strings.Join(strings.Fields(b.String()), " ")
}

func (s *Source) hasBareStatement(statement *ast.IfStmt) bool {
	assignment, ok := statement.Init.(*ast.AssignStmt)
	if !ok {
		return statement.Init != nil
	}
	if assignment.Tok == token.DEFINE { // the if is the scope of its variables
		return false
	}
	for _, target := range assignment.Lhs {
		name := s.code(target)
		for n := range ast.Preorder(statement.Cond) {
			if _, ok := n.(ast.Expr); ok && s.code(n) == name {
				return false
			}
		}
	}
	return true
}

// messageVariables are the variables of a function that were assigned the text of an error.
type messageVariables map[string]bool

// visit notes an assignment, and returns the part of a node that matches a message, or nil.
func (v messageVariables) visit(n ast.Node) ast.Node {
	switch n := n.(type) {
	case *ast.AssignStmt:
		for i, value := range n.Rhs {
			if name, ok := n.Lhs[i].(*ast.Ident); ok && v.isMessage(value) {
				v[name.Name] = true
			}
		}
	case *ast.CallExpr:
		f, ok := n.Fun.(*ast.SelectorExpr)
		if ok && matchers.MatchString(f.Sel.Name) && slices.ContainsFunc(n.Args, v.isMessage) {
			return n
		}
	case *ast.BinaryExpr:
		// Comparing two messages, or one with the empty text, does not depend on the wording.
		literal, ok := n.Y.(*ast.BasicLit)
		empty := ok && literal.Value == `""`
		if (n.Op == token.EQL || n.Op == token.NEQ) && !empty &&
			v.isMessage(n.X) != v.isMessage(n.Y) {
			return n
		}
	case *ast.SwitchStmt:
		if v.isMessage(n.Tag) {
			return n.Tag
		}
	}
	return nil
}

// isMessage recognizes x.Error() and x.Message by name, without types.
func (v messageVariables) isMessage(e ast.Expr) bool {
	switch e := e.(type) {
	case *ast.Ident:
		return v[e.Name]
	case *ast.SelectorExpr:
		return e.Sel.Name == "Message"
	case *ast.BinaryExpr:
		return e.Op == token.ADD && (v.isMessage(e.X) || v.isMessage(e.Y))
	case *ast.CallExpr:
		f, ok := e.Fun.(*ast.SelectorExpr)
		return ok && f.Sel.Name == "Error" && len(e.Args) == 0
	}
	return false
}
