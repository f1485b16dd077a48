package metamorphic

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"testing"

	"juno"
	"juno/internal/test/testenv"
)

// TestPayees checks every property with the commands that rules version 6 gives to payees.
func TestPayees(t *testing.T) {
	testenv.Slow(t)
	t.Parallel()
	v := vocabulary{juno.RulesVersion(), juno.RulesVersion()}
	s := slices.DeleteFunc(drawScript(rand.New(rand.NewPCG(1, 0)), v, 2),
		func(st step) bool { return !st.setup })
	for _, st := range payeeSteps() {
		st.rules, st.seed = v.last, uint64(len(s))
		s = append(s, st)
	}
	for g, f := range map[grouping]*front{transaction: &postgresFront, inBatch: &httpFront} {
		c := reference(testenv.Juno(t), v.last)
		c.front, c.grouping, c.events, c.evicts = f, g, true, true
		if failed := (plan{seed: 1, config: c}).check(t.Context(), s); failed != nil {
			t.Errorf("%s: %v", c, failed)
		}
	}
}

func payeeSteps() []step {
	usd := func(from, to string, amount int) []posting {
		return []posting{{balanceKey{from, "USD"}, -amount}, {balanceKey{to, "USD"}, amount}}
	}
	post := func(n entryName, postings []posting) command {
		text := fmt.Sprintf("Post ref %q %s", n.reference, postingsText(postings))
		return journalEntry(n, text, postings, "")
	}
	reserve := func(n entryName, holder string) command {
		h := hold{postings: usd("ann", limited, 900), state: "pending", holder: holder}
		text := fmt.Sprintf("Post ref %q pending holder %q %s", n.reference, holder,
			postingsText(h.postings))
		return referenced(n, text, func(m *model) bool {
			m.holds[n] = h
			return true
		})
	}
	refund := func(client, text string, of entryName) command {
		return command{text: text, apply: func(m *model) bool {
			_, ok := m.reverse(client, of, portion{})
			return ok
		}}
	}
	firstUse := command{text: `Open "seller" if not exists`, apply: func(m *model) bool {
		return m.accounts["seller"].owner == operator || m.open("seller", operator, false)
	}}
	sale, auth, gift := entryName{operator, "sale"}, entryName{"ann", "a"}, entryName{"ann", "g"}
	chargeback := command{text: `Reverse "sale" force`, apply: func(m *model) bool {
		e := m.entries[sale]
		left := e.left
		e.left = nil
		m.entries[sale] = e
		return len(left) > 0 && m.force(operator, swapped(left))
	}}
	captured := entryName{limited, "unnamed"}
	capture := command{text: `Capture "a" of "ann"`, apply: func(m *model) bool {
		return m.capture(auth, captured, portion{}, false)
	}}
	decline := command{text: `Void "g" of "ann"`, apply: func(m *model) bool {
		return m.end(gift, "voided")
	}}
	by := func(client string, all ...command) step { return step{client: client, commands: all} }
	return []step{
		by(operator, firstUse, post(entryName{operator, "float"}, usd("bank", "seller", 300)),
			post(sale, slices.Concat(usd("bank", "seller", 10_000), usd("seller", "fees", 300)))),
		by(operator, firstUse, post(entryName{operator, "payout"}, usd("seller", "bank", 9700))),
		by(operator, firstUse, chargeback),
		by(operator, chargeback),
		by("ann", reserve(auth, limited), reserve(gift, "ann")),
		by(limited, capture, decline, refund(limited, `Reverse "a" of "ann"`, captured)),
		by(limited, refund(limited, `Reverse "a" of "ann"`, captured)),
	}
}
