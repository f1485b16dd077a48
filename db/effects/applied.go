package effects

import (
	"cmp"
	"fmt"
	"slices"

	"juno"
	"juno/db/hopper"
	"juno/internal/command/journal"
	"juno/internal/command/syntax"
)

// OpStatement is the kind of a heading in the effects of a result: the operations after it belong
// to one statement. A Reverse, a Capture and a program get a heading, and so does a statement with
// computed amounts or with facts in Resolved. What other statements did follows from their text, so
// a command that has only those has no effects.
//
// The heading reuses the fields of hopper.Op. Its Version is the place of the statement in the
// command. Its Name and Value are the reference and the client of Applied.Refunded, if that is set.
// For a Capture, its Name is Resolved.Stored. Its Amount is Resolved.Swept, if that is set.
const OpStatement hopper.OpKind = "statement"

// These operations can follow an OpStatement since juno.RulesParties. They record Resolved.Found
// and Resolved.Existed.
const (
	opFound  hopper.OpKind = "found"
	opExists hopper.OpKind = "exists"
)

// opDated can follow an OpStatement since juno.RulesShares. Its Version is Resolved.Dated.
const opDated hopper.OpKind = "dated"

// These operations are never stored. Only Applied.Operations returns them.
const (
	opSetAccount hopper.OpKind = "set"
	opCloseBooks hopper.OpKind = "close"
	opSetQuota   hopper.OpKind = "quota"
	opSetScope   hopper.OpKind = "scope"
	opPending    hopper.OpKind = "pending"
	opAdjust     hopper.OpKind = "adjust"
	opVoid       hopper.OpKind = "void"
	opPrice      hopper.OpKind = "price"
	opAssert     hopper.OpKind = "assert"
)

// Applied is a statement that the ledger executed. If it is a Post, a Reverse, a Capture or an
// Adjust with prorata, its Entry has the postings with their amounts, whichever way the text gave
// them. The date is as written, or else Resolved.Dated: 0 stands for the commit day. The Entry of a
// Do has only its memo.
type Applied struct {
	journal.Statement
	Ops []hopper.Op // the operations of Entry.Program, or of a Do
	// Refunded is the stored name of the entry that a Reverse has reversed. Results have it since
	// juno.RulesHold.
	Refunded journal.Name
	Resolved
}

// Resolved has the facts about a statement that only its execution reveals. Results have them since
// juno.RulesParties. For example, Void "order-1" index 128 does not say whose entry it voids, and
// Found is then that client.
type Resolved struct {
	Found   string // Reverse, Void: the client of the reference, if the ledger searched for it
	Stored  string // Capture without a reference: its journal.CaptureName
	Existed bool   // Open: it has changed nothing

	// Dated is the date that a Reverse without one has taken from a postdated entry.
	Dated journal.Date
	// Swept is the amount of the debit "all" in a sweep under juno.RulesShares, which is never
	// zero. The postings follow from it and the text. Later rules record the postings instead.
	Swept juno.Amount
}

// StoredName returns the name under which the state keeps the statement, or "" if it has none.
func (a *Applied) StoredName() string { return cmp.Or(a.Stored, a.Entry.StoredName()) }

// TargetName returns the name of the Target in a statement that a client has sent.
func (a *Applied) TargetName(sender string) journal.Name {
	return a.Target.Name(cmp.Or(a.Found, sender))
}

// Reversed returns the stored name of the entry that a statement of a sender reverses. Its
// reference is empty if the statement is no Reverse.
func (a *Applied) Reversed(sender string) journal.Name {
	if a.Refunded.Client != "" {
		return a.Refunded
	}
	return journal.Name{Reference: a.Entry.Reverses, Client: sender}
}

// AppendHeading appends the OpStatement of the statement at a place, and what it has resolved.
func (a *Applied) AppendHeading(ops []hopper.Op, place int) []hopper.Op {
	o := hopper.Op{Kind: OpStatement, Version: place, Name: a.Stored}
	if a.Refunded.Client != "" {
		o.Name, o.Value = a.Refunded.Reference, hopper.Text(a.Refunded.Client)
	}
	if a.Swept.Sign() != 0 {
		o.Amount = hopper.RatOfAmount(a.Swept)
	}
	ops = append(ops, o)
	if a.Dated != 0 {
		ops = append(ops, hopper.Op{Kind: opDated, Version: int(a.Dated)})
	}
	switch {
	case a.Found != "":
		return append(ops, hopper.Op{Kind: opFound, Name: a.Found})
	case a.Existed:
		return append(ops, hopper.Op{Kind: opExists})
	}
	return ops
}

// Visible returns a copy of a result's operations without the ones that a limited sender may not
// know: the debits and credits of accounts that its scope does not cover, and the operations that
// can name another client or its reference.
func Visible(ops []hopper.Op, covers func(account string) bool) []hopper.Op {
	return slices.DeleteFunc(slices.Clone(ops), func(o hopper.Op) bool {
		posting := o.Kind == hopper.OpDebit || o.Kind == hopper.OpCredit
		return posting && !covers(o.Account) || o.Kind == OpStatement || o.Kind == opFound
	})
}

