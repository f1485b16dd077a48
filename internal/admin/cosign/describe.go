package cosign

import (
	"fmt"
	"slices"
	"strings"

	"juno"
	"juno/internal/admin/enrol"
)

// holder is a node or an administrator, with its key. The field node is 0 for an administrator.
type holder struct {
	name string // "node3", "administrator ann"
	node juno.NodeID
	key  juno.PublicKey
}

// keysOnlyIn returns the holders in the membership c that the membership other lacks, or lists
// with another key.
func keysOnlyIn(c, other *juno.EpochConfig) []holder {
	holders := func(c *juno.EpochConfig) (all []holder) {
		for _, m := range slices.Concat(c.Voters, c.Observers) {
			all = append(all, holder{m.ID.String(), m.ID, m.Public})
		}
		for _, a := range c.Admins {
			all = append(all, holder{"administrator " + juno.Clean(a.Name), 0, a.Public})
		}
		return all
	}
	others := holders(other)
	return slices.DeleteFunc(holders(c), func(h holder) bool { return slices.Contains(others, h) })
}

// summary says in one line how two memberships differ.
func summary(before, next *juno.EpochConfig) string {
	// Differences gets a copy of next with the old administrators, because their changes are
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

// describe returns everything that a membership change does, in several lines.
func describe(cluster juno.ClusterID, before, next *juno.EpochConfig) string {
	text := fmt.Sprintf("%s\n  ledger %s, epoch %d to %d", summary(before, next), cluster,
		before.Epoch, next.Epoch)
	for _, h := range keysOnlyIn(before, next) {
		text += fmt.Sprintf("\n  old key of %s: %s", h.name, enrol.Fingerprint(h.key))
	}
	for _, h := range keysOnlyIn(next, before) {
		text += fmt.Sprintf("\n  new key of %s: %s", h.name, enrol.Fingerprint(h.key))
	}
	return text
}
