// Package testenv divides the tests between make test and make test-long. It is for tests only.
//
// The environment variable TEST_MODE selects a mode:
//
//	quick    make test: long tests are skipped, and campaigns are small
//	strict   the other make targets: a test fails if a program that it needs is missing
//	(unset)  plain go test: every test runs, unless a program that it needs is missing
//
// make test-long runs exactly those Test functions whose body calls Long or Size, which .ci/test
// finds in the source, and leaves the largest of them to make test-campaigns. Both fail when they
// are called from anywhere else, so that no test can be left out by all targets.
//
// [Table] keeps a generated table of the manual equal to the code.
package testenv

import (
	"os"
	"os/exec"
	"runtime"
	"strings"
	"testing"
)

const variable = "TEST_MODE"

// quick reports whether long tests are left out. The flag -short has the same effect, but make
// test does not use it, because it also shortens every property test.
func quick() bool { return os.Getenv(variable) == "quick" || testing.Short() }

// Long moves a test from make test to make test-long. It is for tests that take more than about
// two seconds, or that need more than Go, make and a POSIX system.
func Long(t testing.TB) {
	t.Helper()
	checkCaller(t)
	if quick() {
		t.Skip("make test-long runs it")
	}
}

// Size returns the size of a campaign: small in make test, and full in make test-long.
func Size[T any](t testing.TB, small, full T) T {
	t.Helper()
	checkCaller(t)
	if quick() {
		return small
	}
	return full
}

// checkCaller fails unless Long or Size was called by the Test function itself.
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
	if os.Getenv(variable) == "quick" {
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
// make check prints these skips.
func Privileged(t testing.TB, operation string, err error) {
	t.Helper()
	if err != nil {
		t.Skipf("needs root and permission to %s: %v", operation, err)
	}
}
