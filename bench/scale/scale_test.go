package main

import (
	"bytes"
	"math/rand/v2"
	"os"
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
	for name, want := range map[string]string{
		"payments": "juno/100k-random/cpu", "growth": "juno/long-crash",
	} {
		var out bytes.Buffer
		err := runFlags([]string{
			"-part", name, "-match", "^100k", "-scale", "5000", "-rounds", "1", "-quiet", "0",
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
