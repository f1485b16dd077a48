package tier

import (
	"juno"
)

// afterCold shortens a span that has a cold file, so that it begins shortly before the given entry.
// Files become cold by age, so the later ones may all be readable. It returns the whole span if it
// finds no such beginning.
//
// The new beginning is not an anchor, but the position in a certificate of the entry's file or an
// earlier one. That is as safe as an anchor: if its hash were wrong, the chain from it would not
// lead to the anchor at the span's end.
func (f *fetcher) afterCold(s span, index juno.Index) (span, error) {
	for inside := index; inside > s.after.Index; {
		p, err := f.choose(inside, s.last.Index)
		if err != nil {
			return s, err
		}
		claimed, err := f.firstCertified(p, s.after.Index+1)
		if err != nil {
			return s, err
		}
		if claimed.Index > s.after.Index && claimed.Index < index {
			return span{claimed, s.last}, nil
		}
		// This file has no certificate before the entry, so the file before it is tried.
		inside = min(inside, p.From) - 1
	}
	return s, nil
}

// firstCertified returns the position in a file's first certificate at or after the entry from, or
// the zero position if there is none. It also returns zero if it finds that the file's snapshot
// stands in place of that entry. It verifies the signatures, because a forged position would break
// the chain, and a later file would be blamed for that.
func (f *fetcher) firstCertified(p *file, from juno.Index) (juno.Pos, error) {
	c, err := openCursor(f.ctx, f.store, p)
	if err != nil {
		return juno.Pos{}, err
	}
	defer c.close()
	for next := max(from, p.From); next < p.To; next += juno.Index(len(c.entries)) {
		if found, err := c.advance(next); !found {
			return juno.Pos{}, err
		}
		if len(c.proofs) == 0 || c.proofs[0].Index >= p.To {
			continue
		}
		certificate, err := juno.ParseProof(c.proofs[0].Bytes)
		if err == nil {
			err = f.o.Verify(certificate)
		}
		if err != nil {
			return juno.Pos{}, &fileError{p.Name, err}
		}
		return certificate.Pos, nil
	}
	return juno.Pos{}, nil
}
