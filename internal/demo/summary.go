package demo

import "fmt"

// use is one of the main uses of Juno, and a heading of the summary.
type use string

const (
	usePayments  use = "Payments that survive failures"
	useAudit     use = "Audits of any point in time"
	useSnapshots use = "Signed snapshots"
)

// conclude keeps a line for the summary. A step calls it only after its checks have passed.
func (s *stage) conclude(u use, format string, args ...any) {
	if s.conclusions == nil {
		s.conclusions = map[use][]string{}
	}
	s.conclusions[u] = append(s.conclusions[u], fmt.Sprintf(format, args...))
}

func (s *stage) summarize() {
	fmt.Fprintln(s.Out, "\nSummary")
	for _, u := range []use{usePayments, useAudit, useSnapshots} {
		s.printf("%s", u)
		for _, line := range s.conclusions[u] {
			s.printf("  - %s", line)
		}
	}
}
