package rules

import (
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
)

// removedName is the environment variable that names the rule which a test binary runs without.
const removedName = "JUNO_RULE_REMOVED"

// With the environment variable traceName, Broken prints each broken rule after tracePrefix.
const (
	traceName   = "JUNO_RULE_TRACE"
	tracePrefix = "broken rule: "
)

var tracing = os.Getenv(traceName) != ""

func init() { Remove(os.Getenv(removedName)) }

// Marked returns the names of the rules in the source files that a pattern of path/filepath
// matches.
func Marked(pattern string) (map[string]bool, error) {
	mark, all := regexp.MustCompile(`// rule: ([a-z0-9-]+)\n`), make(map[string]bool)
	files, err := filepath.Glob(pattern)
	for _, file := range files {
		source, errRead := os.ReadFile(file)
		err = errors.Join(err, errRead)
		for _, m := range mark.FindAllSubmatch(source, -1) {
			all[string(m[1])] = true
		}
	}
	return all, err
}

// Needed implements the TestRules of a package. For each rule of the package it runs the other
// tests without that rule, and requires one of them to fail.
func Needed(t interface {
	Errorf(format string, args ...any)
},
) {
	if names, err := unnoticed(); err != nil || len(names) > 0 {
		t.Errorf("nothing fails without %q, %v", names, err)
	}
}

// unnoticed returns the rules whose loss fails no test.
func unnoticed() (names []string, err error) {
	all, err := Marked("*.go")
	if err != nil {
		return nil, err
	}
	if len(all) == 0 {
		return nil, errors.New("no condition is marked as a rule")
	}
	output, err := runTests(traceName+"=1", "-test.v", "-test.timeout=10m")
	if err != nil {
		return nil, fmt.Errorf("with all rules: %w\n%s", err, output)
	}
	breakers := breakersOf(string(output))
	for name := range all {
		// Only a test that breaks a rule can miss it, so those run first.
		without, limit := removedName+"="+name, "-test.timeout=1m"
		_, err := runTests(without, limit, "-test.run=^("+strings.Join(breakers[name], "|")+")$")
		if err == nil {
			_, err = runTests(without, limit)
		}
		if failed := (*exec.ExitError)(nil); err != nil && !errors.As(err, &failed) {
			return nil, err
		}
		if err == nil {
			names = append(names, name)
		}
	}
	return names, nil
}

// breakersOf returns, for each rule, the tests that broke it in a traced run with -test.v.
func breakersOf(output string) map[string][]string {
	breakers, test := make(map[string][]string), ""
	for line := range strings.SplitSeq(output, "\n") {
		if name, ok := strings.CutPrefix(line, "=== RUN   "); ok {
			test, _, _ = strings.Cut(name, "/")
		}
		rule, ok := strings.CutPrefix(line, tracePrefix)
		if ok && !slices.Contains(breakers[rule], test) {
			breakers[rule] = append(breakers[rule], test)
		}
	}
	return breakers
}

// runTests runs the other tests with one more environment variable, until one fails.
func runTests(variable string, flags ...string) (output []byte, err error) {
	test := exec.Command(os.Args[0],
		append(flags, "-test.short", "-test.skip=^TestRules$", "-test.failfast")...)
	test.Env = append(os.Environ(), variable, "TEST_MODE=slow")
	return test.CombinedOutput()
}
