package state

import (
	"fmt"
	"math/big"
	"strings"
	"testing"

	"pgregory.net/rapid"

	"juno"
)

// modelSide is what is left of the debits or the credits of one account, in units of the currency.
type modelSide struct {
	account string
	debit   bool
	left    *big.Int
}

// sharesModel is an entry as the manual describes it. It shares no code with the ledger.
type sharesModel struct {
	t     *rapid.T
	l     *ledger
	scale int
	sides []modelSide // in the order of their first postings
}

// drawUnits draws a positive number up to most. Small numbers, which cause ties, are frequent.
func drawUnits(t *rapid.T, most *big.Int) *big.Int {
	n := new(big.Int).SetBytes(rapid.SliceOfN(rapid.Byte(), 1, len(most.Bytes())).Draw(t, "units"))
	return n.Add(n.Mod(n, most), big.NewInt(1))
}

func (m *sharesModel) money(units *big.Int) string {
	return fmt.Sprintf("%s%%1%s C", units, strings.Repeat("0", m.scale))
}

func (m *sharesModel) do(format string, args ...any) {
	line := "ops> " + fmt.Sprintf(format, args...)
	if got, want := m.l.scriptLine(line); !matches(got, want) {
		m.t.Fatalf("%s\n got %s\nwant %s", line, got, want)
	}
}

// drawEntry makes a ledger, and returns the text of postings that may repeat their accounts.
func drawEntry(t *rapid.T) (m *sharesModel, postings string) {
	m = &sharesModel{t: t, l: books(t, juno.RulesShares)}
	m.scale = rapid.SampledFrom([]int{0, 2, 18}).Draw(t, "scale")
	m.do("CreateCurrency C %d", m.scale)
	bits := rapid.SampledFrom([]uint{2, 14, 63, 240}).Draw(t, "bits")
	most := new(big.Int).Lsh(big.NewInt(1), bits)
	var lines []string
	add := func(account string, debit bool, units *big.Int) {
		word := map[bool]string{true: "debit", false: "credit"}[debit]
		lines = append(lines, fmt.Sprintf("%s %q %s", word, account, m.money(units)))
		for _, s := range m.sides {
			if s.account == account {
				s.left.Add(s.left, units)
				return
			}
		}
		m.do("Open %q floor none", account)
		m.sides = append(m.sides, modelSide{account, debit, new(big.Int).Set(units)})
	}
	for range rapid.IntRange(1, 6).Draw(t, "payments") {
		units := drawUnits(t, most)
		add(fmt.Sprint("payer", rapid.IntRange(0, 2).Draw(t, "payer")), true, units)
		add(fmt.Sprint("payee", rapid.IntRange(0, 3).Draw(t, "payee")), false, units)
	}
	return m, strings.Join(lines, ", ")
}

func (m *sharesModel) total() *big.Int {
	sum := new(big.Int)
	for _, s := range m.sides {
		if s.debit {
			sum.Add(sum, s.left)
		}
	}
	return sum
}

// shares rounds each exact share down, and then hands out one unit at a time to the side that is
// furthest below its exact share.
func (m *sharesModel) shares(amount *big.Int) []*big.Int {
	shares, behind := make([]*big.Int, len(m.sides)), make([]*big.Rat, len(m.sides))
	missing := map[bool]*big.Int{true: new(big.Int).Set(amount), false: new(big.Int).Set(amount)}
	for i, s := range m.sides {
		exact := new(big.Rat).SetFrac(new(big.Int).Mul(amount, s.left), m.total())
		shares[i] = new(big.Int).Div(exact.Num(), exact.Denom())
		behind[i] = exact.Sub(exact, new(big.Rat).SetInt(shares[i]))
		missing[s.debit].Sub(missing[s.debit], shares[i])
	}
	for debit, units := range missing { // order: the two sides are independent
		for range units.Int64() {
			best := -1
			for i, s := range m.sides {
				if s.debit == debit && (best < 0 || behind[i].Cmp(behind[best]) > 0) {
					best = i
				}
			}
			shares[best].Add(shares[best], big.NewInt(1))
			behind[best].SetInt64(-1)
		}
	}
	return shares
}

// held returns the size of an account's balance, in units.
func (m *sharesModel) held(account string) *big.Int {
	exact, _ := new(big.Rat).SetString(strings.Replace(m.l.balance(account, "C"), "none", "0", 1))
	unit, _ := new(big.Rat).SetString(fmt.Sprint("1e", m.scale))
	return exact.Abs(exact.Mul(exact, unit)).Num()
}

