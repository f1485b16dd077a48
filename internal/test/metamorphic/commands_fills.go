package metamorphic

import (
	"fmt"
	"slices"
)

// fill draws an entry whose amount goes to two accounts in order, or comes from them. The first has
// all or fill, and the second fill or rest. It may be pending.
func (d *draw) fill() command {
	// The model does not say what a limited client may read.
	if d.client == limited {
		return command{}
	}
	p, pending := d.saleWithFee(), oneOf(d.Rand, "", " pending")
	stated, computed := "debit", "credit"
	if d.oneIn(2) {
		stated, computed = computed, stated
		// The account that is usually the client's own pays last.
		p = []posting{{p[1].balanceKey, -p[0].amount}, p[2], p[0]}
	}
	words := []string{oneOf(d.Rand, "all", "fill", "fill"), oneOf(d.Rand, "fill", "rest", "rest")}
	name, header := d.header(outOfScope(p))
	amount := max(p[0].amount, -p[0].amount)
	text := fmt.Sprintf("Post %s%s %s %q %s", header, pending, stated, p[0].account,
		money(amount, p[0].currency))
	for i, word := range words {
		text += fmt.Sprintf(", %s %q %s %s", computed, p[i+1].account, word, p[0].currency)
	}
	return referenced(name, text, func(m *model) bool {
		postings, ok := m.filled(name.client, p, words)
		if !ok {
			return false
		}
		if pending == "" {
			m.entries[name] = newEntry(postings)
			return m.pay(name.client, postings, "")
		}
		allowed := m.allows(name.client, postings)
		m.holds[name] = hold{
			postings: summed(postings), lines: postings, state: "pending", holder: name.client,
		}
		return allowed
	})
}

// filled returns a stated posting, and the amounts that some words give the postings after it.
func (m *model) filled(client string, written []posting, words []string) ([]posting, bool) {
	postings := written[:1:1]
	debits := written[0].amount > 0
	lacks := max(written[0].amount, -written[0].amount)
	for i, word := range words {
		p := written[i+1]
		most := m.owed(p.balanceKey)
		if debits {
			most = m.sweepable(p.balanceKey)
		}
		most = max(most, 0)
		p.amount = map[string]int{"all": most, "fill": min(most, lacks), "rest": lacks}[word]
		if lacks -= p.amount; lacks < 0 || debits && m.accounts[p.account].owner != client {
			return nil, false
		}
		if debits {
			p.amount = -p.amount
		}
		if p.amount != 0 {
			postings = append(postings, p)
		}
	}
	return postings, lacks == 0
}

// owed returns what a credit can pay before an account reaches zero, or a ceiling below zero.
func (m *model) owed(of balanceKey) int {
	_, expected := sides(m.pending(), of)
	end := 0
	if of.currency == "USD" {
		end = min(m.accounts[of.account].ceiling, 0)
	}
	return end - m.balances[of] - expected
}

// captureExchange draws a group that places an exchange, and captures half of it.
func (d *draw) captureExchange() command {
	whole := slices.Concat(d.pair("USD"), d.pair("EUR"))
	part := portion{postings: slices.Clone(whole), listed: true}
	for i := range whole {
		whole[i].amount *= 2
	}
	of, as, keep := d.name(outOfScope(whole)), d.name(outOfScope(whole)), oneOf(d.Rand, "", " keep")
	text := fmt.Sprintf("Group { Post ref %q pending %s; Capture %[1]q ref %[3]q%s%s }",
		of.reference, postingsText(whole), as.reference, part.clause(false), keep)
	c := referenced(of, text, func(m *model) bool {
		allowed := m.allows(of.client, whole)
		m.used[as] = true
		m.holds[of] = hold{postings: whole, lines: whole, state: "pending", holder: of.client}
		return allowed && m.capture(of, as, part, keep != "")
	})
	c.alone = true
	return c
}
