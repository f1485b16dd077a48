package journal

import "juno"

// Transit is the counterparty of a transfer in an entry in which several accounts pay several
// others, until package effects has matched them. It has no balance.
const Transit = "sys:transit"

// Transfer is a payment from one account to another that follows from postings.
type Transfer struct {
	Posting        int // the index of the posting whose amount it has
	Source, Target string
	Amount         juno.Amount
	Currency       string
}

// AppendTransfers appends the payments of balanced postings, in their order. Each currency is
// treated by itself:
//
//   - If only one account is debited, it pays each credit.
//   - Otherwise, if only one account is credited, each debit pays it.
//   - Otherwise every posting is a payment to or from Transit.
//
// Postings of zero are left out in a currency that has others.
func AppendTransfers(all []Transfer, postings []Posting) []Transfer {
	var few [4]parties
	currencies := few[:0]
	for i := range postings {
		p := &postings[i]
		c := partiesIn(currencies, p.Currency)
		if c == nil {
			currencies = append(currencies, parties{currency: p.Currency})
			c = &currencies[len(currencies)-1]
		}
		c.add(p)
	}
	for i := range postings {
		p := &postings[i]
		t := Transfer{Posting: i, Amount: p.Amount, Currency: p.Currency}
		if t.Source, t.Target = partiesIn(currencies, p.Currency).ends(p); t.Source != "" {
			all = append(all, t)
		}
	}
	return all
}

// parties are the accounts that pay and that are paid in one currency: none (""), one, or several
// (Transit).
type parties struct {
	currency     string
	moves        bool // some posting in this currency is not zero
	payer, payee string
}

func partiesIn(all []parties, currency string) *parties {
	for i := range all {
		if all[i].currency == currency {
			return &all[i]
		}
	}
	return nil
}

// add notes the account of a posting as a payer or a payee. Postings of zero count only while the
// currency has no others.
func (c *parties) add(p *Posting) {
	if moves := p.Amount.Sign() != 0; moves && !c.moves {
		*c = parties{currency: c.currency, moves: true}
	} else if !moves && c.moves {
		return
	}
	side := &c.payee
	if p.Debit {
		side = &c.payer
	}
	if *side == "" {
		*side = p.Account
	} else if *side != p.Account {
		*side = Transit
	}
}

// ends returns the source and the target of the payment that a posting stands for, or two empty
// strings. Normally each credit stands for a payment. If several accounts pay, each debit does
// instead, and if several also receive, both do.
func (c *parties) ends(p *Posting) (source, target string) {
	switch {
	case c.moves && p.Amount.Sign() == 0, c.payer == "", c.payee == "":
	case p.Debit && c.payer == Transit:
		return p.Account, c.payee
	case !p.Debit && (c.payer != Transit || c.payee == Transit):
		return c.payer, p.Account
	}
	return "", ""
}
