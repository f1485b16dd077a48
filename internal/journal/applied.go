package journal

import (
	"fmt"

	"juno"
	"juno/db/hopper"
)

// OpStatement precedes the operations of a Reverse or a "Post … run" in the effects of a result.
// Its Version is the place of the statement in the command. The postings of other statements follow
// from the text, and a command that has only such statements has no effects.
const OpStatement hopper.OpKind = "statement"

// Operations that only Applied.Operations gives.
const (
	opSetAccount hopper.OpKind = "set"
	opCloseBooks hopper.OpKind = "close"
	opSetQuota   hopper.OpKind = "quota"
)

// Applied is a statement that the ledger executed. If it is a Post or a Reverse, its Entry has the
// postings, whichever way the text gave them. The date is as written: 0 stands for the commit day.
type Applied struct {
	Statement
	Ops []hopper.Op // of Entry.Program
}

// Executed returns what a command of juno.LanguageJournal did, given its result as it is stored,
// with its effects: nothing if it was refused or replayed.
func Executed(text string, r *juno.Result) ([]Applied, error) {
	if _, replayed := Replayed(r); replayed || r.Status != juno.StatusOK {
		return nil, nil
	}
	c, failed := Parse(text)
	if failed != nil {
		return nil, failed
	}
	all := make([]Applied, len(c.Statements))
	for i := range all {
		all[i].Statement = c.Statements[i]
	}
	if r.Gas == 0 {
		return all, nil
	}
	did, err := hopper.ParseEffects([]byte(r.Program))
	if err != nil {
		return nil, err
	}
	var current *Applied
	for _, o := range did.Ops {
		switch {
		case o.Kind == OpStatement && o.Version < len(all):
			current = &all[o.Version]
		case o.Kind == OpStatement || current == nil:
			return nil, fmt.Errorf("%w: operation %s of no statement", juno.ErrMalformed, o)
		default:
			if current.Entry.Program != "" {
				current.Ops = append(current.Ops, o)
			}
			current.Entry.Postings = AppendPostings(current.Entry.Postings, &o)
		}
	}
	return all, nil
}

// AppendPostings appends the postings of one operation of a program. Those of all its operations
// balance. Issuing debits hopper.Issuance, and redeeming credits it.
func AppendPostings(all []Posting, o *hopper.Op) []Posting {
	if !o.MovesMoney() {
		return all
	}
	p := Posting{Account: o.Account, Currency: o.Currency}
	p.Amount, _ = o.Amount.Amount() // it moved, so a balance could hold it
	switch o.Kind {
	case hopper.OpTransfer:
		debit := p
		debit.Debit, p.Account = true, o.Target
		all = append(all, debit)
	case hopper.OpDebit:
		p.Debit = true
	case hopper.OpMint, hopper.OpBurn:
		p.Account, p.Debit = hopper.Issuance, o.Kind == hopper.OpMint
	}
	return append(all, p)
}

// Operations returns what the statement did, as the operations of a program.
func (a *Applied) Operations() []hopper.Op {
	switch {
	case a.Verb == Open:
		return []hopper.Op{{Kind: hopper.OpAccount, Account: a.Account.Name}}
	case a.Verb == SetAccount:
		return []hopper.Op{{Kind: opSetAccount, Account: a.Account.Name}}
	case a.Verb == CloseBooks:
		return []hopper.Op{{Kind: opCloseBooks, Name: a.Through.String()}}
	case a.Verb == SetQuota:
		return []hopper.Op{{Kind: opSetQuota, Name: a.Client}}
	case a.Entry.Program != "":
		return a.Ops
	}
	ops := make([]hopper.Op, len(a.Entry.Postings))
	for i := range ops {
		ops[i] = a.Entry.Postings[i].op()
	}
	return ops
}

func (p *Posting) op() hopper.Op {
	o := hopper.Op{
		Kind: hopper.OpCredit, Account: p.Account, Currency: p.Currency,
		Amount: hopper.RatOfAmount(p.Amount),
	}
	if p.Debit {
		o.Kind = hopper.OpDebit
	}
	return o
}
