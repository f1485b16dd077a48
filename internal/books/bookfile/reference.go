package bookfile

import (
	"cmp"
	"crypto/sha256"
	"encoding/binary"
	"encoding/hex"
	"hash/maphash"
	"slices"
	"strconv"
	"strings"

	"juno"
)

// References are stored in ledgers for ever. A change to how they are computed would make the
// next import of a known file add every entry again; TestReferencesAreStable pins them.
const (
	derivedPrefix     = "import:"
	hashedIDPrefix    = derivedPrefix + "id:"
	referenceBytesMax = 128
)

// OccurrenceMark separates an id from the occurrence number in the reference of the second and
// later entries with that id, as in "A17#2".
const OccurrenceMark = "#"

// SkippedID is a row that its status or a rule excludes, with the reference that it would have.
type SkippedID struct {
	Line      int
	Reference string
	Failed    bool // its status says that it has moved no money
}

// idColumn returns the column that may identify entries, or noColumn. In a statement the reference
// column never does, because payers choose that text and may use it again next month.
func (f *File) idColumn() int {
	if f.has(roleID) || f.Shape == Statement {
		return f.at[roleID]
	}
	return f.at[roleReference]
}

// surveyIDs decides whether the id column identifies the entries. It does if its values are unique.
// A column with the role id does even if some repeat; Each then numbers the repeats. Ids that
// merely count the rows do not, because the next download would use them for other entries.
func (f *File) surveyIDs() error {
	if f.idColumn() == noColumn {
		return nil
	}
	// seen holds the first entry with each id. Shortened hashes of the id and the content save
	// memory.
	type first struct{ content, line uint32 }
	seen := map[uint64]first{}
	var h hasher
	// numbers says that all ids are integers, from low to high. low begins at 2 because it only
	// matters whether it reaches 0 or 1.
	unique, numbers, low, high := true, true, 2, 0
	// further has the last line by id and content, for the repeats of an id.
	further := map[[2]uint64]uint32{}
	amounts, seed := map[[2]uint64]uint32{}, maphash.MakeSeed() // the same by id and amount
	err := f.build(func(b *builder) error {
		if b.id == "" {
			return nil
		}
		n, err := strconv.Atoi(strings.TrimSuffix(b.id, ".0"))
		numbers, low, high = numbers && err == nil, min(low, n), max(high, n)
		id, content := sha256.Sum256([]byte(b.idReference())), h.content(b)
		key := binary.BigEndian.Uint64(id[:])
		this := first{binary.BigEndian.Uint32(content[:]), uint32(b.first)}
		earlier, repeated := seen[key]
		copied := earlier.line
		if f.Shape == Statement && f.idColumn() == f.paymentColumn {
			paid := [...]uint64{key, maphash.String(seed, b.entry.Postings[0].Amount.String())}
			copied, amounts[paid] = amounts[paid], this.line
		}
		if f.Ambiguity == nil {
			f.Ambiguity = b.repeatedPayment(copied)
		}
		if !repeated {
			seen[key] = this
			return nil
		}
		unique = false
		both := [...]uint64{key, binary.BigEndian.Uint64(content[:])}
		// equal is the line of an earlier entry with the same id and the same content, or 0.
		equal := further[both]
		if earlier.content == this.content {
			equal = earlier.line
		}
		further[both] = this.line
		if f.has(roleID) {
			f.repeatedIDs[strings.Clone(b.id)] = true
		}
		return b.checkCopy(equal)
	})
	identifies := unique || f.has(roleID)
	// The ids count the rows if they run from 0 or 1 without a gap. A payment id names its payment
	// in the whole ledger, however it looks.
	f.idsCount = identifies && numbers && low >= 0 && low <= 1 && high < low+len(seen) &&
		f.idColumn() != f.paymentColumn
	// A bank's own format may really number its transactions from 1, so there only
	// TakeIDsForRowNumbers sets rowNumbers.
	f.rowNumbers = f.idsCount && (f.source == nil || !f.source.bank)
	f.uniqueIDs = identifies && !f.rowNumbers
	if f.rowNumbers {
		f.note("the values of %s count from %d, so they are taken for row numbers, and give no "+
			"references", f.columnName(f.idColumn()), low)
	}
	if err != nil || f.Skipped == 0 || !f.uniqueIDs {
		return err
	}
	return f.listSkippedIDs(func(reference string) bool {
		id := sha256.Sum256([]byte(reference))
		_, posted := seen[binary.BigEndian.Uint64(id[:])]
		return posted
	})
}

