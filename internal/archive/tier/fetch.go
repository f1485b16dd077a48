package tier

import (
	"errors"
	"fmt"
	"slices"

	"juno"
	"juno/internal/archive/archivefile"
	"juno/internal/archive/objects"
)

const (
	// cursorsMax is how many scans can continue in their files. Each cursor takes some megabytes.
	cursorsMax = 3
	// passedSpansMax limits how many spans are cached that a cursor passes on its way to an entry.
	// Caching them keeps a backward scan from decoding a file once for each span. A full file has
	// 16 spans by default.
	passedSpansMax = 16
)

// fetcher makes chunks of the files of an archive.
type fetcher struct {
	*Tier
	store   objects.Store
	listing listing
	cursors []*cursor // the one that was used last is last
	builder builder
	// passed has the ends of the chunks and files of the span that is being loaded. They become
	// anchors once the span is proven.
	passed []juno.Pos

	// These fields describe the present fetch. listed is true once it has listed the archive, and
	// cold is true once it has met a cold file. excluded maps the name of each file that it has
	// found unusable to the reason.
	listed, cold bool
	excluded     map[string]error
}

// fetch caches the chunk that has an entry. If a file turns out to be unusable, it tries again
// without that file.
func (f *fetcher) fetch(index juno.Index) error {
	f.listed, f.cold, f.excluded = false, false, map[string]error{}
	for !f.cache.has(index) {
		err := f.attempt(index)
		wrong, isFile := errors.AsType[*fileError](err)
		switch {
		case f.ctx.Err() != nil:
			return errClosed
		case errors.As(err, new(unreachableError)):
			// The empty subject stands for the archive as a whole. A success clears its warning, so
			// that the next outage is reported again.
			f.warn("", err.Error())
			return err
		case err == nil:
			f.warn("", "")
			return nil
		// Another attempt would fail in the same way, unless the error excludes a further file.
		case !isFile || f.excluded[wrong.name] != nil:
			return err
		}
		f.blame(wrong)
		f.excluded[wrong.name], f.cold = wrong, f.cold || archivefile.IsCold(wrong.err)
		f.closeCursors()
	}
	return nil
}

// attempt loads the span of an entry. It first loads the uncached spans that the cursor has to
// decode on its way there.
func (f *fetcher) attempt(index juno.Index) error {
	wanted, err := f.locate(index)
	if err != nil {
		return err
	}
	spans := []span{wanted}
	c, err := f.cursorFor(spans[0].after.Index+1, spans[0].last.Index)
	if err != nil {
		return err
	}
	// The earlier spans are collected backwards, while they lie wholly ahead of the cursor, are not
	// cached, and are few enough for the cache.
	capacity := f.cache.bytesMax / chunkBytesMax
	for len(spans) <= int(min(passedSpansMax, capacity)) {
		before := spans[len(spans)-1].after.Index
		if before < c.next || f.cache.has(before) {
			break
		}
		s := f.anchors.spanOf(before)
		if s.after.Index+1 < c.next || s.last.Index != before {
			break
		}
		spans = append(spans, s)
	}
	for _, s := range slices.Backward(spans) {
		if err := f.load(s, min(index, s.last.Index)); err != nil {
			return err
		}
	}
	return nil
}

// locate returns the span to load for an entry, after checking that the archive has files for it.
// If the span has a cold file, the result may be only its last part; see afterCold.
func (f *fetcher) locate(index juno.Index) (s span, err error) {
	if f.store == nil {
		if f.store, err = f.openStore(); err != nil {
			return s, err
		}
	}
	s = f.anchors.spanOf(index)
	if opened, err := f.openUnlisted(s); opened || err != nil {
		return s, err
	}
	if err = f.covered(s); err == nil || !f.cold {
		return s, err
	}
	if s, err = f.afterCold(s, index); err != nil {
		return s, err
	}
	return s, f.covered(s)
}

// openUnlisted tries to open the file that has exactly the entries of a span, by guessing its name.
// That saves a listing, which takes a request for every 1,000 files. It guesses only if neither
// anchor is a multiple of spanEntries, because anchors at other indexes are likely to be ends of
// files.
func (f *fetcher) openUnlisted(s span) (opened bool, err error) {
	step := f.o.spanEntries
	p := &file{Part: archivefile.New(f.o.Genesis.ID(), s.after.Index+1, s.last.Index+1, false)}
	regular := s.after.Index%step == 0 || s.last.Index%step == 0
	if regular || f.o.Branched || f.isWrong(p.Name) || len(f.listing.having(p.From)) > 0 {
		return false, nil
	}
	_, err = f.addCursor(p)
	if errors.As(err, new(*fileError)) {
		return false, nil // the listing may have other files with these entries
	}
	return err == nil, err
}

// covered returns an error unless the archive has files for all entries of a span. A span can only
// be proven as a whole, so it would be useless to read some of its files if another is missing.
func (f *fetcher) covered(s span) error {
	for next := s.after.Index + 1; next <= s.last.Index; {
		p, err := f.choose(next, s.last.Index)
		if err != nil {
			return err
		}
		next = p.To
	}
	return nil
}

