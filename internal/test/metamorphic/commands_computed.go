package metamorphic

import (
	"fmt"
	"slices"
)

// saleWithFee returns a debit and two credits of three accounts, which prorata can divide.
func (d *draw) saleWithFee() []posting {
	all := d.pair(d.currency())
	fee := posting{balanceKey{d.account(!d.oneIn(4)), all[0].currency}, 1 + d.IntN(300)}
	all[0].amount -= fee.amount
	if all = append(all, fee); !isDivisible(all) {
		return d.saleWithFee()
	}
	return all
}

func (d *draw) postSale() command {
	postings := d.saleWithFee()
	if d.oneIn(2) {
		return d.reservation(postings)
	}
	name, header := d.header(outOfScope(postings))
	return journalEntry(name, "Post "+header+" "+postingsText(postings), postings, "")
}

// sweep draws a payout of all that an account has, less a fee. It may be pending.
func (d *draw) sweep() command {
	p, pending := d.saleWithFee(), oneOf(d.Rand, "", " pending")
	name, header := d.header(outOfScope(p))
	text := fmt.Sprintf("Post %s%s debit %q all %s, credit %q rest %[4]s, %[6]s", header, pending,
		p[0].account, p[0].currency, p[1].account, postingsText(p[2:]))
	return referenced(name, text, func(m *model) bool {
		all, fee := m.sweepable(p[0].balanceKey), p[2]
		if all <= fee.amount {
			// The model has no postings of zero.
			m.undecided = m.undecided || all == fee.amount
			return false
		}
		postings := []posting{{p[0].balanceKey, -all}, {p[1].balanceKey, all - fee.amount}, fee}
		if pending == "" {
			m.entries[name] = newEntry(postings)
			return m.pay(name.client, postings, "")
		}
		allowed := m.allows(name.client, postings)
		m.holds[name] = hold{
			postings: postings, lines: postings, state: "pending", holder: name.client,
		}
		return allowed
	})
}

// sweepable returns what is available above the floor, without any overdraft.
func (m *model) sweepable(of balanceKey) int {
	reserved, _ := sides(m.pending(), of)
	if a := m.accounts[of.account]; of.currency == "USD" && !a.noFloor {
		reserved += max(a.floor, 0)
	}
	return m.balances[of] - reserved
}

// isDivisible reports whether prorata takes an entry of more than two postings. It leaves out
// entries with private postings, whose amounts differ between runs.
func isDivisible(postings []posting) bool {
	accounts := map[string]bool{}
	for _, p := range postings {
		accounts[p.account] = !isPrivate(p.account)
	}
	return len(postings) > 2 && len(accounts) == len(postings) && inOneCurrency(postings) &&
		!anyValue(accounts, func(public bool) bool { return !public })
}

// prorated returns the shares of an amount, without those that are zero. A posting gets one more
// cent if fewer postings of its side have a larger remainder than there are cents to hand out.
func (m *model) prorated(postings []posting, amount int) (shares []posting) {
	postings, whole := summed(postings), total(postings)
	remainder := func(p posting) int { return max(p.amount, -p.amount) * amount % whole }
	for _, p := range postings {
		lost, larger, equal := 0, 0, 0
		for _, q := range postings {
			if p.amount*q.amount < 0 {
				continue
			}
			lost += remainder(q)
			if remainder(q) > remainder(p) {
				larger++
			} else if remainder(q) == remainder(p) {
				equal++
			}
		}
		share, cents := p.amount*amount/whole, lost/whole
		if larger < cents {
			share += max(-1, min(p.amount, 1))
			// The order of the postings decides a tie, and the model does not keep it.
			m.undecided = m.undecided || larger+equal > cents
		}
		if share != 0 {
			shares = append(shares, posting{p.balanceKey, share})
		}
	}
	return shares
}

// division is what the parts with prorata have made of an entry. The zero division has had none.
type division struct {
	weights []posting // what was left before the first part
	taken   []posting // by the parts since then
	// early says that the first part is from a script for rules before version 8. The ledger may
	// have had either rules then, so the model cannot predict a second part.
	early bool
}

