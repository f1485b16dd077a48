package bankfile

import (
	"cmp"
	"errors"
	"slices"
)

// A bank reports one payment several times: in a notification, in each report of the day, in the
// daily statement and perhaps in a monthly one. This file makes an account keep it once.

// Join adds to f the statements of other, a file with the given name. All joined files must have
// the same [Format], which must be Chained. Start with an empty File.
func (f *File) Join(name string, other *File) error {
	f.options, f.Batches, f.joined = other.options, other.Batches, true
	for _, s := range other.statements {
		s.file, s.filePlace = name, len(f.statements)
	}
	f.statements = append(f.statements, other.statements...)
	for _, text := range other.Notes {
		f.note("%s: %s", name, text)
	}
	for _, field := range other.unread {
		f.ignore(field)
	}
	// Add the other file's count. Its last unit goes through count, which checks the limit.
	f.held += other.held - 1
	return f.count(1)
}

// locate adds the name of the statement's file to a fault.
func (s *statement) locate(err error) error {
	if e, ok := errors.AsType[*Error](err); ok {
		e.File = s.file
	}
	return err
}

// continues reports whether s opens with the balance with which before closes. before can be nil. A
// statement does not continue itself.
func (s *statement) continues(before *statement) bool {
	return before != nil && before != s && s.opening != nil && before.closing != nil &&
		s.opening.Currency == before.closing.Currency &&
		s.opening.Amount.Equal(before.closing.Amount)
}

// drop removes the rows for which unwanted is true, testing them in order, and returns their
// number. They count as having come before the statement, so the amounts of the booked ones are
// added to its opening balance.
func (s *statement) drop(unwanted func(*Row) bool) int {
	kept, before := s.rows[:0], len(s.rows)
	for _, r := range s.rows {
		switch {
		case !unwanted(&r):
			kept = append(kept, r)
		case s.opening != nil && !r.Pending:
			s.opening.Amount = plus(s.opening.Amount, r.Amount)
		}
	}
	s.rows = kept
	return before - len(kept)
}

// coverage describes the days and rows that the final statements in one currency account for.
type coverage struct {
	// opened is the date of the first opening balance, which banks may date on the day before the
	// first row. firstRow is the date of the first row, and last the last day.
	opened, firstRow, last string
	// valued counts the rows by value date and amount, because an interim report may give only the
	// value date.
	valued map[[2]string]int
}

func (c *coverage) add(s *statement) {
	c.last = max(c.last, s.end())
	if s.opening != nil {
		c.opened = min(c.opened, s.opening.Date)
	}
	for _, r := range s.rows {
		c.firstRow = min(c.firstRow, r.Date)
		for _, tag := range r.Tags {
			if tag[0] == ValueDateTag {
				c.valued[[2]string{tag[1], r.Amount.String()}]++
			}
		}
	}
}

// covers reports whether the final statements account for r, a row of an interim report. They do if
// r is dated within their days, or if one of their rows has r's amount and has r's date as its
// value date. Such a row is then used up, so that it accounts for only one.
func (c *coverage) covers(r *Row) bool {
	if (r.Date > c.opened || r.Date >= c.firstRow) && r.Date <= c.last {
		return true
	}
	key := [2]string{r.Date, r.Amount.String()}
	c.valued[key]--
	return c.valued[key] >= 0
}

// currency returns the currency of the statement's balance or first row, or "".
func (s *statement) currency() string {
	if b := cmp.Or(s.opening, s.closing); b != nil {
		return b.Currency
	}
	if len(s.rows) == 0 {
		return ""
	}
	return s.rows[0].Currency
}

// dropSuperseded removes the rows of interim statements whose days a final statement covers. The
// final statement lists every payment, even if with other texts and ids.
func (f *File) dropSuperseded(all []*statement) []*statement {
	// never sorts after every date, so that min replaces it.
	const never = "9999"
	final := map[string]*coverage{}
	for _, s := range all {
		if s.interim {
			continue
		}
		if final[s.currency()] == nil {
			final[s.currency()] = &coverage{never, never, "", map[[2]string]int{}}
		}
		final[s.currency()].add(s)
	}
	dropped := 0
	all = slices.DeleteFunc(all, func(s *statement) bool {
		if c := final[s.currency()]; s.interim && c != nil {
			dropped += s.drop(c.covers)
		}
		// Once there is a final statement, an interim one without rows adds nothing.
		return s.interim && len(s.rows) == 0 && len(final) > 0
	})
	if dropped > 0 {
		f.note("rows of interim reports that the statement of their day replaces: %d", dropped)
	}
	return all
}

