package bookfile

import (
	"cmp"
	"fmt"
	"hash/maphash"
	"slices"
	"strings"

	"juno"
)

// StatementGapDaysMax is how many days may lie between two statements, before one is taken to be
// missing there. It applies only where no balance decides that.
const StatementGapDaysMax = 21

// union joins the parts of a file, which are downloads that may overlap. It finds the entries that
// several parts share, so that each is posted once, and checks that the parts' balances agree. The
// parts are added in order.
type union struct {
	*File
	byReference map[string]*listed // the entries so far
	all         []*listed          // the same in their order
	seed        maphash.Seed
	byMoney     map[datedAmount][]*listed
	byID        map[idKey]*listed
	spans       map[[2]string]*span // by account and currency
	repeats     int                 // the number of entries that an earlier part had too
}

// datedAmount is the date of an entry, with the account, the currency and the amount of its first
// posting.
type datedAmount struct {
	date   Date
	of     *span
	amount string
}

// idKey is a datedAmount with an id in the form of FoldID.
type idKey struct {
	datedAmount
	id string
}

// listed is an entry that some part lists.
type listed struct {
	datedAmount
	text       datedText
	id         string // in the form of FoldID
	cell       Cell   // the entry's date cell, relative to part
	part, last *part  // the first and the last part that have the entry
	// derived says that the entry's reference is derived from its content, and not from an id.
	derived bool
}

// span is what the parts so far say of one account in one currency. Its chain has the sum of the
// entries (moved) and, if a part has a balance, the balance before the first entry (opening).
type span struct {
	chain
	to     Date  // the day of the latest entry
	source *part // the part whose balance set or last confirmed the opening balance
	// confirmedBy is the last part whose balance has agreed with an earlier balance.
	confirmedBy *part
}

// flow sums up the entries of one part in one span.
type flow struct {
	moved juno.Amount
	to    Date // the day of the latest entry
	added bool // some entry is new to the union
}

func newUnion(f *File) *union {
	return &union{
		File: f, byReference: map[string]*listed{}, byMoney: map[datedAmount][]*listed{},
		byID: map[idKey]*listed{}, spans: map[[2]string]*span{}, seed: maphash.MakeSeed(),
	}
}

// spanOf returns the span of the account and currency of e's first posting, and creates it if
// needed.
func (u *union) spanOf(p *part, e *Entry) *span {
	own := &e.Postings[0]
	s := u.spans[[2]string{own.Account, own.Currency}]
	if s == nil {
		s = &span{chain: chain{
			account: strings.Clone(own.Account), currency: strings.Clone(own.Currency),
			first: p.base + e.DateCell.row, firstDay: e.Date,
		}}
		u.spans[[2]string{s.account, s.currency}] = s
	}
	return s
}

// add adds the entries and the balances of the next part, and marks the entries that an earlier
// part has as repeated.
func (u *union) add(p *part) error {
	var added []*listed
	flows, repeats := map[*span]flow{}, u.repeats
	err := p.Each(func(e *Entry) error {
		s, amount := u.spanOf(p, e), e.Postings[0].Amount
		key, earlier := datedAmount{e.Date, s, amount.String()}, u.byReference[e.Reference]
		isNew := false
		switch {
		// The entry is new. The date of the latest balance (through) is reset, because that balance
		// does not cover the entry; joinBalances may set it again if p has a balance.
		case earlier == nil:
			id := strings.Clone(FoldID(e.ID))
			l := &listed{key, u.datedTextOf(s, e), id, e.DateCell, p, p, e.Derived}
			u.byReference[strings.Clone(e.Reference)], added = l, append(added, l)
			s.moved, s.through, isNew = plus(s.moved, amount), 0, true
		case !e.Derived && earlier.datedAmount != key:
			return p.Errorf(e.ReferenceCell, "%s has this id for another date or amount%s",
				earlier.part.name, cmp.Or(p.IDHint(), "; "+hintApart))
		default:
			earlier.last = p
			u.repeats++
		}
		x := flows[s]
		flows[s] = flow{plus(x.moved, amount), max(x.to, e.Date), x.added || isNew}
		p.repeated = append(p.repeated, !isNew)
		return nil
	})
	if err == nil {
		err = u.refuseTwins(p, added)
	}
	if err == nil {
		err = u.joinBalances(p, flows)
	}
	u.all = append(u.all, added...)
	u.findWithdrawn(p, added, u.repeats > repeats)
	return err
}

