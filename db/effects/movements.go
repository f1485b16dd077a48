package effects

import (
	"cmp"
	"maps"
	"slices"
	"strings"

	"juno"
	"juno/db/hopper"
	"juno/internal/command/journal"
	"juno/internal/command/syntax"
)

// Movements computes the journal entries of commands, and reuses its memory for each.
type Movements struct {
	// Transit leaves the payments of several accounts to several others as release 0.3.0 showed
	// them: one for each posting, to or from journal.Transit.
	Transit bool

	parser   parser
	entries  []Entry
	lines    []Line
	payments []Payment

	postings  []journal.Posting // that are being paired
	places    []int             // their indexes in lines, unless they come from Applied.Ops
	transfers []journal.Transfer
	// made has one element for each line. Source is empty unless a payment has that line's number.
	made []Payment // the payment of each line; Source is empty if it has none
}

// AppliedBy is like Executed, but also accepts a program, whose result records its operations.
func AppliedBy(c *juno.Command, r *juno.Result, read VerbReader) ([]Applied, error) {
	return new(parser).appliedBy(c, r, read)
}

func (p *parser) appliedBy(c *juno.Command, r *juno.Result, read VerbReader) ([]Applied, error) {
	if c.Language == juno.LanguageJournal || r.Status != juno.StatusOK {
		return p.executed(c.Text, r, read)
	}
	did, err := hopper.ParseEffects([]byte(r.Program))
	if err != nil {
		return nil, err
	}
	return OfProgram(did.Ops, memoOf(c.Language, c.Text)), nil
}

// memoOf returns the memo of a program.
func memoOf(language juno.Language, text string) string {
	memo, _, found := strings.Cut(text, juno.CodeMark)
	if found && language == juno.LanguageHoplite {
		return memo
	}
	return ""
}

// OfProgram returns a program that is no journal command as the one statement of its command.
func OfProgram(ops []hopper.Op, memo string) []Applied {
	do := journal.Statement{Verb: journal.Do, Entry: journal.Entry{Memo: memo}}
	return []Applied{{Statement: do, Ops: ops}}
}

// AppliedBy is like the function AppliedBy, but its statements are valid only until m is used
// again.
func (m *Movements) AppliedBy(c *juno.Command, r *juno.Result, read VerbReader) ([]Applied, error) {
	return m.parser.appliedBy(c, r, read)
}

// OfCommand is Of for the statements that AppliedBy returns.
func (m *Movements) OfCommand(c *juno.Command, r *juno.Result, read VerbReader) ([]Entry, error) {
	statements, err := m.parser.appliedBy(c, r, read)
	return m.Of(statements), err
}

// Of returns the journal entries among the statements of a command. They are valid until the next
// call.
func (m *Movements) Of(statements []Applied) []Entry {
	m.entries, m.lines, m.payments, m.made = m.entries[:0], m.lines[:0], m.payments[:0], m.made[:0]
	// op is the number of the next operation. A statement that cannot move money has one operation.
	op := 0
	for i := range statements {
		a, lines, payments := &statements[i], len(m.lines), len(m.payments)
		switch {
		case !a.Pays():
			op++
			continue
		case a.Ops != nil:
			m.addProgram(op, a.Ops)
			op += len(a.Ops)
		default:
			m.places = m.places[:0]
			for _, p := range a.Entry.Postings {
				m.places = append(m.places, m.add(p, op))
				op++
			}
			m.pair(m.places)
		}
		for _, p := range m.made[lines:] {
			if p.Source == "" {
				continue
			}
			p.Kind = kindOf(p.Source, p.Target)
			if a.Entry.ID != "" {
				p.ID = syntax.PaymentID(a.Entry.ID, len(m.payments)-payments)
			}
			m.payments = append(m.payments, p)
		}
		// A Do that moved no money is no journal entry.
		if a.Verb != journal.Do || len(m.lines) > lines {
			m.entries = append(m.entries, Entry{
				Place: i, Date: a.Entry.Date, Reference: a.Entry.Reference, Memo: a.Entry.Memo,
				Tags: a.Entry.Tags, Captures: a.captures(), Mark: a.mark(),
				Reverses: cmp.Or(a.Entry.Reverses, journal.VisibleName(a.Refunded.Reference)),
				Payments: m.payments[payments:], Lines: m.lines[lines:],
			})
		}
	}
	return m.entries
}