// next returns the shares of an amount in an entry of which some postings are left. They bring what
// the earlier parts have taken to the proportions of the weights.
func (v *division) next(m *model, rules uint8, left []posting, amount int) []posting {
	m.undecided = m.undecided || v.early
	if v.weights == nil {
		*v = division{weights: left, early: rules < 8}
	}
	shares, fits := m.prorated(v.weights, total(v.taken)+amount), true
	if len(v.taken) > 0 {
		_, shares, fits = take(shares, summed(v.taken))
	}
	// The model lacks the rules for a share that would be negative or beyond what is left, and for
	// more than three shares on a side.
	if fits && amount <= total(left) {
		_, _, fits = take(left, shares)
	} else if fits {
		_, _, fits = take(shares, summed(left))
	}
	m.undecided = m.undecided || !fits || len(v.weights) > 4
	return shares
}

// prorataClause draws an amount that is rarely more than the total of some postings.
func (d *draw) prorataClause(postings []posting) (amount int, text string) {
	amount = 1 + d.IntN(total(postings)*9/8)
	// Small parts leave something for the next ones, whose rounding then depends on them.
	if d.rules >= 8 && d.oneIn(2) {
		amount = 1 + amount/8
	}
	return amount, " amount " + money(amount, postings[0].currency) + " prorata"
}

func (d *draw) refundProrata() command {
	divisible := func(e entry) bool { return !e.whole && !e.hasID && isDivisible(e.left) }
	of, found := known(d, d.m.entries, func(_ entryName, e entry) bool {
		return divisible(e) && d.canReverse(e)
	})
	if !found || !divisible(d.m.entries[of]) {
		return command{}
	}
	name, header := d.header(of.hidden())
	amount, clause := d.prorataClause(d.m.entries[of].left)
	text := fmt.Sprintf("Reverse %q of %q %s%s", of.reference, of.client, header, clause)
	rules := d.rules
	return referenced(name, text, func(m *model) bool {
		e := m.entries[of]
		if amount > total(e.left) {
			return false
		}
		var ok bool
		if _, e.taken, ok = take(e.weights, summed(e.left)); !ok {
			e.weights = nil
		}
		shares := e.next(m, rules, e.left, amount)
		m.entries[of] = e
		refund, ok := m.reverse(name.client, of, portion{postings: shares})
		m.entries[name] = refund
		return ok
	})
}

// onDivisibleHold draws a command with prorata about a pending entry. apply gets the shares.
func (d *draw) onDivisibleHold(
	verb, end string, apply func(m *model, of, as entryName, shares []posting) bool,
) command {
	divisible, rules := false, d.rules
	c := d.onHold(verb, func(of, as entryName) (string, func(*model) bool) {
		postings := d.m.holds[of].postings
		if divisible = isDivisible(postings); !divisible {
			return "", nil
		}
		amount, clause := d.prorataClause(postings)
		return clause + end, func(m *model) bool {
			h := m.holds[of]
			if h.state != "pending" {
				return false
			}
			shares := h.next(m, rules, h.postings, amount)
			if verb == "Capture" {
				h.taken = slices.Concat(h.taken, shares)
			}
			m.holds[of] = h
			return apply(m, of, as, shares)
		}
	})
	if !divisible {
		return command{}
	}
	return c
}

func (d *draw) captureProrata() command {
	keep := oneOf(d.Rand, "", " keep")
	apply := func(m *model, of, as entryName, shares []posting) bool {
		before := m.holds[of]
		ok := before.holder == as.client && m.capture(of, as, portion{postings: shares}, keep != "")
		// The ledger keeps a side that is used up, and the model has no postings of zero.
		left := len(m.holds[of].postings)
		m.undecided = m.undecided || ok && 0 < left && left < len(before.postings)
		return ok
	}
	return d.onDivisibleHold("Capture", keep, apply)
}

func (d *draw) adjustProrata() command {
	return d.onDivisibleHold("Adjust", "", func(m *model, of, as entryName, shares []posting) bool {
		h := m.holds[of]
		allowed := h.holder == as.client
		if total(shares) > total(h.postings) {
			_, raised, _ := take(shares, summed(h.postings))
			allowed = m.allows(as.client, raised)
		}
		// The ledger keeps a side whose share is zero, and the model has no postings of zero.
		m.undecided = m.undecided || len(shares) < len(h.postings)
		h.postings, h.lines = shares, nil
		m.holds[of] = h
		return allowed
	})
}
