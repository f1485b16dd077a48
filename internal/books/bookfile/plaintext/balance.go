package plaintext

import (
	"cmp"
	"fmt"
	"maps"
	"math/big"
	"slices"
	"strings"

	"juno"
)

// assertion is the balance that an account must have after a posting. If the posting has no amount,
// it is a balance assignment: the amount is computed from it.
type assertion struct {
	Amount
	total     bool // written ==: the account has no other commodity
	inclusive bool // written =*: the balance includes the accounts below
}

// sums has a quantity for each commodity.
type sums map[string]juno.Amount

// add adds a quantity, and removes a sum that becomes zero. It cannot overflow, because only
// amounts that a ledger could move are accepted.
func (s sums) add(commodity string, quantity juno.Amount) {
	sum, err := s[commodity].Add(quantity)
	if err != nil {
		panic(fmt.Sprintf("plaintext: %s + %s: %v", s[commodity], quantity, err))
	}
	if s[commodity] = sum; sum.Sign() == 0 {
		delete(s, commodity)
	}
}

func (s sums) hasOther(commodity string) bool {
	_, has := s[commodity]
	return len(s) > 1 || len(s) == 1 && !has
}

// list returns the amounts that are not zero.
func (s sums) list() (all []Amount) {
	for _, commodity := range slices.Sorted(maps.Keys(s)) {
		all = append(all, Amount{Quantity: s[commodity], Commodity: commodity})
	}
	return all
}

func isAssignment(p Posting) bool { return p.elided && p.assertion != nil }

// settle computes the elided amounts, and checks that transactions balance and assertions hold.
// hledger processes transactions by date, and Ledger in the order of the file. The assertions are
// accepted if all hold in one of these orders. A journal with assignments is processed only by
// date, because the order decides their amounts.
func (p *parser) settle() error {
	var order []*Transaction
	asserted, assigned := false, false
	for i := range p.Transactions {
		t := &p.Transactions[i]
		order = append(order, t)
		for _, posting := range t.Postings {
			a := posting.assertion
			asserted = asserted || a != nil
			if a != nil && !posting.elided {
				t.Assignments = append(t.Assignments, Assignment{
					Account: posting.Account, Inclusive: a.inclusive, Asserted: true,
					Before: Amount{Commodity: cmp.Or(a.Commodity, posting.Commodity)},
				})
			}
		}
		// A transaction with an assignment can be balanced only once the earlier balances are
		// known, which is in follow.
		if slices.ContainsFunc(t.Postings, isAssignment) {
			assigned = true
		} else if err := p.balance(t); err != nil {
			return err
		}
	}
	if !asserted {
		return nil
	}
	byDate := slices.Clone(order)
	slices.SortStableFunc(byDate, func(t, u *Transaction) int {
		return cmp.Compare(t.Date, u.Date)
	})
	err := p.follow(byDate)
	if err != nil && !assigned && p.follow(order) == nil {
		return nil
	}
	return err
}

// books holds the balance of each account, both alone and together with the accounts below it.
type books map[holder]sums

type holder struct {
	account   string
	inclusive bool
}

// post adds a posting to the balance of its account, and to the inclusive balances of that account
// and of each account above it.
func (b books) post(p *Posting) {
	add := func(h holder) {
		if b[h] == nil {
			b[h] = sums{}
		}
		b[h].add(p.Commodity, p.Quantity)
	}
	add(holder{p.Account, false})
	for end := len(p.Account); end > 0; end = strings.LastIndex(p.Account[:end], ":") {
		add(holder{p.Account[:end], true})
	}
}

// of returns the balance that the assertion of p is about.
func (b books) of(p *Posting) sums { return b[holder{p.Account, p.assertion.inclusive}] }

// follow posts the transactions in the given order to empty books, computing assignments and
// checking assertions.
func (p *parser) follow(order []*Transaction) error {
	b := books{}
	p.Assertions = 0
	for _, t := range order {
		if slices.ContainsFunc(t.Postings, isAssignment) {
			if err := p.assign(t, b); err != nil {
				return err
			}
			continue
		}
		for i := range t.Postings {
			if err := p.check(t, &t.Postings[i], b); err != nil {
				return err
			}
		}
	}
	return nil
}

