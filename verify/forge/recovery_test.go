package forge

import (
	"encoding/base64"
	"errors"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"juno"
	"juno/verify"
	"juno/verify/files"
)

// recoveredWorlds yields worlds with every kind of head, of which every third was recovered twice.
func recoveredWorlds(yield func(*world) bool) {
	for seed := range uint64(3 * headKinds) {
		if !yield(worldOf(recoveredWorldsFrom + seed)) {
			return
		}
	}
}

// TestSoundRecovered shows that sound evidence of a recovered ledger is verified with exactly the
// true head, and that the report says how the ledger came about.
func TestSoundRecovered(t *testing.T) {
	scratch, byRecovery := scratchDir(t), 0
	for w := range recoveredWorlds {
		rng := rand.New(rand.NewPCG(w.seed, 0x50))
		for _, kind := range []artifact{aReceipt, aReceipt, anExport, aDirectory, aSnapshot} {
			p := soundPieces(w, kind, rng)
			out, err := p.judge(files.Options{Pinned: w.cluster}, scratch)
			if err != nil || !out.verified || !out.pinned || out.head != p.expect {
				t.Fatalf("world %d, %s: %v, %s, want %s", w.seed, p.kind, err, out, p.expect)
			}
			if why := w.lineageFalsehood(out); why != "" {
				t.Errorf("world %d, %s: %s", w.seed, p.kind, why)
			}
			if strings.Contains(out.text, "ByRecovery:true") {
				byRecovery++
			}
		}
	}
	if byRecovery == 0 {
		t.Error("nothing was proven by a recovery alone")
	}
}

// lineageFalsehood compares what a verifier says of the recoveries with the world.
func (w *world) lineageFalsehood(out *outcome) string {
	if len(out.recoveries) != len(w.genesis.Recoveries) {
		return fmt.Sprintf("it names %d recoveries", len(out.recoveries))
	}
	for _, said := range slices.Backward(out.recoveries) {
		r, e := &w.genesis.Recoveries[len(w.genesis.Recoveries)-1], w.cut.epoch
		var names []string
		for _, a := range e.config.Admins {
			alone := juno.Recovery{Term: r.Term, Time: r.Time, Change: r.Change}
			alone.Approve(w.keys[a.Public.ID()])
			if slices.Contains(r.Approvals, alone.Approvals[0]) {
				names = append(names, a.Name)
			}
		}
		if said.Predecessor != w.predecessor.cluster || said.Successor != w.cluster ||
			said.Head != r.Change.Head || said.Time != r.Time || said.Epoch != e.config.Epoch ||
			!slices.Equal(said.Administrators, names) ||
			!strings.Contains(out.text, w.predecessor.cluster.String()) {
			return "it says: " + said.String()
		}
		w = w.predecessor
	}
	if r := out.report; r != nil &&
		strings.Contains(out.text, "no voter attests") != (len(r.Attested) == 0) {
		return "it does not say who attests the entry"
	}
	return ""
}

// eachOldReceipt yields receipts of the predecessors of recovered worlds, around their heads.
func eachOldReceipt(yield func(successor *world, old *pieces)) {
	for w := range recoveredWorlds {
		rng := rand.New(rand.NewPCG(w.seed, 0x01d))
		for s := w; s.predecessor != nil; s = s.predecessor {
			p := s.predecessor
			for at := max(s.cut.shared, 2) - 1; at <= min(s.cut.shared+3, p.committed); at++ {
				old := &pieces{w: p, kind: aReceipt, genesis: p.genesis}
				old.soundReceiptOf(rng, at)
				old.receipt.Result, old.receipt.Answers = nil, nil
				yield(w, old)
			}
		}
	}
}

