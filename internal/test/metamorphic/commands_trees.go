package metamorphic

import (
	"fmt"
	"math"
	"slices"
	"strings"
)

// teamAccounts are the accounts of the commands in this file, which no other command touches. The
// first is an asset, and the root of a tree that has the next two. Their pending entries are left
// to the property test of package state.
var teamAccounts = []string{"team", "team:a", "team:a:b", "teams"}

// team is the model of the bounds of that tree in USD, as debits less credits.
type team struct{ min, max int }

func teamOpenings() (all []command) {
	for _, name := range teamAccounts {
		text := fmt.Sprintf("Open %q kind asset floor none", name)
		all = append(all, opening(text, name, operator, true))
	}
	return all
}

func isInTree(root, account string) bool { return strings.HasPrefix(account+":", root+":") }

// teamTotal returns the total of the tree.
func (m *model) teamTotal() (total int) {
	for _, name := range teamAccounts[:3] {
		total -= m.balances[balanceKey{name, "USD"}]
	}
	return total
}

func (d *draw) boundTeam() command {
	bounds := team{-d.IntN(4_000), 1 + d.IntN(4_000)}
	text := fmt.Sprintf(`SetAccount "team" min %s max %s`, money(bounds.min, "USD"),
		money(bounds.max, "USD"))
	return command{text: text, apply: func(m *model) bool {
		m.team = &bounds
		return true
	}}
}

// payTeam draws a payment into, out of or within the tree, which may have a condition.
func (d *draw) payTeam() command {
	// The root's own balance has a floor too, so it only receives.
	from, amount := oneOf(d.Rand, teamAccounts[1:]...), 1+d.IntN(3_000)
	to := oneOf(d.Rand, slices.DeleteFunc(slices.Clone(teamAccounts),
		func(name string) bool { return name == from })...)
	p := []posting{{balanceKey{from, "USD"}, -amount}, {balanceKey{to, "USD"}, amount}}
	text, expected := oneOf(d.Rand, "Post "+postingsText(p), transferCall(p)), math.MaxInt
	conditional := d.oneIn(4)
	if conditional {
		expected = d.IntN(3_000)
		text = fmt.Sprintf(`Group expect "team" max %s { Post %s }`, money(expected, "USD"),
			postingsText(p))
	}
	return command{text: text, alone: conditional, apply: func(m *model) bool {
		before, allowed := m.teamTotal(), m.pay(operator, p, "")
		after := m.teamTotal()
		beyond := m.team != nil &&
			(after < min(before, m.team.min) || after > max(before, m.team.max))
		return allowed && !beyond && after <= expected
	}}
}
