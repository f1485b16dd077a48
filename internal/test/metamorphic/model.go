package metamorphic

import (
	"fmt"
	"maps"
	"math"
	"slices"
)

// model is the ledger's money, written from the manual. It shares no code with the ledger. A method
// that returns false stands for a refusal, after which the caller discards the model.
type model struct {
	accounts map[string]account
	balances map[balanceKey]int // in hundredths
	holds    map[entryName]hold
	entries  map[entryName]entry
	used     map[entryName]bool // the references of applied commands
	till     []datedAmount      // the changes of the account till in USD
	closed   string             // the last day of the closed period
	imported []datedAmount      // the rows of the bank statement so far
	scope    []string           // the guest's prefixes; nil: it sees everything
	team     *team              // the bounds of the account team; nil: it has none

	// undecided is set by a command whose verdict depends on details that the model lacks, such as
	// money that passes through an account without funds. Scripts contain no such command.
	undecided bool
}

// account has its limits in USD. In other currencies the floor is 0, and there is no ceiling.
type account struct {
	owner, status  string
	floor, ceiling int
	noFloor        bool
}

type (
	balanceKey  struct{ account, currency string }
	entryName   struct{ client, reference string }
	datedAmount struct {
		date   string
		amount int
	}
)

// posting is a credit, or with a negative amount a debit.
type posting struct {
	balanceKey
	amount int
}

// entry is a journal entry, or a group of them, that can be reversed.
type entry struct {
	left  []posting // not refunded yet
	group bool
	// whole says that it is a group or stems from one, and many that it stems from more than two
	// postings. Scripts refund no part of the first, and give no mere amount for the second.
	whole, many bool
	hasID       bool
	refunds     entryName // the entry that it reverses, if any
	posted      []posting
	lines       []posting // as they were written; nil if they are the rest of another entry
	division
}

func newEntry(postings []posting) entry {
	return entry{left: postings, many: len(postings) > 2, posted: postings, lines: postings}
}

// hold is a pending entry.
type hold struct {
	postings      []posting // still pending
	lines         []posting // as they were written; nil after a change
	expired       []posting // what its deadline has released
	holder, state string
	captured      int
	scheduled     bool
	imminent      bool // its deadline passes before the next command
	division
}

func newModel() *model {
	return &model{
		accounts: map[string]account{}, balances: map[balanceKey]int{}, holds: map[entryName]hold{},
		entries: map[entryName]entry{}, used: map[entryName]bool{},
	}
}

// try applies a command if it is not refused.
func (m *model) try(c command) bool {
	next := *m
	next.accounts, next.balances = maps.Clone(m.accounts), maps.Clone(m.balances)
	next.holds, next.entries = maps.Clone(m.holds), maps.Clone(m.entries)
	next.used, next.till = maps.Clone(m.used), slices.Clip(m.till)
	applied := c.apply(&next)
	if applied {
		*m = next
	}
	m.undecided = next.undecided
	return applied
}

func (m *model) open(name, owner string, noFloor bool) bool {
	_, exists := m.accounts[name]
	m.accounts[name] = account{owner: owner, status: "open", ceiling: math.MaxInt, noFloor: noFloor}
	return !exists
}

// sides returns the sums of the debits and of the credits of one balance.
func sides(postings []posting, of balanceKey) (debits, credits int) {
	for _, p := range postings {
		if p.balanceKey == of {
			debits, credits = debits+max(-p.amount, 0), credits+max(p.amount, 0)
		}
	}
	return debits, credits
}

// total returns the sum of all credits, whatever their currency.
func total(postings []posting) (sum int) {
	for _, p := range postings {
		sum += max(p.amount, 0)
	}
	return sum
}

// resized returns a debit and its credit with another amount; none for the amount 0.
func resized(pair []posting, amount int) []posting {
	if amount == 0 {
		return nil
	}
	return []posting{{pair[0].balanceKey, -amount}, {pair[1].balanceKey, amount}}
}

func (m *model) pending() (all []posting) {
	for _, h := range m.holds {
		all = append(all, h.postings...)
	}
	return all
}

// statusAllows checks the accounts of some postings, and those above them. Scripts for rules before
// version 8 leave those open.
func (m *model) statusAllows(postings []posting) bool {
	for _, p := range postings {
		for name, a := range m.accounts {
			if isInTree(name, p.account) && a.status != "open" &&
				(a.status != "blocked" || p.amount < 0) {
				return false
			}
		}
		if _, exists := m.accounts[p.account]; !exists {
			return false
		}
	}
	return true
}

