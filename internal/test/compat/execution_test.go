package compat

import (
	"flag"
	"fmt"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"juno"
	"juno/internal/command/syntax"
)

var executionSeeds = flag.Int("execution-seeds", 4, "how many random logs TestExecution applies")

// Random logs of every command under the rules versions 2 to 4 have the results, traces and state
// hashes that they have in the release, also with a cache that evicts constantly.
func TestExecution(t *testing.T) {
	listTree(t)
	want := execute(t, buildExecution(t, release("64830f6").source(t)), 0)
	verbs := append(syntax.Verbs(), juno.VerbCreateAccount, juno.VerbCreateCurrency,
		juno.VerbAdjust, juno.VerbObserve, juno.VerbObserveAll, juno.VerbTransfer, "(#transfer",
		"(do", "(create-account!")
	for _, verb := range verbs {
		applied := func(line string) bool { return strings.Contains(line, "\t\"\"\t\""+verb) }
		if !slices.ContainsFunc(want, applied) {
			t.Errorf("no log applies %s", verb)
		}
	}
	for _, rare := range []string{
		" 18446744073709551616 ", strings.Repeat("9", 76), " 1%3 ", strings.Repeat("x", 200),
	} {
		posted := func(line string) bool {
			return strings.Contains(line, "\t\"\"\t\"Post") && strings.Contains(line, rare)
		}
		if !slices.ContainsFunc(want, posted) {
			t.Errorf("no log applies a Post with %q", rare)
		}
	}
	today := buildExecution(t, moduleRoot)
	for _, cacheBytes := range []int{0, 1} {
		got := execute(t, today, cacheBytes)
		for i := range min(len(got), len(want)) { // only the last line of each is empty
			if got[i] != want[i] {
				t.Fatalf("with CacheBytes %d, line %d:\n got %s\nwant %s", cacheBytes, i+1, got[i],
					want[i])
			}
		}
	}
}

// buildExecution builds testdata/execution with the packages of a module.
func buildExecution(t *testing.T, module string) program {
	t.Helper()
	dir, err := filepath.Abs(filepath.Join("testdata", "execution"))
	check(t, err)
	files, err := filepath.Glob(filepath.Join(dir, "*.go"))
	check(t, err)
	binary := filepath.Join(t.TempDir(), "execution")
	args := []string{"build", "-buildvcs=false", "-ldflags=-s -w", "-o", binary}
	_, err = tool(module, "go", append(args, files...)...)
	check(t, err)
	return program(binary)
}

func execute(t *testing.T, p program, cacheBytes int) (lines []string) {
	t.Helper()
	output, err := tool(".", string(p), "-dir", t.TempDir(), "-seeds", fmt.Sprint(*executionSeeds),
		"-cache", fmt.Sprint(cacheBytes))
	check(t, err)
	return strings.Split(output, "\n")
}
