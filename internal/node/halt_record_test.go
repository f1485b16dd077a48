package node

import (
	"fmt"
	"slices"
	"testing"

	"juno"
	"juno/cluster"
	"juno/datadir"
	"juno/internal/test/testcluster"
)

// TestHaltIsOnRecord wants the log to have each halt once, before the resume that ends it.
func TestHaltIsOnRecord(t *testing.T) {
	for _, c := range []struct {
		name   string
		voters int
		// halt leaves the ledger halted, and returns the numbers of the halts.
		halt func(*town) []uint64
	}{
		{"all nodes run", 4, func(w *town) []uint64 { return w.haltAll(1) }},
		{"all nodes restart", 4, (*town).haltAndRestart},
		{"the only node restarts", 1, (*town).haltAndRestart},
		{"a second halt follows", 4, func(w *town) []uint64 {
			return append(w.haltAll(1), w.haltAll(2)...)
		}},
		{"each node in turn misses a halt", 4, func(w *town) (all []uint64) {
			for id := range juno.NodeID(4) {
				w.Stop(id + 1)
				all = append(all, w.haltAll(uint64(id+1))...)
				w.Start(id + 1)
				w.awaitHalt(uint64(id + 1))
				w.Settle()
			}
			return all
		}},
		{"an administrator leaves", 4, func(w *town) []uint64 {
			all := w.haltAll(1)
			w.change(2, func(c *juno.EpochConfig) error {
				c.Admins, c.AdminThreshold = c.Admins[:1], 1
				return nil
			}, func(*juno.ConfigChange) error { return nil })
			return all
		}},
	} {
		testcluster.Subtest(t, c.name, func(t *testing.T) {
			w := newTown(t, c.voters, datadir.Options{Admins: []string{"ann", "bob"}})
			w.submit(1, 3, juno.Single)
			var want []string
			for _, number := range c.halt(w) {
				want = append(want, fmt.Sprintf(`halt writes, by order number %d, for the reason `+
					`"theft"; approved by administrator ann, administrator bob`, number))
			}
			w.Settle()
			resume, l := w.order(false, 9), w.Nodes[w.leader()-1]
			if _, err := l.Propose(w.context(), juno.EntryMode, resume.Payload()); err != nil {
				t.Fatal(err)
			}
			w.Settle()
			got := w.modeDescriptions()
			if len(got) == 0 || !slices.Equal(got[:len(got)-1], want) {
				t.Errorf("the log has %q, want %q and the resume", got, want)
			}
			w.submit(1, 3, juno.Single)
		})
	}
}

// order returns a halt or a resume that all present administrators have signed.
func (w *town) order(halted bool, number uint64) *juno.ModeChange {
	order := &juno.ModeChange{Halted: halted, Nonce: number, Reason: "theft"}
	l := w.Nodes[w.leader()-1]
	for _, key := range w.admins()[:len(l.Membership().Admins)] {
		order.Approve(key, l.cluster)
	}
	return order
}

// haltAll halts the running nodes, and returns the halt's number as a list.
func (w *town) haltAll(number uint64) []uint64 {
	order := w.order(true, number)
	if err := w.Nodes[w.leader()-1].Halt(order); err != nil {
		w.t.Fatal(err)
	}
	w.awaitHalt(number)
	return []uint64{number}
}

func (w *town) awaitHalt(number uint64) {
	for id := range w.Running() {
		w.await(id, "the halt", func(s *cluster.Status) bool {
			return s.Halted && s.ModeNonce == number
		})
	}
}

func (w *town) haltAndRestart() []uint64 {
	all := w.haltAll(1)
	w.StopAll()
	w.StartAll()
	return all
}

func (w *town) modeDescriptions() (all []string) {
	rows, err := w.Nodes[0].Query(w.context(), juno.Query{
		Text: "SELECT description FROM log WHERE kind = 'mode' ORDER BY log_index",
	})
	if err != nil {
		w.t.Fatal(err)
	}
	defer rows.Close()
	for row, ok := rows.Next(); ok; row, ok = rows.Next() {
		all = append(all, string([]byte(row[0].Text)))
	}
	return all
}
