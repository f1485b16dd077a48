package cosign

import (
	"errors"
	"path/filepath"
	"strings"
	"testing"

	"juno"
	"juno/datadir"
)

// newParty returns the clients' directory of two nodes that never run, as administrator ann.
func newParty(t *testing.T) *Party {
	t.Helper()
	home := filepath.Join(t.TempDir(), "books")
	_, err := datadir.CreateCluster([]datadir.Place{
		{Path: filepath.Join(home, "node1"), Address: "127.0.0.1:7101"},
		{Path: filepath.Join(home, "node2"), Address: "127.0.0.1:7102"},
	}, datadir.Options{Home: home, Admins: []string{"ann", "ben", "cem"}})
	if err != nil {
		t.Fatal(err)
	}
	p, err := Open(home, []string{"ann"})
	if err != nil {
		t.Fatal(err)
	}
	return p
}

// A file that does what was asked for, and something else besides, is refused and described.
func TestReviewRefusesRiders(t *testing.T) {
	p := newParty(t)
	asked := Request{Action: NodeMove, Node: 2, Address: "127.0.0.1:7109"}
	key := juno.NewPrivateKey([juno.SeedBytes]byte{1}).Public()
	for shown, rider := range map[string]func(*juno.EpochConfig){
		"":                             func(*juno.EpochConfig) {},
		"new key of node1":             func(c *juno.EpochConfig) { c.Voters[0].Public = key },
		"new key of administrator cem": func(c *juno.EpochConfig) { c.Admins[2].Public = key },
		"administrator cem leaves":     func(c *juno.EpochConfig) { c.Admins = c.Admins[:2] },
		"2 of 3 becomes 1 of 3":        func(c *juno.EpochConfig) { c.AdminThreshold = 1 },
		"node2 leads first":            func(c *juno.EpochConfig) { c.FirstLeader = 2 },
		"every 1 entries":              func(c *juno.EpochConfig) { c.CheckpointEvery = 1 },
	} {
		change, err := p.Draft(asked)
		if err != nil {
			t.Fatal(err)
		}
		rider(&change.Next)
		_, err = p.Review(asked, "file", change.Payload())
		refused := errors.Is(err, ErrOtherChange) && strings.Contains(err.Error(), shown)
		if shown == "" && err != nil || shown != "" && !refused {
			t.Errorf("want %q, got %v", shown, err)
		}
	}
}

func TestReviewRefusesWhatItCannotCheck(t *testing.T) {
	p, asked := newParty(t), Request{Action: NodeRemove, Node: 2}
	for why, alter := range map[string]func(*juno.ConfigChange){
		"cannot be checked":     func(c *juno.ConfigChange) { c.Next.Epoch++ },
		"to another ledger":     func(c *juno.ConfigChange) { c.Previous[0]++ },
		"holds no change":       func(c *juno.ConfigChange) { c.Next.Epoch = 0 },
		"is no administrator's": func(c *juno.ConfigChange) { c.Approvals[0].Key[0]++ },
		"bad signature":         func(c *juno.ConfigChange) { c.Approvals[0].Signature[0]++ },
		"proof of possession":   func(c *juno.ConfigChange) { c.Possessed = c.Approvals },
	} {
		change, err := p.Draft(asked)
		if err == nil {
			err = change.Sign(t.Context())
		}
		if err != nil {
			t.Fatal(err)
		}
		alter(change.ConfigChange)
		_, err = p.Review(asked, "file", change.Payload())
		if err == nil || !strings.Contains(err.Error(), why) {
			t.Errorf("want %q, got %v", why, err)
		}
	}
}
