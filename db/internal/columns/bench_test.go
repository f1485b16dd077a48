package columns

import (
	"fmt"
	"math/rand/v2"
	"testing"

	"juno"
	"juno/db/effects"
	"juno/internal/sys/vfs"
)

const benchRows = 64 * BlockEntriesMax

// benchLog has transfers with memos of 17 bytes between random accounts.
func benchLog(accounts int) *testLog {
	names := make([]byte, 0, 11*accounts)
	for i := range accounts {
		names = fmt.Appendf(names, "cust%07d", i)
	}
	rng := rand.New(rand.NewPCG(1, 2))
	texts := make([]byte, 0, benchRows*39)
	for i := range benchRows {
		texts = append(texts, names[11*rng.IntN(accounts):][:11]...)
		texts = fmt.Appendf(append(texts, names[11*rng.IntN(accounts):][:11]...), "invoice %09d", i)
	}
	all := string(texts)
	return &testLog{first: 1, end: benchRows + 1, statement: func(s *Statement, i juno.Index) {
		row := all[39*(i-1):]
		amount, _ := juno.NewRatio(1+rng.Int64N(100_000), 100)
		s.Time, s.Actor, s.Memo = juno.Millis(i/1000*7), "bank", row[22:39]
		s.Payments = append(s.Payments[:0], effects.Payment{
			Source: row[:11], Target: row[11:22], Currency: "USD", Amount: amount,
		})
	}}
}

func benchStore(b *testing.B, log *testLog) *Store {
	s := newTestStore(vfs.OS{}, log, BlockEntriesMax)
	s.o.Dir = b.TempDir()
	if err := s.Build(b.Context(), log.end); err != nil {
		b.Fatal(err)
	}
	return s
}

func BenchmarkBuild(b *testing.B) {
	for _, accounts := range []int{1000, 100_000, 1_000_000} {
		b.Run(fmt.Sprint("accounts=", accounts), func(b *testing.B) {
			log := benchLog(accounts)
			var bytes uint32
			for b.Loop() {
				s := benchStore(b, log)
				bytes = s.names.written.bytes
				for _, block := range s.blocks {
					bytes += block.size
				}
			}
			b.ReportMetric(float64(b.Elapsed())/float64(b.N*benchRows), "ns/row")
			b.ReportMetric(float64(bytes)/benchRows, "bytes/row")
		})
	}
}

func BenchmarkRead(b *testing.B) {
	log := benchLog(100_000)
	s := benchStore(b, log)
	for table, tableName := range []string{"transfers", "postings"} {
		for _, c := range []struct {
			name    string
			columns Set
		}{
			{"log_index", 1 << LogIndex},
			{"committed_at", 1 << CommittedAt},
			{"account", 1<<SourceName | 1<<Account},
			{"amount", 1 << Amount},
			{"memo", 1 << Memo},
			{"all", allColumns},
		} {
			b.Run(tableName+"/"+c.name, func(b *testing.B) {
				scan, err := s.Scan(b.Context(), Table(table), 1, log.end, 0)
				if scan == nil {
					b.Fatal(err)
				}
				r := scan.NewReader()
				defer r.Close()
				for b.Loop() {
					for i := range scan.Blocks() {
						if _, err := r.Read(i, c.columns); err != nil {
							b.Fatal(err)
						}
					}
				}
				b.ReportMetric(float64(b.Elapsed())/float64(b.N*benchRows*(1+table)), "ns/row")
			})
		}
	}
}
