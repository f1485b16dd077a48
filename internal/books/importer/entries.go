package importer

import (
	"cmp"
	"encoding/json"
	"fmt"
	"slices"
	"strings"

	"juno"
	"juno/internal/command/imports"
	"juno/internal/command/journal"
)

// This file reads the ledger's entries, from two sources. The log has every entry after the
// ledger's snapshot; those entries are called held, and the earlier ones lost. The state (the table
// entry_references) has every entry with a reference, but without its memo; those entries are
// called stored.

// usedAt identifies an entry by the log index of its command and by its reference.
type usedAt struct {
	index     int64
	reference string
}

func (a usedAt) compare(b usedAt) int {
	return cmp.Or(cmp.Compare(a.index, b.index), strings.Compare(a.reference, b.reference))
}

// entry is a journal entry of the ledger.
type entry struct {
	usedAt
	statement int64 // its index in its command; 0 if it was read from the state
	actor     string
	date      journal.Date // 0 if the state lacks it
	memo      string
	postings  []journal.Posting
	// leads says that postings[0] is the first posting of the whole entry. That need not be so if
	// the postings were narrowed to one account. For an entry of the log, leads is set only if that
	// posting is also the first of its command.
	leads bool
	// undated says that it is a reversal whose date is lost, and that has the date of its original
	// instead.
	undated bool
	// reversedBy is the log index of the entry's reversal, or 0; only readStored sets it. reversed
	// is set by eachEntry, both for a wholly reversed entry and for its reversals, and is the index
	// of that entry.
	reversedBy, reversed int64
}

func (e *entry) place() imports.Place {
	return imports.Place{Index: e.index, Entry: e.statement, Reference: e.reference}
}

// position returns the index and the place, such as "17.0".
func (e *entry) position() string { return fmt.Sprintf("%d.%d", e.index, e.statement) }

// claimKey returns the key under which a row claims the entry. An entry without a reference uses
// its position instead, after a NUL, with which no reference begins.
func (e *entry) claimKey() usedAt {
	if e.reference == "" {
		return usedAt{e.index, "\x00" + e.position()}
	}
	return e.usedAt
}

// selection narrows eachEntry to some days, and to the postings of one account unless that is "".
type selection struct {
	account  string
	from, to journal.Date
}

// eachEntry visits the selected entries, with the postings of the selected account. It first visits
// the entries before the snapshot, as far as the state has them, and then the others in log order.
func (b *books) eachEntry(s selection, visit func(*entry)) error {
	first, err := b.firstHeld()
	if err == nil {
		err = b.loadReversals(first)
	}
	if err == nil && !b.followsSnapshot(s.from) {
		err = b.eachLost(s, first, visit)
	}
	if err != nil {
		return err
	}
	query := fmt.Sprintf("%sdate BETWEEN ? AND ? AND log_index >= %d", loggedWhere, first)
	args := []string{s.from.String(), s.to.String()}
	if s.account != "" {
		query, args = query+" AND account = ?", append(args, s.account)
	}
	r := logReader{visit: func(e *entry) {
		e.reversed = b.reversals.Of(e.place())
		visit(e)
	}}
	return r.end(b.each(query, r.read, args...))
}

// eachLost does the work of eachEntry for the entries before the index first, where the log begins.
// A reversal need not have a reference, so it is reconstructed from the entry that it reverses.
func (b *books) eachLost(s selection, first int64, visit func(*entry)) error {
	var all []*entry
	isReversal := map[int64]bool{}
	isOther := func(p journal.Posting) bool { return s.account != "" && p.Account != s.account }
	where := fmt.Sprintf("log_index < %d AND (date >= ? OR reversed_by IS NOT NULL)", first)
	err := b.eachStored(where, func(e *entry) {
		// A stored entry that is itself a reversal is skipped below, because lostReversal supplies
		// it if its original is selected.
		isReversal[e.reversedBy], e.leads = true, !isOther(e.postings[0])
		e.postings = slices.DeleteFunc(e.postings, isOther)
		if len(e.postings) > 0 && s.from <= e.date && e.date <= s.to {
			all = append(all, e)
		}
	}, s.from.String())
	slices.SortFunc(all, func(p, q *entry) int { return p.compare(q.usedAt) })
	for _, e := range all {
		if isReversal[e.index] {
			continue
		}
		if e.reversedBy != 0 {
			e.reversed = e.index
		}
		visit(e)
		if e.reversedBy != 0 && e.reversedBy < first {
			visit(e.lostReversal(all))
		}
	}
	return err
}

