package books

import (
	"cmp"
	"slices"
	"strings"

	"juno"
	"juno/internal/command/journal"
)

// Turnover is a row of the trial balance of a period. Its balances are debits less credits.
type Turnover struct {
	Account, Currency                 string
	Kind                              journal.Kind
	Opening, Debits, Credits, Closing juno.Amount
}

// TrialBalance returns the trial balance of a period, in order of account and currency.
func (r *Reader) TrialBalance(p Period) ([]Turnover, error) {
	if err := r.WarnOfBalances(p.To, Keys{}, nil); err != nil {
		return nil, err
	}
	return r.ledger(p).turnovers()
}

// turnovers returns a row for each balance that is not zero at either end of the span or has a
// posting in it, in order of account and currency.
func (l *reportLedger) turnovers() (rows []Turnover, _ error) {
	places := map[[2]string]int{}
	// of returns the row of a balance, which it adds if it is new. The pointer is valid until the
	// next call.
	of := func(account, currency string) (*Turnover, error) {
		if i, known := places[[2]string{account, currency}]; known {
			return &rows[i], nil
		}
		// The texts are copied, so that they do not keep a buffer of the log in memory.
		t := Turnover{Account: strings.Clone(account), Currency: strings.Clone(currency)}
		places[[2]string{t.Account, t.Currency}], rows = len(rows), append(rows, t)
		return &rows[len(rows)-1], l.keep(len(account))
	}
	// Read the opening balances (i is 0), and then the closing balances. Stored balances have the
	// opposite sign.
	for i, date := range []journal.Date{DayBefore(l.span.From), l.span.To} {
		scan := BalanceScan{Date: date, NoKind: true}
		err := l.eachBalance(scan, func(b *Balance) error {
			t, err := of(b.Account, b.Currency)
			if i == 0 {
				t.Opening = b.Stored.Neg()
			} else {
				t.Closing = b.Stored.Neg()
			}
			return err
		})
		if err != nil {
			return nil, err
		}
	}
	err := l.eachSum(func(p *Posting) error {
		t, err := of(p.Account, p.Currency)
		switch {
		case err != nil:
		case p.Side == 'D':
			t.Debits, err = t.Debits.Add(p.Amount)
		default:
			t.Credits, err = t.Credits.Add(p.Amount)
		}
		return err
	})
	if err != nil {
		return nil, err
	}
	slices.SortFunc(rows, func(a, b Turnover) int {
		return cmp.Or(strings.Compare(a.Account, b.Account),
			strings.Compare(a.Currency, b.Currency))
	})
	return rows, l.fillKinds(rows)
}

// fillKinds sets the Kind of rows, which are sorted by account, unless the query does not read it.
func (l *reportLedger) fillKinds(rows []Turnover) error {
	if len(rows) == 0 || l.NoKind {
		return nil
	}
	return l.Source.EachKind(func(account string, kind journal.Kind) {
		for ; len(rows) > 0 && rows[0].Account <= account; rows = rows[1:] {
			if rows[0].Account == account {
				rows[0].Kind = kind
			}
		}
	})
}
