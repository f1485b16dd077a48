package enrol

import (
	"slices"

	"juno"
	"juno/verify"
)

// A seat is a key together with its role and name in a ledger. Only a node has a node id and an
// address.
type seat struct {
	role    juno.Role
	name    string
	node    juno.NodeID
	address string
	public  juno.PublicKey
}

func (s *seat) String() string {
	if s.role == juno.RoleNode {
		return s.name + " at " + juno.Clean(s.address)
	}
	return s.role.String() + " " + juno.Clean(s.name)
}

// seats returns the keys of a membership, and the keys of the clients in the genesis. Clients that
// were enrolled later are known only to the log.
func seats(g *juno.Genesis, c *juno.EpochConfig) (all []seat) {
	for _, m := range slices.Concat(c.Voters, c.Observers) {
		all = append(all, seat{juno.RoleNode, m.ID.String(), m.ID, m.Address, m.Public})
	}
	for _, a := range c.Admins {
		all = append(all, seat{role: juno.RoleAdmin, name: a.Name, public: a.Public})
	}
	for _, k := range g.Clients {
		all = append(all, seat{role: k.Role, name: k.Name, public: k.Public})
	}
	return all
}

// seatOf returns the seat of a key among the seats of g and c, or nil.
func seatOf(g *juno.Genesis, c *juno.EpochConfig, key juno.PublicKey) *seat {
	all := seats(g, c)
	if i := slices.IndexFunc(all, func(s seat) bool { return s.public == key }); i >= 0 {
		return &all[i]
	}
	return nil
}

// LastUse finds the last epoch up to upTo in which a key was in use, and returns that epoch and
// the key's holder. The holder is "" if neither those epochs nor the genesis name the key. A
// client of the genesis counts as in use in every epoch, because only the log records changes
// of clients' keys.
func LastUse(g *juno.Genesis, all *verify.Memberships, upTo uint32, key juno.PublicKey) (
	holder string, epoch uint32,
) {
	for e := int64(upTo); e >= 0; e-- {
		if m := all.Of(uint32(e)); m != nil {
			if s := seatOf(g, m.Config(), key); s != nil {
				return s.String(), uint32(e)
			}
		}
	}
	return "", 0
}