// listSkippedIDs fills f.SkippedIDs. posted reports whether a posted row has a reference.
func (f *File) listSkippedIDs(posted func(reference string) bool) error {
	return f.rows.eachOf(f.rowsOf(skippedRow), func(r *row) error {
		b := builder{File: f, id: r.text(f.idColumn())}
		account := cmp.Or(f.ownAccount(r), accountName(r.text(f.at[roleAccount])))
		b.entry.Postings = []Posting{{Account: account}}
		if reference := b.idReference(); b.id != "" && !posted(reference) {
			failed := f.has(roleStatus) &&
				f.statusIn(f.at[roleStatus], r.text(f.at[roleStatus])) == failedStatus
			f.SkippedIDs = append(f.SkippedIDs, SkippedID{r.line, strings.Clone(reference), failed})
		}
		return nil
	})
}

// TakeIDsForRowNumbers makes ids that count up from 0 or 1 give no references, and reports whether
// that changed anything. Call it when a bank turns out to use its ids again.
func (f *File) TakeIDsForRowNumbers() bool {
	if !f.idsCount || f.rowNumbers {
		return false
	}
	f.rowNumbers, f.uniqueIDs, f.SkippedIDs = true, false, nil
	return true
}

// IDHint returns advice to append to an error, on how to read the file if its id column holds
// something other than ids. It can be empty.
func (f *File) IDHint() string {
	if f.Exported || f.idColumn() == noColumn || f.columns[f.idColumn()].name == "" {
		return ""
	}
	if f.HasBankIDs() {
		reused := "if the bank uses its ids again, give " + f.ColumnsFlag("id=-")
		if f.source.batches {
			return "; if one file has a batch's total and the other its payments, undo the " +
				"import of that entry; only " + reused
		}
		return "; " + reused
	}
	if f.idColumn() == f.paymentColumn {
		return "; give the options of the first import, and export in the same time zone"
	}
	return "; if the column is free text, give " +
		f.ColumnsFlag(f.columns[f.idColumn()].name+"=memo")
}

// idReference returns the reference that the entry's id gives. The ids of a statement are unique
// only within its account.
func (b *builder) idReference() string { return referenceOf(b.IDPrefix(&b.entry) + b.id) }

// IDPrefix returns what precedes the id in the reference of an entry.
func (f *File) IDPrefix(e *Entry) string {
	if f.Shape == Statement {
		return e.Postings[0].Account + "/"
	}
	return ""
}

// referenceOf returns a text, or its hash if the text cannot be a reference.
func referenceOf(reference string) string {
	if len(reference) > referenceBytesMax || juno.CheckName(reference) != nil {
		sum := sha256.Sum256([]byte(reference))
		return hashedIDPrefix + hex.EncodeToString(sum[:16])
	}
	return reference
}

// derivedReference returns the reference of the nth entry with some content.
func (h *hasher) derivedReference(content [sha256.Size]byte, n uint32) string {
	text := hex.AppendEncode(append(h.data[:0], derivedPrefix...), content[:12])
	return string(strconv.AppendUint(append(text, '-'), uint64(n), 10))
}

// hasher computes the hash of what an entry says, whatever the file's spelling.
type hasher struct {
	data     []byte
	postings []Posting
}

