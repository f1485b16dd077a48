package audit

import (
	"os/exec"
	"regexp"
	"testing"

	"juno/internal/bench/stats"
)

// BenchmarkEveryday measures the fixed queries beside the peers. It also compares them with an
// ordinary reader's, with books of a tenth of the size, and with the baseline.
func BenchmarkEveryday(b *testing.B) {
	dir, peer := loadBoth(b)
	var results stats.Results
	var old *gateway
	if *baseline != "" {
		copied := baselineCopy(b, dir)
		compareVerification(b, copied, &results)
		old = serve(b, *baseline, copied)
	}
	tenth := books()
	tenth.Entries /= 10
	must(b, openLedger(b, dir+"-tenth", tenth).Close())
	small := serve(b, ownProgram(b), dir+"-tenth")
	s := sides{serve(b, ownProgram(b), dir), peer, openDuckDB(b, dir, peer)}
	queries, names := books().Everyday()
	smallQueries, _ := tenth.Everyday()
	for i, q := range queries {
		if !regexp.MustCompile(*only).MatchString(names[i]) {
			continue
		}
		t, _ := s.run(b, names[i], q)
		results.Add("juno/"+names[i], "ms", t.ours).Note = names[i]
		results.Add("postgres/"+names[i], "ms", t.peer)
		results.Add("juno/ratio", "×", t.ours/t.peer)
		if s.duck != nil {
			results.Add("duckdb/"+names[i], "ms", t.duck)
			results.Add("duckdb/ratio", "×", t.duck/t.peer)
		}
		over := func(result string, other *gateway, q Query) {
			took, _, err := other.measure(q)
			must(b, err)
			results.Add(result, "×", t.ours/took)
		}
		switch {
		case q.Shape == "page":
			over("juno/growth", small, smallQueries[i])
		case q.Shape == Limited || q.Shape == Transaction:
			over("juno/readers", s.ours, Query{Text: q.Text})
		case q.Shape == "window" && old != nil:
			over("juno/windows", old, q)
		}
		if old != nil && q.Shape != "window" && t.ours >= noticeable {
			over("juno/others", old, q)
		}
	}
	save(b, results, peer)
}

// compareVerification has both programs verify the audit package of a month.
func compareVerification(b *testing.B, dir string, results *stats.Results) {
	folder := b.TempDir() + "/package"
	seconds(b, *baseline, "audit", dir, "--from", "2022-03-01", "--to", "2022-03-31", "-o", folder)
	cpu := func(program string) float64 {
		cmd := exec.Command(program, "verify", folder, "--ledger", ledgerOf(b, dir))
		must(b, cmd.Run())
		return (cmd.ProcessState.UserTime() + cmd.ProcessState.SystemTime()).Seconds()
	}
	for range min(*rounds, 3) {
		results.Add("juno/package", "×", cpu(ownProgram(b))/cpu(*baseline))
	}
}
