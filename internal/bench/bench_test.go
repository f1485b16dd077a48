package bench

import (
	"bytes"
	"encoding/json"
	"io"
	"os"
	"slices"
	"strings"
	"testing"

	"juno/internal/cli"
	"juno/internal/test/testenv"
)

// runVerb runs a command line that has the one verb bench.
func runVerb(t *testing.T, out, errs io.Writer, args []string) cli.ExitCode {
	t.Helper()
	program := cli.Program{Name: "juno", Verbs: []cli.Verb{Verb("test")}}
	c := cli.Console{In: strings.NewReader(""), Out: out, Err: errs}
	return program.Run(t.Context(), c, args)
}

// runBenchIn runs juno bench on little ledgers and returns what it prints.
func runBenchIn(t *testing.T, args ...string) (out string) {
	t.Helper()
	dir := t.TempDir()
	t.Setenv("TMPDIR", dir)
	var stdout, stderr bytes.Buffer
	args = append([]string{
		"bench", "--entries", "3000", "--accounts", "300", "--samples", "2",
		"--length", "1ms", "--warmup", "1ms",
	}, args...)
	if code := runVerb(t, &stdout, &stderr, args); code != cli.ExitOK {
		t.Fatalf("exit code %d:\n%s", code, &stderr)
	}
	left, err := os.ReadDir(dir)
	if err != nil || len(left) > 0 {
		t.Errorf("left behind: %v (%v)", left, err)
	}
	return stdout.String()
}

func TestBenchMeasuresEverything(t *testing.T) {
	testenv.Long(t)
	decoder := json.NewDecoder(strings.NewReader(runBenchIn(t, "all", "--json")))
	decoder.DisallowUnknownFields()
	var results []result
	if err := decoder.Decode(&results); err != nil {
		t.Fatal(err)
	}
	var names []string
	for _, r := range results {
		want := 2
		if r.Name == "juno/bytes" {
			want = 1
		}
		if len(r.Samples) != want || slices.Min(r.Samples) <= 0 || r.Unit == "" {
			t.Errorf("%s: got samples %v of %q, want %d above zero", r.Name, r.Samples, r.Unit,
				want)
		}
		if r.P99 < r.P50 {
			t.Errorf("%s: p99 %v is below p50 %v", r.Name, r.P99, r.P50)
		}
		names = append(names, r.Name)
	}
	slices.Sort(names)
	want := []string{
		"disk/fsync", "juno/asof", "juno/asof-sql", "juno/batch", "juno/batch-large",
		"juno/bytes", "juno/crypto", "juno/crypto-verify", "juno/group-sql", "juno/log-tail-sql",
		"juno/many", "juno/memory", "juno/restart", "juno/restart-killed", "juno/scan-sql",
		"juno/transfer", "juno/verify-all", "juno/verify-hash", "juno/verify-signatures",
	}
	if got := slices.Compact(names); !slices.Equal(got, want) {
		t.Errorf("got %v\nwant %v", got, want)
	}
}

func TestBenchForPeople(t *testing.T) {
	out := runBenchIn(t, "crypto")
	for _, want := range []string{"measure", "commands/s", "signatures/s"} {
		if !strings.Contains(out, want) {
			t.Errorf("no %q in\n%s", want, out)
		}
	}
}

func TestBenchPrograms(t *testing.T) {
	testenv.Long(t)
	out := runBenchIn(t, "programs")
	for _, want := range []string{"many-programs", "batch-programs"} {
		if !strings.Contains(out, want) {
			t.Errorf("no %q in\n%s", want, out)
		}
	}
}

func TestBenchRefuses(t *testing.T) {
	for _, args := range [][]string{
		{"bench"},
		{"bench", "nothing"},
		{"bench", "all", "--samples", "0"},
		{"bench", "all", "--entries", "10"},
		{"bench", "cluster", "--nodes", "21"},
		{"bench", "many", "--with", "juno", "--pairs", "4"},
	} {
		if code := runVerb(t, &bytes.Buffer{}, &bytes.Buffer{}, args); code != cli.ExitUsage {
			t.Errorf("%v: exit code %d, want %d", args, code, cli.ExitUsage)
		}
	}
}

// The first draws of seed 1 are those of bench/measure: whoever draws others measures another
// load.
func TestPairsAreThoseOfThePeers(t *testing.T) {
	draw := &pairs{state: 1}
	for i, want := range [][2]uint64{{465, 241}, {590, 777}, {761, 50}} {
		from, to := draw.next(loadAccounts)
		if got := [2]uint64{from, to}; got != want {
			t.Errorf("pair %d: got %v, want %v", i, got, want)
		}
	}
}

// The interval of a median leaves out what the binomial distribution allows: the sums of the table
// in any book on order statistics.
func TestIntervalOfRatios(t *testing.T) {
	for n, want := range map[int]int{5: 0, 7: 0, 8: 1, 10: 1, 11: 2, 20: 5} {
		if got := outside(n); got != want {
			t.Errorf("%d samples: %d left out at either end, want %d", n, got, want)
		}
	}
	c := comparison{This: []float64{2, 3, 4, 5, 60}, With: []float64{1, 1, 1, 1, 1}}
	if c.evaluate(); c.Ratio != 4 || c.Low != 2 || c.High != 60 || c.verdict() != "more" {
		t.Errorf("got %+v, want 4 within 2 and 60, which is more", c)
	}
	c.With[0] = 4
	if c.evaluate(); c.verdict() != "no difference shown" {
		t.Errorf("got %+v, want no difference shown", c)
	}
}

// Figures that only one of the programs has are left out.
func TestPairsOfFigures(t *testing.T) {
	p := pairing{bench: &bench{}}
	for range 5 {
		p.add([]result{
			{Name: "juno/many", Unit: "transfers/s", Samples: []float64{110}, P50: 5, CPU: 3},
			{Name: "juno/new", Unit: "bytes", Samples: []float64{1}},
		}, []result{{Name: "juno/many", Unit: "transfers/s", Samples: []float64{100}, P50: 10}})
	}
	if len(p.all) != 2 {
		t.Fatalf("got %+v, want transfers/s and p50", p.all)
	}
	for i := range p.all {
		p.all[i].evaluate()
	}
	var out strings.Builder
	if err := writeComparisons(&out, p.all); err != nil {
		t.Fatal(err)
	}
	for _, want := range []string{"1.100    1.100–1.100", "0.500    0.500–0.500"} {
		if !strings.Contains(out.String(), want) {
			t.Errorf("no %q in\n%s", want, &out)
		}
	}
}
