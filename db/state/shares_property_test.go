package state

import (
	"fmt"
	"math/big"
	"strings"
	"testing"

	"pgregory.net/rapid"

	"juno"
	"juno/internal/test/testenv"
)

// proportionModel knows only the amounts of an entry as it was written, and reads what the parts
// have moved from the ledger. It has no rule for rounding.
type proportionModel struct {
	*sharesModel
	whole *big.Int
}

// drawProportions makes a ledger, and returns the postings of an entry with up to most debits, and
// up to most credits. Its amounts differ widely, because small shares beside large ones are the
// difficult case.
func drawProportions(t *rapid.T, most int) (*proportionModel, string) {
	m := &proportionModel{sharesModel: &sharesModel{t: t, l: books(t, juno.RulesControls)}}
	m.scale = rapid.SampledFrom([]int{0, 2, 18}).Draw(t, "scale")
	m.do("CreateCurrency C %d", m.scale)
	var credits []*big.Int
	m.whole = new(big.Int)
	for range rapid.IntRange(2, most).Draw(t, "payees") {
		bits := rapid.SampledFrom([]uint{1, 2, 4, 6, 6, 200}).Draw(t, "bits")
		credits = append(credits, drawUnits(t, new(big.Int).Lsh(big.NewInt(1), bits)))
		m.whole.Add(m.whole, credits[len(credits)-1])
	}
	var lines []string
	add := func(word string, units *big.Int) {
		account := fmt.Sprint(word, len(lines))
		m.do("Open %q floor none", account)
		lines = append(lines, fmt.Sprintf("%s %q %s", word, account, m.money(units)))
		m.sides = append(m.sides, modelSide{account, word == "debit", units})
	}
	left := new(big.Int).Set(m.whole)
	for payers := rapid.IntRange(1, most).Draw(t, "payers"); left.Sign() > 0; payers-- {
		units := new(big.Int).Set(left)
		if payers > 1 {
			units = drawUnits(t, left)
		}
		add("debit", units)
		left.Sub(left, units)
	}
	for _, units := range credits {
		add("credit", units)
	}
	return m, strings.Join(lines, ", ")
}

// drawPart draws an amount up to most, which is usually a few units.
func (m *proportionModel) drawPart(most *big.Int) *big.Int {
	small := big.NewInt(rapid.Int64Range(1, 4).Draw(m.t, "small"))
	if small.Cmp(most) <= 0 && rapid.IntRange(0, 5).Draw(m.t, "kind") > 0 {
		return small
	}
	return drawUnits(m.t, most)
}

// check requires that the debits, and the credits, add up to a total, and that each of them is less
// than some units away from its proportion of that total.
func (m *proportionModel) check(total *big.Int, units int64, share func(modelSide) *big.Int) {
	sums := map[bool]*big.Int{true: new(big.Int), false: new(big.Int)}
	for _, s := range m.sides {
		got := share(s)
		sums[s.debit].Add(sums[s.debit], got)
		exact := new(big.Rat).SetFrac(new(big.Int).Mul(total, s.left), m.whole)
		off := new(big.Rat).Sub(new(big.Rat).SetInt(got), exact)
		if off.Abs(off).Cmp(big.NewRat(units, 1)) >= 0 {
			m.t.Fatalf("%s has %s of %s, want about %s", s.account, got, total, exact)
		}
	}
	if sums[true].Cmp(total) != 0 || sums[false].Cmp(total) != 0 {
		m.t.Fatalf("the shares of %s sum to %v", total, sums)
	}
}

func (m *proportionModel) paid(s modelSide) *big.Int { return m.held(s.account) }

func (m *proportionModel) refunded(s modelSide) *big.Int {
	return new(big.Int).Sub(s.left, m.held(s.account))
}

// After any refunds, or any captures, each share is less than one unit from its proportion.
func TestSharesDoNotDrift(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		m, postings := drawProportions(t, 7)
		pending, format, share := "", `Reverse "e" amount %s prorata`, m.refunded
		if rapid.Bool().Draw(t, "captures") {
			pending, format, share = "pending", `Capture "e" amount %s prorata keep`, m.paid
		}
		m.do(`Post ref "e" %s %s`, pending, postings)
		total := new(big.Int)
		for parts := 0; parts < 25 && total.Cmp(m.whole) < 0; parts++ {
			amount := m.drawPart(new(big.Int).Sub(m.whole, total))
			m.do(format, m.money(amount))
			m.check(total.Add(total, amount), 1, share)
		}
	})
}

// The same holds between adjustments, for up to three postings on a side. With more of them, an
// adjustment can reserve a unit for one posting that a later part would need for another.
func TestAdjustedSharesDoNotDrift(t *testing.T) {
	testenv.Slow(t)
	rapid.Check(t, func(t *rapid.T) {
		most := rapid.SampledFrom([]int{3, 7}).Draw(t, "most")
		units := map[int]int64{3: 1, 7: 2}[most]
		m, postings := drawProportions(t, most)
		m.do(`Post ref "e" pending %s`, postings)
		captured, pending := new(big.Int), new(big.Int).Set(m.whole)
		for range 16 {
			if pending.Cmp(big.NewInt(1)) <= 0 || rapid.Bool().Draw(t, "adjusts") {
				pending = m.drawPart(new(big.Int).Lsh(m.whole, 1))
				m.do(`Adjust "e" amount %s prorata`, m.money(pending))
				continue
			}
			amount := m.drawPart(new(big.Int).Sub(pending, big.NewInt(1)))
			m.do(`Capture "e" amount %s prorata keep`, m.money(amount))
			pending.Sub(pending, amount)
			m.check(captured.Add(captured, amount), units, m.paid)
		}
		m.do(`Capture "e"`)
		m.check(captured.Add(captured, pending), units, m.paid)
	})
}

// Refunds that come back leave the shares where they fall. The next refunds never take more than is
// left, and the last one leaves nothing.
func TestSharesAfterReturnedRefunds(t *testing.T) {
	testenv.Slow(t)
	rapid.Check(t, func(t *rapid.T) {
		m, postings := drawProportions(t, 5)
		m.do(`Post ref "e" %s`, postings)
		left := new(big.Int).Set(m.whole)
		for i := 0; i < 10 && left.Sign() > 0; i++ {
			amount := m.drawPart(left)
			m.do(`Reverse "e" ref "%d" amount %s prorata`, i, m.money(amount))
			left.Sub(left, amount)
			// One payee and one payer undo what they have in common, which upsets the proportions.
			op := m.l.fx.Ops[0]
			if rapid.Bool().Draw(t, "returns") {
				before := m.held(op.Source)
				m.do(`Reverse "%d" debit %q %s C, credit %q %[3]s C`, i, op.Target, op.Amount,
					op.Source)
				left.Add(left, before.Sub(m.held(op.Source), before))
			}
		}
		if left.Sign() > 0 {
			m.do(`Reverse "e" amount %s prorata`, m.money(left))
		}
		m.check(m.whole, 1, m.refunded)
	})
}

// Metered billing captures many amounts whose fee is less than half a cent.
func TestSmallCapturesPayTheirFee(t *testing.T) {
	l := books(t, juno.RulesControls)
	l.send("ops", `Group { Open "a" floor none; Open "seller"; Open "fees"; Post ref "h" pending `+
		`debit "a" 100 USD, credit "seller" 97 USD, credit "fees" 3 USD }`)
	for range 400 {
		l.send("ops", `Capture "h" amount 0.10 USD prorata keep`)
	}
	if got, want := l.balance("fees", "USD"), "1.2"; got != want {
		t.Errorf("the fee is %s, want %s", got, want)
	}
}
