package views

import (
	"bytes"
	"cmp"
	"fmt"
	"slices"
	"strings"

	"juno"
	"juno/db/internal/books"
	"juno/db/internal/store"
	"juno/db/sql"
	"juno/db/state"
	"juno/internal/access/budget"
	"juno/internal/access/scope"
	"juno/internal/command/journal"
)

// A restatement is a change that alters reports of days that were already closed. There are three
// kinds: a new price (exchange rate) for such a day, a new kind for an account with postings on
// such days, and a change of the tag closing on an entry of such a day. They are found from the
// versions of prices and accounts in the store, and from the indexes of tags and of altered
// accounts, so the log need not be searched for them.

// restatementBytes is about what a restatement takes in memory.
const restatementBytes = 512

// Closes returns the changes of the closing date. The caller must not modify the result.
func (v *View) Closes() (books.Closes, error) {
	if v.closes != nil {
		return v.closes, nil
	}
	versions, err := v.l.store.Versions(nil, []byte(journal.ClosedKey), v.l.base, v.at+1, nil)
	if err != nil {
		return nil, err
	}
	all := make(books.Closes, 0, len(versions))
	for _, c := range slices.Backward(versions) {
		through, err := journal.ParseBooks(c.Value)
		if err != nil {
			return nil, v.l.store.Damaged(err)
		}
		rules, _, err := v.rulesAt(max(c.Index, v.l.base))
		if err != nil {
			return nil, err
		}
		all = append(all,
			books.Close{Through: through, Index: v.held(c.Index), Rules: uint8(rules)})
	}
	v.closes = all
	return all, nil
}

// Closes returns the history of a setting that every reader sees.
func (l *limitedView) Closes() (books.Closes, error) { return l.v.Closes() }

// closeBefore returns the newest close before an entry, or zero. A close in the entry's own atomic
// batch does not count, because no reader can see the state between the two.
func (v *View) closeBefore(index juno.Index) (books.Close, error) {
	closes, err := v.Closes()
	if err != nil {
		return books.Close{}, err
	}
	head, _, err := v.l.store.AtomicBatch(index, v.at)
	if head != 0 {
		index = min(index, head)
	}
	for _, c := range slices.Backward(closes) {
		if c.Index < index {
			return c, err
		}
	}
	return books.Close{}, err
}

// Restatements returns the restatements in a range of the log, ascending. in has the days and
// accounts that a report depends on, and the restatements that do not affect those may be left out.
func (v *View) Restatements(r sql.Range, in books.Inputs) (sql.Cursor[books.Restatement], error) {
	return v.restatements(r, in, scope.Scope{})
}

// Restatements returns the changes of all prices, and of the accounts and entries in the scope.
func (l *limitedView) Restatements(
	r sql.Range, in books.Inputs,
) (sql.Cursor[books.Restatement], error) {
	rows, err := l.v.restatements(r, in, l.scope)
	return filtered(l, rows, err, func(r *books.Restatement) (books.Restatement, bool) {
		return books.Restatement{
			Subject: r.Subject, Old: r.Old, New: r.New, Days: r.Days, Close: r.Close,
			LogIndex: r.LogIndex, Step: r.Step, Actor: l.client(r.Actor),
			CommittedAt: r.CommittedAt, Uncertain: r.Uncertain,
		}, true
	})
}

// restatementSearch collects the rows of one scan. shown is the reader's scope, whose zero value
// covers all accounts.
type restatementSearch struct {
	v *View
	sql.Range
	books.Inputs
	shown   scope.Scope
	through journal.Date // the last closed day
	rows    []books.Restatement
	held    budget.Buffer
}

func (v *View) restatements(
	r sql.Range, in books.Inputs, shown scope.Scope,
) (sql.Cursor[books.Restatement], error) {
	closes, err := v.Closes()
	if len(closes) == 0 {
		return rowsOf[books.Restatement](v, nil, err)
	}
	// Only a change after the first close can be a restatement.
	r.From = max(r.From, closes[0].Index+1, v.l.base+1)
	s := &restatementSearch{
		v: v, Range: r, Inputs: in, shown: shown, through: closes[len(closes)-1].Through,
		held: v.buffer(),
	}
	defer s.held.Release()
	for _, part := range []struct {
		days books.Period
		find func() error
	}{{in.Closing, s.findClosing}, {in.Kinds, s.findKinds}, {in.Prices, s.findPrices}} {
		if err == nil && r.From < r.To && part.days.Overlaps(books.Period{To: s.through}) {
			err = part.find()
		}
	}
	slices.SortStableFunc(s.rows,
		func(a, b books.Restatement) int { return cmp.Compare(a.LogIndex, b.LogIndex) })
	// Step numbers the rows of one log entry.
	for i := 1; i < len(s.rows); i++ {
		if s.rows[i].LogIndex == s.rows[i-1].LogIndex {
			s.rows[i].Step = s.rows[i-1].Step + 1
		}
	}
	return rowsOf(v, s.rows, err)
}

