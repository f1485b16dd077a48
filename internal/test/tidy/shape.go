package tidy

import (
	"fmt"
	"go/ast"
	"go/scanner"
	"go/token"
	"strings"
	"unicode/utf8"
)

// Shape reports files, functions and lines that are too long. The length of a file or function
// is its number of code lines, so that no limit is a reason to leave out an explanation.
// The keys of longFuncs that exempted a function are added to used, which may be nil.
func Shape(s *Source, used map[string]bool) []Fault {
	var faults []Fault
	lines := strings.Split(strings.TrimSuffix(s.Text, "\n"), "\n")
	most := fileLinesMax
	if s.Test {
		most = testFileLinesMax
	}
	code := findCodeLines(s)
	if n := code.count(1, len(lines)); n > most {
		faults = append(faults, Fault{
			File: s.Path, Line: len(lines),
			What: fmt.Sprintf("%d lines of code, at most %d", n, most),
			Fix:  "split it, so that each file has one topic",
		})
	}
	for i, line := range lines {
		// A URL cannot be wrapped, and a shortened one is worse than a long line.
		if n := columns(line); n > columnsMax && !strings.Contains(line, "://") {
			faults = append(faults, Fault{
				File: s.Path, Line: i + 1,
				What: fmt.Sprintf("%d columns, at most %d", n, columnsMax),
				Fix:  "wrap the line (a tab counts as four columns)",
			})
		}
	}
	if s.Test {
		return faults
	}
	for _, decl := range s.AST.Decls {
		fn, ok := decl.(*ast.FuncDecl)
		if !ok {
			continue
		}
		n := code.count(s.line(fn.Pos()), s.line(fn.End()))
		if n <= funcLinesMax {
			continue
		}
		name := s.Path + " " + fn.Name.Name
		if _, exempt := longFuncs[name]; exempt {
			if used != nil {
				used[name] = true
			}
			continue
		}
		faults = append(faults, s.fault(fn.Pos(),
			"keep the branches in the parent and move the loops into leaves",
			"func %s has %d lines of code, at most %d", fn.Name.Name, n, funcLinesMax))
	}
	return faults
}

// codeLines is the set of the numbers, from 1, of a file's lines that hold code.
type codeLines map[int]bool

// findCodeLines returns the lines that hold a token or part of one. Every line of a raw string
// is code, even if it is blank or looks like a comment.
func findCodeLines(s *Source) codeLines {
	file := token.NewFileSet().AddFile(s.Path, -1, len(s.Text))
	var tokens scanner.Scanner
	tokens.Init(file, []byte(s.Text), nil, 0)
	code := make(codeLines)
	for {
		pos, kind, text := tokens.Scan()
		if kind == token.EOF {
			return code
		}
		if kind == token.SEMICOLON && text == "\n" {
			continue // The scanner inserted this semicolon; it is not in the file.
		}
		for i := range strings.Count(text, "\n") + 1 {
			code[file.Line(pos)+i] = true
		}
	}
}

// count returns the number of code lines from line first to line last, both included.
func (c codeLines) count(first, last int) int {
	n := 0
	for line := first; line <= last; line++ {
		if c[line] {
			n++
		}
	}
	return n
}

// columns is the width of a line on a screen.
func columns(line string) int {
	return utf8.RuneCountInString(line) + (tabColumns-1)*strings.Count(line, "\t")
}