// load hashes all entries of a span, and caches the chunk that has the entry wanted and some that
// follow. Readers see the chunks only after the hashes have led to the span's last anchor. The ends
// of all its chunks and files then become anchors.
func (f *fetcher) load(s span, wanted juno.Index) (err error) {
	var kept []*chunk
	f.passed = append(f.passed[:0], s.after)
	defer func() {
		for _, k := range slices.Backward(kept) { // so that the wanted one is evicted last
			if err == nil {
				f.cache.publish(k)
			} else {
				f.cache.discard(k)
			}
		}
	}()
	// One span may fill about half of the cache. Its other chunks are only hashed.
	b, bytesLeft := &f.builder, f.cache.bytesMax/2
	var source *file
	for at := s.after; at.Index < s.last.Index; at = b.last {
		b.begin(at)
		if source, err = f.fill(s.last.Index); err != nil {
			return err
		}
		f.passed = append(f.passed, b.last)
		if b.last.Index < wanted || bytesLeft <= 0 {
			continue
		}
		bytesLeft -= int64(b.size())
		if err := f.cache.write(b.chunk, b.finish()); err != nil {
			return err
		}
		kept = append(kept, b.chunk)
	}
	if b.last != s.last {
		return &fileError{source.Name, fmt.Errorf("it has another history: its entries lead to "+
			"%s, and this node has %s", b.last, s.last)}
	}
	if f.anchors.add(f.passed...) {
		if err := f.anchors.save(); err != nil {
			f.o.Warn(err.Error())
		}
	}
	return nil
}

// fill adds entries to the builder until its chunk is full or has the entry last. It returns the
// file from which the newest entry came.
func (f *fetcher) fill(last juno.Index) (*file, error) {
	b, step := &f.builder, f.o.spanEntries
	// A chunk also ends at each multiple of spanEntries, where the regular anchors are.
	end := min(last, b.last.Index-b.last.Index%step+step)
	bytesMax := int(min(chunkBytesMax, f.cache.bytesMax/4))
	for {
		c, err := f.seek(b.last.Index+1, last)
		if err != nil {
			return nil, err
		}
		for len(c.entries) > 0 && c.next < c.To {
			b.addEntry(&c.entries[0])
			c.entries, c.next = c.entries[1:], c.next+1
			if err := f.takeProofs(c); err != nil {
				return nil, &fileError{c.Name, err}
			}
			if c.next == c.To {
				f.passed = append(f.passed, b.last)
			}
			if b.last.Index == end || b.size() >= bytesMax {
				return c.file, nil
			}
		}
	}
}

// takeProofs moves the cursor past the certificates of the builder's newest entry, and adds the
// first of them to the builder. Most certificates are checked only when a reader asks for them. The
// last one of a frame or a file is compared with the chain at once, which shows early which file is
// wrong when a span has several. The span is still proven only by its anchor.
func (f *fetcher) takeProofs(c *cursor) error {
	b, proven := &f.builder, false
	// A file must end with a certificate, whose signatures are verified too. A file that is cut
	// does not end here, and so is exempt.
	ends := c.next == c.To && !c.cut
	for ; len(c.proofs) > 0 && c.proofs[0].Index == b.last.Index; c.proofs = c.proofs[1:] {
		if proven {
			continue // one is enough, and more would let a file fill the memory
		}
		if len(c.proofs) == 1 || ends {
			if err := checkProof(&f.o, &c.proofs[0], b.last, ends); err != nil {
				return err
			}
		}
		b.addProof(&c.proofs[0], c.Name)
		proven = true
	}
	if ends && !proven {
		return fmt.Errorf("it has no certificate of its last entry, %d", b.last.Index)
	}
	return nil
}

// seek returns a cursor at an entry. last bounds the gap that an error describes.
func (f *fetcher) seek(index, last juno.Index) (*cursor, error) {
	for {
		c, err := f.cursorFor(index, last)
		if err != nil {
			return nil, err
		}
		if found, err := c.advance(index); found {
			return c, nil
		} else if err != nil {
			return nil, err
		}
		// The file begins with a snapshot after the entry. This marks the cursor as finished, so
		// that cursorFor closes it and chooses another file.
		c.next = c.To
	}
}

// cursorFor returns a cursor at or before an entry, in a file that has it.
func (f *fetcher) cursorFor(index, last juno.Index) (*cursor, error) {
	f.cursors = slices.DeleteFunc(f.cursors, func(c *cursor) bool {
		spent := c.next >= c.To
		if spent {
			c.close()
		}
		return spent
	})
	for i, c := range slices.Backward(f.cursors) {
		if c.next <= index && index < c.To {
			f.cursors = append(slices.Delete(f.cursors, i, i+1), c)
			return c, nil
		}
	}
	p, err := f.choose(index, last)
	if err != nil {
		return nil, err
	}
	return f.addCursor(p)
}

// addCursor opens a file, if need be in place of the one that was used least recently.
func (f *fetcher) addCursor(p *file) (*cursor, error) {
	if len(f.cursors) == cursorsMax {
		f.cursors[0].close()
		f.cursors = slices.Delete(f.cursors, 0, 1)
	}
	c, err := openCursor(f.ctx, f.store, p)
	if err == nil {
		f.cursors = append(f.cursors, c)
	}
	return c, err
}

// choose returns a file that has the entry index. If it knows of no good one, it lists the archive
// again, once in a fetch. A file that an earlier fetch found wrong is the last resort, since it may
// have been replaced. last bounds the gap that an error describes.
func (f *fetcher) choose(index, last juno.Index) (*file, error) {
	var lastResort *file
	var wrong error
	for _, p := range f.listing.having(index) {
		switch {
		case f.excluded[p.Name] != nil:
			wrong = f.excluded[p.Name]
		case f.isWrong(p.Name):
			lastResort = p
		default:
			return p, nil
		}
	}
	switch {
	case !f.listed:
		if err := f.list(); err != nil {
			return nil, err
		}
		return f.choose(index, last)
	case lastResort != nil:
		return lastResort, nil
	case wrong != nil:
		return nil, wrong
	}
	return nil, f.listing.gap(index, last)
}

func (f *fetcher) closeCursors() {
	for _, c := range f.cursors {
		c.close()
	}
	f.cursors, f.builder = nil, builder{}
}