func (s *restatementSearch) add(r books.Restatement) (err error) {
	if r.CommittedAt, err = s.v.l.times.At(r.LogIndex); err != nil {
		return err
	}
	s.rows = append(s.rows, r)
	return hold(&s.held, restatementBytes*int64(len(s.rows)))
}

// findClosing adds the changes of the tag closing, for the entries with an account in the scope.
func (s *restatementSearch) findClosing() error {
	tags, err := s.v.closingTags()
	for i := 0; err == nil && i < len(tags.restating); i++ {
		r := &tags.restating[i]
		if s.From <= r.LogIndex && r.LogIndex < s.To &&
			slices.ContainsFunc(r.accounts, s.shown.Covers) {
			err = s.add(r.Restatement)
		}
	}
	return err
}

// eachChanged calls use for the elements under a prefix that were written since the range began.
func (s *restatementSearch) eachChanged(
	prefix string, names books.Keys, use func(*keyWalk) error,
) error {
	w := s.v.walkKeys([]byte(prefix), names, s.v.at)
	defer w.Close()
	for s.v.ctx.Err() == nil {
		if more, err := w.advance(); !more {
			return err
		}
		if w.Changed < s.From {
			continue
		}
		if err := use(w); err != nil {
			return err
		}
	}
	return s.v.ctx.Err()
}

// changes returns a restatement for each log entry of the range that changed the text of an
// element, with the close before that entry. text formats a value; the text of an absent element is
// empty.
func (s *restatementSearch) changes(
	key []byte, text func(value []byte) (string, error),
) (all []books.Restatement, _ error) {
	versions, err := s.v.l.store.Versions(nil, key, s.From, s.To, nil)
	if err != nil {
		return nil, err
	}
	before, _, err := s.v.l.store.Element(key, s.From-1)
	if err != nil {
		return nil, err
	}
	// The value before the range gets the index 0. It supplies the first old text, but no row.
	if before != nil {
		versions = append(versions, store.Change{Value: before})
	}
	var r books.Restatement
	for _, c := range slices.Backward(versions) {
		r.Old, r.LogIndex = r.New, c.Index
		if r.New, err = text(c.Value); err != nil {
			return nil, s.v.l.store.Damaged(fmt.Errorf("element %.80q: %w", key, err))
		}
		if c.Index == 0 || r.New == r.Old {
			continue
		}
		if r.Close, err = s.v.closeBefore(c.Index); err != nil {
			return nil, err
		}
		all = append(all, r)
	}
	return all, nil
}

// findPrices adds the changes of prices whose day was closed when they were made.
func (s *restatementSearch) findPrices() error {
	rate := func(value []byte) (string, error) {
		stated, err := journal.ParseSigned(value)
		return stated.Amount.String(), err
	}
	return s.eachChanged(journal.PricePrefix, books.Keys{}, func(w *keyWalk) error {
		p, err := journal.ParsePriceKey(w.Key)
		if err != nil || p.Date > min(s.through, s.Prices.To) {
			return err
		}
		all, err := s.changes(w.Key, rate)
		for i := 0; i < len(all) && err == nil; i++ {
			if p.Date <= all[i].Close.Through {
				err = s.addPrice(all[i], &p)
			}
		}
		return err
	})
}

// addPrice adds the restatement of a price. It affects the days until the next price of the same
// pair.
func (s *restatementSearch) addPrice(r books.Restatement, p *journal.Price) error {
	r.Subject = books.Subject{
		Change: books.ChangePrice, Name: p.Currency + "/" + p.Quote, Date: p.Date,
	}
	r.Days = books.Period{From: p.Date, To: r.Close.Through}
	key := journal.AppendPriceKey(nil, p)
	// The keys of one pair of currencies are in order of date. The scan meets this price, which has
	// its signer, and then the next one, which ends its days.
	pair := key[:bytes.LastIndexByte(key, 0)+1]
	var failed error
	err := s.v.l.store.ScanFrom(pair, key, r.LogIndex, func(found, value []byte) bool {
		if bytes.Equal(found, key) {
			stated, err := journal.ParseSigned(value)
			r.Actor, failed = stated.Signer, err
			return err == nil
		}
		next, err := journal.ParsePriceKey(found)
		r.Days.To, failed = min(r.Days.To, books.DayBefore(next.Date)), err
		return false
	})
	if err = cmp.Or(err, failed); err != nil {
		return err
	}
	return s.add(r)
}

// findKinds adds the changes of the kinds of accounts.
func (s *restatementSearch) findKinds() error {
	prefix := string([]byte{byte(state.KindAccount)})
	names, err := s.alteredAccounts()
	if err == errTooMany {
		return s.eachChanged(prefix, s.Accounts, func(w *keyWalk) error {
			return s.findKindsOf(w.Key, store.Change{Index: w.Changed, Value: w.Value})
		})
	}
	for i := 0; i < len(names) && err == nil; i++ {
		key, newest := state.AppendAccountKey(nil, names[i]), store.Change{}
		newest.Value, newest.Index, err = s.v.l.store.Element(key, s.v.at)
		if err == nil && newest.Value != nil {
			err = s.findKindsOf(key, newest)
		}
	}
	return err
}

