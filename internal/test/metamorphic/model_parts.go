package metamorphic

import (
	"cmp"
	"maps"
	"slices"
)

func sameSide(p posting) func(posting) bool {
	return func(q posting) bool { return p.balanceKey == q.balanceKey && p.amount*q.amount > 0 }
}

// summed returns one posting for each side of each balance, the debits first.
func summed(postings []posting) (sums []posting) {
	for _, p := range postings {
		if i := slices.IndexFunc(sums, sameSide(p)); i >= 0 {
			sums[i].amount += p.amount
		} else {
			sums = append(sums, p)
		}
	}
	slices.SortStableFunc(sums, func(a, b posting) int { return cmp.Compare(a.amount, b.amount) })
	return sums
}

func swapped(postings []posting) (all []posting) {
	for _, p := range postings {
		all = append(all, posting{p.balanceKey, -p.amount})
	}
	return all
}

// take divides postings into a given part, or all for nil, and the sums of the rest.
func take(postings, given []posting) (part, rest []posting, ok bool) {
	if given == nil {
		return postings, nil, len(postings) > 0
	}
	rest = summed(postings)
	for _, p := range given {
		i := slices.IndexFunc(rest, sameSide(p))
		if i < 0 || rest[i].amount/p.amount == 0 {
			return nil, nil, false
		}
		rest[i].amount -= p.amount
	}
	return given, slices.DeleteFunc(rest, func(p posting) bool { return p.amount == 0 }), true
}

// portion is what a capture or a refund says of its amount. The zero portion is all.
type portion struct {
	postings []posting // with the sides of the original
	listed   bool
}

// lines returns the postings if their order was written.
func (p portion) lines() []posting {
	if p.listed {
		return p.postings
	}
	return nil
}

// reverse pays a part of an entry back, and returns the refund.
func (m *model) reverse(client string, of entryName, given portion) (entry, bool) {
	e := m.entries[of]
	if given.listed {
		e.division = division{}
		m.entries[of] = e
	}
	part, _, ok := take(e.left, given.postings)
	refund := entry{
		left: swapped(part), whole: e.whole, many: e.many, refunds: of, posted: swapped(part),
		lines: swapped(given.lines()),
	}
	// A refund of a refund gives back to the first entry, the next takes from it again, and so on.
	for takes := true; ok && of != (entryName{}); takes, part = !takes, swapped(part) {
		e := m.entries[of]
		if takes {
			_, e.left, ok = take(e.left, part)
		} else {
			e.left = summed(slices.Concat(e.left, part))
		}
		m.entries[of] = e
		of = e.refunds
	}
	return refund, ok && m.pay(client, refund.left, "")
}

// capture pays a pending entry whatever the funds and limits are, as the entry with the name as.
func (m *model) capture(of, as entryName, given portion, keep bool) bool {
	part, rest, ok := take(m.holds[of].postings, given.postings)
	if !ok || !m.statusAllows(part) {
		return false
	}
	m.move(part, "")
	if !keep {
		rest = nil
	}
	m.noteCapture(of, as, given, part, rest)
	return true
}

func (m *model) noteCapture(of, as entryName, given portion, part, rest []posting) {
	h, e := m.holds[of], newEntry(part)
	e.lines = given.lines()
	if given.postings == nil {
		e.lines = h.lines
	}
	if given.listed {
		h.division = division{}
	}
	h.postings, h.lines, h.captured = rest, nil, h.captured+total(part)
	m.holds[of], m.entries[as] = h, e
	if len(rest) == 0 {
		m.end(of, "captured")
	}
}

// forceCapture pays all of a pending or expired entry, or a larger amount.
func (m *model) forceCapture(of, as entryName, given portion) bool {
	part := slices.Concat(m.holds[of].postings, m.holds[of].expired)
	if len(part) == 0 {
		return false
	}
	if given.postings != nil {
		m.undecided = m.undecided || total(given.postings) < total(part)
		part = given.postings
	}
	m.noteCapture(of, as, given, part, nil)
	return m.force(as.client, part)
}

// force pays as if no account had a floor or were blocked.
func (m *model) force(client string, postings []posting) bool {
	accounts := maps.Clone(m.accounts)
	for name, a := range accounts {
		a.noFloor = true
		if a.status == "blocked" {
			a.status = "open"
		}
		m.accounts[name] = a
	}
	allowed := m.pay(client, postings, "")
	m.accounts = accounts
	return allowed && client == operator
}

// refunded returns what the accounts of an entry have got back, less what each has given back.
func (e entry) refunded() (sum int) {
	if len(e.posted) == 2 { // also a payment to oneself
		return total(e.posted) - total(e.left)
	}
	back := map[balanceKey]int{}
	for _, p := range slices.Concat(swapped(e.posted), e.left) {
		back[p.balanceKey] += p.amount
	}
	for _, amount := range back {
		sum += max(amount, 0)
	}
	return sum
}

// isSolePayee reports whether a client owns all accounts that postings credit, and no other.
func (m *model) isSolePayee(client string, postings []posting) bool {
	return !slices.ContainsFunc(postings, func(p posting) bool {
		return (m.accounts[p.account].owner == client) != (p.amount > 0)
	})
}