// lostReversal reconstructs the reversal of an entry. Its date is known only if the reversal is
// among the given stored entries, which are in log order.
func (e *entry) lostReversal(stored []*entry) *entry {
	r := &entry{usedAt: usedAt{index: e.reversedBy}, date: e.date, reversed: e.index, undated: true}
	for _, p := range e.postings {
		p.Debit = !p.Debit
		r.postings = append(r.postings, p)
	}
	index, currency := func(e *entry) int { return int(e.index) }, r.postings[0].Currency
	for _, other := range between(stored, index, index(r), index(r)) {
		if itemOf(other, currency).Amount.Equal(itemOf(r, currency).Amount) {
			r.date, r.undated = other.date, false
		}
	}
	return r
}

// placeIn reads a row that begins with log_index, entry and reference.
func placeIn(row []juno.Value) imports.Place {
	return imports.Place{Index: row[0].Integer, Entry: row[1].Integer, Reference: row[2].Text}
}

// loadReversals sets b.reversals, once. It reads the reversals in the log, which are few, and then
// looks up the entries that they reverse: in the state by their references if they are before
// first, where the log begins, and otherwise in the log.
func (b *books) loadReversals(first int64) error {
	if b.reversals != nil {
		return nil
	}
	b.reversals = new(imports.Reversals)
	var held []int64
	var lost []string
	query := fmt.Sprintf("SELECT log_index, entry, reference, reverses, reverses_reference FROM "+
		"journal WHERE log_index >= %d AND reverses IS NOT NULL", first)
	err := b.each(query, func(row []juno.Value) error {
		b.reversals.AddReversal(placeIn(row), row[3].Integer, row[4].Text)
		if row[3].Integer < first {
			lost = append(lost, row[4].Text)
		} else {
			held = append(held, row[3].Integer)
		}
		return nil
	})
	if err != nil {
		return err
	}
	add := func(row []juno.Value) error {
		b.reversals.AddTarget(placeIn(row), row[3].Kind != juno.Null)
		return nil
	}
	query = "SELECT log_index, 0, reference, reversed_by FROM entry_references WHERE reference"
	if err := eachIn(b, query+inList, lost, add); err != nil {
		return err
	}
	query = "SELECT log_index, entry, reference, reversed_by FROM journal WHERE log_index"
	return b.eachHeld(query, held, add)
}

// loggedWhere begins the query that a logReader reads.
const loggedWhere = "SELECT log_index, entry, reference, actor, date, memo, op, account, side, " +
	"amount, currency FROM postings WHERE "

// logReader joins successive postings to entries.
type logReader struct {
	visit func(*entry)
	last  *entry
}

func (r *logReader) read(row []juno.Value) error {
	if r.last == nil || r.last.place() != placeIn(row) {
		_ = r.end(nil)
		r.last = &entry{
			usedAt: usedAt{row[0].Integer, row[2].Text}, statement: row[1].Integer,
			actor: row[3].Text, date: dateOf(row[4]), memo: row[5].Text, leads: row[6].Integer == 0,
		}
	}
	amount, _ := amountOf(row[9])
	r.last.postings = append(r.last.postings, journal.Posting{
		Account: row[7].Text, Debit: row[8].Text == "D", Amount: amount, Currency: row[10].Text,
	})
	return nil
}

// end visits the last entry, and returns the error of the query.
func (r *logReader) end(err error) error {
	if r.last != nil && err == nil {
		r.visit(r.last)
	}
	return err
}

// heldAt returns the entries that the log has at some indexes, by their claimKey.
func (b *books) heldAt(indexes []int64) (map[usedAt]entry, error) {
	entries := map[usedAt]entry{}
	r := logReader{visit: func(e *entry) { entries[e.claimKey()] = *e }}
	return entries, r.end(b.eachHeld(loggedWhere+"log_index", indexes, r.read))
}

