package books

import (
	"cmp"
	"slices"
	"strings"

	"juno"
	"juno/internal/command/journal"
	"juno/internal/query"
)

// Only the log has the tags that an entry was posted with, so an entry that is not held may be a
// closing entry that the report cannot recognize. The tag index can tell at most that no such entry
// has the tag (see LostTag). Otherwise the result of a period is uncertain if the period has income
// or expenses from such an entry, or from its reversal.

// checkLostClosing calls Host.Lack if the result of a period may depend on the tags of entries that
// are not held.
func (l *reportLedger) checkLostClosing(p Period) error {
	if l.First <= 1 {
		return nil
	}
	if l.lostClosing == nil {
		lost, err := l.Source.LostTag(journal.ClosingTag)
		if err != nil {
			return err
		}
		l.lostClosing = &lost
	}
	if !l.lostClosing.MayHave {
		return nil
	}
	found, err := l.hasLostResults(p)
	if !found && err == nil && l.lostClosing.MayBeReversed {
		found, err = l.reversesLostResults(p)
	}
	if !found || err != nil {
		return err
	}
	l.lostClosing.MayHave = false // report the lack only once for all periods
	return l.Host.Lack()
}

// hasLostResults reports whether entries that are not held may have income or expenses in a period.
func (l *reportLedger) hasLostResults(p Period) (found bool, _ error) {
	sums, err := l.Source.LostAfter(BalanceScan{Date: DayBefore(p.From)})
	if query.IsMissing(err, query.MissingForReport) {
		return true, nil // the sums are unknown, so the period may have such postings
	}
	err = ForEach(sums, err, func(s *Sums) error {
		if found || !p.Covers(s.Date) {
			return nil
		}
		kind, err := l.kindOf(strings.Clone(s.Account))
		found = IsResult(kind)
		return err
	})
	return found, err
}

// reversesLostResults reports whether a period has income or expenses from the reversal of an entry
// that is not held.
func (l *reportLedger) reversesLostResults(p Period) (found bool, _ error) {
	if l.At < l.First {
		return false, nil
	}
	entries, err := l.Source.Journal(Range{From: l.First, To: l.At + 1}, EntryScan{
		DateFrom: DateText(p.From), DateTo: DateText(p.To), NoReversedBy: true, NoTags: true,
	})
	err = ForEach(entries, err, func(e *Entry) error {
		if found || e.Reverses == 0 {
			return nil
		}
		if lost, err := l.leadsToLost(e.Reverses); !lost || err != nil {
			return err
		}
		all, err := l.movementsAt(e.Position())
		found = slices.ContainsFunc(all,
			func(m Movement) bool { return IsResult(m.Kind) && p.Covers(m.Date) })
		return err
	})
	return found, err
}

// leadsToLost reports whether a log entry is not held, or a chain of reversals leads from it to one
// that is not.
func (l *reportLedger) leadsToLost(index juno.Index) (bool, error) {
	// The index 0, which means that an entry reverses nothing, is marked so that it is not
	// followed.
	seen := map[juno.Index]bool{0: true, index: true}
	for rest := []juno.Index{index}; len(rest) > 0; rest = rest[1:] {
		if rest[0] < l.First {
			return true, nil
		}
		entries, err := l.Source.Journal(Range{From: rest[0], To: rest[0] + 1},
			EntryScan{NoReversedBy: true, NoTags: true})
		err = ForEach(entries, err, func(e *Entry) error {
			if !seen[e.Reverses] {
				seen[e.Reverses], rest = true, append(rest, e.Reverses)
			}
			return nil
		})
		if err = cmp.Or(err, l.Host.Err()); err != nil {
			return false, err
		}
	}
	return false, nil
}
