package importer

import (
	"juno"
	"juno/internal/books/bookfile"
	"juno/internal/command/journal"
)

// An account on both sides of an entry must have the funds for what it pays to itself, although its
// balance after the entry does not show that amount. For example, a payment of 50 from an account
// to itself needs a balance of 50. The check assumes that the entry's other payers have funds.

// noteSelfPayments lowers flow.own for the entry whose flows are c.touched.
func (c *checker) noteSelfPayments(e *bookfile.Entry, postings []journal.Posting) {
	debits, totals := map[*flow]juno.Amount{}, map[string]juno.Amount{}
	for i, p := range postings {
		if f := c.touched[i]; p.Debit {
			debits[f] = plus(debits[f], p.Amount)
			totals[p.Currency] = plus(totals[p.Currency], p.Amount)
		}
	}
	for i, f := range c.touched {
		if !postings[i].Debit {
			continue
		}
		// others is what the other accounts pay in this currency, and credits is what this account
		// receives. own is the part of credits that the others do not supply, which the account
		// pays to itself.
		others := minus(totals[f.currency], debits[f])
		credits := plus(minus(f.sum, f.before), debits[f])
		own := minus(credits, others)
		// lowest is the flow's sum after the others have paid, and the account has been debited
		// with own.
		lowest := minus(plus(f.before, others), own)
		if own.Sign() > 0 && lowest.Cmp(f.own.sum) < 0 {
			f.own = extreme{lowest, e.Postings[i].AmountCell}
		}
	}
}

// trySelfPayments asks the ledger whether each account can cover flow.own, by a trial in which it
// pays that amount to itself.
func (c *checker) trySelfPayments() error {
	for _, f := range c.flowList {
		if f.own.sum.Sign() == 0 {
			continue
		}
		credit := journal.Posting{Account: f.account, Amount: f.own.sum.Neg(), Currency: f.currency}
		debit := credit
		debit.Debit = true
		st := journal.Statement{
			Verb: journal.Post, Entry: journal.Entry{Postings: []journal.Posting{debit, credit}},
		}
		code, message, err := c.books.try(st.String())
		if err != nil {
			return err
		}
		if code == juno.CodeFunds { // tryFlows has checked everything else
			return c.file.Errorf(f.own.cell, "%s", refusal(code, message))
		}
	}
	return nil
}
