// Package lazy compiles a regular expression at its first use. A package variable would otherwise
// cost every start of the program its compilation, although most runs never use it.
//
// [Regexp] is all there is. Its result is safe for concurrent use. It is meant for constant
// expressions, so an expression that comes from a user needs regexp.Compile.
package lazy

import (
	"os"
	"regexp"
	"strings"
	"sync"
)

// Regexp returns a function that returns the compiled expression, and panics if it is invalid. In a
// test it compiles the expression at once, so that any test of the calling package finds a mistake.
func Regexp(expression string) func() *regexp.Regexp {
	compiled := sync.OnceValue(func() *regexp.Regexp { return regexp.MustCompile(expression) })
	if len(os.Args) > 0 && strings.HasSuffix(os.Args[0], ".test") {
		compiled()
	}
	return compiled
}
