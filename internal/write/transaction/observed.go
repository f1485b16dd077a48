package transaction

import (
	"juno/internal/command/statekey"
	"juno/internal/sql/reach"
)

// observed is the set of accounts that a block at REPEATABLE READ may have shown to the
// application. The application may have computed a payment from such a balance, so a concurrent
// change of it would be a lost update. Payments of other accounts commute.
type observed struct {
	accounts map[statekey.Key]bool
	all      bool // every account counts as read
}

func (o *observed) any() bool { return o.all || len(o.accounts) > 0 }

func (o *observed) has(k statekey.Key) bool { return o.all || o.accounts[k.Lock()] }

// addQuery adds the accounts that a query could read. A query that is not confined to accounts
// counts as reading all of them, because an entry reveals the balances that it has changed.
func (o *observed) addQuery(q *reach.Query) {
	accounts, confined := q.Accounts()
	if o.all || !confined || len(o.accounts)+len(accounts) > expectationsMax {
		o.all = true
		return
	}
	if o.accounts == nil {
		o.accounts = make(map[statekey.Key]bool)
	}
	for _, k := range accounts {
		o.accounts[k] = true
	}
}

// addResult records that the value of a command was shown. The value of a program can show any
// balance.
func (o *observed) addResult(it *item) {
	if !it.plain && it.shown(it.value) != "" {
		o.all = true
	}
}
