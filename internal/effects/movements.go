package effects

import (
	"maps"
	"slices"
	"strings"

	"juno"
	"juno/db/hopper"
	"juno/internal/journal"
)

// Movements are the postings and the payments of one command. Both are numbered by the operations
// of the command (Applied.Operations), and ascend by that number.
type Movements struct {
	Lines    []Line
	Payments []Payment

	postings  []journal.Posting // that are being paired
	places    []int             // of each of them in Lines
	transfers []journal.Transfer
	made      []Payment // by place in Lines; Source is empty where a line stands for none
}

// Line is a posting with its place in the command.
type Line struct {
	journal.Posting
	Statement int
	Op        int
	// Payment is the Op of the payment that the posting belongs to, or NoPayment.
	Payment int
}

// NoPayment is the Payment of a posting that is split over several payments, or is part of none.
const NoPayment = -1

// Payment is money that one account paid to another.
type Payment struct {
	Statement      int
	Op             int
	Source, Target string
	Amount         juno.Amount
	Currency       string
	Label          string // of a transfer of the prototype

	maskedKind uint8 // the kind, once an account is hidden
}

// Kind returns the number of the payment's state.OpKind: 0 for a transfer, 1 if it issues money, 2
// if it redeems money.
func (p *Payment) Kind() uint8 {
	switch {
	case p.maskedKind != 0:
		return p.maskedKind
	case p.Source == p.Target: // what a program mints and burns again changes no supply
	case p.Source == hopper.Issuance:
		return 1
	case p.Target == hopper.Issuance:
		return 2
	}
	return 0
}

// Mask replaces the accounts by what show makes of them. The kind stays.
func (p *Payment) Mask(show func(account string) string) {
	p.maskedKind = p.Kind()
	p.Source, p.Target = show(p.Source), show(p.Target)
}

// AsPayment returns a posting as one payment without a counterparty. It is an issue or a redemption
// if all payments are that its entry makes on that side of the account.
func (l *Line) AsPayment(all []Payment) Payment {
	one := Payment{
		Statement: l.Statement, Op: l.Op, Target: l.Account, Amount: l.Amount, Currency: l.Currency,
	}
	if l.Debit {
		one.Source, one.Target = one.Target, ""
	}
	for i := range all {
		p := &all[i]
		if p.Statement != l.Statement || p.Currency != l.Currency ||
			l.Debit && p.Source != l.Account || !l.Debit && p.Target != l.Account {
			continue
		}
		if one.maskedKind = p.Kind(); one.maskedKind == 0 {
			break
		}
	}
	return one
}

// AppliedBy is Executed for a journal command or a program, which has gas in its result.
func AppliedBy(c *juno.Command, r *juno.Result, read VerbReader) ([]Applied, error) {
	if c.Language == juno.LanguageJournal || r.Status != juno.StatusOK {
		return Executed(c.Text, r, read)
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
	post := journal.Statement{Verb: journal.Post, Entry: journal.Entry{Memo: memo}}
	return []Applied{{Statement: post, Ops: ops}}
}

// Set computes the movements of the statements of a command, reusing the memory of m.
func (m *Movements) Set(statements []Applied) {
	m.Lines, m.Payments, m.made = m.Lines[:0], m.Payments[:0], m.made[:0]
	op := 0
	for i := range statements {
		switch a := &statements[i]; {
		case a.Verb != journal.Post && a.Verb != journal.Reverse && a.Verb != journal.Do:
			op++
		case a.Ops != nil:
			m.addProgram(i, op, a.Ops)
			op += len(a.Ops)
		default:
			m.places = m.places[:0]
			for _, p := range a.Entry.Postings {
				m.places = append(m.places, m.add(p, i, op))
				op++
			}
			m.pair(m.places)
		}
	}
	for i := range m.made {
		if m.made[i].Source != "" {
			m.Payments = append(m.Payments, m.made[i])
		}
	}
}

// add appends a line and returns its place.
func (m *Movements) add(p journal.Posting, statement, op int) int {
	m.Lines = append(m.Lines, Line{p, statement, op, NoPayment})
	m.made = append(m.made, Payment{})
	return len(m.Lines) - 1
}

// held is the money of one currency that a program has taken and not paid out yet.
type held struct {
	sum           juno.Amount
	places        []int
	debit, credit bool
}

// addProgram adds the operations of a program. A transfer is a payment as it stands. The other
// postings are paired whenever the program has paid out all that it took in a currency.
func (m *Movements) addProgram(statement, first int, ops []hopper.Op) {
	var open map[string]*held
	for i := range ops {
		o := &ops[i]
		var two [2]journal.Posting
		postings := AppendPostings(two[:0], o)
		if len(postings) == 0 {
			continue
		}
		p := postings[0]
		at := m.add(p, statement, first+i)
		if o.Target != "" {
			m.add(postings[1], statement, first+i)
			m.Lines[at].Payment, m.Lines[at+1].Payment = first+i, first+i
			m.made[at] = Payment{
				statement, first + i, o.Account, o.Target, p.Amount, p.Currency, o.Name, 0,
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
		m.postings = append(m.postings, m.Lines[at].Posting)
	}
	return m.postings
}

// pair makes the payments of the balanced lines at some places. The only payment in a currency has
// the number of its first posting, and all those postings belong to it. Any other payment has the
// number of the posting that it stands for.
func (m *Movements) pair(places []int) {
	m.transfers = journal.AppendTransfers(m.transfers[:0], m.gather(places))
	for i, t := range m.transfers {
		at := places[t.Posting]
		if m.alone(i) {
			first := -1
			for _, place := range places {
				l := &m.Lines[place]
				if l.Currency != t.Currency || l.Amount.Sign() != t.Amount.Sign() {
					continue
				}
				if first < 0 {
					first = place
				}
				l.Payment = m.Lines[first].Op
			}
			at = first
		}
		l := &m.Lines[at]
		l.Payment = l.Op
		m.made[at] = Payment{l.Statement, l.Op, t.Source, t.Target, t.Amount, t.Currency, "", 0}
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
