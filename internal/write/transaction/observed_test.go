package transaction

import (
	"errors"
	"testing"

	"juno/internal/test/testenv"
)

func TestCurrenciesAtRepeatableRead(t *testing.T) {
	testenv.Slow(t)
	const pay, issue = `Post debit "a" 1 USD, credit "b" 1 USD`, "AdjustAccount a 1 USD"
	const join = "SELECT scale FROM currencies c JOIN accounts a ON currency = c.name AND a.name = "
	b := newBank(t)
	for _, c := range []struct {
		query, write string
		conflicts    bool
	}{
		{"SELECT * FROM currencies", pay, false},
		{"SELECT scale FROM currencies", issue, false},
		{"SELECT supply FROM currencies", issue, true},
		{join + "'d'", pay, false},
		{join + "'a'", pay, true},
		{"SELECT balance('a') FROM currencies", pay, true},
	} {
		b.session = New(b, new(Coordinator))
		b.session.Begin(RepeatableRead)
		b.read(c.query)
		b.call(c.write, false)
		b.do(c.write)
		_, err := b.session.Commit(t.Context())
		e, failed := errors.AsType[*Error](err)
		if c.conflicts != (err != nil) || failed && e.State != "40001" {
			t.Errorf("%s, then %s: %v", c.query, c.write, err)
		}
	}
}