// refuseTwins refuses a new entry of p that has a twin: an earlier entry with the same day and
// amount, which p lacks. The two may be one payment, whose text or id the bank has changed between
// two downloads. added lists the new entries of p.
func (u *union) refuseTwins(p *part, added []*listed) error {
	type kind struct {
		datedAmount
		derived bool
	}
	checked := map[kind]bool{}
	for _, l := range added {
		if twin := u.byID[idKey{l.datedAmount, l.id}]; twin != nil && twin.last != p {
			u.recordAmbiguity(p.Errorf(l.cell, "%s has this row with its id in another case, or "+
				"with other leading zeros: %s", twin.part.name, hintApart))
		}
		if checked[kind{l.datedAmount, l.derived}] {
			continue
		}
		checked[kind{l.datedAmount, l.derived}] = true
		for _, twin := range u.byMoney[l.datedAmount] {
			// If both entries have ids, they are two payments, except within a statement, which
			// should list all payments of its days. Its first day is exempt, because a download can
			// begin between two equal payments.
			distinct := !l.derived && !twin.derived && (p.Shape != Statement || l.date == p.from)
			if twin.last != p && !distinct {
				return p.Errorf(l.cell, "%s has a row of this day and amount with another text or "+
					"id, which may be the same payment: %s", twin.part.name, hintApart)
			}
		}
	}
	for _, l := range added {
		u.byMoney[l.datedAmount] = append(u.byMoney[l.datedAmount], l)
		if !l.derived {
			u.byID[idKey{l.datedAmount, l.id}] = l
		}
	}
	return nil
}

// joinBalances checks that the balances of p imply the same opening balance for the whole as the
// earlier parts do.
func (u *union) joinBalances(p *part, flows map[*span]flow) error {
	for _, o := range p.Openings() {
		s := u.spans[[2]string{o.Account, o.Currency}]
		// Ignore the balance of a part that adds nothing, or that ends before the earlier parts do.
		if s == nil || !flows[s].added || flows[s].to < s.to {
			continue
		}
		// implied is the opening balance of the whole: p's closing balance less all entries so far.
		implied := minus(plus(o.Amount, flows[s].moved), s.moved)
		// A late balance (Opening.Late) may include rows after the end of its part. So it may
		// differ, unless a statement may be missing between the parts.
		from, to := min(cmp.Or(p.period.from, p.from), p.from), s.to
		if s.source != nil {
			to = max(to, s.source.period.through)
		}
		adjoins := from.DaysAfter(to) <= StatementGapDaysMax
		switch {
		// The first balance sets the opening balance, and the next one replaces it if it is late.
		case !s.known || s.late && (adjoins || implied.Equal(s.opening)):
			s.opening, s.known, s.derived, s.late = implied, true, o.Derived, o.Late
			s.through, s.source, s.unproven, s.last = o.Through, p, o.Unproven, o.Last
			if s.to == 0 {
				s.opensOn = o.opensOn
			}
			if s.to == 0 && o.stated != noRow {
				s.stated = new(p.base + o.stated)
			}
		case implied.Equal(s.opening):
			s.through, s.source, s.derived = o.Through, p, s.derived && o.Derived
			s.confirmedBy, s.last = p, o.Last
		case !o.Late || !adjoins:
			return fmt.Errorf("the balance of %s differs by %s from that of %s and the rows "+
				"since: add the file that is missing between them, or %s", p.name,
				Money(minus(implied, s.opening).Abs(), s.currency), s.source.name, hintApart)
		}
	}
	for s, x := range flows {
		s.to, p.spans[s] = max(s.to, x.to), true
	}
	return nil
}

// finish stores the joined balances in the File, and adds the notes about the whole.
func (u *union) finish() {
	for _, s := range u.spans {
		if s.known {
			u.chains = append(u.chains, s.chain)
		}
	}
	slices.SortFunc(u.chains, func(a, b chain) int { return cmp.Compare(a.first, b.first) })
	u.findFailed()
	// A row that is pending in one download is booked in the next.
	u.SkippedIDs = slices.DeleteFunc(u.SkippedIDs, func(s SkippedID) bool {
		return u.byReference[s.Reference] != nil
	})
	if u.repeats > 0 {
		u.note("rows that are listed more than once, and count once: %d", u.repeats)
	}
}