// VerbReader returns the memo and the operations of a command that was applied and is neither a
// journal command nor a program, such as a plain transfer. Package db/state knows those languages.
type VerbReader func(text string) (memo string, ops []hopper.Op)

// Executed returns what a command of juno.LanguageJournal did, given its result as it is stored,
// with its effects: nothing if it was refused or replayed.
func Executed(text string, r *juno.Result, read VerbReader) ([]Applied, error) {
	return new(parser).executed(text, r, read)
}

// parser holds the statements of one command. The next command reuses its memory.
type parser struct {
	command    journal.Command
	statements []Applied
}

// executed implements Executed. The statements are valid until the next call.
func (p *parser) executed(text string, r *juno.Result, read VerbReader) ([]Applied, error) {
	if _, replayed := journal.Replayed(r); replayed || r.Status != juno.StatusOK {
		return nil, nil
	}
	c := &p.command
	if failed := c.Parse(text); failed != nil {
		return nil, failed
	}
	p.statements = append(p.statements[:0], make([]Applied, len(c.Statements))...)
	all := p.statements
	for i := range all {
		all[i].Statement = c.Statements[i]
	}
	// Only a result with gas has effects; they are encoded in r.Program.
	if r.Gas != 0 {
		if err := distribute(all, r.Program); err != nil {
			return nil, err
		}
	}
	for i := range all {
		if a := &all[i]; a.Verb == journal.Do && a.Ops == nil {
			a.Entry.Memo, a.Ops = read(a.Text)
		}
	}
	return all, nil
}

// distribute gives the operations in the effects of a result to their statements. The Ops of a Do
// that is a program are not nil afterwards, even if it did nothing. The caller tells it from a
// plain transfer by that.
func distribute(all []Applied, effects string) error {
	did, err := hopper.ParseEffects([]byte(effects))
	if err != nil {
		return err
	}
	var current *Applied
	for _, o := range did.Ops {
		switch {
		case o.Kind == OpStatement && o.Version < len(all) && o.MovesMoney():
			current = &all[o.Version]
			if err := current.takeSwept(&o); err != nil {
				return err
			}
		case o.Kind == OpStatement && o.Version < len(all):
			if current = &all[o.Version]; current.Verb == journal.Do {
				current.Ops = []hopper.Op{}
				current.Entry.Memo = memoOf(LanguageOfDo(current.Text), current.Text)
			} else {
				current.Entry.Postings = nil // the text may give a part, in another order
			}
			// The effects of a Capture have its tags as well as its postings (takeCaptured).
			if current.Verb == journal.Capture {
				current.Entry.Tags, current.Stored = nil, o.Name
				continue
			}
			client, _ := o.Value.(hopper.Text)
			current.Refunded = journal.Name{Reference: o.Name, Client: string(client)}
		case o.Kind == OpStatement || current == nil:
			return fmt.Errorf("%w: operation %s of no statement", juno.ErrMalformed, o)
		case o.Kind == opFound:
			current.Found = o.Name
		case o.Kind == opDated:
			current.Dated = journal.Date(o.Version)
			current.Entry.Date = current.Dated
		case o.Kind == opExists:
			current.Existed = true
		case current.Verb == journal.Do:
			current.Ops = append(current.Ops, o)
		case current.Verb == journal.Capture:
			current.takeCaptured(&o)
		default:
			// A Reverse, a sweep, a Post with a program, or an Adjust with prorata: the operations
			// give the postings.
			if current.Entry.Program != "" {
				current.Ops = append(current.Ops, o)
			}
			current.Entry.Postings = AppendPostings(current.Entry.Postings, &o)
		}
	}
	return nil
}

// takeSwept gives the postings of a sweep their amounts, from its heading.
func (a *Applied) takeSwept(heading *hopper.Op) (err error) {
	postings := slices.Clone(a.Entry.Postings)
	at := func(w journal.Word) int {
		return slices.IndexFunc(postings, func(p journal.Posting) bool { return p.Computed == w })
	}
	if at(journal.All) < 0 || at(journal.Rest) < 0 {
		return fmt.Errorf("%w: operation %s of no sweep", juno.ErrMalformed, heading)
	}
	all, rest := &postings[at(journal.All)], &postings[at(journal.Rest)]
	if a.Swept, err = heading.Amount.Amount(); err != nil {
		return err
	}
	all.Amount, all.Computed, rest.Computed = a.Swept, 0, 0
	rest.Amount, err = journal.Lack(postings, rest)
	a.Entry.Postings = postings
	return err
}