// content returns the hash from which the reference of b's entry is derived. It leaves out the
// counter accounts that the options choose, so that changing them does not import an entry again.
// It also leaves out what changes between downloads: row numbers, statuses, notes and running
// balances.
func (h *hasher) content(b *builder) [sha256.Size]byte {
	e := &b.entry
	h.data = binary.BigEndian.AppendUint32(h.data[:0], uint32(e.Date))
	for word := range strings.FieldsSeq(b.description) {
		h.text(word)
	}
	// An empty text ends the words of the description.
	h.text("")
	// An id that is a number may be a row number, so it is left out.
	if id := strings.TrimSuffix(b.id, ".0"); !allDigits(id) {
		h.text(id)
	} else {
		h.text("")
	}
	h.postings = h.postings[:0]
	// Of a statement's postings only the first counts, since rules choose the others. In other
	// files, the postings count whose account comes from a cell.
	for i, p := range e.Postings {
		if b.Shape == Statement && i == 0 ||
			b.Shape != Statement && p.AccountCell.column != noColumn {
			h.postings = append(h.postings, p)
		}
	}
	slices.SortFunc(h.postings, func(p, q Posting) int {
		return cmp.Or(strings.Compare(p.Account, q.Account),
			strings.Compare(p.Currency, q.Currency), p.Amount.Cmp(q.Amount))
	})
	for _, p := range h.postings {
		h.text(p.Account)
		h.text(p.Currency)
		h.text(p.Amount.String())
	}
	return sha256.Sum256(h.data)
}

func (h *hasher) text(s string) {
	h.data = append(binary.AppendUvarint(h.data, uint64(len(s))), s...)
}

// Each calls visit with every entry. A statement or a payment list that has its newest row first is
// read from its end. Each stops at the first error, which is an [*Error] if the file is at fault.
// The entry and its slices are reused, and its strings share memory with other rows: clone what is
// kept.
func (f *File) Each(visit func(*Entry) error) error {
	for i := range f.prepended {
		if err := visit(new(f.prepended[i].Clone())); err != nil {
			return err
		}
	}
	if f.parts != nil {
		return f.eachOfParts(visit)
	}
	var h hasher
	counter := occurrenceCounter{byDate: f.byDate, seen: map[uint64]uint32{}}
	repeats := map[string]int{}
	err := f.build(func(b *builder) error {
		e, content := &b.entry, h.content(b)
		// Every entry first gets its derived reference. The switch below replaces it if the entry
		// has an id that identifies it.
		if counter.entries++; !f.counted {
			f.occurrences = append(f.occurrences[:counter.entries-1], counter.add(e.Date, content))
		}
		n := f.occurrences[counter.entries-1]
		e.Reference, e.Derived = h.derivedReference(content, n), true
		e.Occurrence = int(n)
		rounded, err := b.roundedForms(&h)
		if err != nil {
			return err
		}
		if e.Released, err = b.releasedForm(); err != nil {
			return err
		}
		e.ID, e.Rounded, e.Ambiguity = b.id, rounded, cmp.Or(e.Ambiguity, b.roundedID())
		switch {
		case b.id == "":
		case f.rowNumbers:
			// The next file may show that the numbers are ids.
			e.Counted = true
			b.tag(RowTag, b.id)
		case f.uniqueIDs:
			e.Reference, e.Alias, e.Derived = b.idReference(), e.Reference, false
			e.Occurrence = 1
			// Release eb8a9c4 rounded a workbook's long ids. The tag shows that this id is exact,
			// although it looks rounded.
			if looksRounded(b.id) {
				b.tag(IDTag, b.id)
			}
			if id := e.Reference; f.repeatedIDs[b.id] {
				if repeats[id]++; repeats[id] > 1 {
					b.id += OccurrenceMark + strconv.Itoa(repeats[id])
					e.Reference, e.Occurrence = b.idReference(), repeats[id]
				}
			}
		// The ids are not unique, so the reference stays the derived one.
		default:
			if b.tag(IDTag, b.id); n == 1 {
				e.Alias = b.idReference()
			}
		}
		if err := b.addTags(); err != nil {
			return err
		}
		return visit(e)
	})
	f.counted = f.counted || err == nil
	return err
}

// occurrenceCounter numbers the entries of equal content. Each uses it only until one pass is
// complete. Later passes use the stored numbers, to save the memory of its map while the entries
// are posted.
type occurrenceCounter struct {
	entries int
	byDate  bool
	day     Date
	seen    map[uint64]uint32
}

func (c *occurrenceCounter) add(day Date, content [sha256.Size]byte) uint32 {
	if c.byDate && day != c.day { // no later entry can equal those seen so far
		c.day, c.seen = day, map[uint64]uint32{}
	}
	key := binary.BigEndian.Uint64(content[:])
	c.seen[key]++
	return c.seen[key]
}
