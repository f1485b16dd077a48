package rules

import (
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
)

// removedName is the environment variable that names the rule which a test binary runs without.
const removedName = "JUNO_RULE_REMOVED"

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

// Needed is what TestRules of a room calls: for each rule of the room it runs the other tests
// without that rule, and wants one to fail. The slow tests run only if no other one fails.
func Needed(t interface {
	Errorf(format string, args ...any)
}, slow ...string,
) {
	if names, err := unnoticed(slow); err != nil || len(names) > 0 {
		t.Errorf("nothing fails without %q, %v", names, err)
	}
}

// unnoticed returns the rules whose loss fails no test.
func unnoticed(slow []string) (names []string, err error) {
	all, err := Marked("*.go")
	if err != nil {
		return nil, err
	}
	if len(all) == 0 {
		return nil, errors.New("no condition is marked as a rule")
	}
	if output, err := without(""); err != nil {
		return nil, fmt.Errorf("with all rules: %w\n%s", err, output)
	}
	for name := range all {
		_, err := without(name, slow...)
		if err == nil && len(slow) > 0 {
			_, err = without(name)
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

// without runs the tests without a rule, except some.
func without(name string, skipped ...string) (output []byte, err error) {
	skip := "^(" + strings.Join(append([]string{"TestRules"}, skipped...), "|") + ")$"
	test := exec.Command(os.Args[0], "-test.short", "-test.skip="+skip, "-test.failfast",
		"-test.timeout=1m")
	test.Env = append(os.Environ(), removedName+"="+name)
	return test.CombinedOutput()
}
