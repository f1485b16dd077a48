package tidy

import (
	"go/ast"
	"slices"
	"strings"
)

// forbiddenCall is a function that only tests, and the files named, may use.
type forbiddenCall struct {
	prefix string // of package.Function
	files  []string
	fix    string
}

var forbiddenCalls = []forbiddenCall{
	{
		"filepath.Glob",
		[]string{"internal/test/mutate/rules/needed.go"}, // tests give it patterns
		"a path may contain [, * or ?: list the directory, or use fs.Glob(os.DirFS(dir), pattern)",
	},
	{"syscall.RawSyscall", []string{"internal/sys/rawconn/conn_linux.go"}, rawSyscallFix},
	{"unix.RawSyscall", []string{"internal/test/sysfault/filter_linux.go"}, rawSyscallFix},
}

const rawSyscallFix = "use Syscall: a raw call that blocks stops the garbage collector, and " +
	"with it every goroutine"

// Calls reports the use of a forbidden function.
func Calls(s *Source) (faults []Fault) {
	if s.Test {
		return nil
	}
	ast.Inspect(s.AST, func(n ast.Node) bool {
		selector, ok := n.(*ast.SelectorExpr)
		if !ok {
			return true
		}
		if pkg, ok := selector.X.(*ast.Ident); ok {
			name := pkg.Name + "." + selector.Sel.Name
			for _, c := range forbiddenCalls {
				if strings.HasPrefix(name, c.prefix) && !slices.Contains(c.files, s.Path) {
					faults = append(faults, s.fault(n.Pos(), c.fix, "use of %s", name))
				}
			}
		}
		return true
	})
	return faults
}
