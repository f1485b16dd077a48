package compat

import (
	"flag"
	"fmt"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"juno"
	"juno/internal/command/syntax"
)

var executionSeeds = flag.Int("execution-seeds", 4, "how many random logs TestExecution applies")

// Random logs of every command under the rules versions from 2 on have the results, traces and
// state hashes that they have in the releases, also with a cache that evicts constantly.
func TestExecution(t *testing.T) {
	if !*withReleases {
		t.Skip("needs -releases: run make compat")
	}
	listTree(t)
	today := buildExecution(t, moduleRoot)
	for _, r := range withPayments {
		t.Run(string(r), func(t *testing.T) { sameExecution(t, r, today) })
	}
}

func sameExecution(t *testing.T, r release, today program) {
	want := execute(t, buildExecution(t, r.source(t)), r, 0)
	if r == withPayments[0] {
		coversCommands(t, want)
	} else {
		coversClauses(t, want, releasedRules[r])
	}
	for _, cacheBytes := range []int{0, 1} {
		got := execute(t, today, r, cacheBytes)
		for i := range min(len(got), len(want)) { // only the last line of each is empty
			if got[i] != want[i] {
				t.Fatalf("with CacheBytes %d, line %d:\n got %s\nwant %s", cacheBytes, i+1, got[i],
					want[i])
			}
		}
	}
}

// coversCommands requires that the logs apply every command, and extreme values.
func coversCommands(t *testing.T, lines []string) {
	t.Helper()
	verbs := append(syntax.Verbs(), juno.VerbCreateAccount, juno.VerbCreateCurrency,
		juno.VerbAdjust, juno.VerbObserve, juno.VerbObserveAll, juno.VerbTransfer, "(#transfer",
		"(do", "(create-account!")
	for _, verb := range verbs {
		applied := func(line string) bool { return strings.Contains(line, "\t\"\"\t\""+verb) }
		if !slices.ContainsFunc(lines, applied) {
			t.Errorf("no log applies %s", verb)
		}
	}
	for _, rare := range []string{
		" 18446744073709551616 ", strings.Repeat("9", 76), " 1%3 ", strings.Repeat("x", 200),
	} {
		posted := func(line string) bool {
			return strings.Contains(line, "\t\"\"\t\"Post") && strings.Contains(line, rare)
		}
		if !slices.ContainsFunc(lines, posted) {
			t.Errorf("no log applies a Post with %q", rare)
		}
	}
}

// addedClauses has the clauses that each rules version added, with an error code that they get.
var addedClauses = map[uint8][]struct{ code, command string }{
	5: {
		{"", `Post.* force debit`},
		{"", `Capture .* force"`},
		{"", `Reverse \S+ of `},
		{"", `Reverse id `},
		{"", `Group expect \S+ state `},
		{"E-CONFLICT", `Group expect \S+ state `},
		{"E-NOENTRY", `Reverse `},
		{"E-UNDATED", `Assert .* cleared"`}, // TestReconciliation has one that applies.
	},
	6: {
		{"", `Open .* if not exists`},
		{"", `Reverse .* force"`},
		{"", `Reverse \S+ index `},
		{"", `Void \S+ index `},
		{"", `Group ref \S+ { }`},
		{"", `Post ref ..deal-`},
		{"E-DEADLINE", `Post ref ..deal-`},
		{"E-WITHDRAWN", `Post ref ..deal-`},
	},
	7: {
		{"", `Post by `},
		{"", `Reverse .* prorata"`},
		{"", `Capture .* prorata keep"`},
		{"", `Adjust .* prorata"`},
		{"", `Post .* all USD`},
		{"E-EXCESS", `Reverse .* prorata"`},
	},
}

// coversClauses requires that the logs have each clause that a rules version added.
func coversClauses(t *testing.T, lines []string, rules uint8) {
	t.Helper()
	for _, c := range addedClauses[rules] {
		pattern := regexp.MustCompile(`\t"` + c.code + `"\t"` + c.command)
		if !slices.ContainsFunc(lines, pattern.MatchString) {
			t.Errorf("no result matches %s", pattern)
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
	check(t, goBuild(module, binary, files...))
	return program(binary)
}

// execute applies the logs for a release. Those of the first cover three rules versions. A later
// release adds only one, so it gets half as many.
func execute(t *testing.T, p program, r release, cacheBytes int) (lines []string) {
	t.Helper()
	seeds := *executionSeeds
	if r != withPayments[0] {
		seeds = (seeds + 1) / 2
	}
	output, err := tool(".", string(p), "-dir", t.TempDir(), "-seeds", fmt.Sprint(seeds),
		"-rules", fmt.Sprint(releasedRules[r]), "-cache", fmt.Sprint(cacheBytes))
	check(t, err)
	return strings.Split(output, "\n")
}
