package takeover

import (
	"context"
	"fmt"
	"sort"

	"juno"
	"juno/internal/archive/archivefile"
	"juno/snapshot/relay"
)

// hashesMax bounds the hashes that are kept of one file. It is several times the number of entries
// that an archiver puts into a file.
const hashesMax = 1 << 20

// evidence is the chain hashes of consecutive entries that a certificate in an archive proves.
// hashes[0] belongs to the entry first.
type evidence struct {
	first  juno.Index
	hashes []juno.Hash
}

func (e *evidence) last() juno.Index { return e.first + juno.Index(len(e.hashes)) - 1 }

// firstDifference returns the first of the entries start to tip that has another hash in the log,
// or 0. decided is false if none could be compared.
func (e *evidence) firstDifference(g *Guard, start, tip juno.Index) (_ juno.Index, decided bool) {
	from, to := max(e.first, start), min(e.last(), tip)
	if from > to {
		return 0, false
	}
	// Hashes are chained. If the last common entry agrees, all do, and otherwise a binary search
	// finds the first that differs.
	if at, err := g.Pos(to); err != nil || at.Hash == e.hashes[to-e.first] {
		return 0, err == nil
	}
	same := sort.Search(int(to-from), func(n int) bool {
		at, err := g.Pos(from + juno.Index(n))
		return err == nil && at.Hash != e.hashes[at.Index-e.first]
	})
	return from + juno.Index(same), true
}

// read verifies a file's certificate, and returns the hashes that the file proves. If its entries
// lead from a position of the log or from its snapshot to the certificate, those are the hashes
// from there on, provided that there are at most hashesMax. Otherwise it is only the hash in the
// certificate.
func (s *search) read(ctx context.Context, p archivefile.Part) (*evidence, error) {
	// A file gets more time if it may prove that the log is behind.
	within := archivefile.AnswerWithin
	if s.Claimed > s.Tip {
		within = proveWithin
	}
	if archivefile.IsBucket(s.archive) { // see archivefile.Open
		var cancel context.CancelFunc
		ctx, cancel = context.WithTimeout(ctx, within)
		defer cancel()
	}
	var err error
	if s.members == nil {
		s.members, err = s.guard.Members()
	}
	e := &evidence{}
	t := relay.Trace(e.add)
	// Hashing begins at the log's position before the file, or at the start of the log if that is
	// later. A file that begins beyond the log has no such position.
	if from := max(p.From-1, s.start); err == nil && from <= s.Tip {
		t.Given, err = s.guard.Pos(from)
		e.first, e.hashes = from, []juno.Hash{t.Given.Hash}
	}
	if err != nil {
		return nil, err
	}
	// The file's changes of membership extend the known ones. The error is ignored, because a
	// certificate that depends on an invalid change fails below.
	t.Ended = func(end juno.EpochChange) { _ = s.members.ExtendAll([]juno.EpochChange{end}) }
	if err := p.Read(ctx, s.store, t, nil); err != nil {
		s.silent = ctx.Err() != nil
		return nil, err
	}
	if t.Proven.Index != p.To-1 {
		return nil, fmt.Errorf("%s: its certificate is not that of its last entry", p.Name)
	}
	if _, err := s.members.Position(t.Proof, nil); err != nil {
		return nil, fmt.Errorf("%s: %w", p.Name, err)
	}
	if t.At == t.Proven && e.last() == t.At.Index {
		return e, nil
	}
	return &evidence{t.Proven.Index, []juno.Hash{t.Proven.Hash}}, nil
}

// add is the Tracer's callback, and appends the hash of the next entry. entry is nil at a snapshot.
// If that comes after first, add discards the hashes so far, and begins again with the snapshot's
// position.
func (e *evidence) add(at juno.Pos, entry *juno.Entry) {
	if entry == nil && at.Index > e.first {
		e.first, e.hashes = at.Index, nil
	}
	if at.Index == e.last()+1 && len(e.hashes) < hashesMax {
		e.hashes = append(e.hashes, at.Hash)
	}
}
