package transaction

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"juno"
	"juno/db/sql"
	"juno/internal/query/nearby"
)

// distant is a bank as a cluster whose nearest node is another ledger.
type distant struct {
	*bank
	nearest *bank
	quorum  int // queries
}

func newDistant(t *testing.T) *distant {
	d := &distant{bank: newBank(t), nearest: newBank(t)}
	d.session = New(d, new(Coordinator))
	d.session.coordinator.Rules.Begin(juno.RulesVersion())
	d.session.Begin(ReadCommitted)
	d.quorum = 0
	return d
}

func (d *distant) Query(ctx context.Context, q juno.Query) (juno.Rows, error) {
	if hint := nearby.From(ctx); hint != nil && hint.OneNode {
		hint.Unverified.Store(true)
		return d.nearest.Query(ctx, q)
	}
	d.quorum++
	return d.bank.Query(ctx, q)
}

func (d *distant) insert(reference string, amount int, clause string) (*Result, error) {
	w := must(sql.ParseWrite(fmt.Sprintf("INSERT INTO transfers (source, target, amount, "+
		"currency, reference) VALUES ('a', 'b', %d, 'USD', %s) %s",
		amount, reference, clause), nil))
	return d.session.Write(d.t.Context(), Statement{Write: w, Mode: Strict})
}

func wantState(t *testing.T, err error, state string) {
	t.Helper()
	if e, ok := errors.AsType[*Error](err); !ok || e.State != state {
		t.Errorf("%v, want %s", err, state)
	}
}

func TestNearestNodeTriesPlainPayments(t *testing.T) {
	d := newDistant(t)
	for i := range 10 {
		must(d.insert(fmt.Sprintf("'r%d'", i), 1, ""))
	}
	if d.session.snapshot != 0 {
		t.Error("one node has chosen the snapshot")
	}
	must(d.session.Commit(t.Context()))
	if d.quorum != 0 {
		t.Errorf("%d quorum reads, want none", d.quorum)
	}
}

func TestNearestNodeCannotRefuse(t *testing.T) {
	d := newDistant(t)
	d.nearest.do(`Post ref "r" debit "a" 100 USD, credit "b" 100 USD`)
	must(d.insert("'r'", 1, ""))
	must(d.insert("'s'", 2, ""))
	must(d.session.Commit(t.Context()))
	if got, want := d.paid(), "b=1 b=2"; got != want {
		t.Errorf("paid %q, want %q", got, want)
	}
}

func TestNearestNodeCannotHideRefusal(t *testing.T) {
	d := newDistant(t)
	s := d.session
	must(d.insert("'r'", 40, ""))
	must(s.Commit(t.Context())) // which the nearest node does not see
	for _, c := range []struct {
		reference, other, state string
		amount                  int
		batch                   bool
	}{
		{"'s'", "", "23514", 70, false},
		{"'r'", "", "23505", 40, false},
		{"'r'", "NULL", "23505", 40, false},
		{"'r'", "'t'", "23505", 40, false},
		{"'r'", "NULL", "23505", 40, true},
		{"'r'", "'t'", "23505", 40, true},
	} {
		s.Begin(ReadCommitted)
		must(d.insert(c.reference, c.amount, ""))
		if c.other != "" {
			must(d.insert(c.other, 1, ""))
		}
		if c.batch {
			s.buffer.bytes += bytesMax
		}
		_, err := s.Commit(t.Context())
		wantState(t, err, c.state)
	}
	s.Begin(ReadCommitted)
	if n := must(d.insert("'r'", 40, "ON CONFLICT DO NOTHING")).Applied(); n != 0 {
		t.Errorf("ON CONFLICT counts %d rows, want 0", n)
	}
	must(0, s.Savepoint("p", 0))
	_, err := d.insert("'s'", 70, "")
	wantState(t, err, "23514")
	if got, want := d.paid(), "b=40"; got != want {
		t.Errorf("paid %q, want %q", got, want)
	}
}

// contended is a ledger without rows. Each call takes a second, and each commit is overtaken.
type contended struct {
	*bank
	head, overtaking juno.Index
	far              bool
	commits          int
}

type noRows struct {
	juno.Rows
	at juno.Index
}

func (noRows) Next() ([]juno.Value, bool) { return nil, false }
func (noRows) Err() error                 { return nil }
func (noRows) Close() error               { return nil }
func (r noRows) Head() juno.Head          { return juno.Head{Pos: juno.Pos{Index: r.at}} }

func (*contended) QueriesConcurrently() bool { return true }

func (c *contended) Query(ctx context.Context, _ juno.Query) (juno.Rows, error) {
	if hint := nearby.From(ctx); hint != nil {
		hint.Distant.Store(c.far)
	}
	<-time.After(time.Second)
	return noRows{at: c.head}, nil
}

func (c *contended) Submit(
	context.Context, juno.RequestID, []string, juno.Mode,
) ([]juno.Outcome, error) {
	<-time.After(time.Second)
	c.commits++
	c.head += c.overtaking + 1
	o := refusal(juno.CodeConflict, "overtaken")
	o.Index = c.head
	return []juno.Outcome{o}, nil
}

const unnamedRead = "SELECT count(*) FROM accounts WHERE name LIKE 'b%'"

func (c *contended) begin(t *testing.T, reads int) *Session {
	s := New(c, new(Coordinator))
	s.Begin(Serializable)
	s.coordinator.Rules.Begin(juno.RulesVersion())
	s.snapshot = 1
	c.bank, c.head = &bank{t: t, session: s}, 2
	for range reads {
		must(s.Read(t.Context(), juno.Query{Text: unnamedRead}, Traits{}))
	}
	return s
}

func TestReadsAreCheckedConcurrently(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		for reads, want := range map[int]time.Duration{checkersMax + 1: 3, checkersMax + 2: 5} {
			s, began := new(contended).begin(t, reads), time.Now()
			must(s.validate(t.Context()))
			if got := time.Since(began) / time.Second; got != want {
				t.Errorf("%d reads take %d round trips, want %d", reads, got, want)
			}
		}
	})
}

func TestHopelessCommitFailsSoon(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		for c, want := range map[*contended]int{
			{far: true, overtaking: 2}: attemptsDistant,
			{far: true, overtaking: 1}: attemptsMax,
			{overtaking: 100}:          attemptsMax,
		} {
			s := c.begin(t, 1)
			c.call(`Post debit "a" 1 USD, credit "b" 1 USD`, false)
			_, err := s.Commit(t.Context())
			wantState(t, err, "40001")
			if c.commits != want || !strings.Contains(fmt.Sprint(err), unnamedRead) {
				t.Errorf("%d attempts, want %d: %v", c.commits, want, err)
			}
		}
	})
}
