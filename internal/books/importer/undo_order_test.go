package importer

import (
	"fmt"
	"math/rand/v2"
	"regexp"
	"slices"
	"strings"
	"testing"

	"juno/internal/test/testenv"
)

// monthly is the statement of one of three accounts for one month. The first account pays the
// other two in each month.
type monthly struct {
	account, month int
	id             string
	undone         bool
}

var monthlyAccounts = []string{"assets:bank", "assets:savings", "assets:till"}

const monthlyMonths = 3

// received returns what an account receives from the first one in a month.
func (m monthly) received() int { return 100*m.account + 10*m.month }

// file returns the statement, its options, and its closing balance.
func (m monthly) file() (text, options string, balance int) {
	text, balance = header, 5000+1000*m.account
	for month := 1; month <= m.month; month++ {
		row := func(day int, memo string, amount int) {
			if balance += amount; month == m.month {
				text += fmt.Sprintf("2025-%02d-%02d,%s,%d,%d\n", month, day, memo, amount, balance)
			}
		}
		row(1, "Fee", -month)
		for other := 1; other < len(monthlyAccounts); other++ {
			switch amount := (monthly{account: other, month: month}).received(); m.account {
			case 0:
				row(2+other, "To "+monthlyAccounts[other], -amount)
			case other:
				row(2+other, "From "+monthlyAccounts[0], amount)
			}
		}
		row(28, "Interest", 7)
	}
	options = "create; account " + monthlyAccounts[m.account]
	for i, name := range monthlyAccounts {
		if i != m.account {
			options += "; match " + name + " -> " + name
		}
	}
	return text, options, balance
}

// wantedBalance returns the balance that the books must have for an account. It is the bank's,
// less the transfers that a standing statement has found in an import that is undone. ok is false
// unless the standing statements are the last ones. The imports are in the order of their loading.
func wantedBalance(all []*monthly, account int) (balance int, ok bool) {
	_, _, balance = monthly{account: account, month: monthlyMonths}.file()
	gap := false
	for i, m := range all {
		if m.account != account {
			continue
		}
		if gap = gap || m.undone; m.undone {
			continue
		}
		if gap {
			return 0, false
		}
		ok = true
		for _, poster := range all[:i] {
			switch {
			case poster.month != m.month || !poster.undone:
			case account == 0:
				balance += poster.received()
			case poster.account == 0:
				balance -= m.received()
			}
		}
	}
	return balance, ok
}

// After statements were loaded backwards, any import can be undone, once the later imports that
// its refusals name are undone. Meanwhile the remaining statements keep their balances.
func TestImportsAreUndoneInAnyOrder(t *testing.T) {
	testenv.Slow(t)
	for seed := range testenv.Size[uint64](t, 9, 60) {
		t.Run(fmt.Sprint(seed), func(t *testing.T) { undoInRandomOrder(t, seed) })
	}
}

var firstUndo = regexp.MustCompile(`import (\w+) .*undo that first`)

func undoInRandomOrder(t *testing.T, seed uint64) {
	b, random := newShop(t), rand.New(rand.NewPCG(seed, 0))
	var all []*monthly
	for month := monthlyMonths; month > 0; month-- {
		for _, account := range random.Perm(len(monthlyAccounts)) {
			m := &monthly{account: account, month: month}
			text, options, _ := m.file()
			b.want(text, options, "books agree")
			m.id, all = b.last, append(all, m)
		}
	}
	var undo func(at int)
	undo = func(at int) {
		for !all[at].undone && !t.Failed() {
			u, err := Undo(t.Context(), signed{b, "bank"}, "bank", all[at].id, Options{})
			t.Logf("undo %+v: %v", *all[at], err)
			if strings.Contains(fmt.Sprint(u.Notes), "by hand") {
				t.Errorf("nothing was posted by hand: %q", u.Notes)
			}
			if all[at].undone = err == nil; err == nil {
				break
			}
			named := firstUndo.FindStringSubmatch(err.Error())
			next := slices.IndexFunc(all, func(m *monthly) bool {
				return named != nil && m.id == named[1] && !m.undone
			})
			if next <= at {
				t.Fatalf("the refusal names no later import: %v", err)
			}
			undo(next)
		}
		for account, name := range monthlyAccounts {
			if balance, ok := wantedBalance(all, account); ok {
				b.wantCells("SELECT net_debit FROM balances('2025-12-31') WHERE account = '"+
					name+"'", fmt.Sprint(balance))
			}
		}
	}
	// The last imports come first more often, so that most accounts keep statements for long.
	for _, at := range slices.Concat(random.Perm(2*len(monthlyAccounts)), []int{6, 7, 8}) {
		undo(len(all) - 1 - at)
	}
	b.wantBooks("")
}
