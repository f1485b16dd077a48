package bookfile

import (
	"hash/maphash"
	"slices"
	"strings"
)

// A bank can change a row between two downloads, as when a tip is added to a payment. If both
// downloads are in one import, the old and the new version would both be posted.

// datedText is the day and the description of an entry, with its account and currency.
type datedText struct {
	date Date
	of   *span
	text uint64
}

func (u *union) datedTextOf(s *span, e *Entry) datedText {
	return datedText{e.Date, s, maphash.String(u.seed, strings.ToLower(e.Description()))}
}

// undatedRow is what stays of a row whose date the bank changes.
type undatedRow struct {
	of     *span
	amount string
	text   uint64
}

func (l *listed) undated() undatedRow { return undatedRow{l.of, l.amount, l.text.text} }

// redatedDaysMax is how far a row is taken to move from before a download into it. It is the
// default of --match-days.
const redatedDaysMax = 5

// findWithdrawn records an ambiguity if the part p covers the day of an earlier part's row, lacks
// that row, and may have it in another form. added lists the new entries of p, and overlaps says
// that p has some row of an earlier part.
func (u *union) findWithdrawn(p *part, added []*listed, overlaps bool) {
	if p.Shape != Statement {
		return
	}
	texts, amounts := map[datedText]bool{}, map[string]bool{}
	// first has the first new row with each amount and text.
	first := map[undatedRow]*listed{}
	for _, l := range slices.Backward(added) {
		amounts[l.amount], first[l.undated()] = true, l
		if l.derived {
			texts[l.text] = true
		}
	}
	for _, l := range u.all[:len(u.all)-len(added)] {
		if l.last == p || l.date > p.to || !p.spans[l.of] || l.of.confirmedBy == p {
			continue
		}
		// The bank may have given the row another date. That shows if the downloads overlap, and
		// one of them covers both dates. With another date column, a near date is enough.
		other := first[l.undated()]
		near := other != nil && other.date.DaysAfter(l.date) <= redatedDaysMax
		if other != nil && other.date != l.date &&
			(near && dateName(p.roles) != dateName(l.part.roles) ||
				overlaps && (l.date >= p.from || other.date < l.last.to && near)) {
			u.recordAmbiguity(l.part.Errorf(l.cell, "%s lacks this row, and has its amount and "+
				"text on %s: remove the row if the bank has changed its date, or else %s", p.name,
				other.date, hintApart))
			return
		}
		if l.date < p.from {
			continue
		}
		// A download can begin or end within a day, and a card's statement can begin with a
		// purchase from the days of the previous one. So a missing row alone proves nothing.
		inside := p.from < l.date && l.date < p.to
		if texts[l.text] || inside && len(added) > 0 && (overlaps || amounts[l.amount]) {
			u.recordAmbiguity(l.part.Errorf(l.cell, "%s covers the day of this row and lacks it, "+
				"so the bank may have changed it: remove the row if it has, or else %s", p.name,
				hintApart))
			return
		}
	}
}

// findFailed records an ambiguity if one part posts a row that another marks as failed.
func (u *union) findFailed() {
	for _, s := range u.SkippedIDs {
		if l := u.byReference[s.Reference]; l != nil && s.Failed {
			u.recordAmbiguity(l.part.Errorf(l.cell, "another file says that this row has failed: "+
				"remove it from the older file"))
		}
	}
}