// alteredAccounts returns the sorted names of the accounts that the entries of the range may have
// changed. It returns errTooMany if a walk over the wanted accounts is likely to be cheaper, or if
// the log lacks some of those entries.
func (s *restatementSearch) alteredAccounts() (names []string, _ error) {
	// The number of accounts is unknown, so the length of the log stands in for it.
	const entriesPerChange, namesMax = 1024, 1024
	if s.Accounts != (books.Keys{}) || !s.v.hasSecondary() || s.From < s.v.l.FirstEntry() {
		return nil, errTooMany
	}
	found, err := s.v.alteringEntries(store.AnyAccount, span{s.From, s.To})
	if err != nil || found.count() > uint64(PointCost+s.v.at/entriesPerChange) {
		return nil, cmp.Or(err, errTooMany)
	}
	entries := &spanScan{v: s.v, depth: depthOps, rest: found}
	defer entries.close()
	for len(names) <= namesMax {
		e, err := entries.next()
		if e == nil || err != nil {
			slices.Sort(names)
			return slices.Compact(names), err
		}
		for _, name := range alteredBy(e.statements) {
			names = append(names, strings.Clone(name))
		}
	}
	return nil, errTooMany
}

// findKindsOf adds the changes of the kind of one account, given its key and its newest version.
func (s *restatementSearch) findKindsOf(key []byte, newest store.Change) error {
	a, err := state.ParseAccount(newest.Value)
	if err != nil {
		return s.v.l.store.Damaged(fmt.Errorf("account %.80q: %w", key, err))
	}
	name := string(key[1:])
	// The kind cannot have changed if the account is as it was created, or has no terms.
	if a.Created == newest.Index || a.Terms() == nil || !s.shown.Covers(name) {
		return nil
	}
	all, err := s.changes(key, s.kindText)
	for i := 0; i < len(all) && err == nil; i++ {
		if all[i].LogIndex > a.Created {
			err = s.addKind(all[i], name)
		}
	}
	return err
}

func (s *restatementSearch) kindText(value []byte) (string, error) {
	a, err := state.ParseAccount(value)
	if err != nil {
		return "", err
	}
	return termsOf(&a).Kind.String(), nil
}

// addKind adds a change of kind, unless the account has no posting on the closed days.
func (s *restatementSearch) addKind(r books.Restatement, account string) error {
	r.Subject = books.Subject{Change: books.ChangeKind, Name: account}
	r.Days = books.Period{To: r.Close.Through}
	if !s.Kinds.Overlaps(r.Days) {
		return nil
	}
	days := books.Period{From: s.Kinds.From, To: min(s.Kinds.To, r.Days.To)}
	posted, err := s.v.hasPosting(account, days, r.LogIndex)
	if !posted && err == nil {
		posted, r.Uncertain, err = s.v.hasLostPosting(account, days.To)
	}
	if !posted || err != nil {
		return err
	}
	if r.LogIndex >= s.v.l.FirstEntry() {
		e, err := s.v.entryAt(depthActor, r.LogIndex)
		if err != nil {
			return err
		}
		r.Actor = e.actor
	}
	return s.add(r)
}

// hasPosting reports whether a retained entry before an index posts to an account in a period.
func (v *View) hasPosting(account string, days books.Period, before juno.Index) (bool, error) {
	scan := sql.PostingScan{
		Range:   sql.Range{From: v.l.FirstEntry(), To: before, RowsHint: 1},
		Account: account, NoBalance: true, DateTo: days.To.String(),
	}
	if scan.From >= scan.To {
		return false, nil
	}
	if days.From != 0 {
		scan.DateFrom = days.From.String()
	}
	rows, err := v.Postings(scan)
	if err != nil {
		return false, err
	}
	defer rows.Close()
	for {
		p, err := rows.Next()
		if p == nil || p.Account == account && scan.DateFrom <= p.Date && p.Date <= scan.DateTo {
			return p != nil, err
		}
	}
}

// hasLostPosting reports whether an entry that is not retained posts to an account, which shows as
// a balance after the last lost entry. uncertain is true if all of these postings might be dated
// after the given day.
func (v *View) hasLostPosting(account string, day journal.Date) (found, uncertain bool, _ error) {
	lost := min(v.l.FirstEntry()-1, v.at)
	if lost == 0 {
		return false, false, nil
	}
	w := v.l.store.NewWalk(state.AppendBalancePrefix(nil, account), lost)
	defer w.Close()
	if found, err := w.Next(); !found {
		return false, false, err
	}
	latest, err := v.reportsFrom(lost)
	return true, day < latest, err
}
