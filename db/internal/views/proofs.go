package views

import (
	"cmp"
	"iter"
	"slices"

	"juno"
	"juno/db/sql"
)

// Proofs returns the rows of the table proofs: one row per vote of a commit certificate. A
// certificate has the signed votes by which a quorum of nodes has committed an entry, and the row's
// log index is that entry. The signed hash belongs to the entry that the node had prepared when it
// voted, which is the same entry or a later one.
//
// Not every entry has a certificate. One covers the entries after the previous certificate, up to
// its own. With certificates at 10 and 25, the second covers 11 to 25. So the scan must first find
// where the coverage of its first certificate begins.
func (v *View) Proofs(scan sql.ProofScan) (sql.Cursor[sql.ProofRow], error) {
	p := &proofScan{v: v, ProofScan: scan, size: proofChunkMin, stop: func() {}}
	p.From = v.firstEntry(p.From)
	if last := v.attested; p.From >= last.From && p.From <= last.To && last.To > 0 {
		// A join asks for one entry after the other. So the scan usually begins within the entries
		// that the last certificate read covers, or right after them, and no search is needed.
		if p.covers = last.From; p.From == last.To {
			p.covers = last.To
		}
	} else if before, err := p.lastBefore(p.From); err != nil {
		return nil, err
	} else {
		p.covers = before + 1
	}
	if scan.Descending {
		p.load = p.loadBackward
	} else {
		certificate, stop := iter.Pull2(v.l.options.Log.Certificates(p.From, p.To))
		p.load = func() (bool, error) { return p.loadForward(certificate()) }
		p.stop = stop
	}
	return &cursor[sql.ProofRow]{ctx: v.ctx, next: p.next, end: func() { p.stop() }}, nil
}

// proofScan makes rows of certificates.
type proofScan struct {
	sql.ProofScan
	v      *View
	covers juno.Index // the first entry that the oldest unread certificate covers
	size   juno.Index // how many log entries the next backward read searches
	load   func() (more bool, err error)
	stop   func()
	rows   []sql.ProofRow
	used   int
}

func (p *proofScan) next() (*sql.ProofRow, error) {
	for p.used == len(p.rows) {
		p.rows, p.used = p.rows[:0], 0
		if more, err := p.load(); err != nil || !more {
			return nil, err
		}
	}
	p.used++
	return &p.rows[p.used-1], nil
}

// loadForward makes the rows of the next certificate. Its arguments are the results of iter.Pull2.
// It ends the scan at a certificate that covers only entries after CoversTo, unless that is 0.
func (p *proofScan) loadForward(c *juno.QuorumCertificate, err error, ok bool) (bool, error) {
	if !ok || err != nil {
		return false, err
	}
	from := min(p.covers, c.Pos.Index)
	if p.CoversTo != 0 && from > p.CoversTo {
		return false, nil
	}
	p.rows = appendProofRows(p.rows, c, from)
	p.v.attested = sql.Range{From: from, To: c.Pos.Index + 1}
	p.covers = c.Pos.Index + 1
	return true, nil
}

func appendProofRows(
	rows []sql.ProofRow, c *juno.QuorumCertificate, covers juno.Index,
) []sql.ProofRow {
	first := len(rows)
	for i := range c.Votes {
		vote := &c.Votes[i]
		row := sql.ProofRow{
			LogIndex: c.Pos.Index, CoversFrom: min(covers, c.Pos.Index), Node: vote.Node,
			KeyID: vote.Key, Signature: vote.Signature,
		}
		if vote.Prepared != nil {
			row.SignedHash = vote.Prepared.Hash
		}
		rows = append(rows, row)
	}
	slices.SortFunc(rows[first:], func(a, b sql.ProofRow) int {
		return cmp.Compare(a.Node, b.Node)
	})
	return rows
}

// proofChunkMin is the number of log entries that a backward search for certificates reads first.
// The number then doubles.
const proofChunkMin = 64

// loadBackward reads the certificates of the newest log entries that it has not read yet. What the
// first of them covers is known only from the certificate before it, so that one is left for the
// next call, unless the part begins where the scan does.
func (p *proofScan) loadBackward() (bool, error) {
	if p.From >= p.To {
		return false, p.v.ctx.Err()
	}
	start := p.To - min(p.size, p.To-p.From)
	p.size *= 2
	// known is true once covers is right for the next certificate. until is where the part that is
	// left for the next call ends.
	covers, known := p.covers, start == p.From
	until := start
	for c, err := range p.v.l.options.Log.Certificates(start, p.To) {
		if err != nil {
			return false, err
		}
		switch {
		case !known:
			known, until = true, c.Pos.Index+1
		case c.Pos.Index >= until:
			p.rows = appendProofRows(p.rows, c, covers)
		}
		covers = c.Pos.Index + 1
	}
	// If the part had no certificate and begins after p.From, the next call reads a larger part
	// with the same end.
	if known {
		p.To = until
	}
	slices.Reverse(p.rows)
	return true, p.v.ctx.Err()
}

// lastBefore returns the index of the newest certificate before an entry. If there is none, it
// returns the index before the first entry that is held.
func (p *proofScan) lastBefore(index juno.Index) (juno.Index, error) {
	first := p.v.firstEntry(0)
	for size := juno.Index(proofChunkMin); index > first; size *= 2 {
		start := index - min(size, index-first)
		last := juno.Index(0)
		for c, err := range p.v.l.options.Log.Certificates(start, index) {
			if err != nil {
				return 0, err
			}
			last = c.Pos.Index
		}
		if last != 0 {
			return last, nil
		}
		if err := p.v.ctx.Err(); err != nil {
			return 0, err
		}
		index = start
	}
	return first - 1, nil
}
