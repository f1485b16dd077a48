package state

import (
	"fmt"
	"strings"
	"testing"

	"pgregory.net/rapid"

	"juno"
)

// centAccount is an account of the model below, in whole units. Its floor and ceiling may be far
// away, but always exist.
type centAccount struct{ balance, debits, credits, floor, ceiling int }

// centLine is a posting of that model. sign is -1 for a debit, and 1 for a credit.
type centLine struct {
	account, sign, amount int
	word                  string
}

// gives reports whether one more unit brings the account of a line closer to zero, within its
// limits.
func (l *centLine) gives(a centAccount) bool {
	if l.sign < 0 {
		left := a.balance - a.debits - l.amount
		return left > 0 && left > a.floor
	}
	reached := a.balance + a.credits + l.amount
	return reached < 0 && reached < a.ceiling
}

// countOut computes the amounts of some lines by moving one unit at a time, as the manual describes
// it. It returns the code of the refusal, or "". The lines of fill and rest have the sign side.
func countOut(accounts []centAccount, lines []centLine, side int) string {
	lacks, sources, found := 0, 0, 0
	for i := range lines {
		l := &lines[i]
		for l.word == "all" && l.gives(accounts[l.account]) {
			l.amount++
		}
		if l.word == "all" && l.sign != side {
			sources, found = sources+1, found+l.amount
		}
		lacks -= l.sign * side * l.amount
	}
	if lacks < 0 || sources > 0 && found == 0 {
		return "E-FUNDS"
	}
	moved := 0
	for _, word := range []string{"fill", "rest"} {
		for i := range lines {
			l := &lines[i]
			for l.word == word && lacks > 0 && (word == "rest" || l.gives(accounts[l.account])) {
				l.amount, lacks = l.amount+1, lacks-1
			}
			moved += l.amount
		}
	}
	switch {
	case lacks > 0 && side > 0:
		return "E-EXCESS"
	case lacks > 0 || moved == 0:
		return "E-FUNDS"
	}
	return ""
}

// drawLines draws a sweep that uses each account at most once.
func drawLines(t *rapid.T, accounts int) (lines []centLine, side int) {
	side = rapid.SampledFrom([]int{-1, 1}).Draw(t, "side")
	lines = []centLine{
		{sign: side, word: rapid.SampledFrom([]string{"fill", "rest"}).Draw(t, "balances")},
		{sign: -side, word: rapid.SampledFrom([]string{"", "", "all"}).Draw(t, "opposite")},
	}
	for range rapid.IntRange(0, accounts-2).Draw(t, "more") {
		lines = append(lines, rapid.SampledFrom([]centLine{
			{sign: side, word: "fill"},
			{sign: side, word: "fill"},
			{sign: side, word: "all"},
			{sign: side},
			{sign: -side},
			{sign: -side, word: "all"},
		}).Draw(t, "line"))
	}
	first := rapid.IntRange(0, accounts-1).Draw(t, "first")
	for i := range lines {
		if lines[i].account = (first + i) % accounts; lines[i].word == "" {
			lines[i].amount = rapid.IntRange(0, 9).Draw(t, "amount")
		}
	}
	return rapid.Permutation(lines).Draw(t, "order"), side
}

// exceedsLimit reports whether a line takes its account further beyond a limit.
func (l *centLine) exceedsLimit(a centAccount) bool {
	return l.amount > 0 && (l.sign < 0 && a.balance-a.debits-l.amount < a.floor ||
		l.sign > 0 && a.balance+a.credits+l.amount > a.ceiling)
}

// Any mixture of all, fill and rest, pending or not, moves what the model counts out.
func TestSweepsAgainstModel(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		m := &sharesModel{t: t, l: books(t, juno.RulesControls)}
		m.do(`Group { Do "CreateCurrency C 0"; Open "cash" floor none }`)
		accounts := make([]centAccount, 5)
		for i := range accounts {
			a := &accounts[i]
			a.balance = rapid.IntRange(-12, 12).Draw(t, "balance")
			a.floor = rapid.SampledFrom([]int{-99, -99, -99, 0, 3}).Draw(t, "floor")
			a.ceiling = rapid.SampledFrom([]int{99, 99, 99, -3}).Draw(t, "ceiling")
			a.floor = min(a.floor, a.ceiling)
			m.do(`Group { Open "%d" floor none; Post debit "%[1]d" 12 C, credit "cash" 12 C; Post `+
				`debit "cash" %d C, credit "%[1]d" %[2]d C; SetAccount "%[1]d" floor %[3]d C `+
				`ceiling %d C }`, i, a.balance+12, a.floor, a.ceiling)
		}
		for round := range 8 {
			lines, side := drawLines(t, len(accounts))
			var texts []string
			for _, l := range lines {
				amount := l.word
				if amount == "" {
					amount = fmt.Sprint(l.amount)
				}
				texts = append(texts, fmt.Sprintf(`%s "%d" %s C`,
					map[int]string{-1: "debit", 1: "credit"}[l.sign], l.account, amount))
			}
			pending := rapid.SampledFrom([]string{"", "pending"}).Draw(t, "pending")
			text := fmt.Sprintf(`Post ref "%d" %s %s`, round, pending, strings.Join(texts, ", "))
			code := countOut(accounts, lines, side)
			for _, l := range lines {
				if code == "" && l.exceedsLimit(accounts[l.account]) {
					code = "E-"
				}
			}
			if code != "" {
				m.do("%s => %s", text, code)
			} else {
				m.do("%s", text)
				m.do("%s => replay", text)
				applyLines(accounts, lines, pending != "")
			}
			for i, a := range accounts {
				for _, line := range []string{
					fmt.Sprintf("holds %d C %d", i, a.balance),
					fmt.Sprintf("held %d C %d %d", i, a.debits, a.credits),
				} {
					if got, want := m.l.scriptLine(line); got != want {
						t.Fatalf("after %s: %s: got %s", text, line, got)
					}
				}
			}
		}
	})
}

func applyLines(accounts []centAccount, lines []centLine, pending bool) {
	for _, l := range lines {
		switch a := &accounts[l.account]; {
		case !pending:
			a.balance += l.sign * l.amount
		case l.sign < 0:
			a.debits += l.amount
		default:
			a.credits += l.amount
		}
	}
}
