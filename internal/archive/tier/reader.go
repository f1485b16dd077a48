package tier

import (
	"context"
	"errors"
	"iter"
	"sort"
	"time"

	"juno"
)

const (
	// piecePagesMax is the most pages that a scan reads from the cache at once. It begins with one
	// page, for callers that stop soon, and doubles the number each time.
	piecePagesMax = 32
	// triesMax limits how often one read tries a chunk that turns out to be unusable.
	triesMax = 4
)

// Reader reads the entries up to and including the start position of one log. Callers must not ask
// for later ones.
type Reader struct {
	tier    *Tier
	ctx     context.Context
	timeout time.Duration
}

// Below returns the reader of the entries up to start, a committed position of the node's own log.
// With timeout above zero a read fails once a fetch has run for that long; the fetch goes on.
func (t *Tier) Below(ctx context.Context, start juno.Pos, timeout time.Duration) Reader {
	if _, known := t.anchors.at(start.Index); !known {
		t.anchors.add(start)
	}
	return Reader{t, ctx, timeout}
}

// use calls read with the chunk that has an entry. If read fails, the chunk is discarded and
// fetched again, for at most triesMax calls.
func (r Reader) use(index juno.Index, read func(*chunk) error) error {
	t := r.tier
	for try := 1; ; try++ {
		k, err := t.chunk(r.ctx, index, r.timeout)
		if err != nil {
			return err
		}
		err = read(k)
		t.cache.release(k)
		if err == nil {
			return nil
		}
		t.cache.discard(k)
		if wrong, ok := errors.AsType[*fileError](err); ok {
			t.blame(wrong)
		} else if t.ctx.Err() == nil { // Close deletes the files without waiting for readers
			t.warn(t.o.CacheDir, "cache: "+err.Error())
		}
		if try == triesMax {
			return t.unavailable(index, err)
		}
	}
}

// Pos returns the position of an entry, or of the genesis.
func (r Reader) Pos(index juno.Index) (pos juno.Pos, err error) {
	if pos, known := r.tier.anchors.at(index); known {
		return pos, nil
	}
	err = r.use(index, func(k *chunk) error {
		pos, err = r.posIn(k, index)
		return err
	})
	return pos, err
}

// posIn computes the position of an entry by hashing from the start of its page.
func (r Reader) posIn(k *chunk, index juno.Index) (juno.Pos, error) {
	p := &k.entries[k.pageOf(index)]
	b, err := k.read(r.tier.o.FS, &p.page, &p.page)
	if err != nil {
		return juno.Pos{}, err
	}
	d, _, err := k.cut(b, &p.page)
	pos := p.after
	for err == nil && pos.Index < index {
		e := d.Entry()
		pos = juno.Pos{Index: pos.Index + 1, Hash: e.ChainHash(pos.Hash)}
	}
	return pos, err
}

// Scan visits the entries [from, to) until visit returns false. Their hashes are set only if hashes
// is true. The caller may keep a payload, but that keeps all pages in memory that were read with
// it.
func (r Reader) Scan(from, to juno.Index, hashes bool, visit func(*juno.Chained) bool) error {
	type decoder struct {
		*juno.Decoder
		after juno.Pos
	}
	var piece []decoder
	for pages := 1; from < to; pages = min(2*pages, piecePagesMax) {
		err := r.use(from, func(k *chunk) error {
			first := k.pageOf(from)
			all := k.entries[first:min(first+pages, k.pageOf(to-1)+1)]
			b, err := k.read(r.tier.o.FS, &all[0].page, &all[len(all)-1].page)
			piece = piece[:0]
			for i := 0; i < len(all) && err == nil; i++ {
				d := decoder{after: all[i].after}
				d.Decoder, b, err = k.cut(b, &all[i].page)
				piece = append(piece, d)
			}
			return err
		})
		if err != nil {
			return err
		}
		var c juno.Chained
		for _, d := range piece {
			for at := d.after.Hash; d.Rest() > 0 && from < to; {
				c.Entry = d.Entry()
				if hashes {
					at = c.ChainHash(at)
					c.Hash = at
				}
				if c.Index < from {
					continue
				}
				from++
				if !visit(&c) {
					return nil
				}
			}
		}
	}
	return nil
}

// Proofs yields the records of the commit certificates of the entries [from, to), ascending. An
// error is the last that it yields.
func (r Reader) Proofs(from, to juno.Index) iter.Seq2[juno.Record, error] {
	return func(yield func(juno.Record, error) bool) {
		for from := max(from, 1); from < to; {
			var records []juno.Record
			next := from
			err := r.use(from, func(k *chunk) (err error) {
				i := sort.Search(len(k.proofs), func(i int) bool {
					return k.proofs[i].last >= from
				})
				records, next = nil, k.last.Index+1
				if i < len(k.proofs) {
					next = k.proofs[i].last + 1
					records, err = r.proofsIn(k, k.proofs[i])
				}
				return err
			})
			if err != nil {
				yield(juno.Record{}, err)
				return
			}
			for _, record := range records {
				if from <= record.Index && record.Index < to && !yield(record, nil) {
					return
				}
			}
			from = next
		}
	}
}

// proofsIn returns the certificates of a page. They are verified at their first use rather than
// when they are fetched, because checking signatures takes a hundred times as long as hashing
// entries, and most reads need no certificate.
func (r Reader) proofsIn(k *chunk, p *proofPage) (all []juno.Record, err error) {
	b, err := k.read(r.tier.o.FS, &p.page, &p.page)
	if err != nil {
		return nil, err
	}
	d, _, err := k.cut(b, &p.page)
	if err != nil {
		return nil, err
	}
	for verified := p.verified.Load(); d.Rest() > 0; {
		record := juno.Record{Kind: juno.RecordProof, Index: juno.Index(d.U64())}
		record.Bytes = d.Bytes(len(b))
		all = append(all, record)
		if verified {
			continue
		}
		pos, err := r.posIn(k, record.Index)
		if err != nil {
			return nil, err
		}
		if err := checkProof(&r.tier.o, &record, pos, true); err != nil {
			return nil, &fileError{p.file, err}
		}
	}
	p.verified.Store(true)
	return all, nil
}
