package serve

import (
	"strings"
	"testing"
)

func lockAccount(name string) string {
	return "SELECT name FROM accounts WHERE name = '" + name + "' FOR UPDATE NOWAIT"
}

func lockReference(name string) string {
	return "SELECT 1 FROM journal WHERE reference = '" + name + "' FOR UPDATE NOWAIT"
}

func pay(target string) string {
	return "INSERT INTO transfers (source, target, amount, currency) VALUES ('shop', '" + target +
		"', 0.01, 'USD')"
}

func TestWhoLocksWhat(t *testing.T) {
	w := newPrivate(t, 0, hiddenA).served("shop", false)
	secret := hiddenA.name
	const snapshot = "SET TRANSACTION ISOLATION LEVEL REPEATABLE READ; TABLE accounts; "
	for _, c := range []struct {
		holder, holds, other, tries string
		conflicts                   bool
	}{
		{"reader", lockAccount("shop"), "all", pay("shop:till"), false},
		{"reader", lockAccount(secret), "all", pay(secret), false},
		{"reader", "SELECT 1 FROM accounts FOR SHARE SKIP LOCKED", "all", pay(secret), false},
		{"boss", lockAccount("shop"), "all", pay("shop:till"), false},
		{"all", lockAccount("shop"), "reader", lockAccount("shop"), false},
		{"till", lockAccount("shop"), "all", pay("shop:till"), true},
		{"till", lockAccount("shop:new"), "all", lockAccount("shop:new"), true},
		{"till", lockAccount(secret), "all", pay(secret), false},
		{"till", snapshot + pay(secret), "all", lockAccount(secret), false},
		{"till", snapshot + pay(secret), "all", lockAccount("shop"), true},
		{"all", lockAccount(secret), "till", lockAccount(secret), false},
		{"all", lockAccount(secret), "till", pay(secret), false},
		{"all", lockReference(secret), "till", lockReference(secret), false},
		{"all", lockReference("inv-1"), "till", lockReference("inv-1"), true},
		{"till", lockReference("unpaid"), "till", lockReference("unpaid"), true},
	} {
		holder, other := w.session(c.holder), w.session(c.other)
		w.wantSQL(holder, "BEGIN; "+c.holds, "")
		w.wantSQL(other, "SET lock_timeout = 1", "")
		_, err := other.Exec(t.Context(), c.tries).ReadAll()
		if c.conflicts != strings.HasPrefix(stateOf(err), "55P03") || !c.conflicts && err != nil {
			t.Errorf("%+v: %v", c, err)
		}
		w.wantSQL(holder, "ROLLBACK", "")
	}
}
