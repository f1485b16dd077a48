package db

import (
	"fmt"
	"testing"

	"juno"
	"juno/db/state"
)

// The cache has as many bytes for each account as the default has for each of five million.
func TestSlotsDisplaceTheElementsOfAccounts(t *testing.T) {
	const accounts = 10_000
	l := &Ledger{cache: newCache(cacheBytesDefault / 500), classes: newClasses(0)}
	key := func(i int) []byte {
		return state.AppendBalanceKey(nil, fmt.Sprintf("cust%07d", i), "USD")
	}
	amount, _ := juno.ParseAmount("98765.43")
	for i := range accounts {
		account := state.Account{Owner: "operator", Created: juno.Index(i), Opened: 1 << 40}
		l.fillSlot(key(i), state.AppendAccount(nil, &account),
			state.AppendBalance(nil, state.Balance{Amount: amount, Changes: 100}))
	}
	for i := range accounts {
		if !l.cache.find(key(i)).isSlot() {
			t.Fatalf("account %d has no slot", i)
		}
	}
}

func TestAChangeOfAnAccountReachesAllItsBalances(t *testing.T) {
	w := atomicWriter()
	o := w.options(t.TempDir())
	o.CacheBytes = 4 << 20
	for i := range slotCurrenciesMax + 1 {
		w.text("CreateCurrency C%d 2", i)
	}
	l := mustOpen(t, o)
	mustApply(t, l, w.log.entries...)
	for round, status := range []string{"open", "frozen", "open"} {
		mustApply(t, l, w.text(`SetAccount "a" status %s tag "round" "%d"`, status, round))
		for i := range slotCurrenciesMax + 1 {
			r := mustApply(t, l, w.text("transfer(a->b, 1 C%d)", i))[0]
			if got, want := r.Status == juno.StatusOK, status == "open"; got != want {
				t.Fatalf("a payment in C%d of an account that is %s: %+v", i, status, r)
			}
		}
	}
	if got := len(l.classes.numbers); got != 3 {
		t.Errorf("%d classes, want one without terms, an open one and a frozen one", got)
	}
}