// allows reports whether a client can pay or reserve postings.
func (m *model) allows(client string, postings []posting) bool {
	pending, allowed := m.pending(), m.statusAllows(postings)
	for _, p := range postings {
		a := m.accounts[p.account]
		if p.currency != "USD" {
			a.floor, a.ceiling = 0, math.MaxInt
		}
		debits, credits := sides(postings, p.balanceKey)
		heldDebits, heldCredits := sides(pending, p.balanceKey)
		balance := m.balances[p.balanceKey]
		exceeds := debits > 0 && !a.noFloor && balance-heldDebits-debits < a.floor ||
			credits > 0 && balance+heldCredits+credits > a.ceiling
		m.undecided = m.undecided || exceeds && debits > 0 && credits > 0
		allowed = allowed && !exceeds && (debits == 0 || a.owner == client)
	}
	return allowed
}

// move changes balances. An empty date is the commit day, which follows all dates of a script.
func (m *model) move(postings []posting, date string) {
	for _, p := range postings {
		m.balances[p.balanceKey] += p.amount
		if p.balanceKey == (balanceKey{till, "USD"}) && date != "" {
			m.till = append(m.till, datedAmount{date, -p.amount})
		}
	}
}

func (m *model) pay(client string, postings []posting, date string) bool {
	allowed := m.allows(client, postings) && (date == "" || date > m.closed)
	m.move(postings, date)
	return allowed
}

// tillOn returns the book balance of the account till at the end of a day.
func (m *model) tillOn(date string) (sum int) {
	for _, change := range m.till {
		if change.date <= date {
			sum += change.amount
		}
	}
	return sum
}

// resize sets the amount of a pending entry: the payer may raise it, and the holder lower it.
func (m *model) resize(of entryName, client string, amount int) bool {
	h := m.holds[of]
	if h.state != "pending" {
		return false
	}
	allowed := h.holder == client
	if more := amount - total(h.postings); more > 0 {
		allowed = m.allows(client, resized(h.postings, more))
	}
	h.postings, h.lines = resized(h.postings, amount), nil
	m.holds[of] = h
	return allowed
}

// hasten makes the deadline of a pending entry imminent.
func (m *model) hasten(of entryName, client string) bool {
	h := m.holds[of]
	h.imminent = true
	m.holds[of] = h
	return h.state == "pending" && h.holder == client
}

func (m *model) end(of entryName, state string) bool {
	h := m.holds[of]
	open := h.state == "pending"
	h.expired = nil
	if state == "expired" {
		h.expired = h.postings
	}
	h.postings, h.state, h.imminent = nil, state, false
	m.holds[of] = h
	return open
}

// hasImminent reports whether a deadline passes before the next command.
func (m *model) hasImminent() bool {
	return anyValue(m.holds, func(h hold) bool { return h.imminent })
}

func anyValue[K comparable, V any](all map[K]V, f func(V) bool) bool {
	for _, value := range all {
		if f(value) {
			return true
		}
	}
	return false
}

// passTime lets the imminent deadlines pass.
func (m *model) passTime() {
	if !m.hasImminent() {
		return
	}
	m.try(command{apply: func(m *model) bool {
		for name, h := range m.holds {
			if h.imminent && (!h.scheduled || !m.capture(name, name, portion{}, false)) {
				m.end(name, "expired")
			}
		}
		return true
	}})
}

// The queries whose rows the model predicts. Every release answers the first.
const (
	balancesQuery = `SELECT name, currency, balance * 100 FROM accounts
		WHERE balance <> 0 AND name NOT LIKE 'sys:%'`
	reservedQuery = `SELECT name, currency, pending_debits * 100, pending_credits * 100,
		available * 100 FROM accounts WHERE pending_debits <> 0 OR pending_credits <> 0`
	holdsQuery = `SELECT actor, reference, state, sum(exact(amount)) * 100,
		sum(exact(captured)) * 100 FROM pending_postings WHERE side = 'C' GROUP BY 1, 2, 3`
)

// observe returns the rows of the queries that the model predicts.
func (m *model) observe() observation {
	o := observation{balancesQuery: nil, reservedQuery: nil, holdsQuery: nil}
	add := func(query, format string, cells ...any) {
		o[query] = append(o[query], fmt.Sprintf(format, cells...))
	}
	for key, balance := range m.balances {
		if balance != 0 {
			add(balancesQuery, "%s|%s|%d", key.account, key.currency, balance)
		}
	}
	pending := m.pending()
	for _, p := range pending {
		debits, credits := sides(pending, p.balanceKey)
		add(reservedQuery, "%s|%s|%d|%d|%d", p.account, p.currency, debits, credits,
			m.balances[p.balanceKey]-debits)
	}
	for name, h := range m.holds {
		add(holdsQuery, "%s|%s|%s|%d|%d", name.client, name.reference, h.state, total(h.postings),
			h.captured)
	}
	for query, rows := range o {
		slices.Sort(rows)
		o[query] = slices.Compact(rows)
	}
	return o
}