// TestOldReceipts: a predecessor's receipt still verifies, and the successor's genesis says
// truthfully whether its entry was inherited.
func TestOldReceipts(t *testing.T) {
	counts := map[string]int{}
	eachOldReceipt(func(w *world, old *pieces) {
		report, err := verify.ReceiptAnyResult(old.wholeReceipt(), old.w.cluster)
		if err != nil {
			t.Fatalf("world %d: %v", w.seed, err)
		}
		err = report.InheritedBy(w.genesis, w.cluster)
		has, fate := w.onChain(report.Pos), "inherited"
		switch {
		case err == nil && has && report.Record().InheritedBy.Ledger == w.cluster.String():
		case errors.Is(err, verify.ErrLost) && !has && report.Inherited == nil:
			fate = "lost"
		case errors.Is(err, verify.ErrUndecided) && w.unlinked(report.Pos.Index):
			fate = "undecided"
		default:
			t.Errorf("world %d, entry %d, which the successor has: %t: %v", w.seed,
				report.Pos.Index, has, err)
		}
		counts[fate]++
		if err := report.InheritedBy(w.genesis, old.w.cluster); !errors.Is(err, verify.ErrPin) {
			t.Errorf("world %d, with the pin of another ledger: %v", w.seed, err)
		}
	})
	if counts["inherited"] < 20 || counts["lost"] < 20 || counts["undecided"] > 10 {
		t.Errorf("%v", counts)
	}
	stranger := soundPieces(worldOf(0), aReceipt, rand.New(rand.NewPCG(1, 1)))
	report, _ := verify.ReceiptAnyResult(stranger.wholeReceipt(), verify.Unpinned)
	err := report.InheritedBy(worldOf(recoveredWorldsFrom).genesis, juno.ClusterID{})
	if !errors.Is(err, verify.ErrPin) {
		t.Errorf("a receipt of an unrelated ledger: %v", err)
	}
}

// eachRecoveredQuery yields query receipts of successors and their predecessors around the head.
func eachRecoveredQuery(yield func(successor *world, v *queryVector)) {
	for w := range recoveredWorlds {
		for _, of := range []*world{w, w.predecessor} {
			for _, at := range []juno.Index{w.cut.shared, w.cut.shared + 1} {
				if at > 0 && at <= of.committed {
					v := newQueryVector(of)
					v.moveTo(at)
					v.sign()
					yield(w, v)
				}
			}
		}
	}
}

func TestRecoveredQueries(t *testing.T) {
	eachRecoveredQuery(func(w *world, v *queryVector) {
		report, err := v.verifyText(v.text())
		if err != nil {
			t.Fatalf("world %d: %v", w.seed, err)
		}
		err = report.InheritedBy(w.genesis, w.cluster)
		if has := w.onChain(report.Head.Pos); (err == nil) != has ||
			has && !strings.Contains(report.String(), w.predecessor.cluster.String()) {
			t.Errorf("world %d, entry %d, which the successor has: %t: %v", w.seed, v.r.Index, has,
				err)
		}
		if v.w == w { // the predecessor's voters cannot speak for the successor
			v.r.Epochs = v.r.Epochs[:w.cut.epoch.config.Epoch]
			v.sign()
			if _, err := v.verify(v.r); err == nil {
				t.Errorf("world %d: the voters of an inherited epoch prove a result", w.seed)
			}
		}
	})
}

// TestOpinionsOnSuccessors wants the verifiers in clients to say of old receipts what package
// verify says.
func TestOpinionsOnSuccessors(t *testing.T) {
	others := newOpinions(t)
	compare := func(w *world, text []byte, err error, lineage fmt.Stringer) {
		genesis := base64.StdEncoding.EncodeToString(juno.AppendGenesis(nil, w.genesis))
		for _, said := range others.on(t, "inherited/"+w.cluster.String(), text, genesis) {
			want := strings.Join(said.Proven, "\n") + "\n"
			if err == nil && (said.Refused != "" || !strings.Contains(want, lineage.String())) ||
				err != nil && said.Refused != err.Error() {
				t.Errorf("world %d: Go: %v; %s: %q, %q", w.seed, err, said.Language, said.Refused,
					said.Proven)
			}
		}
	}
	eachOldReceipt(func(w *world, old *pieces) {
		text, _ := old.receiptText()
		report, _ := verify.ReceiptAnyResult(old.wholeReceipt(), old.w.cluster)
		err := report.InheritedBy(w.genesis, w.cluster)
		compare(w, text, err, report.Recoveries)
	})
	eachRecoveredQuery(func(w *world, v *queryVector) {
		report, _ := v.verify(v.r)
		err := report.InheritedBy(w.genesis, w.cluster)
		compare(w, v.text(), err, report.Recoveries)
	})
}
