package metamorphic

import (
	"flag"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"testing"

	"juno/internal/test/testenv"
)

const faultEdits = "testdata/faults.edits"

var (
	plantFaults = flag.Bool("metamorphic.faults", false, "run TestPlantedFaults")

	faultSwitch = regexp.MustCompile(`Getenv\("PLANT"\) == "(\w+)"`)
	failedSeed  = regexp.MustCompile(`--- FAIL: (\w+/seed\d+)`)
)

// TestPlantedFaults requires that the chosen seeds pass without a fault, and fail with each.
func TestPlantedFaults(t *testing.T) {
	if !*plantFaults {
		t.Skip("make check-all runs it, with -metamorphic.faults")
	}
	dir := t.TempDir()
	tests := filepath.Join(dir, "metamorphic.test")
	buildWithFaults(t, "build", "-o", filepath.Join(dir, "juno-"+testenv.Version), "./cmd/juno")
	buildWithFaults(t, "test", "-c", "-o", tests, "./internal/test/metamorphic")
	run := func(fault string) ([]byte, error) {
		cmd := exec.CommandContext(t.Context(), tests, "-test.run=^TestWholeProduct",
			"-test.failfast", "-metamorphic.trials=0")
		cmd.Env = append(os.Environ(), "TEST_MODE=strict", "TEST_PROGRAMS="+dir, "PLANT="+fault)
		return cmd.CombinedOutput()
	}
	t.Run("none", func(t *testing.T) {
		if out, err := run(""); err != nil {
			t.Errorf("%v\n%s", err, out)
		}
	})
	for _, match := range faultSwitch.FindAllSubmatch(must(os.ReadFile(faultEdits)), -1) {
		fault := string(match[1])
		t.Run(fault, func(t *testing.T) {
			out, err := run(fault)
			seed := failedSeed.FindSubmatch(out)
			if seed == nil {
				t.Fatalf("no seed catches the fault: %v\n%s", err, out)
			}
			t.Logf("caught by %s", seed[1])
		})
	}
}

// buildWithFaults runs the go command on the module with the edits.
func buildWithFaults(t *testing.T, args ...string) {
	mutate := []string{"run", "./internal/test/mutate", "-edits", must(filepath.Abs(faultEdits))}
	cmd := exec.CommandContext(t.Context(), "go", append(mutate, args...)...)
	cmd.Dir = filepath.Join("..", "..", "..")
	if out, err := cmd.CombinedOutput(); err != nil {
		t.Fatalf("go %q: %v\n%s", args, err, out)
	}
}
