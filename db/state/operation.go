package state

import (
	"cmp"
	"slices"

	"juno"
	"juno/db/effects"
	"juno/db/hopper"
	"juno/internal/command/journal"
)

// OpKind is the kind of a movement of money.
type OpKind uint8

// The kinds of movements.
const (
	OpTransfer OpKind = iota // from one account to another
	OpIssue                  // AdjustAccount upwards: from IssuanceAccount
	OpRedeem                 // AdjustAccount downwards: to IssuanceAccount
)

// String returns "transfer", "issue" or "redeem", as the transfers table shows it.
func (k OpKind) String() string {
	switch k {
	case OpTransfer:
		return "transfer"
	case OpIssue:
		return "issue"
	case OpRedeem:
		return "redeem"
	}
	return "unknown"
}

// Op is one movement of money: Amount, never negative, from Source to Target. It is a debit of
// Source and a credit of Target.
type Op struct {
	Number   int // the position within the command, from 0
	Kind     OpKind
	Source   string
	Target   string
	Currency string
	Amount   juno.Amount
	Label    string // the reference, or else the last argument of #transfer, if any
	Memo     string // the memo of the journal entry, or the text before ##CODE
}

// Operations returns the movements of money that a command made, given its result. A refused
// command made none. Nothing is executed again: the movements of a built-in command follow from its
// text, and the movements of a program are in its result. The strings in them point into the
// command's text or the result.
//
// The command is nil for an entry without one, which may have captured a scheduled payment.
func Operations(c *juno.Command, r *juno.Result) []Op {
	if r.Status != juno.StatusOK {
		return nil
	}
	if c == nil {
		statements, _ := effects.Due(r) // there are none after an error
		return appendJournalOps(nil, new(effects.Movements), statements)
	}
	// A built-in command has no gas in its result, and a program always has some (see run.outcome).
	if c.Language == juno.LanguageJournal || r.Gas != 0 {
		statements, err := effects.AppliedBy(c, r, verbOf)
		if err != nil {
			return nil
		}
		return appendJournalOps(nil, new(effects.Movements), statements)
	}
	st, refusal := Parse(c.Language, c.Text)
	if refusal != nil {
		return nil
	}
	return st.AppendOps(nil)
}

// AppendOps appends the movements that the statement makes if it is not refused.
func (st *Statement) AppendOps(ops []Op) []Op {
	switch st.Verb {
	case VerbTransfer, VerbPrimitive:
		for i := range len(st.Accounts) - 1 {
			ops = append(ops, Op{
				Number: i, Source: st.Accounts[i], Target: st.Accounts[i+1],
				Currency: st.Currency, Amount: st.Amount, Label: st.Label, Memo: st.Memo,
			})
		}
	case VerbAdjust:
		op := Op{
			Kind: OpIssue, Source: IssuanceAccount, Target: st.Accounts[0],
			Currency: st.Currency, Amount: st.Amount.Abs(), Memo: st.Memo,
		}
		if st.Amount.Sign() < 0 {
			op.Kind, op.Source, op.Target = OpRedeem, op.Target, op.Source
		}
		ops = append(ops, op)
	}
	return ops
}

// appendJournalOps appends the payments that the statements of a command made. It uses m as scratch
// memory.
func appendJournalOps(ops []Op, m *effects.Movements, statements []effects.Applied) []Op {
	for _, e := range m.Of(statements) {
		for i := range e.Payments {
			p := &e.Payments[i]
			ops = append(ops, Op{
				Number: p.Op, Kind: OpKind(p.Kind), Source: p.Source, Target: p.Target,
				Currency: p.Currency, Amount: p.Amount, Label: cmp.Or(e.Reference, p.Label),
				Memo: e.Memo,
			})
		}
	}
	return ops
}

// Annotated reports whether the entry, committed at t, has anything that queries need an index to
// find: a date other than its commit day, a tag, or the label of a transfer.
func (fx *Effects) Annotated(t juno.Millis) bool {
	for i := range fx.statements {
		e := &fx.statements[i].Entry
		if len(e.Tags) > 0 || e.Date != 0 && e.Date != journal.DateOf(t) {
			return true
		}
		if slices.ContainsFunc(fx.statements[i].Ops, labelled) {
			return true
		}
	}
	// A built-in command or a program outside a journal command has no statements.
	for i := 0; i < len(fx.Ops) && len(fx.statements) == 0; i++ {
		if fx.Ops[i].Label != "" {
			return true
		}
	}
	return false
}

// labelled reports whether an operation is a payment with a label.
func labelled(o hopper.Op) bool { return o.MovesMoney() && o.Name != "" }