// RefundsWithin reports whether the statement at a place refunds an earlier statement of its own
// group. Such a refund has already lowered what is left of the earlier one, so a reversal of the
// whole group leaves it out.
func RefundsWithin(all []Applied, place int, sender string) (refunds bool) {
	if of := all[place].Refunded; of.Client != "" {
		for i := 0; i < place && of.Client == sender && !refunds; i++ {
			refunds = all[i].StoredName() == of.Reference
		}
		return refunds
	}
	// Before juno.RulesHold, the result did not name the refunded entry, so follow the references.
	// Under those rules, reversing a refund restored nothing, so that reversal counts as an
	// ordinary statement again. Each link of the chain therefore flips the result.
	name := all[place].Entry.Reverses
	for i := place - 1; i >= 0 && name != ""; i-- {
		if e := &all[i].Entry; e.Reference == name {
			refunds, name = !refunds, e.Reverses
		}
	}
	return refunds
}

// LanguageOfDo returns the language of a Do that was applied. That is never juno.LanguageJournal,
// although under earlier rules its text may begin with a word that later became a journal verb.
func LanguageOfDo(text string) juno.Language {
	if syntax.HasLaterVerb(text) {
		return juno.DetectLanguage(text)
	}
	return juno.CommandLanguage(text)
}

// AppendPostings appends the postings of one operation of a program. The postings of all operations
// of a program balance. Issuing debits hopper.Issuance, and redeeming credits it.
func AppendPostings(all []journal.Posting, o *hopper.Op) []journal.Posting {
	if !o.MovesMoney() {
		return all
	}
	p := journal.Posting{Account: o.Account, Currency: o.Currency}
	p.Amount, _ = o.Amount.Amount() // it moved, so a balance could hold it
	switch {
	// A transfer is a debit and a credit. Any other operation is a single posting.
	case o.Target != "":
		debit := p
		debit.Debit, p.Account = true, o.Target
		all = append(all, debit)
	case o.Kind == hopper.OpDebit:
		p.Debit = true
	case o.Kind == hopper.OpMint || o.Kind == hopper.OpBurn:
		p.Account, p.Debit = hopper.Issuance, o.Kind == hopper.OpMint
	}
	return append(all, p)
}

// Operations returns what the statement did, as the operations of a program. A statement that
// cannot move money, such as SetAccount, gets one operation that describes it.
func (a *Applied) Operations() []hopper.Op { return a.AppendOperations(nil) }

// AppendOperations appends the Operations.
func (a *Applied) AppendOperations(ops []hopper.Op) []hopper.Op {
	switch {
	case a.Existed:
		return append(ops, hopper.Op{Kind: opExists, Account: a.Account.Name})
	case a.Verb == journal.Open:
		return append(ops, hopper.Op{Kind: hopper.OpAccount, Account: a.Account.Name})
	case a.Verb == journal.SetAccount:
		return append(ops, hopper.Op{Kind: opSetAccount, Account: a.Account.Name})
	case a.Verb == journal.CloseBooks:
		return append(ops, hopper.Op{Kind: opCloseBooks, Name: a.Period()})
	case a.Verb == journal.SetQuota:
		return append(ops, hopper.Op{Kind: opSetQuota, Name: a.Client})
	case a.Verb == journal.SetScope:
		return append(ops, hopper.Op{Kind: opSetScope, Name: a.Client})
	case a.Verb == journal.SetPrice: // an Amount would say that money moved
		p := a.Price
		rate := hopper.Text(p.Currency + " " + p.Rate.String() + " " + p.Quote)
		return append(ops, hopper.Op{Kind: opPrice, Name: p.Date.String(), Value: rate})
	case a.Verb == journal.Assert:
		of := a.Assertion
		held := of.Amount.String() + " " + of.Currency + " on " + of.Date.String()
		if of.Cleared {
			held += " cleared"
		}
		return append(ops, hopper.Op{Kind: opAssert, Account: of.Account, Value: hopper.Text(held)})
	case a.Entry.Hold != nil:
		return append(ops, hopper.Op{Kind: opPending, Name: a.Entry.Reference})
	case a.Target != nil && a.Verb != journal.Capture:
		return append(ops, a.targetOp())
	case a.Verb == journal.Do || a.Entry.Program != "":
		return append(ops, a.Ops...)
	}
	return appendPostingOps(ops, a.Entry.Postings)
}

// appendPostingOps appends a debit or a credit for each posting.
func appendPostingOps(ops []hopper.Op, postings []journal.Posting) []hopper.Op {
	ops = slices.Grow(ops, len(postings))
	for i := range postings {
		ops = append(ops, opOf(&postings[i]))
	}
	return ops
}

func opOf(p *journal.Posting) hopper.Op {
	o := hopper.Op{
		Kind: hopper.OpCredit, Account: p.Account, Currency: p.Currency,
		Amount: hopper.RatOfAmount(p.Amount),
	}
	if p.Debit {
		o.Kind = hopper.OpDebit
	}
	return o
}
