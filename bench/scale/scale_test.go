package main

import (
	"bytes"
	"math/rand/v2"
	"os"
	"os/exec"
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
	peers, peer := "sqlite", "sqlite"
	if _, err := exec.LookPath("sqlite3"); err != nil {
		peers, peer = "", "juno"
	}
	for name, want := range map[string]string{
		"payments": "juno/100k-random/cpu", "transfers": "juno/1m/disk",
		"growth": "juno/long-crash", "queries": peer + "/3 top ten",
	} {
		var out bytes.Buffer
		err := runFlags([]string{
			"-part", name, "-peers", peers, "-match", `^(1m|100k-[nro].*|.*many.*|\d+[ab]?)$`,
			"-scale", "5000", "-rounds", "1", "-quiet", "0",
		}, &out)
		if err != nil {
			t.Fatal(err)
		}
		results, err := stats.Read(&out)
		if !slices.ContainsFunc(results, func(r stats.Result) bool { return r.Name == want }) {
			t.Errorf("%s has no result %s: %v, %v", name, want, results, err)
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

func TestAnswersAreCompared(t *testing.T) {
	q := query{columns: "t-a"}
	want := q.canonical(system{"juno", "", junoDatabase{}},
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
