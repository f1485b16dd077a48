package handover

import (
	"cmp"
	"errors"
	"maps"
	"slices"
	"strings"
	"unique"

	"juno"
)

// Without a ledger, today's result of a period is computed from its package and the backdated
// entries of the later ones, with the accounts' newest kinds.

var errClosingChanged = errors.New("a closing entry may have been tagged or reversed since; " +
	"--against gives the figure")

// entryPlace is the log index of a journal entry, and its place in that command.
type entryPlace [2]int64

// wholeCommand is the place that stands for all entries of a command.
const wholeCommand = -1

func placeOf(row []juno.Value) entryPlace { return entryPlace{row[0].Integer, row[1].Integer} }

// amendments is what a package says about the results of earlier periods. The builder collects it
// while it reads the files.
type amendments struct {
	// closing has the places of the package's closing entries. For each it also has the place
	// wholeCommand of its command, so that the reversal of a whole group is found.
	closing map[entryPlace]bool

	// The following fields are needed only for a package that continues another.
	kinds     map[string]string // the kinds of the income, expense and equity accounts
	operators map[string]bool
	backdated []backdatedEntry // in the order of the log
	// retagged has an element for each row of restatements.csv since the earlier package that
	// changed the tag closing of an entry before the period: the first and the last closed day that
	// it concerns.
	retagged [][2]string
}

// backdatedEntry is an entry of backdated_entries.csv. reverses is the entry that it reverses, or
// zero.
type backdatedEntry struct {
	at, reverses       entryPlace
	date, actor        string
	postings           []backdatedPosting
	closing, wasPosted bool // whether it has the closing tag, and was posted with it
}

type backdatedPosting struct {
	of  unique.Handle[balance]
	net juno.Amount
}

func newAmendments() amendments {
	return amendments{
		closing: map[entryPlace]bool{}, kinds: map[string]string{}, operators: map[string]bool{},
	}
}

func (a *amendments) noteClosing(at entryPlace) {
	a.closing[at], a.closing[entryPlace{at[0], wholeCommand}] = true, true
}

func (a *amendments) noteKind(account, kind string) {
	if isResult(kind) || kind == "equity" {
		a.kinds[strings.Clone(account)] = strings.Clone(kind)
	}
}

// notePosting takes a row of journalStatement, with its debit less its credit.
func (a *amendments) notePosting(row []juno.Value, net juno.Amount) {
	if n := len(a.backdated); n == 0 || a.backdated[n-1].at != placeOf(row) {
		a.backdated = append(a.backdated, backdatedEntry{
			at: placeOf(row), date: strings.Clone(row[2].Text), actor: strings.Clone(row[9].Text),
		})
	}
	e := &a.backdated[len(a.backdated)-1]
	e.postings = append(e.postings,
		backdatedPosting{unique.Make(balance{row[3].Text, row[4].Text}), net})
}

// entry returns the backdated entry that a row begins with, or nil.
func (a *amendments) entry(row []juno.Value) *backdatedEntry {
	i, found := slices.BinarySearchFunc(a.backdated, placeOf(row),
		func(e backdatedEntry, at entryPlace) int { return slices.Compare(e.at[:], at[:]) })
	if !found {
		return nil
	}
	return &a.backdated[i]
}

// noteLink takes a row of linksStatement, and records which entry a backdated entry reverses. The
// columns 2 and 3 have that entry's log index and its place, which is NULL for a whole group.
func (a *amendments) noteLink(row []juno.Value) {
	e := a.entry(row)
	if e == nil || row[2].Kind == juno.Null {
		return
	}
	e.reverses = placeOf(row[2:])
	if row[3].Kind == juno.Null {
		e.reverses[1] = wholeCommand
	}
}

