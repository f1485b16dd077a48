package metamorphic

import (
	"cmp"
	"fmt"
	"maps"
	"math/rand/v2"
	"slices"
	"strings"
)

// The clients and accounts that have a role in every script.
const (
	operator = "bank"
	// limited is the reader with a scope. It sees its own accounts, and one of another client.
	limited      = "bob"
	limitedScope = `"bob" "shared" as "bob"`
	// guest only reads, with its own key. Scripts change its scope.
	guest = "guest"
	// till is an asset whose balances by date are asserted.
	till = "till"
	// checking and suspense receive the rows of bank statements, and nothing else.
	checking, suspense = "checking", "suspense"
)

var clients = []string{operator, "ann", limited}

// draw draws the parts of a client's next command. It looks at the model, so that most commands
// apply.
type draw struct {
	*rand.Rand
	m      *model
	client string
	rules  uint8 // the newest rules version whose commands may be used
	texts  int   // how many were drawn
}

func oneOf[T any](r *rand.Rand, all ...T) T { return all[r.IntN(len(all))] }

// oneIn returns true once in n calls.
func (d *draw) oneIn(n int) bool { return d.IntN(n) == 0 }

// text returns a new reference, memo or tag.
func (d *draw) text(hidden bool) string {
	d.texts++
	if hidden && d.client != limited {
		return fmt.Sprintf("t%03d%s", d.texts, secret)
	}
	return fmt.Sprintf("t%03d", d.texts)
}

func (d *draw) name(hidden bool) entryName { return entryName{d.client, d.text(hidden)} }

func (n entryName) hidden() bool { return strings.HasSuffix(n.reference, secret) }

func inScope(account string) bool {
	first, _, _ := strings.Cut(account, ":")
	return first == limited || first == "shared"
}

func outOfScope(postings []posting) bool {
	return !slices.ContainsFunc(postings, func(p posting) bool { return inScope(p.account) })
}

// account returns any account, or one of the client.
func (d *draw) account(own bool) string {
	return oneOf(d.Rand, slices.DeleteFunc(slices.Sorted(maps.Keys(d.m.accounts)),
		func(name string) bool {
			return name == checking || name == suspense || isPrivate(name) ||
				slices.Contains(teamAccounts, name) || own && d.m.accounts[name].owner != d.client
		})...)
}

func (d *draw) amount() int {
	if d.oneIn(15) {
		return 1 + d.IntN(200_000) // often more than the funds
	}
	return 1 + d.IntN(5_000)
}

func (d *draw) currency() string { return oneOf(d.Rand, "USD", "USD", "EUR") }

// date returns a day of one year, and often the last one that is closed.
func (d *draw) date() string {
	if d.m.closed != "" && d.oneIn(6) {
		return d.m.closed
	}
	return fmt.Sprintf("2024-%02d-%02d", 1+d.IntN(12), 1+d.IntN(28))
}

// pair returns a debit and a credit of two accounts. Many payees are the client's own, because only
// the owner of the payee can refund a payment.
func (d *draw) pair(currency string) []posting {
	from, to := d.account(!d.oneIn(30)), d.account(!d.oneIn(3))
	if from == to {
		return d.pair(currency)
	}
	amount := d.amount()
	return []posting{{balanceKey{from, currency}, -amount}, {balanceKey{to, currency}, amount}}
}

// postings returns one pair, or up to ten postings in any order.
func (d *draw) postings() []posting {
	all := d.pair(d.currency())
	if !d.oneIn(3) {
		return all
	}
	more := 1 + d.IntN(4)
	if d.client != limited && d.oneIn(2) {
		all, more = append(all, d.privatePair(all[0].currency)...), more-1
	}
	for range more {
		all = append(all, d.pair(d.currency())...)
	}
	if part := all[1].amount / 3; part > 0 && len(all) < 10 {
		all[1].amount -= part
		all = append(all, posting{balanceKey{d.account(false), all[1].currency}, part})
	}
	d.Shuffle(len(all), func(i, j int) { all[i], all[j] = all[j], all[i] })
	return all
}

// part draws a part of postings, or all. Of many postings it lists some, but no private ones,
// whose amounts differ between runs.
func (d *draw) part(postings []posting, many bool) (part portion) {
	sums := slices.DeleteFunc(summed(postings),
		func(p posting) bool { return isPrivate(p.account) })
	switch {
	case len(sums) == 0 || d.rules < 4 || many && d.rules < 5 || d.oneIn(3):
		return part
	case !many:
		return portion{postings: resized(sums, 1+d.IntN(total(sums)*9/8))}
	}
	for range 8 { // each takes at most a tenth, so that no side is used up
		debit, credit := oneOf(d.Rand, sums...), oneOf(d.Rand, sums...)
		most := min(-debit.amount, credit.amount) / 10
		if most > 0 && debit.currency == credit.currency {
			pair := resized([]posting{debit, credit}, 1+d.IntN(most))
			part = portion{append(part.postings, pair...), true}
		}
	}
	return part
}

// clause returns the words for a portion in a capture, or with swapped sides in a refund.
func (p portion) clause(refund bool) string {
	switch {
	case p.postings == nil:
		return ""
	case !p.listed:
		return " amount " + money(total(p.postings), p.postings[0].currency)
	case refund:
		return " " + postingsText(swapped(p.postings))
	}
	return " " + postingsText(p.postings)
}

// known returns one of the newest names whose value is suitable, and rarely another.
func known[T any](
	d *draw, of map[entryName]T, suitable func(entryName, T) bool,
) (_ entryName, found bool) {
	careless := d.oneIn(12)
	names := slices.DeleteFunc(slices.Collect(maps.Keys(of)), func(n entryName) bool {
		return d.client == limited && n.hidden() || !careless && !suitable(n, of[n])
	})
	if len(names) == 0 {
		return entryName{}, false
	}
	slices.SortFunc(names,
		func(a, b entryName) int { return cmp.Compare(b.reference, a.reference) })
	return names[d.IntN(min(len(names), 4))], true
}

func decimal(hundredths int) string {
	if hundredths < 0 {
		return "-" + decimal(-hundredths)
	}
	return fmt.Sprintf("%d.%02d", hundredths/100, hundredths%100)
}

func money(hundredths int, currency string) string { return decimal(hundredths) + " " + currency }

func postingsText(postings []posting) string {
	var all []string
	for _, p := range postings {
		side, amount := "credit", p.amount
		if amount < 0 {
			side, amount = "debit", -amount
		}
		all = append(all, fmt.Sprintf("%s %q %s", side, p.account, money(amount, p.currency)))
	}
	return strings.Join(all, ", ")
}