// payment identifies a row, or the batch that it is part of, across the files that list it.
type payment struct {
	date, amount, currency, name string // name is the id, or else the texts
	pending                      bool
}

func paymentOf(r *Row) payment {
	amount, id := r.Amount, r.ID
	if r.Batch.Size > 0 {
		amount, id = r.Batch.Total, r.Batch.ID
	}
	name := cmp.Or(id, join("|", r.Payee, r.Memo, r.Reference))
	return payment{r.Date, amount.String(), r.Currency, name, r.Pending}
}

// dropRepeats removes the rows that an earlier file or report has too, and the statements that lose
// all their rows. But if a statement continues the one before it, its rows are further payments,
// even if they are equal to earlier ones. So is a row without an id whose equal is only in the same
// file, or is on an earlier page of a report that is not cumulative.
func (f *File) dropRepeats(all []*statement) (rest []*statement) {
	if f.joined {
		orderWithinDays(all)
	} else if !slices.ContainsFunc(all, func(s *statement) bool { return s.interim }) {
		return all
	}
	// A listing is a payment in one file. Within a file, equal rows are separate payments, unless
	// they have an id and are in different interim reports.
	type listing struct {
		payment
		file   int // see statement.filePlace
		report int // the place of the interim report in all, counted from 1
	}
	// kept counts the rows that are kept for each payment, and listed counts the rows of each
	// listing so far. A row is a repetition while its listing has no more rows than were kept. For
	// example, if one file has a payment twice and the next has it three times, only the third is
	// new. last has the latest kept statement of each currency.
	kept, listed, last := map[payment]int{}, map[listing]int{}, map[string]*statement{}
	total, pages := 0, new(reportPages)
	// again has the lines of equal rows that are kept because they are on a later page of a report.
	var again []string
	for place, s := range all {
		currency, repeated := s.currency(), false
		before := last[currency]
		// further says that the balances show the rows to be new. A statement whose rows add up to
		// zero also continues a copy of itself, so two statements that continue each other must
		// have different numbers.
		further := s.continues(before) && (s.number != before.number || !before.continues(s))
		isNextPage := pages.add(s)
		dropped := s.drop(func(r *Row) bool {
			// The later payments of a batch go or stay with its first one.
			if r.Batch.Place > 0 {
				return repeated
			}
			l := listing{payment: paymentOf(r), file: s.filePlace}
			if s.interim && r.ID != "" {
				l.report = place + 1
			}
			listed[l]++
			equal := !further && listed[l] <= kept[l.payment]
			// On a later page of a report, only an id shows that a row is repeated; see
			// IsCumulative.
			repeated = equal && (!isNextPage || r.ID != "")
			if equal && !repeated {
				again = append(again, s.lineOf(r))
			}
			if !repeated {
				kept[l.payment]++
			}
			return repeated
		})
		total += dropped
		if dropped == 0 || len(s.rows) > 0 {
			rest, last[currency] = append(rest, s), s
		}
	}
	if again != nil {
		f.note("%s", FurtherPayments(again))
	}
	if total > 0 {
		f.note("rows that are listed more than once, and count once: %d", total)
	}
	return rest
}

// orderWithinDays sorts the statements that end on one day so that each continues the one before
// it. The names of their files say nothing about that.
func orderWithinDays(all []*statement) {
	// Start from the order of the statements' numbers. Comparing their lengths first puts 9 before
	// 10.
	slices.SortStableFunc(all, func(s, t *statement) int {
		return cmp.Or(cmp.Compare(s.end(), t.end()), cmp.Compare(len(s.number), len(t.number)),
			cmp.Compare(s.number, t.number))
	})
	const searched = 100 // how many statements to look ahead; the bound keeps the time linear
	var before *statement
	for i := range all {
		n := 1
		for n < searched && i+n < len(all) && all[i+n].end() == all[i].end() {
			n++
		}
		sameDay := all[i : i+n]
		next := slices.IndexFunc(sameDay, func(s *statement) bool { return s.continues(before) })
		// If none continues the last statement, begin with one that continues no other of its day.
		if next < 0 {
			next = max(0, slices.IndexFunc(sameDay, func(s *statement) bool {
				return !slices.ContainsFunc(sameDay, s.continues)
			}))
		}
		// Move the chosen statement to position i, and keep the order of the others.
		before = sameDay[next]
		copy(sameDay[1:], sameDay[:next])
		sameDay[0] = before
	}
}
