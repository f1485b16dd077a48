package takeover

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"sort"

	"juno"
	"juno/internal/storage/archivefile"
	"juno/internal/storage/relay"
	"juno/internal/storage/walport"
)

// hashesMax bounds the memory for one file, at several times the entries that an archiver puts in.
const hashesMax = 1 << 20

// evidence is the chain hashes of consecutive entries that a certificate in an archive proves.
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
	if at, err := g.Pos(to); err != nil || at.Hash == e.hashes[to-e.first] {
		return 0, err == nil
	}
	same := sort.Search(int(to-from), func(n int) bool {
		at, err := g.Pos(from + juno.Index(n))
		return err == nil && at.Hash != e.hashes[at.Index-e.first]
	})
	return from + juno.Index(same), true
}

// read returns what a file proves: all its hashes if its entries lead from the log to its
// certificate, and otherwise only the hash in that certificate.
func (s *search) read(ctx context.Context, p archivefile.Part) (*evidence, error) {
	within := answerWithin
	if s.Claimed > s.Tip {
		within = proveWithin
	}
	ctx, cancel := context.WithTimeout(ctx, within)
	defer cancel()
	r := &chainer{search: s}
	if err := p.Read(ctx, s.store, r, nil); err != nil {
		s.silent = ctx.Err() != nil
		return nil, err
	}
	at, err := r.proven()
	if err == nil && at.Index != p.To-1 {
		err = errors.New("its certificate is not that of its last entry")
	}
	if err != nil {
		return nil, fmt.Errorf("%s: %w", p.Name, err)
	}
	if e := &r.chain; len(e.hashes) > 0 && e.hashes[len(e.hashes)-1] == at.Hash {
		return e, nil
	}
	return &evidence{at.Index, []juno.Hash{at.Hash}}, nil
}

// chainer hashes the entries of a file, from the first that follows an entry of the log.
type chainer struct {
	relay.Discard
	search *search
	chain  evidence
	epochs []juno.EpochChange
	newest juno.Record
}

// proven verifies the newest certificate.
func (r *chainer) proven() (juno.Pos, error) {
	c, err := walport.CertificateOf(r.newest)
	if err != nil {
		return juno.Pos{}, err
	}
	members, err := r.search.guard.Members()
	if err != nil {
		return juno.Pos{}, err
	}
	_ = members.ExtendAll(r.epochs) // a certificate of an unproven epoch fails below
	_, err = members.Position(c, nil)
	return c.Pos, err
}

// Entries implements snapshot.Receiver.
func (r *chainer) Entries(all []juno.Entry) error {
	s, c := r.search, &r.chain
	for i := range all {
		e := &all[i]
		if len(c.hashes) == 0 && e.Index > s.start && e.Index <= s.Tip+1 {
			before, err := s.guard.Pos(e.Index - 1)
			if err != nil {
				return err
			}
			c.first, c.hashes = before.Index, []juno.Hash{before.Hash}
		}
		if n := len(c.hashes); n > 0 && n < hashesMax {
			c.hashes = append(c.hashes, e.ChainHash(c.hashes[n-1]))
		}
	}
	return nil
}

// Record implements snapshot.Receiver.
func (r *chainer) Record(record juno.Record) error {
	if record.Index >= r.newest.Index {
		r.newest = record
		r.newest.Bytes = slices.Clone(record.Bytes)
	}
	return nil
}

// Epoch implements snapshot.Receiver.
func (r *chainer) Epoch(e *juno.EpochChange) error {
	r.epochs = append(r.epochs, *e)
	return nil
}
