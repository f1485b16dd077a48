package recovery

import (
	"errors"
	"fmt"
	"slices"

	"juno"
)

// SupersededName is the file in the directory of a retired node that holds its successor's genesis.
const SupersededName = "superseded"

// RetiredSuffix is appended to the key files of a node that must not start, so that no release
// of Juno finds a key with which to start the node.
const RetiredSuffix = ".retired"

// Draft returns the genesis of a successor that continues g after the head h. The successor has the
// given voters, which must be sorted by id, no observers, and the same administrators. The genesis
// is valid once enough administrators have approved its last recovery. In a ledger without
// administrators, the voters approve instead.
func Draft(g *juno.Genesis, h *Head, voters []juno.Member, now juno.Millis) (*juno.Genesis, error) {
	switch {
	// A recovery needs administrators, unless it is rewound. The ledger's voters can then approve
	// it.
	case h.Members.AdminThreshold == 0 && !h.Mode.Rewound:
		return nil, errors.New("the ledger has no administrators who could approve a recovery")
	case len(voters) == 0:
		return nil, errors.New("a recovered ledger needs a voter")
	}
	if err := checkNewKeys(g, h, voters); err != nil {
		return nil, err
	}
	change, err := h.Members.Draft(func(next *juno.EpochConfig) error {
		next.Voters, next.Observers, next.FirstLeader = slices.Clone(voters), nil, voters[0].ID
		return nil
	})
	if err != nil {
		return nil, err
	}
	return Extend(g, h, change, now)
}

// Describe returns a short text for the change of membership with which a successor or a
// sandbox begins.
func Describe(c *juno.ConfigChange) string {
	if c.Sandbox {
		return "sandbox of ledger " + c.Predecessor.String()
	}
	return "recovery of ledger " + c.Predecessor.String()
}

// IsSandbox reports whether a ledger is a sandbox, which is a copy for tests with its own
// identity and keys, or continues one.
func IsSandbox(g *juno.Genesis) bool {
	return slices.ContainsFunc(g.Recoveries, func(r juno.Recovery) bool { return r.Change.Sandbox })
}

// Extend returns the genesis of the ledger that continues g after the head h, with a change of
// membership as the first entry after the head. It fills in the change's predecessor, head and
// mode.
func Extend(
	g *juno.Genesis, h *Head, change *juno.ConfigChange, now juno.Millis,
) (*juno.Genesis, error) {
	change.Predecessor, change.Head = g.ID(), h.Pos
	change.Halted, change.HoldDeadlines = h.Mode.Halted, h.Mode.HoldDeadlines
	change.Rewound = h.Mode.Rewound
	// The recovery carries only the ends of epochs that the predecessor's genesis lacks. Its time
	// must not be before the head's, because the times of entries never decrease.
	r := juno.Recovery{
		Epochs: slices.Clone(h.Epochs[len(g.Epochs(nil)):]), Term: juno.TermOf(h.Members.Epoch, 0),
		Time: max(now, h.Time, g.Created), Change: *change, Certificate: h.Certificate,
	}
	if h.Certificate != nil {
		r.Term = h.Certificate.Term
	}
	successor := *g
	successor.Recoveries = append(slices.Clone(g.Recoveries), r)
	return &successor, successor.Check()
}

// checkNewKeys refuses a voter whose key a node or an administrator has had in any epoch. Somebody
// who finds an old disk must not find a key of the successor on it.
func checkNewKeys(g *juno.Genesis, h *Head, voters []juno.Member) error {
	configs := []*juno.EpochConfig{&g.Config}
	for i := range h.Epochs {
		change, err := juno.ParseConfigChange(h.Epochs[i].Entry.Payload)
		if err != nil {
			return err
		}
		configs = append(configs, &change.Next)
	}
	for _, c := range configs {
		ring, err := c.Keyring(juno.ClusterID{})
		if err != nil {
			return err
		}
		for _, m := range voters {
			if old, used := ring.Lookup(m.Public.ID()); used {
				return fmt.Errorf("key %s was that of %s in epoch %d: generate a new key for "+
					"every node of the recovered ledger", old.ID, old.Subject, c.Epoch)
			}
		}
	}
	return nil
}
