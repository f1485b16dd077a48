// Package testenv divides the tests between make test, make test-slow and make test-long. It is for
// tests only.
//
// The environment variable TEST_MODE selects a mode:
//
//	quick    make test: slow and long tests are skipped, and campaigns are small
//	slow     make test-slow and make race: likewise, but slow tests run
//	strict   the other make targets: a test fails if a program that it needs is missing
//	(unset)  plain go test: like quick. With -run, the named tests run at their full size, unless
//	         a program that they need is missing.
//
// .ci/test finds the calls of Slow, Long and Size in the source of the Test functions. They fail
// when they are called from anywhere else, so that no test can be left out by all targets.
//
// [Table] keeps a generated table of the manual equal to the code.
package testenv

import (
	"flag"
	"os"
	"os/exec"
	"runtime"
	"strings"
	"testing"
)

const variable = "TEST_MODE"

const modeQuick, modeSlow, modeStrict = "quick", "slow", "strict"

// mode returns the mode that selects the tests. The flag -short means quick too, unless slow tests
// are asked for. make test does not use it, because it also shortens every property test.
func mode() string {
	switch set := os.Getenv(variable); {
	case testing.Short() && set != modeSlow:
		return modeQuick
	case set != "":
		return set
	case flag.Lookup("test.run").Value.String() != "":
		return modeStrict
	}
	return modeQuick
}

// Slow moves a test from make test to make test-slow. It is for tests that take more than about a
// fifth of a second of CPU time. Unlike long tests, they also run in make race.
func Slow(t testing.TB) {
	t.Helper()
	checkCaller(t)
	if mode() == modeQuick {
		t.Skip("make test-slow runs it")
	}
}

// Long moves a test from make test to make test-long. It is for tests that take many
// seconds, or that need more than Go, make and a POSIX system.
func Long(t testing.TB) {
	t.Helper()
	checkCaller(t)
	if mode() != modeStrict {
		t.Skip("make test-long runs it")
	}
}

// Size returns the size of a campaign: small in make test, and full in make test-long.
func Size[T any](t testing.TB, small, full T) T {
	t.Helper()
	checkCaller(t)
	if mode() != modeStrict {
		return small
	}
	return full
}

// checkCaller fails unless Slow, Long or Size was called by the Test function itself.
func checkCaller(t testing.TB) {
	t.Helper()
	var callers [1]uintptr
	runtime.Callers(3, callers[:])
	caller, _ := runtime.CallersFrames(callers[:]).Next()
	if !strings.HasSuffix(caller.Function, "."+t.Name()) {
		t.Fatalf("testenv is called by %s; call it from the Test function, where .ci/test finds it",
			caller.Function)
	}
}

// Need calls Missing unless all programs are installed. It fails in make test, which must not
// depend on them: call Long first.
func Need(t testing.TB, programs ...string) {
	t.Helper()
	if set := os.Getenv(variable); set == modeQuick || set == modeSlow {
		t.Fatalf("make test must not need %s; call testenv.Long first", programs)
	}
	for _, program := range programs {
		if _, err := exec.LookPath(program); err != nil {
			Missing(t, program)
		}
	}
}

// Missing ends a test that lacks a program or a library: as a failure under make, whose targets
// install what they need, and as a skip under plain go test.
func Missing(t testing.TB, what string) {
	t.Helper()
	if os.Getenv(variable) != "" {
		t.Fatalf("%s is not installed; .ci/setup should install it", what)
	}
	t.Skipf("%s is not installed", what)
}

// Privileged skips a test if err, the result of an operation that only root may do, is not nil.
// make check prints these skips. make check-all sets TEST_PRIVILEGED, which makes them failures.
func Privileged(t testing.TB, operation string, err error) {
	t.Helper()
	if err != nil && os.Getenv("TEST_PRIVILEGED") == "required" {
		t.Fatalf("needs root and permission to %s: %v", operation, err)
	}
	if err != nil {
		t.Skipf("needs root and permission to %s: %v", operation, err)
	}
}
