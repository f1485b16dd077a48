package node

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"juno"
	"juno/cluster"
	"juno/cluster/consensus"
	"juno/datadir"
	"juno/internal/access/scope"
	"juno/internal/test/testcluster"
	"juno/verify"
)

// holds returns n pending entries of 1 from a to b, each with the words after "pending".
func holds(run string, n int, terms string) []string {
	texts := make([]string, n)
	for i := range texts {
		texts[i] = fmt.Sprintf(`Post ref "%s-%d" pending %s debit "a" 1 XXX, credit "b" 1 XXX`, run,
			i, terms)
	}
	return texts
}

// openAt opens a ledger on a clock.
func openAt(t testing.TB, path string, clock func() juno.Millis) *Ledger {
	t.Helper()
	l, err := Open(path, Options{Clock: clock})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = l.Close() })
	return l
}

// withHolds returns a ledger whose account a is all reserved for a minute: by holds that expire,
// and by scheduled payments.
func withHolds(t *testing.T, clock *testClock, expiring, scheduled int) (*Ledger, string) {
	clock.set(1000 * day)
	path := newLedger(t, true, "alice")
	l := openAt(t, path, clock.now)
	must(t, l, "alice", `Open "a" floor 0`, `Open "b"`,
		fmt.Sprintf("AdjustAccount a %d XXX", expiring+scheduled))
	must(t, l, "alice", append(holds("h", expiring, "for 60 seconds"),
		holds("s", scheduled, "for 60 seconds then capture")...)...)
	return l, path
}

func awaitNothingDue(t testing.TB, l *Ledger) {
	t.Helper()
	err := l.Watch(t.Context(), func(s *cluster.Status) bool {
		_, pending := l.db().Due()
		return !pending && s.Applied == s.Last
	})
	if err != nil {
		t.Fatal(err)
	}
}

func wantRows(t *testing.T, l *Ledger, text, want string) {
	t.Helper()
	if got := strings.TrimSpace(query(t, l, text)); got != want {
		t.Errorf("%s: got %q, want %q", text, got, want)
	}
}

const noops = "SELECT count(*) FROM log WHERE kind = 'noop'"

func TestDeadlinesPassWithoutACaller(t *testing.T) {
	var clock testClock
	l, _ := withHolds(t, &clock, 0, 1)
	clock.set(1000*day + 59_999)
	must(t, l, "alice", `Open "c"`)
	must(t, l, "alice", `Open "d"`)
	wantRows(t, l, noops, "0")
	clock.set(1000*day + 60_000)
	awaitNothingDue(t, l)
	wantRows(t, l, received, "1")
	must(t, l, "alice", `Open "e"`)
	wantRows(t, l, noops, "1")
}

func TestOpenWorksOffABacklog(t *testing.T) {
	var clock testClock
	l, path := withHolds(t, &clock, 600, 200)
	if err := l.Close(); err != nil {
		t.Fatal(err)
	}
	clock.set(1001 * day)
	l = openAt(t, path, clock.now)
	if at, pending := l.db().Due(); pending {
		t.Errorf("something is due at %s", at)
	}
	wantRows(t, l, received, "200")
	must(t, l, "alice", `Post debit "a" 600 XXX, credit "b" 600 XXX`)
}

func TestReceiptOfAScheduledPayment(t *testing.T) {
	var clock testClock
	l, _ := withHolds(t, &clock, 0, 1)
	clock.set(1001 * day)
	awaitNothingDue(t, l)
	index := l.Head().Index
	r, err := l.Receipt(t.Context(), index)
	if err != nil {
		t.Fatal(err)
	}
	text, err := juno.FormatReceipt(r)
	if err == nil {
		r, err = juno.ParseReceipt(text)
	}
	if err != nil {
		t.Fatal(err)
	}
	want, err := l.db().Result(index)
	if err != nil {
		t.Fatal(err)
	}
	report, err := verify.ReceiptAnyResult(r, l.cluster)
	if err != nil || report.Type != juno.EntryNoop || !report.ResultProven() ||
		report.Result.Effects != want.Effects || want.Effects == (juno.Hash{}) {
		t.Fatalf("%+v, %v", report, err)
	}
	r.Result.Effects[0]++
	r.Answers[0].Result.Effects[0]++
	if _, err := verify.ReceiptAnyResult(r, l.cluster); err == nil {
		t.Error("other effects are proven")
	}
	// Earlier verifiers refuse a result of an entry that is no command.
	if r, err := l.Receipt(t.Context(), 1); err != nil || r.Result != nil {
		t.Errorf("the first entry: %+v, %v", r, err)
	}
	limited := scope.With(t.Context(), scope.Nothing())
	if r, err := l.Receipt(limited, index); err != nil || r.Result != nil {
		t.Errorf("for a limited reader: %+v, %v", r, err)
	}
}

// forgetful is a machine that tells its node of no deadline.
type forgetful struct{ cluster.Machine }

func (forgetful) Due() (juno.Millis, bool) { return 0, false }

// trio opens three voters, so that one term change deposes a leader. Node 1 leads.
func trio(t *testing.T, change func(id juno.NodeID, o *Options)) *town {
	w := &town{t: t, limits: consensus.DefaultLimits(), tune: change}
	w.limits.ComplainTicks, w.limits.ElectionTicks = 100, 1000
	w.build(3, datadir.Options{})
	must(t, w.Nodes[0], "client1", `Open "a"`, `Open "b"`)
	return w
}

func TestALeaderThatWithholdsStepsIsReplaced(t *testing.T) {
	testcluster.Run(t, testALeaderThatWithholdsStepsIsReplaced)
}

func testALeaderThatWithholdsStepsIsReplaced(t *testing.T) {
	w := trio(t, func(id juno.NodeID, o *Options) {
		o.Engine = Engine{Name: datadir.OwnEngine, Start: func(e EngineOptions) (Node, error) {
			if id == 1 {
				e.Machine = forgetful{e.Machine}
			}
			return cluster.Start(e.Config)
		}}
	})
	must(t, w.Nodes[0], "client1", holds("s", 1, "for 1 seconds then capture")...)
	w.await(1, "the capture", func(s *cluster.Status) bool {
		_, pending := w.Nodes[0].db().Due()
		return !pending
	})
	w.Settle()
	if s := w.Nodes[0].Status(); s.Leader == 1 {
		t.Errorf("node1 leads term %s", s.Term)
	}
	for _, l := range w.Nodes {
		wantRows(t, l, received, "1")
	}
}

func TestAClockThatIsAheadMissesNoSteps(t *testing.T) {
	testcluster.Run(t, testAClockThatIsAheadMissesNoSteps)
}

func testAClockThatIsAheadMissesNoSteps(t *testing.T) {
	w := trio(t, func(id juno.NodeID, o *Options) {
		if id == 3 {
			o.Clock = func() juno.Millis { return juno.Millis(time.Now().UnixMilli()) + day }
		}
	})
	// The second deadline is further away than a follower waits for a step.
	must(t, w.Nodes[0], "client1", holds("h", 1, "for 3600 seconds")[0],
		holds("s", 1, "for 2 seconds then capture")[0])
	last := w.Nodes[0].Head().Index
	w.await(3, "the capture", func(s *cluster.Status) bool { return s.Applied.Index > last })
	wantRows(t, w.Nodes[2], received, "1")
	if s := w.Nodes[2].Status(); s.Term != 0 || s.RequestedTerm != 0 {
		t.Errorf("node3 is in term %s, and asks for %s", s.Term, s.RequestedTerm)
	}
}