// mark returns the marks of the statement's entry.
func (a *Applied) mark() (m Mark) {
	if a.Entry.Force {
		m |= Forced
	}
	otherName := a.Refunded.Client != "" && a.Refunded.Reference != a.Entry.Reverses
	if otherName || a.Entry.ReversesOf != "" || a.Found != "" {
		m |= ReversesOther
	}
	return m
}

// captures returns the reference of the pending entry that the statement captures, or "".
func (a *Applied) captures() string {
	if a.Verb != journal.Capture {
		return ""
	}
	return a.Target.Reference
}

// add appends a line and returns its place.
func (m *Movements) add(p journal.Posting, op int) int {
	m.lines = append(m.lines, Line{p, op, NoPayment})
	m.made = append(m.made, Payment{})
	return len(m.lines) - 1
}

// held is the money of one currency that a program has debited and not credited yet. places has the
// lines that are not paired yet, and debit and credit say whether a line of that kind is among
// them.
type held struct {
	sum           juno.Amount
	places        []int
	debit, credit bool
}

// addProgram adds the operations of a program, which are numbered from first on. A transfer is a
// payment as it stands. The other postings are paired whenever the program has paid out all that it
// took in a currency.
func (m *Movements) addProgram(first int, ops []hopper.Op) {
	var open map[string]*held
	for i := range ops {
		o := &ops[i]
		var two [2]journal.Posting
		postings := AppendPostings(two[:0], o)
		if len(postings) == 0 {
			continue
		}
		p := postings[0]
		at := m.add(p, first+i)
		if o.Target != "" {
			m.add(postings[1], first+i)
			m.lines[at].Payment, m.lines[at+1].Payment = first+i, first+i
			m.made[at] = Payment{
				Op: first + i, Source: o.Account, Target: o.Target, Amount: p.Amount,
				Currency: p.Currency, Label: o.Name,
			}
			continue
		}
		if open == nil {
			open = make(map[string]*held)
		}
		h := open[p.Currency]
		if h == nil {
			h = &held{}
			open[p.Currency] = h
		}
		h.places = append(h.places, at)
		h.debit, h.credit = h.debit || p.Debit, h.credit || !p.Debit
		sum, err := h.sum.Add(p.Change())
		if h.sum = sum; err != nil {
			h.sum = juno.NewAmount(1) // too large to follow: the rest is paired at the end
			h.debit, h.credit = false, false
		}
		if h.debit && h.credit && h.sum.Sign() == 0 && m.balanced(h.places) {
			m.pair(h.places)
			delete(open, p.Currency)
		}
	}
	for _, currency := range slices.Sorted(maps.Keys(open)) {
		m.pair(open[currency].places)
	}
}

// balanced reports whether the lines at some places sum to zero.
func (m *Movements) balanced(places []int) bool {
	currency, _, err := journal.Imbalance(m.gather(places))
	return currency == "" && err == nil
}

func (m *Movements) gather(places []int) []journal.Posting {
	m.postings = m.postings[:0]
	for _, at := range places {
		m.postings = append(m.postings, m.lines[at].Posting)
	}
	return m.postings
}

// pair makes the payments of the balanced lines at some places, and numbers them. If a currency has
// only one payment, that gets the number of its first posting, and all its postings belong to it,
// except postings of zero beside others. Any other payment has the number of the posting whose
// amount it has. Unless m.Transit is set, match then replaces the payments to and from
// journal.Transit.
func (m *Movements) pair(places []int) {
	m.transfers = journal.AppendTransfers(m.transfers[:0], m.gather(places))
	for i, t := range m.transfers {
		at := places[t.Posting]
		// The only payment of a currency gets the number of its first posting. Comparing the signs
		// keeps postings of zero out of a payment that moves money.
		if m.alone(i) {
			first := -1
			for _, place := range places {
				l := &m.lines[place]
				if l.Currency != t.Currency || l.Amount.Sign() != t.Amount.Sign() {
					continue
				}
				if first < 0 {
					first = place
				}
				l.Payment = m.lines[first].Op
			}
			at = first
		}
		l := &m.lines[at]
		l.Payment = l.Op
		m.made[at] = Payment{
			Op: l.Op, Source: t.Source, Target: t.Target, Amount: t.Amount, Currency: t.Currency,
		}
	}
	if !m.Transit {
		m.match(places)
	}
}

// alone reports whether no other transfer has the currency of the i-th.
func (m *Movements) alone(i int) bool {
	for j := range m.transfers {
		if j != i && m.transfers[j].Currency == m.transfers[i].Currency {
			return false
		}
	}
	return true
}
