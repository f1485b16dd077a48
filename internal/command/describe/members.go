package describe

import (
	"fmt"
	"slices"
	"strings"

	"juno"
)

// Holder is a node or an administrator, with its key.
type Holder struct {
	Name string      // "node3", "administrator ann"
	Node juno.NodeID // 0 for an administrator
	Key  juno.PublicKey
}

// holders returns the nodes and the administrators of a membership, which may be nil.
func holders(c *juno.EpochConfig) (all []Holder) {
	if c == nil {
		return nil
	}
	for _, m := range slices.Concat(c.Voters, c.Observers) {
		all = append(all, Holder{m.ID.String(), m.ID, m.Public})
	}
	for _, a := range c.Admins {
		all = append(all, Holder{"administrator " + juno.Clean(a.Name), 0, a.Public})
	}
	return all
}

// KeysOnlyIn returns the holders in the membership c that the membership other lacks, or lists
// with another key.
func KeysOnlyIn(c, other *juno.EpochConfig) []Holder {
	others := holders(other)
	return slices.DeleteFunc(holders(c), func(h Holder) bool { return slices.Contains(others, h) })
}

func (c Context) config(change *juno.ConfigChange) string {
	text, approvals := "change the membership", change.Approvals
	if change.Recovers() {
		text = recovery(change)
		// The approvals of a recovery are in the genesis of the ledger that it begins.
		for i := range c.Genesis.Recoveries {
			if r := &c.Genesis.Recoveries[i]; r.Change.Predecessor == change.Predecessor {
				approvals = r.Approvals
			}
		}
	}
	if c.Members != nil {
		text += ": " + Differences(c.Members, &change.Next)
	}
	for _, h := range KeysOnlyIn(&change.Next, c.Members) {
		text += fmt.Sprintf("; %s has key %s", h.Name, h.Key.ID())
	}
	for _, client := range change.Clients {
		text += fmt.Sprintf("; the %s %s has key %s", client.Role, client.Name, client.Public.ID())
	}
	return text + c.approved(approvals)
}

func recovery(change *juno.ConfigChange) string {
	text := "recovery"
	if change.Sandbox {
		text = "sandbox"
	}
	text += fmt.Sprintf(" of ledger %s after its entry %d", change.Predecessor, change.Head.Index)
	if change.Rewound {
		text += ", without any later entries"
	}
	if change.Halted {
		text += ", with writes halted"
	}
	if change.HoldDeadlines {
		text += ", with deadlines held"
	}
	return text
}

// Differences says in one line how two memberships differ.
func Differences(before, next *juno.EpochConfig) string {
	// The nodes are compared in a copy of next with the old administrators, whose changes are
	// described below.
	nodes := *next
	nodes.Admins, nodes.AdminThreshold = before.Admins, before.AdminThreshold
	all := []string{juno.Clean(before.Differences(&nodes))}
	find := func(c *juno.EpochConfig, name string) int {
		return slices.IndexFunc(c.Admins, func(a juno.Admin) bool { return a.Name == name })
	}
	for _, a := range next.Admins {
		if i := find(before, a.Name); i < 0 {
			all = append(all, juno.Clean(a.Name)+" becomes an administrator")
		} else if before.Admins[i] != a {
			all = append(all, "administrator "+juno.Clean(a.Name)+" gets another key")
		}
	}
	for _, a := range before.Admins {
		if find(next, a.Name) < 0 {
			all = append(all, "administrator "+juno.Clean(a.Name)+" leaves")
		}
	}
	if before.AdminThreshold != next.AdminThreshold || len(before.Admins) != len(next.Admins) {
		all = append(all, fmt.Sprintf("the threshold of %d of %d becomes %d of %d",
			before.AdminThreshold, len(before.Admins), next.AdminThreshold, len(next.Admins)))
	}
	if before.FirstLeader != next.FirstLeader {
		all = append(all, next.FirstLeader.String()+" leads first")
	}
	if all = slices.DeleteFunc(all, func(s string) bool { return s == "" }); len(all) == 0 {
		return "nothing changes"
	}
	return strings.Join(all, ", ")
}
