package main

import (
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"
)

func TestMain(m *testing.M) {
	if os.Getenv(workerVariable) != "" {
		main()
		return
	}
	os.Exit(m.Run())
}

// Each part runs alone, and the page keeps the results of the earlier ones.
func TestSmallRun(t *testing.T) {
	page, peers := filepath.Join(t.TempDir(), "page.md"), "sqlite"
	if _, err := exec.LookPath("sqlite3"); err != nil {
		peers = ""
	}
	for i, p := range parts {
		err := runFlags([]string{
			"-only", p.name, "-out", page, "-peers", peers,
			"-match", `^(1m|ref.*|many.*|\d+[ab]?)$`,
			"-scale", "5000", "-rounds", "1", "-quiet", "0",
		})
		if err != nil {
			t.Fatal(err)
		}
		text, err := os.ReadFile(page)
		if err != nil {
			t.Fatal(err)
		}
		if got := strings.Count(string(text), "A trial run"); got != i+1 {
			t.Fatalf("after %s the page has %d parts:\n%s", p.name, got, text)
		}
	}
	all, err := readReport(page)
	if err != nil {
		t.Fatal(err)
	}
	for _, g := range goals {
		alone := g.part == "growth" || strings.Contains(g.text, "at 1M accounts")
		if alone && len(all[g.part].rounds(g.value)) == 0 {
			t.Errorf("%s: not measured", g.text)
		}
	}
}

func TestGoalRows(t *testing.T) {
	g := goal{"", "a over b", over("a", "b"), atMost, 2}
	for _, c := range []struct {
		a, b []float64
		want []string
	}{
		{[]float64{1, 4, 6}, []float64{1, 2, 4}, []string{"1.5 (1–2)", "1.57", "yes"}},
		{[]float64{1, 1, 7000}, []float64{1, 1, 1}, []string{"1 (1–7,000)", "2,330", "no"}},
		{[]float64{3, 3, 1}, []float64{1, 1, 9}, []string{"3 (0.111–3)", "0.636", "no"}},
		{[]float64{1}, nil, []string{missing, missing, "not measured"}},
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
