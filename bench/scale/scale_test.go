package main

import (
	"math/rand/v2"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"testing"

	"juno/internal/bench/stats"
)

func TestMain(m *testing.M) {
	if os.Getenv(workerVariable) != "" {
		main()
		return
	}
	os.Exit(m.Run())
}

func TestSmallRun(t *testing.T) {
	page, peers := filepath.Join(t.TempDir(), "section.md"), "sqlite"
	if _, err := exec.LookPath("sqlite3"); err != nil {
		peers = ""
	}
	for name, measured := range map[string]string{
		"payments": "over none, 100,000 accounts", "writes": "at 1M accounts",
		"growth": "restart at 20M", "queries": "GROUP BY, over SQLite",
	} {
		err := runFlags([]string{
			"-part", name, "-out", page, "-peers", peers,
			"-match", `^(1m|100k-.*|many.*|\d+[ab]?)$`,
			"-scale", "5000", "-rounds", "1", "-quiet", "0",
		})
		if err != nil {
			t.Fatal(err)
		}
		text, err := os.ReadFile(page)
		if err != nil {
			t.Fatal(err)
		}
		row := regexp.MustCompile(measured + `.*\| (yes|\*\*no\*\*) \|\n`)
		if !row.Match(text) && (name != "queries" || peers != "") {
			t.Errorf("%s has no judged goal %q:\n%s", name, measured, text)
		}
	}
}

func TestReferencesAreUUIDs(t *testing.T) {
	r := rand.New(rand.NewPCG(1, 2))
	for kind, version := range map[references]string{randomReferences: "4", orderedReferences: "7"} {
		form := regexp.MustCompile(`^[0-9a-f]{8}-[0-9a-f]{4}-` + version +
			`[0-9a-f]{3}-[89ab][0-9a-f]{3}-[0-9a-f]{12}$`)
		var ids uuids
		all := make([]string, 10_000)
		for i := range all {
			if all[i] = string(ids.append(nil, kind, r)); !form.MatchString(all[i]) {
				t.Fatalf("%s is no UUID of version %s", all[i], version)
			}
		}
		if got := slices.IsSorted(all); got != (kind == orderedReferences) {
			t.Errorf("version %s: sorted is %v", version, got)
		}
	}
}

func TestGoalRows(t *testing.T) {
	g := goal{"", "a over b", over("a", "b"), atMost, 2}
	for _, c := range []struct {
		a, b []float64
		want []string
	}{
		{
			[]float64{1, 4, 6},
			[]float64{1, 2, 4},
			[]string{"1.50 (1.00–2.00)", "1.57", "yes"},
		},
		{
			[]float64{1, 1, 7000},
			[]float64{1, 1, 1},
			[]string{"1.00 (1.00–7,000)", "2,330", stats.Missed},
		},
		{
			[]float64{3, 3, 1},
			[]float64{1, 1, 9},
			[]string{"3.00 (0.111–3.00)", "0.636", stats.Missed},
		},
		{[]float64{1}, nil, []string{stats.Missing, stats.Missing, "not measured"}},
	} {
		got := g.row(&results{Series: map[string][]float64{"a": c.a, "b": c.b}})[2:]
		if !slices.Equal(got, c.want) {
			t.Errorf("%v over %v: got %q, want %q", c.a, c.b, got, c.want)
		}
	}
}

func TestAnswersAreCompared(t *testing.T) {
	q := query{columns: "t-a"}
	want := q.canonical(system{"juno", junoDatabase{}},
		[][]string{{"b", "x", "1.5"}, {"a", "y", "2"}})
	for _, c := range []struct {
		peer string
		rows [][]string
		same bool
	}{
		{"sqlite", [][]string{{"a", "200"}, {"b", "150"}}, true},
		{"postgres", [][]string{{"a", "2.00"}, {"b", "1.50"}}, true},
		{"postgres", [][]string{{"a", "2.00"}, {"b", "1.501"}}, false},
		{"postgres", [][]string{{"a", "2.00"}}, false},
	} {
		err := sameRows(q.canonical(system{name: c.peer}, c.rows), want)
		if (err == nil) != c.same {
			t.Errorf("%s %v: %v", c.peer, c.rows, err)
		}
	}
}