// fromBackdated returns the changes of a period that the later packages show. It fails with
// errClosingChanged if it cannot tell which entries count as closing entries.
func (c Chain) fromBackdated(p reported) ([]ChangedResult, error) {
	last := c[len(c)-1]
	// Nothing is known unless some package of the chain continues from the period's position or a
	// later one.
	if last.After.Index < p.at {
		return nil, nil
	}
	// sofar collects the closing entries of all packages in order, since a backdated entry may
	// reverse one of them.
	sofar := newAmendments()
	sofar.kinds, sofar.operators = last.amends.kinds, last.amends.operators
	was, now, err := p.ownIncome(sofar.kinds)
	for _, r := range c {
		// later says that the backdated entries of r were recorded after p was read. The entries of
		// other packages are classified too, to complete sofar.
		later := r.After.Index >= p.at
		overlaps := func(days [2]string) bool { return days[0] <= p.to && p.from <= days[1] }
		if later && slices.ContainsFunc(r.amends.retagged, overlaps) {
			return nil, errClosingChanged
		}
		maps.Copy(sofar.closing, r.amends.closing)
		for _, e := range r.amends.backdated {
			switch closing, sure := sofar.classify(&e, r.ClosedThrough); {
			case !later || !overlaps([2]string{e.date, e.date}):
			case !sure:
				return nil, errClosingChanged
			case !closing:
				err = cmp.Or(err, e.postTo(now, sofar.kinds))
			}
		}
	}
	if err != nil {
		return nil, err
	}
	return p.changes(was, now, false)
}

// ownIncome returns the net income in the period's package (was), and the net income of the same
// postings under the given kinds of accounts (now), since a kind may have changed. If no package
// has an income statement of the period, was is nil and now is empty.
func (p reported) ownIncome(kinds map[string]string) (was, now income, err error) {
	if p.by == nil || p.by.Version == 1 {
		return nil, income{}, nil
	}
	was, now = income{}, income{}
	for of, f := range p.by.figures {
		net, errNet := f.turnover()
		if f.isResult() {
			err = cmp.Or(err, errNet, was.post(of.currency, net))
		}
		if isResult(kinds[of.account]) {
			err = cmp.Or(err, errNet, now.post(of.currency, net))
		}
	}
	return was, now, err
}

// classify reports whether an entry is a closing entry, and records it if so. sure is false if the
// answer depends on something that packages do not show:
//
//   - who changed the tag of an entry on a closed day;
//   - whether a client has authority over a result account that it only credits;
//   - which part of the reversal of a group is closing;
//   - the closing entries before the first package.
func (a *amendments) classify(e *backdatedEntry, closedThrough string) (closing, sure bool) {
	closing = e.closing || a.closing[e.reverses]
	if closing {
		a.noteClosing(e.at)
	}
	var result, equity, credited bool
	for _, p := range e.postings {
		kind := a.kinds[p.of.Value().account]
		result, equity = result || isResult(kind), equity || kind == "equity"
		credited = credited || isResult(kind) && p.net.Sign() <= 0
	}
	switch {
	// An entry without a result account changes no result, whatever it is.
	case !result:
		return closing, true
	// The tag may not count if it was changed and the day is closed, or if a client that is no
	// operator has credited a result account.
	case e.closing != e.wasPosted && e.date <= closedThrough,
		e.closing && credited && !a.operators[e.actor]:
		return closing, false
	// The entry's own tag decides, or it is neither tagged nor a reversal.
	case e.closing || e.reverses == entryPlace{}:
		return closing, true
	// It reverses a closing entry, or a whole group that has one.
	case closing:
		return true, e.reverses[1] != wholeCommand
	}
	// It reverses an entry that is not known to be closing. With an equity account, that may be a
	// closing entry from before the first package.
	return false, !equity
}

// postTo adds to sum the entry's postings to result accounts.
func (e *backdatedEntry) postTo(sum income, kinds map[string]string) (err error) {
	for _, p := range e.postings {
		if of := p.of.Value(); isResult(kinds[of.account]) {
			err = cmp.Or(err, sum.post(of.currency, p.net))
		}
	}
	return err
}