// statementsAt returns the entries at some log indexes, keyed by entry.position. Unlike heldAt, it
// also asks for indexes before the start of the log, which can make the query fail.
func (b *books) statementsAt(indexes []int64) (map[string]entry, error) {
	slices.Sort(indexes)
	entries := map[string]entry{}
	r := logReader{visit: func(e *entry) { entries[e.position()] = *e }}
	err := eachIn(b, loggedWhere+"log_index"+inList, slices.Compact(indexes), r.read)
	return entries, r.end(err)
}

// tagSQL returns the expression for the value of an entry's tag, in the table journal.
func tagSQL(key string) string { return `tags->>'$."` + key + `"'` }

// tagValues returns the values of a tag among the entries that the log has for some days.
func (b *books) tagValues(key string, from, to journal.Date) (map[usedAt]juno.Value, error) {
	first, err := b.firstHeld()
	if err != nil {
		return nil, err
	}
	values := map[usedAt]juno.Value{}
	query := fmt.Sprintf("SELECT log_index, reference, %s FROM journal WHERE date BETWEEN ? AND ? "+
		"AND log_index >= %d AND tags IS NOT NULL", tagSQL(key), first)
	return values, b.each(query, func(row []juno.Value) error {
		values[usedAt{row[0].Integer, row[1].Text}] = row[2]
		return nil
	}, from.String(), to.String())
}

// eachStored visits the entries of the state that meet a condition on entry_references.
func (b *books) eachStored(where string, visit func(*entry), args ...string) error {
	return b.each(storedWhere+where, readStored(visit), args...)
}

// storedUnder visits the entries of the state with some references.
func (b *books) storedUnder(references []string, visit func(*entry)) error {
	return eachIn(b, storedWhere+"reference"+inList, references, readStored(visit))
}

// storedWhere begins the query that readStored reads.
const storedWhere = "SELECT log_index, reference, actor, reversed_by, date, postings " +
	"FROM entry_references WHERE postings IS NOT NULL AND "

// readStored returns a visitor of rows that hands their entries to visit.
func readStored(visit func(*entry)) func([]juno.Value) error {
	return func(row []juno.Value) error {
		s := &entry{
			usedAt: usedAt{row[0].Integer, row[1].Text}, actor: row[2].Text,
			reversedBy: row[3].Integer, date: dateOf(row[4]),
		}
		var postings []struct{ Account, Side, Amount, Currency string }
		if err := json.Unmarshal([]byte(row[5].Text), &postings); err != nil {
			return fmt.Errorf("read the postings of %q: %w", s.reference, err)
		}
		for _, p := range postings {
			amount, err := juno.ParseAmount(p.Amount)
			if err != nil {
				return fmt.Errorf("read the postings of %q: %w", s.reference, err)
			}
			s.postings = append(s.postings, journal.Posting{
				Account: p.Account, Debit: p.Side == "D", Amount: amount, Currency: p.Currency,
			})
		}
		visit(s)
		return nil
	}
}

// dateOf reads a cell of a date column; it is 0 for NULL.
func dateOf(v juno.Value) journal.Date {
	date, _ := journal.ParseDate(v.Plain())
	return date
}

// eachHeld is like eachIn, but leaves out the indexes whose entries cannot be read. A ledger that
// was restored from a snapshot has the references of earlier entries, but not the entries.
func (b *books) eachHeld(query string, indexes []int64, visit func([]juno.Value) error) error {
	if len(indexes) == 0 {
		return nil
	}
	first, err := b.firstHeld()
	if err != nil {
		return err
	}
	indexes = slices.Compact(slices.Sorted(slices.Values(indexes)))
	from, _ := slices.BinarySearch(indexes, first)
	return eachIn(b, query+inList, indexes[from:], visit)
}

// firstHeld returns the index of the first entry that can be read, or else the next index.
func (b *books) firstHeld() (int64, error) { return b.firstIn("postings") }

// firstIn is like firstHeld, for any table. It caches the result.
func (b *books) firstIn(table string) (int64, error) {
	if first, known := b.first[table]; known {
		return first, nil
	}
	first := int64(b.at) + 1
	err := b.each(firstSQL(table), func(row []juno.Value) error {
		first = row[0].Integer
		return nil
	})
	if err != nil {
		return first, err
	}
	if b.first == nil {
		b.first = map[string]int64{}
	}
	b.first[table] = first
	return first, nil
}

func firstSQL(table string) string {
	return "SELECT log_index FROM " + table + " ORDER BY log_index LIMIT 1"
}