// takeAll sends a command for random amounts until nothing is left. It checks each share by the
// change of its account's balance.
func (m *sharesModel) takeAll(format string) {
	for steps := rapid.IntRange(0, 5).Draw(m.t, "steps"); m.total().Sign() > 0; steps-- {
		amount := m.total()
		m.do(format+" => E-EXCESS", m.money(new(big.Int).Add(amount, big.NewInt(1))))
		if steps > 0 {
			amount = drawUnits(m.t, amount)
		}
		want, before := m.shares(amount), map[string]*big.Int{}
		for _, s := range m.sides {
			before[s.account] = m.held(s.account)
		}
		m.do(format, m.money(amount))
		sums := map[bool]*big.Int{true: new(big.Int), false: new(big.Int)}
		for i, s := range m.sides {
			got := new(big.Int).Sub(m.held(s.account), before[s.account])
			if got.Abs(got); got.Cmp(want[i]) != 0 || got.Cmp(s.left) > 0 {
				m.t.Fatalf("%s gets %s of %s, want %s; %s was left", s.account, got, amount,
					want[i], s.left)
			}
			sums[s.debit].Add(sums[s.debit], got)
			s.left.Sub(s.left, got)
		}
		if sums[true].Cmp(amount) != 0 || sums[false].Cmp(amount) != 0 {
			m.t.Fatalf("the shares of %s sum to %v", amount, sums)
		}
	}
}

// The shares of each refund sum to its amount, and never exceed what is left of a posting. The last
// refund leaves nothing.
func TestSharedRefunds(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		m, postings := drawEntry(t)
		m.do(`Post ref "sale" %s`, postings)
		m.takeAll(`Reverse "sale" amount %s prorata`)
		for _, s := range m.sides {
			if got := m.held(s.account); got.Sign() != 0 {
				t.Fatalf("%s keeps %s", s.account, got)
			}
		}
		m.do(`Reverse "sale" => E-REVERSED`)
	})
}

// The same holds for captures, also after an adjustment in either direction.
func TestSharedCaptures(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		m, postings := drawEntry(t)
		m.do(`Post ref "auth" pending %s`, postings)
		if rapid.Bool().Draw(t, "adjusts") {
			amount := drawUnits(t, new(big.Int).Lsh(m.total(), 1))
			m.do(`Adjust "auth" amount %s prorata`, m.money(amount))
			for i, share := range m.shares(amount) {
				m.sides[i].left = share
			}
		}
		m.takeAll(`Capture "auth" amount %s prorata keep`)
		m.do(`Void "auth" => E-SETTLED`)
	})
}

// A sweep takes exactly what is neither reserved nor below the floor, and a retry takes nothing.
func TestSweepsTakeWhatIsAvailable(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		m := &sharesModel{t: t, l: books(t, juno.RulesShares)}
		floor := rapid.IntRange(-5, 5).Draw(t, "floor")
		m.do(`Group { Do "CreateCurrency C 0"; Open "cash" floor none; Open "fees"; Open "bank"; `+
			`Open "seller" floor %d C }`, floor)
		var balance, reserved, paid int64
		var applied []string
		for i := range rapid.IntRange(1, 8).Draw(t, "rounds") {
			sale := rapid.Int64Range(0, 9).Draw(t, "sale")
			fee := rapid.Int64Range(0, 4).Draw(t, "fee")
			m.do(`Post debit "cash" %d C, credit "seller" %[1]d C`, sale)
			balance += sale
			pending := rapid.SampledFrom([]string{"", "pending"}).Draw(t, "pending")
			text := fmt.Sprintf(`Post ref "%d" %s debit "seller" all C, credit "fees" %d C, `+
				`credit "bank" rest C`, i, pending, fee)
			all := balance - reserved - int64(max(floor, 0))
			if all <= 0 || all < fee {
				m.do("%s => E-FUNDS", text)
				continue
			}
			for _, earlier := range applied {
				m.do("%s => replay", earlier)
			}
			m.do("%s", text)
			if applied = append(applied, text); pending == "" {
				balance, paid = balance-all, paid+all-fee
			} else {
				reserved += all
			}
			got, want := m.l.scriptLine(fmt.Sprintf("held seller C %d 0", reserved))
			seller, bank := m.held("seller").Int64(), m.held("bank").Int64()
			if got != want || seller != balance || bank != paid {
				t.Fatalf("after %s: pending %s, seller %d, bank %d; want %s, %d, %d", text, got,
					seller, bank, want, balance, paid)
			}
		}
	})
}
