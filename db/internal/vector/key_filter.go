package vector

import (
	"hash/maphash"
	"math/bits"
	"slices"

	"juno/db/internal/columns"
	"juno/internal/sql/tree"
)

// The conditions of one side of a join also say which rows of the other can match. So a survey of
// that side makes a Bloom filter of its keys, and a hash table gets only the rows that pass it.

// KeyFilter is such a filter. It may pass other keys too.
type KeyFilter struct {
	// surveyed are the columns that it was made of, and sifted those that must equal them.
	surveyed, sifted []columns.Column
	words            []uint64
}

// rowsPerWord sizes a filter by all rows of the surveyed table, of which its conditions leave some.
const rowsPerWord = 8

// equate adds two sides of an equality, if they are columns whose equal values have one hash.
func (k *KeyFilter) equate(surveyed, sifted *tree.Expr) {
	a, isA := columnOf(surveyed)
	b, isB := columnOf(sifted)
	const texts, integers = coded | textual, 1<<columns.LogIndex | 1<<columns.Op | 1<<columns.Entry
	both := columns.Set(1<<a | 1<<b)
	if isA && isB && isKeyPair(surveyed, sifted) && both&joined == 0 &&
		(a == b || both&^texts == 0 || both&^integers == 0) {
		k.surveyed, k.sifted = append(k.surveyed, a), append(k.sifted, b)
	}
}

func setOf(list []columns.Column) (set columns.Set) {
	for _, c := range list {
		set |= 1 << c
	}
	return set
}

// place returns the bits of a hash.
func (k *KeyFilter) place(hash uint64) (word *uint64, mask uint64) {
	at, _ := bits.Mul64(hash, uint64(len(k.words)))
	return &k.words[at], 1<<(hash%64) | 1<<(hash>>6%64)
}

// fillBy makes a survey fill the filter, whose memory a payer is charged for.
func (k *KeyFilter) fillBy(s *survey, owner payer) {
	w, rows := s.w, 0
	for block := range w.scan.Blocks() {
		rows += w.scan.Summary(block).Rows
	}
	k.words = grown[uint64](owner, nil, rows/rowsPerWord+1)
	hash, hasAmount := w.keyHashes(k.surveyed), slices.Contains(k.surveyed, columns.Amount)
	s.watch(setOf(k.surveyed), func(rows []row) {
		hashes := hash(rows)
		for _, r := range rows {
			if hasAmount && w.isExact(r) { // in a block of another scale it may have units
				k.sifted = nil
			}
			word, mask := k.place(hashes[r])
			*word |= mask
		}
	})
}

// condition returns the filter as one of a worker.
func (k *KeyFilter) condition(w *worker) condition {
	hash, out := w.keyHashes(k.sifted), w.newRows()
	hasAmount := slices.Contains(k.sifted, columns.Amount)
	keep := func(rows []row) []row {
		hashes, n := hash(rows), 0
		for _, r := range rows {
			word, mask := k.place(hashes[r])
			out[n] = r
			n += oneIf(*word&mask == mask || hasAmount && w.isExact(r))
		}
		return out[:n]
	}
	return condition{keep: keep, judge: cannotJudge, columns: setOf(k.sifted), safe: true}
}

var keySeed = maphash.MakeSeed()

// keyHashes compiles the hash of some columns.
func (w *worker) keyHashes(list []columns.Column) func(rows []row) *[chunkRows]uint64 {
	parts, part := make([]numbering, len(list)), w.newIDs()
	for i, c := range list {
		parts[i] = w.columnHash(c)
	}
	hashes := (*[chunkRows]uint64)(grown[uint64](w, nil, chunkRows))
	return func(rows []row) *[chunkRows]uint64 {
		clear(hashes[:])
		for _, hash := range parts {
			hash(rows, part)
			for _, r := range rows {
				h := (hashes[r] + uint64(part[r]) + 1) * golden
				hashes[r] = h ^ h>>32
			}
		}
		return hashes
	}
}

func (w *worker) columnHash(c columns.Column) numbering {
	if (coded | textual).Has(c) {
		value := w.column(c)
		hash := func(r row) uint32 { return uint32(maphash.String(keySeed, value(r).Text) >> 33) }
		if coded.Has(c) {
			return w.byCode(c, hash)
		}
		return w.byText(c, hash)
	}
	return func(rows []row, out *ids) {
		ints, places := w.ints[c], w.scale*oneIf(c == columns.Amount)
		for _, r := range rows {
			n := ints[r]
			for left := places; left > 0 && n%10 == 0; left-- { // blocks have different scales
				n /= 10
			}
			out[r] = uint32(n)
		}
	}
}

// Partner is a table that another is joined with.
type Partner struct {
	*Fragment
	keys KeyFilter // without words
}

// PartnerOf returns a table as the partner of another, or nil if it would drop none of its rows.
// The conditions of each hold for its rows that matter.
func PartnerOf(sifted, partner *tree.Source, ofSifted, ofPartner []*tree.Expr) *Partner {
	if !isColumnar(sifted) || !isColumnar(partner) || sifted == partner || partner.Args != nil {
		return nil
	}
	p := &Partner{}
	for _, e := range ofSifted {
		for i := 0; i < 2 && e.Op == tree.OpCompare && e.Name == "="; i++ {
			if isColumnOf(e.Args[i], partner) && isColumnOf(e.Args[1-i], sifted) {
				p.keys.equate(e.Args[i], e.Args[1-i])
			}
		}
	}
	if p.keys.sifted == nil {
		return nil
	}
	p.Fragment = filtering(partner, ofPartner)
	if p.conditions == nil || !p.isFixed(partner.AsOf) {
		return nil
	}
	return p
}

func isColumnOf(e *tree.Expr, s *tree.Source) bool {
	for e.Op == tree.OpRelabel {
		e = e.Args[0]
	}
	return e.Op == tree.OpColumn && e.Source == s
}

// Filter returns the filter of the partner's keys, or nil if it cannot be made. Its memory stays
// charged until release.
func (p *Partner) Filter(h *Host, scan columns.Scan) (_ *KeyFilter, release func()) {
	owner, keys := p.newExecution(h, scan).newWorker(), p.keys
	owner.guard(func() {
		s := owner.newSurvey()
		defer s.w.release()
		keys.fillBy(s, owner)
		s.run(1)
	})
	if owner.ended.Load() {
		owner.release()
		_ = owner.outcome() // which raises a panic again
		return nil, func() {}
	}
	return &keys, owner.release
}
