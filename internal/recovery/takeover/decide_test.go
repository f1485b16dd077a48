package takeover

import (
	"strings"
	"syscall"
	"testing"

	"juno"
	"juno/internal/sys/vfs"
)

// The rules are those of the manual, each stated on its own.
func TestDecisionOverAllFacts(t *testing.T) {
	var f facts
	all := []*bool{
		&f.barred, &f.several, &f.resumed, &f.copied, &f.fenced, &f.forked, &f.listed, &f.behind,
		&f.otherWriter, &f.lacksOwn, &f.tried, &f.fenceUnknown, &f.lacksRecord,
	}
	for bits := range 1 << len(all) {
		for i, fact := range all {
			*fact = bits>>i&1 == 1
		}
		next := decide(f)
		writes, alone := next != refuse && next != catchUp, !f.several && !f.barred
		lacks := alone && !f.copied && f.listed && !f.forked
		onlyStray := f.otherWriter && !f.lacksOwn && !f.copied
		fenced := f.fenced || f.fenceUnknown || f.lacksRecord
		evidence := fenced || f.copied && !f.resumed || lacks && f.behind
		for rule, broken := range map[string]bool{
			"a barred directory does nothing": f.barred && next != refuse,
			"a fenced directory does nothing": alone && fenced && next != refuse,
			"a cluster needs no writer id":    f.several && !f.barred && next != write,
			"no proven entry is overwritten":  lacks && f.behind && !onlyStray && writes,
			"a copy waits for an operator":    alone && f.copied && !f.resumed && next != refuse,
			"only evidence stops a ledger":    alone && !evidence && next == refuse,
			"a stray copy stops no original":  alone && onlyStray && !fenced && !writes,
			"a copy draws an id":              alone && f.copied && next == write,
			"an original keeps its id":        !f.copied && next == takeOver,
			"its writer's entries are tried once": (next == catchUp) !=
				(lacks && !fenced && !f.otherWriter && !f.tried),
		} {
			if broken {
				t.Fatalf("%s: step %d for %+v", rule, next, f)
			}
		}
	}
}

func TestOutageEndsNoProvenProblem(t *testing.T) {
	g := &Guard{
		FS: vfs.OS{}, Dir: t.TempDir(), Archive: "vault", Locked: func() bool { return true },
		Committed: func() (start, tip juno.Index) { return 0, 9 },
	}
	g.keep(&Comparison{alone: true, Tip: 9, Claimed: 7, Proven: 7, Fork: 5})
	g.keep(&Comparison{alone: true, Tip: 9, Err: syscall.EIO})
	if !strings.Contains(g.Problem(), "entries 5 to 9") {
		t.Errorf("after an outage the problem is %q", g.Problem())
	}
}
