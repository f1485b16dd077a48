package importer

import (
	"hash/maphash"
	"maps"
	"slices"

	"juno"
	"juno/internal/books/bookfile"
	"juno/internal/command/journal"
)

// The reference of an entry without an id is derived from its content. So the entry can count as
// missing if that content has changed since it was imported, or if a statement has posted the same
// payment. This file finds such entries by a trait that they still share with the entry in the
// ledger, such as the date and memo, or the date and an amount.

// movement is what an entry does to an account.
type movement struct {
	date                      journal.Date
	account, currency, amount string
}

// heading is the date and the memo of an entry. For a statement it also has the own account, and
// for a payment list both accounts.
type heading struct {
	date     journal.Date
	memo     string
	accounts [2]string
}

// numberedTrait returns the trait of an entry whose id was taken for a row number. If that number
// returns with the same day and accounts, it is probably a real id, whose row was corrected.
func (c *checker) numberedTrait(s *entry, number string) uint64 {
	// A rule chooses the other account of a statement's row.
	h := heading{date: s.date, memo: "\x00" + number, accounts: [2]string{s.postings[0].Account}}
	if c.file.Shape != bookfile.Statement && len(s.postings) > 1 {
		h.accounts[1] = s.postings[1].Account
	}
	return maphash.Comparable(c.seed, h)
}

// traits returns the hashes of the properties that a correction of an entry may leave unchanged.
// One is its heading, unless it has no memo. The others depend on the shape of the file.
func (c *checker) traits(s *entry, days int) (all []uint64) {
	h := heading{date: s.date, memo: s.memo}
	switch {
	case len(s.postings) < 2:
	// Each movement is a trait, for its own date and for the given number of days around it.
	case c.file.Shape == bookfile.Journal:
		for _, p := range s.postings {
			m := movement{account: p.Account, currency: p.Currency, amount: p.Change().String()}
			for away := -days; away <= days; away++ {
				m.date = addDays(s.date, away)
				all = append(all, maphash.Comparable(c.seed, m))
			}
		}
	// A statement's amounts are no trait, because matching compares them.
	case c.file.Shape == bookfile.Statement:
		h.accounts[0] = s.postings[0].Account
	// A payment's date and amounts together are a trait.
	default:
		h.accounts = [...]string{s.postings[0].Account, s.postings[1].Account}
		all = append(all, c.contentHash(maphash.Comparable(c.seed, s.date), s.postings))
	}
	if s.memo == "" {
		return all
	}
	return slices.Insert(all, 0, maphash.Comparable(c.seed, h))
}

// findRebooked finds the missing entries that share a trait with an imported entry for which no
// entry of the file accounts. It skips a statement that has a balance, because comparing that
// balance is the better check.
func (c *checker) findRebooked() (all []*evidence, _ error) {
	isJournal := c.file.Shape == bookfile.Journal
	if !slices.Contains(c.known, false) || len(c.books.runs) == 0 && !c.books.derived ||
		slices.ContainsFunc(c.registerList, func(g *register) bool { return g.balance != nil }) {
		return nil, nil
	}
	// eachUnnamed visits the missing entries without evidence, if they have no id or the file is a
	// journal.
	eachUnnamed := func(visit func(*bookfile.Entry, int)) error {
		return c.eachNumbered(func(e *bookfile.Entry, n int) error {
			if c.isUnexplained(n) && (isJournal || c.lacksID(e)) {
				visit(e, n)
			}
			return nil
		})
	}
	first, last, days, numbered := lastDate, journal.Date(0), 0, false
	if isJournal {
		days = c.options.days()
	}
	err := eachUnnamed(func(e *bookfile.Entry, _ int) {
		first, last = min(first, e.Date), max(last, e.Date)
		numbered = numbered || e.Counted
	})
	if err != nil || last == 0 {
		return nil, err
	}
	var numbers map[usedAt]juno.Value
	if numbered {
		if numbers, err = c.books.tagValues(bookfile.RowTag, first, last); err != nil {
			return nil, err
		}
	}
	free, err := c.freeTraits(addDays(first, -days), addDays(last, days), numbers)
	if err != nil || len(free) == 0 {
		return nil, err
	}
	if err := c.dropOtherPeriods(free); err != nil {
		return nil, err
	}
	var st journal.Statement
	err = eachUnnamed(func(e *bookfile.Entry, n int) {
		c.statement(e, &st)
		row := entry{date: e.Date, memo: e.Memo, postings: st.Entry.Postings}
		traits := c.traits(&row, days)
		if e.Counted {
			traits = append(traits, c.numberedTrait(&row, e.ID))
		}
		for _, trait := range traits {
			other := free[trait]
			// A new payment id is a new payment, unless the entry was imported without any id.
			if other != nil && (e.PaymentID == "" || bookfile.IsDerived(other.reference)) {
				all = append(all, &evidence{
					rows:    []*line{{rowAt: rowAt{n, e.DateCell}}},
					entries: []*item{itemOf(other, "")}, reason: rebooked,
				})
				return
			}
		}
	})
	return all, err
}

// dropOtherPeriods removes from free the entries that another journal has posted outside the days
// of the file. A fare on the last day of one month's journal and on the first day of the next are
// two payments.
func (c *checker) dropOtherPeriods(free map[uint64]*entry) error {
	if c.file.Shape != bookfile.Journal {
		return nil
	}
	first, last := lastDate, journal.Date(0)
	err := c.file.Each(func(e *bookfile.Entry) error {
		first, last = min(first, e.Date), max(last, e.Date)
		return nil
	})
	maps.DeleteFunc(free, func(_ uint64, e *entry) bool {
		r := c.books.runAt(e.index, e.actor)
		return r != nil && r.account == "" && (e.date < first || e.date > last)
	})
	return err
}

// freeTraits returns the imported entries of some days that no entry of the file has claimed, by
// their traits. numbers has the row numbers in their tags, or is nil.
func (c *checker) freeTraits(
	from, to journal.Date, numbers map[usedAt]juno.Value,
) (map[uint64]*entry, error) {
	free := map[uint64]*entry{}
	return free, c.books.eachEntry(selection{from: from, to: to}, func(e *entry) {
		isImported := bookfile.IsDerived(e.reference) || c.books.runAt(e.index, e.actor) != nil
		if !isImported || e.reversed != 0 || isMove(e.reference) || c.isClaimed(e.usedAt) {
			return
		}
		for _, trait := range c.traits(e, 0) {
			free[trait] = e
		}
		if number := numbers[e.usedAt].Text; number != "" {
			free[c.numberedTrait(e, number)] = e
		}
		e.postings, e.leads = nil, false // to save memory
	})
}
