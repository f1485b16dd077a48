package enrol

import (
	"cmp"
	"crypto/rand"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"juno"
	"juno/datadir"
)

// Terms are the settings that the founders of a ledger choose besides its members. See
// juno.Genesis for ProtectClients and Open.
type Terms struct {
	Threshold       int // how many administrators must approve a change; 0: a majority
	ProtectClients  bool
	Open            bool
	CheckpointEvery uint64 // entries between two checkpoints; 0: the default
}

// NewGenesis makes a genesis from requests. The nodes are voters, numbered from 1 in the order of
// their requests.
func NewGenesis(requests []*juno.KeyRequest, t Terms) (*juno.Genesis, error) {
	if err := CheckDistinct(requests); err != nil {
		return nil, err
	}
	g := &juno.Genesis{
		Created: juno.Millis(time.Now().UnixMilli()), Open: t.Open,
		Contracts: juno.RulesVersion(), ProtectClients: t.ProtectClients,
	}
	if _, err := rand.Read(g.Nonce[:]); err != nil {
		return nil, err
	}
	c := &g.Config
	var clients []juno.ClientKey
	for _, r := range requests {
		switch client := (juno.ClientKey{Name: r.Name, Role: r.Role, Public: r.Public}); r.Role {
		case juno.RoleNode:
			id := juno.NodeID(len(c.Voters) + 1)
			c.Voters = append(c.Voters, juno.Member{ID: id, Address: r.Address, Public: r.Public})
		case juno.RoleAdmin:
			c.Admins = append(c.Admins, juno.Admin{Name: r.Name, Public: r.Public})
		case juno.RoleOperator:
			g.Clients = append(g.Clients, client)
		default:
			clients = append(clients, client)
		}
	}
	SortAdmins(c.Admins)
	c.FirstLeader, c.AdminThreshold = 1, cmp.Or(t.Threshold, len(c.Admins)/2+1)
	c.CheckpointEvery = cmp.Or(t.CheckpointEvery, datadir.DefaultCheckpointEvery)
	switch {
	case len(c.Voters) == 0:
		return nil, errors.New("no node among the members: add a request made with --role node")
	case len(c.Admins) == 0:
		return nil, errors.New("no administrator among the members, so no key could ever be " +
			"replaced: add a request made with --role admin")
	case len(g.Clients) == 0:
		return nil, errors.New("no operator among the members, so nobody could issue money or " +
			"enrol clients: add a request made with --role operator")
	}
	g.Clients = append(g.Clients, clients...)
	if err := cmp.Or(CheckThreshold(c), c.CheckAddresses()); err != nil {
		return nil, err
	}
	return g, g.Check()
}

// SortAdmins sorts administrators by name, which is their order in a membership.
func SortAdmins(all []juno.Admin) {
	slices.SortFunc(all, func(a, b juno.Admin) int { return cmp.Compare(a.Name, b.Name) })
}

// CheckThreshold refuses a membership that its administrators could never change again.
func CheckThreshold(c *juno.EpochConfig) error {
	switch {
	case c.AdminThreshold < 1:
		return fmt.Errorf("threshold %d: want at least 1, or the membership could never change",
			c.AdminThreshold)
	case c.AdminThreshold > len(c.Admins):
		return fmt.Errorf("too few administrators: %d, for a threshold of %d", len(c.Admins),
			c.AdminThreshold)
	}
	return nil
}

// CheckDistinct verifies requests, and refuses a key or a name that occurs twice. Nodes,
// administrators and clients have separate namespaces, in which case is ignored.
func CheckDistinct(requests []*juno.KeyRequest) error {
	keys, names := map[juno.PublicKey]*juno.KeyRequest{}, map[string]bool{}
	for _, r := range requests {
		if err := r.Verify(); err != nil {
			return err
		}
		if other := keys[r.Public]; other != nil {
			return fmt.Errorf("duplicate key: the requests of %s %s and %s %s both have %s",
				other.Role, other.Name, r.Role, r.Name, Fingerprint(r.Public))
		}
		name := fmt.Sprint(kindOf(r.Role), " ", strings.ToLower(r.Name))
		if names[name] {
			return fmt.Errorf("duplicate name: two requests are for the %s", name)
		}
		keys[r.Public], names[name] = r, true
	}
	return nil
}

// kindOf returns the namespace of a role. Operators share the namespace of clients.
func kindOf(role juno.Role) juno.Role {
	if role == juno.RoleOperator {
		return juno.RoleClient
	}
	return role
}

// Warnings returns one sentence for each choice in a membership that is allowed but unwise.
func Warnings(c *juno.EpochConfig) (all []string) {
	if len(c.Voters) < 4 {
		all = append(all, "fewer than 4 voters tolerate no faulty node")
	}
	return append(all, ThresholdWarnings(c)...)
}

// ThresholdWarnings returns those Warnings that are about the administrators.
func ThresholdWarnings(c *juno.EpochConfig) []string {
	switch n := len(c.Admins); {
	case n == 1:
		return []string{"a single administrator controls the membership, and cannot be replaced " +
			"if the key is lost"}
	case n > 1 && c.AdminThreshold == 1:
		return []string{fmt.Sprintf("with a threshold of 1, each of the %d administrators can "+
			"halt the ledger or replace every member alone", n)}
	case n > 1 && c.AdminThreshold == n:
		return []string{fmt.Sprintf("with a threshold of all %d administrators, one lost key "+
			"freezes the membership for ever", n)}
	}
	return nil
}