// check posts a posting and tests its assertion.
func (p *parser) check(t *Transaction, posting *Posting, b books) error {
	b.post(posting)
	a := posting.assertion
	if a == nil {
		return nil
	}
	p.Assertions++
	held := b.of(posting)
	if !held[a.Commodity].Equal(a.Quantity) || a.total && held.hasOther(a.Commodity) {
		return Place{t.File, posting.Line}.fault("the balance assertion fails: %.60q holds "+
			"%.200s, not %s", posting.Account, describe(held), a.Amount)
	}
	return nil
}

func describe(s sums) string {
	var texts []string
	for _, a := range s.list() {
		texts = append(texts, a.String())
	}
	return cmp.Or(strings.Join(texts, " and "), "0")
}

// assign completes and posts a transaction with balance assignments.
func (p *parser) assign(t *Transaction, b books) error {
	for _, posting := range t.Postings {
		if a := posting.assertion; isAssignment(posting) {
			before := Amount{Quantity: b.of(&posting)[a.Commodity], Commodity: a.Commodity}
			t.Assignments = append(t.Assignments,
				Assignment{Account: posting.Account, Inclusive: a.inclusive, Before: before})
		}
	}
	var all []Posting
	for _, posting := range t.Postings {
		a, at := posting.assertion, Place{t.File, posting.Line}
		if posting.cost != nil { // versions of hledger balance such a transaction differently
			return at.unsupported("a cost beside a balance assignment", "")
		}
		if !isAssignment(posting) {
			all = append(all, posting)
			if posting.elided {
				continue
			}
			if err := p.check(t, &posting, b); err != nil {
				return err
			}
			continue
		}
		held, change := b.of(&posting), sums{}
		// The programs and their versions differ in what such assignments do to other commodities.
		if !a.total && (a.Commodity == "" || a.inclusive) && held.hasOther(a.Commodity) {
			return at.fault("the assignment is ambiguous, as the account holds %.200s: write the "+
				"amount", describe(held))
		}
		// The posting's amount is the assigned balance less the current one. With == it also clears
		// the other commodities.
		change.add(a.Commodity, a.Quantity)
		for commodity, quantity := range held {
			if a.total || commodity == a.Commodity {
				change.add(commodity, quantity.Neg())
			}
		}
		parts, err := p.fill(at, posting, change, a.Commodity)
		if err != nil {
			return err
		}
		for i := range parts {
			parts[i].elided, parts[i].assertion, parts[i].places = false, nil, a.places
			b.post(&parts[i])
		}
		all = append(all, parts...)
	}
	t.Postings = all
	// The assignments now have amounts, so the posting that is still elided, if any, can be
	// computed and posted.
	err := p.balance(t)
	for i := range t.Postings {
		if t.Postings[i].elided {
			b.post(&t.Postings[i])
		}
	}
	return err
}

// fill returns a copy of posting for each amount in s, because an elided amount can be in several
// commodities. If s is empty, it returns one posting of zero in the given commodity.
func (p *parser) fill(at Place, posting Posting, s sums, commodity string) ([]Posting, error) {
	amounts := s.list()
	if len(amounts) == 0 {
		amounts = []Amount{{Commodity: commodity}}
	}
	if p.postings += len(amounts) - 1; p.postings > postingsMax {
		return nil, at.fault("a journal has at most %d postings: split it", postingsMax)
	}
	var all []Posting
	for _, posting.Amount = range amounts {
		if code, _ := posting.Quantity.Movable(); code != "" {
			return nil, at.fault("the amount that is left out is too large")
		}
		all = append(all, posting)
	}
	return all, nil
}

