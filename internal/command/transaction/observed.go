package transaction

import (
	"slices"

	"juno"
	"juno/internal/sql/reach"
)

// observed is the accounts whose balances a block at REPEATABLE READ may have shown to the
// application. Only an update of those can be lost: other payments commute.
type observed struct {
	accounts map[string]bool
	all      bool
}

func (o *observed) any() bool { return o.all || len(o.accounts) > 0 }

// addQuery adds the accounts that a query could read.
func (o *observed) addQuery(q juno.Query) {
	if o.all {
		return
	}
	accounts, confined := reach.Parse(q).Accounts(juno.RulesVersion())
	if !confined || len(o.accounts)+len(accounts) > expectationsMax {
		*o = observed{all: true}
		return
	}
	if o.accounts == nil {
		o.accounts = make(map[string]bool)
	}
	for _, name := range accounts {
		if juno.CheckName(name) == nil { // which bounds the memory
			o.accounts[name] = true
		}
	}
}

// addResult notes the value of a command. That of a program can show any balance.
func (o *observed) addResult(it *item) { o.all = o.all || !it.plain && it.value != "" }

// among returns the observed ones of some accounts, in the same slice.
func (o *observed) among(accounts []string) []string {
	return slices.DeleteFunc(accounts, func(name string) bool {
		return !o.all && !o.accounts[name]
	})
}
