package recovery

import (
	"errors"
	"testing"

	"juno"
)

// head returns one whose certificate has a kind, a round and an index; kind 0 stands for none.
func head(
	epoch uint32, kind juno.CertificateKind, round uint32, index, committed juno.Index,
) *Head {
	at := func(i juno.Index) juno.Pos { return juno.Pos{Index: i, Hash: juno.Hash{byte(i)}} }
	h := &Head{Pos: at(index), Committed: at(committed), Members: &juno.EpochConfig{Epoch: epoch}}
	if kind != 0 {
		h.Certificate = &juno.QuorumCertificate{
			Kind: kind, Term: juno.TermOf(epoch, round), Pos: h.Pos, PrevHash: at(index - 1).Hash,
		}
	}
	return h
}

func TestChoose(t *testing.T) {
	for name, c := range map[string]struct{ low, high *Head }{
		"later entry":        {head(0, juno.Commit, 0, 5, 5), head(0, juno.Prepare, 0, 6, 4)},
		"commit of the same": {head(0, juno.Prepare, 0, 5, 4), head(0, juno.Commit, 0, 5, 5)},
		"later term, lower index": {
			head(0, juno.Prepare, 0, 9, 4), head(0, juno.Prepare, 1, 5, 4),
		},
		"any certificate": {head(0, 0, 0, 0, 0), head(0, juno.Prepare, 0, 1, 0)},
		"later epoch":     {head(0, juno.Prepare, 7, 9, 4), head(1, 0, 0, 6, 6)},
	} {
		for _, heads := range [][]*Head{{c.low, c.high}, {c.high, c.low}} {
			if got, err := Choose(heads); got != c.high || err != nil {
				t.Errorf("%s: got %+v, %v", name, got, err)
			}
		}
	}
}

func TestChooseFindsForks(t *testing.T) {
	other := head(0, juno.Commit, 0, 5, 5)
	other.Pos.Hash[1], other.Committed.Hash[1] = 1, 1
	ended := func(index juno.Index) *Head {
		h := head(1, juno.Commit, 0, 9, 9)
		h.Epochs = []juno.EpochChange{{
			Certificate: &juno.QuorumCertificate{Pos: juno.Pos{Index: index}},
		}}
		return h
	}
	// Epoch 0 ends with entry 4, whose predecessor has the hash that head gives to entry 3.
	next := ended(4)
	next.Epochs[0].Prev = juno.Hash{3}
	before := head(0, juno.Commit, 0, 3, 3)
	if _, err := Choose([]*Head{next, before}); err != nil {
		t.Errorf("a source that has not seen the end of its epoch: %v", err)
	}
	before.Pos.Hash[1], before.Committed.Hash[1] = 1, 1
	following := head(0, juno.Commit, 0, 6, 6)
	if _, err := Choose([]*Head{following, head(0, juno.Commit, 0, 5, 5)}); err != nil {
		t.Errorf("a source that lacks one entry: %v", err)
	}
	for name, heads := range map[string][]*Head{
		"a commit after its epoch": {next, head(0, juno.Commit, 0, 5, 5)},
		"a commit at its end":      {next, head(0, juno.Commit, 0, 4, 4)},
		"a fork before its end":    {next, before},
		"a fork before the head":   {following, other},
		"two entries at one index": {head(0, juno.Commit, 0, 5, 5), other},
		"a commit is abandoned":    {head(0, juno.Commit, 0, 9, 9), head(0, juno.Prepare, 1, 5, 4)},
		"two ends of an epoch":     {ended(3), ended(4)},
	} {
		if _, err := Choose(heads); !errors.Is(err, ErrFork) {
			t.Errorf("%s: got %v", name, err)
		}
	}
}