// balance completes and checks a transaction. Its real postings and its virtual ones, in brackets,
// must balance separately.
func (p *parser) balance(t *Transaction) error {
	if err := cmp.Or(p.balanceGroup(t, false), p.balanceGroup(t, true)); err != nil {
		return err
	}
	total, commodity := sums{}, ""
	for _, posting := range t.Postings {
		total.add(posting.Commodity, posting.Quantity)
		commodity = cmp.Or(commodity, posting.Commodity)
	}
	// A bare 0 takes the first commodity of its transaction.
	for i := range t.Postings {
		if posting := &t.Postings[i]; posting.Commodity == "" && posting.Quantity.Sign() == 0 {
			posting.Commodity = commodity
		}
	}
	t.Exchange = len(total) > 0
	return nil
}

// balanceGroup balances the real or the virtual postings of t at their costs. It gives the missing
// amount to the one posting without an amount, if there is one.
func (p *parser) balanceGroup(t *Transaction, virtual bool) error {
	// missing is the amount that would balance the group, with each posting counted at its cost.
	// plain is the sum of the amounts without regard to costs. places has the most decimal places
	// that a posting without a cost writes for each commodity. elided is the index of the posting
	// without an amount, or -1.
	missing, plain, places, elided, costs := sums{}, sums{}, map[string]int{}, -1, false
	for i, posting := range t.Postings {
		if posting.virtual == virtual {
			plain.add(posting.Commodity, posting.Quantity)
		}
		switch {
		case posting.virtual != virtual:
		case posting.elided && elided >= 0:
			return Place{t.File, posting.Line}.fault("a second posting has no amount: two blanks " +
				"must stand between an account and its amount")
		case posting.elided:
			elided = i
		case posting.cost != nil:
			missing.add(posting.cost.Commodity, posting.cost.Quantity.Neg())
			costs = true
		default:
			missing.add(posting.Commodity, posting.Quantity.Neg())
			places[posting.Commodity] = max(places[posting.Commodity], posting.places)
		}
	}
	if elided >= 0 {
		p.ComputesCosts = p.ComputesCosts || costs
		p.roundCosts(t, missing)
		parts, err := p.fill(t.Place, t.Postings[elided], missing, "")
		t.Postings = slices.Replace(t.Postings, elided, elided+1, parts...)
		return err
	}
	// A cost can have more decimal places than the amount that pays it, so a difference that rounds
	// to zero is accepted.
	for commodity, rest := range missing {
		if n, paid := places[commodity]; costs && paid && roundsToZero(rest, n) &&
			hasCostIn(t, commodity) {
			delete(missing, commodity)
		}
	}
	open := missing.list()
	// Without costs, two commodities with opposite signs balance at the rate that they imply.
	exchange := len(open) == 2 && open[0].Quantity.Sign() != open[1].Quantity.Sign()
	// Postings to a conversion account can repeat what a cost says. The amounts then add up to zero
	// without their costs, so plain is empty.
	if len(open) == 0 || len(plain) == 0 || exchange && !costs {
		return nil
	}
	return t.fault("the transaction does not balance: %.200s is missing", describe(missing))
}

// roundCosts rounds each of amounts that is in the commodity of a cost of t, half away from zero,
// to the places that Options.Places gives.
func (p *parser) roundCosts(t *Transaction, amounts sums) {
	for commodity, exact := range amounts {
		if p.options.Places == nil || !hasCostIn(t, commodity) {
			continue
		}
		places, ok := p.options.Places(commodity)
		if rounded, err := juno.ParseAmount(exact.Rat().FloatString(places)); ok && err == nil {
			amounts[commodity] = rounded
		}
	}
}

func hasCostIn(t *Transaction, commodity string) bool {
	return slices.ContainsFunc(t.Postings, func(p Posting) bool {
		return p.cost != nil && p.cost.Commodity == commodity
	})
}

func roundsToZero(a juno.Amount, places int) bool {
	half, _ := new(big.Rat).SetString(fmt.Sprintf("5e-%d", places+1))
	return a.Abs().Rat().Cmp(half) <= 0
}
