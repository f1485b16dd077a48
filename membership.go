package juno

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strings"
)

// Limits of a membership.
const (
	// VotersMax limits the voters of a cluster. Voting costs n² messages, so more than a hundred
	// voters would need another way of collecting votes (docs/internals/SPECIFICATION.md §2.4).
	VotersMax       = 100
	observersMax    = 1000
	adminsMax       = 100
	addressBytesMax = 256
)

// Member is one node of an epoch.
type Member struct {
	ID      NodeID
	Address string // where its peers reach it, "127.0.0.1:7001"; may be empty in a cluster of one
	Public  PublicKey
}

// Admin is a key that changes the membership, together with AdminThreshold-1 others.
type Admin struct {
	Name   string
	Public PublicKey
}

// EpochConfig is the membership of one epoch. It never changes; a config entry ends the epoch
// and begins the next one.
type EpochConfig struct {
	Epoch          uint32
	Voters         []Member // sorted by ID, 1 to VotersMax
	Observers      []Member // sorted by ID; they follow the log and never vote
	Admins         []Admin  // sorted by Name
	AdminThreshold int      // how many admins must sign a change; 0 freezes the membership
	FirstLeader    NodeID   // leads round 0
	// CheckpointEvery is how many entries lie between two snapshots that all nodes sign.
	CheckpointEvery uint64
}

// quorum returns q = ceil((n+f+1)/2) for n voters. Any two sets of q voters share at least f+1, and
// therefore a correct voter (docs/internals/SPECIFICATION.md, F3).
func quorum(n int) int { return (n + Faulty(n) + 2) / 2 }

// Faulty returns f = floor((n-1)/3), the number of Byzantine voters that n voters tolerate.
func Faulty(n int) int { return max(0, (n-1)/3) }

// Quorum returns the number of voters that decide in this epoch.
func (c *EpochConfig) Quorum() int { return quorum(len(c.Voters)) }

// Faulty returns how many Byzantine voters this epoch survives.
func (c *EpochConfig) Faulty() int { return Faulty(len(c.Voters)) }

// Leader returns the leader of a term. Leadership rotates through the voters, one round each,
// starting with FirstLeader. The leader is a function of the term, so no node can nominate itself
// (docs/internals/SPECIFICATION.md, F6).
func (c *EpochConfig) Leader(t Term) NodeID {
	first := uint64(max(0, c.voterIndex(c.FirstLeader)))
	// Compute in 64 bits: on a machine with 32-bit ints, a large round would be negative.
	return c.Voters[(first+uint64(t.Round()))%uint64(len(c.Voters))].ID
}

func (c *EpochConfig) voterIndex(id NodeID) int {
	return slices.IndexFunc(c.Voters, func(m Member) bool { return m.ID == id })
}

// Voter returns the voting member with that id.
func (c *EpochConfig) Voter(id NodeID) (Member, bool) {
	if i := c.voterIndex(id); i >= 0 {
		return c.Voters[i], true
	}
	return Member{}, false
}

// Member returns the voter or observer with that id.
func (c *EpochConfig) Member(id NodeID) (m Member, voting, ok bool) {
	if m, ok = c.Voter(id); ok {
		return m, true, true
	}
	i := slices.IndexFunc(c.Observers, func(m Member) bool { return m.ID == id })
	if i < 0 {
		return Member{}, false, false
	}
	return c.Observers[i], false, true
}

// Keyring returns the keys of this epoch's nodes and administrators. They are valid at every index,
// because a statement's term, not its index, decides which epoch it belongs to.
func (c *EpochConfig) Keyring(cluster ClusterID) (*Keyring, error) {
	var records []KeyRecord
	add := func(subject string, role Role, p PublicKey) {
		records = append(records, KeyRecord{ID: p.ID(), Subject: subject, Role: role, Public: p})
	}
	for _, m := range c.Voters {
		add(m.ID.String(), RoleNode, m.Public)
	}
	for _, m := range c.Observers {
		add(m.ID.String(), RoleNode, m.Public)
	}
	for _, a := range c.Admins {
		add(a.Name, RoleAdmin, a.Public)
	}
	return NewKeyring(cluster, records)
}

// Check reports the first thing that is wrong with the membership.
func (c *EpochConfig) Check() error {
	switch {
	case len(c.Voters) < 1 || len(c.Voters) > VotersMax:
		return fmt.Errorf("membership: %d voters, want 1 to %d", len(c.Voters), VotersMax)
	case len(c.Observers) > observersMax || len(c.Admins) > adminsMax:
		return fmt.Errorf("membership: %d observers and %d admins, at most %d and %d",
			len(c.Observers), len(c.Admins), observersMax, adminsMax)
	case c.AdminThreshold < 0 || c.AdminThreshold > len(c.Admins):
		return fmt.Errorf("membership: %d of %d admins can never sign",
			c.AdminThreshold, len(c.Admins))
	case c.voterIndex(c.FirstLeader) < 0:
		return fmt.Errorf("membership: first leader %s is not a voter", c.FirstLeader)
	case c.CheckpointEvery == 0:
		return fmt.Errorf("membership: checkpoints every 0 entries")
	case !sortedMembers(c.Voters) || !sortedMembers(c.Observers) || !c.sortedAdmins():
		return fmt.Errorf("membership: members and admins must be sorted, each once")
	}
	for _, m := range c.Observers {
		if c.voterIndex(m.ID) >= 0 {
			return fmt.Errorf("membership: %s both votes and observes", m.ID)
		}
	}
	if err := c.checkNames(); err != nil {
		return fmt.Errorf("membership: %w", err)
	}
	_, err := c.Keyring(ClusterID{}) // fails if a key occurs twice
	return err
}

func (c *EpochConfig) checkNames() error {
	for _, m := range slices.Concat(c.Voters, c.Observers) {
		if len(m.Address) > addressBytesMax {
			return fmt.Errorf("address of %s: %d bytes, at most %d",
				m.ID, len(m.Address), addressBytesMax)
		}
		if err := checkLine(m.Address); err != nil {
			return fmt.Errorf("address of %s: %w", m.ID, err)
		}
	}
	for _, a := range c.Admins {
		if err := CheckName(a.Name); err != nil {
			return fmt.Errorf("admin: %w", err)
		}
	}
	return nil
}

// checkKeys reports the first key that fails PublicKey.Check. EpochConfig.Check does not call it,
// because it costs 10 µs for each key, and a key needs checking only once.
func (c *EpochConfig) checkKeys() error {
	for _, m := range slices.Concat(c.Voters, c.Observers) {
		if err := m.Public.Check(); err != nil {
			return fmt.Errorf("%s: %w", m.ID, err)
		}
	}
	for _, a := range c.Admins {
		if err := a.Public.Check(); err != nil {
			return fmt.Errorf("admin %s: %w", a.Name, err)
		}
	}
	return nil
}

// sortedMembers reports whether the ids ascend strictly, and none of them is 0.
func sortedMembers(all []Member) bool {
	for i, m := range all {
		if m.ID == 0 || (i > 0 && all[i-1].ID >= m.ID) {
			return false
		}
	}
	return true
}

func (c *EpochConfig) sortedAdmins() bool {
	for i, a := range c.Admins {
		if i > 0 && c.Admins[i-1].Name >= a.Name {
			return false
		}
	}
	return true
}

const configVersion = 1

// AppendConfig appends the canonical bytes of c: version (1), epoch (4), voters, observers (each a
// count, then id (4), address (text), public key (32)), admins (count, then name (text), key),
// admin threshold (uvarint), first leader (4), checkpoint interval (uvarint).
func AppendConfig(b []byte, c *EpochConfig) []byte {
	b = AppendU32(append(b, configVersion), c.Epoch)
	b = appendMembers(b, c.Voters)
	b = appendMembers(b, c.Observers)
	b = AppendUvarint(b, uint64(len(c.Admins)))
	for _, a := range c.Admins {
		b = append(AppendText(b, a.Name), a.Public[:]...)
	}
	b = AppendUvarint(b, uint64(c.AdminThreshold))
	b = AppendU32(b, uint32(c.FirstLeader))
	return AppendUvarint(b, c.CheckpointEvery)
}

func appendMembers(b []byte, all []Member) []byte {
	b = AppendUvarint(b, uint64(len(all)))
	for _, m := range all {
		b = AppendText(AppendU32(b, uint32(m.ID)), m.Address)
		b = append(b, m.Public[:]...)
	}
	return b
}

// Config reads what AppendConfig wrote, and checks it.
func (d *Decoder) Config() *EpochConfig {
	d.Version(configVersion, "membership")
	c := &EpochConfig{Epoch: d.U32()}
	c.Voters, c.Observers = d.members(VotersMax), d.members(observersMax)
	for range d.Count(adminsMax) {
		if d.err != nil {
			return c
		}
		a := Admin{Name: d.Text(NameBytesMax)}
		copy(a.Public[:], d.Fixed(PublicKeyBytes))
		c.Admins = append(c.Admins, a)
	}
	c.AdminThreshold = d.Count(adminsMax)
	c.FirstLeader = NodeID(d.U32())
	c.CheckpointEvery = d.Uvarint()
	if d.err == nil {
		if err := c.Check(); err != nil {
			d.fail("%v", err)
		}
	}
	return c
}

func (d *Decoder) members(most int) []Member {
	var all []Member
	for range d.Count(most) {
		if d.err != nil {
			return nil
		}
		m := Member{ID: NodeID(d.U32()), Address: d.Text(addressBytesMax)}
		copy(m.Public[:], d.Fixed(PublicKeyBytes))
		all = append(all, m)
	}
	return all
}

// ConfigEdit makes one change to the next membership; see [EpochConfig.Draft].
type ConfigEdit func(next *EpochConfig) error

// Draft returns the change from this membership to the one that edit makes of a copy. The new
// membership must pass Check, and its new addresses must be empty or pass CheckAddress. The change
// takes effect when enough administrators have approved it (ConfigChange.Approve), the holder of
// each new key has proven possession (ConfigChange.Possess), and the change is in the log.
//
// A new voter should be an observer first, until it has caught up: the cluster does not wait for
// it.
func (c *EpochConfig) Draft(edit ConfigEdit) (*ConfigChange, error) {
	next := *c
	next.Epoch++
	next.Voters, next.Observers = slices.Clone(c.Voters), slices.Clone(c.Observers)
	next.Admins = slices.Clone(c.Admins)
	if err := edit(&next); err != nil {
		return nil, err
	}
	if err := next.Check(); err != nil {
		return nil, err
	}
	if err := next.checkAddresses(c); err != nil {
		return nil, err
	}
	return &ConfigChange{Previous: c.Hash(), Next: next}, nil
}

// AddObserver is an edit: a new member follows the log and does not vote.
func AddObserver(m Member) ConfigEdit {
	return func(next *EpochConfig) error {
		if _, _, ok := next.Member(m.ID); ok {
			return fmt.Errorf("add %s: it is a member already", m.ID)
		}
		next.Observers = insertMember(next.Observers, m)
		return nil
	}
}

// Promote is an edit: an observer becomes a voter.
func Promote(id NodeID) ConfigEdit {
	return func(next *EpochConfig) error {
		m, voting, ok := next.Member(id)
		if !ok || voting {
			return fmt.Errorf("promote %s: it is no observer", id)
		}
		next.Observers = withoutMember(next.Observers, id)
		next.Voters = insertMember(next.Voters, m)
		return nil
	}
}

// Demote is an edit: a voter becomes an observer.
func Demote(id NodeID) ConfigEdit {
	return func(next *EpochConfig) error {
		m, voting, ok := next.Member(id)
		if !ok || !voting {
			return fmt.Errorf("demote %s: it is not a voter", id)
		}
		next.Voters = withoutMember(next.Voters, id)
		next.Observers = insertMember(next.Observers, m)
		return moveLead(next, id)
	}
}

// RemoveMember is an edit: a member leaves.
func RemoveMember(id NodeID) ConfigEdit {
	return func(next *EpochConfig) error {
		if _, _, ok := next.Member(id); !ok {
			return fmt.Errorf("remove %s: it is no member", id)
		}
		next.Voters = withoutMember(next.Voters, id)
		next.Observers = withoutMember(next.Observers, id)
		return moveLead(next, id)
	}
}

// ReplaceMember is an edit: a member gets another key, another address, or both.
func ReplaceMember(m Member) ConfigEdit {
	return func(next *EpochConfig) error {
		for _, all := range [][]Member{next.Voters, next.Observers} {
			for i := range all {
				if all[i].ID == m.ID {
					all[i] = m
					return nil
				}
			}
		}
		return fmt.Errorf("replace %s: it is no member", m.ID)
	}
}

// MoveMember is an edit: a member is reached at another address from now on. It keeps its key, so
// it can go on with the same directory.
func MoveMember(id NodeID, address string) ConfigEdit {
	return func(next *EpochConfig) error {
		m, _, ok := next.Member(id)
		switch {
		case !ok:
			return fmt.Errorf("move %s: it is no member", id)
		case m.Address == address:
			return fmt.Errorf("move %s: it is at %s already", id, address)
		}
		if err := CheckAddress(address); err != nil {
			return fmt.Errorf("move %s: %w", id, err)
		}
		m.Address = address
		return ReplaceMember(m)(next)
	}
}

// moveLead picks another FirstLeader if the present one is the node gone, which has stopped voting.
// It returns an error if no voter is left.
func moveLead(next *EpochConfig, gone NodeID) error {
	if len(next.Voters) == 0 {
		return errors.New("a cluster needs a voter")
	}
	if next.FirstLeader == gone {
		next.FirstLeader = next.Voters[0].ID
	}
	return nil
}

func insertMember(all []Member, m Member) []Member {
	at, _ := slices.BinarySearchFunc(all, m.ID, func(o Member, id NodeID) int {
		return cmp.Compare(o.ID, id)
	})
	return slices.Insert(all, at, m)
}

func withoutMember(all []Member, id NodeID) []Member {
	return slices.DeleteFunc(all, func(m Member) bool { return m.ID == id })
}

// Differences describes for people how next differs from c, as in "node5 joins as an observer at
// 10.0.0.5:7101, node2 gets another key". It ignores Epoch and FirstLeader, and returns "" if
// nothing else differs.
func (c *EpochConfig) Differences(next *EpochConfig) string {
	var all []string
	add := func(format string, args ...any) { all = append(all, fmt.Sprintf(format, args...)) }
	for _, m := range slices.Concat(next.Voters, next.Observers) {
		_, votes := next.Voter(m.ID)
		old, voted, was := c.Member(m.ID)
		switch {
		case !was && votes:
			add("%s joins as a voter at %s", m.ID, m.Address)
			continue
		case !was:
			add("%s joins as an observer at %s", m.ID, m.Address)
			continue
		case votes && !voted:
			add("%s votes", m.ID)
		case voted && !votes:
			add("%s does not vote any more", m.ID)
		}
		if m.Public != old.Public {
			add("%s gets another key", m.ID)
		}
		if m.Address != old.Address {
			add("%s moves to %s", m.ID, m.Address)
		}
	}
	for _, m := range slices.Concat(c.Voters, c.Observers) {
		if _, _, stays := next.Member(m.ID); !stays {
			add("%s leaves", m.ID)
		}
	}
	if !slices.Equal(c.Admins, next.Admins) || c.AdminThreshold != next.AdminThreshold {
		add("%d of %d administrators becomes %d of %d", c.AdminThreshold, len(c.Admins),
			next.AdminThreshold, len(next.Admins))
	}
	if c.CheckpointEvery != next.CheckpointEvery {
		add("snapshots are taken every %d entries", next.CheckpointEvery)
	}
	return strings.Join(all, ", ")
}

// AppendEpochChange appends the canonical bytes of e: the chain hash before its entry (32), the
// entry (AppendEntry), the certificate (AppendCertificate).
func AppendEpochChange(b []byte, e *EpochChange) []byte {
	b = AppendEntry(append(b, e.Prev[:]...), &e.Entry)
	return AppendCertificate(b, e.Certificate)
}

// EpochChange reads what AppendEpochChange wrote. It checks the form only: package verify checks
// the proof.
func (d *Decoder) EpochChange() (e EpochChange) {
	e.Prev, e.Entry = d.Hash(), d.Entry()
	e.Certificate = d.Certificate()
	return e
}

const (
	epochChangesVersion = 1
	epochChangesMax     = 1 << 16
)

// AppendEpochChanges appends the canonical bytes of a list of epoch changes: version (1), count
// (uvarint), then each change (AppendEpochChange).
func AppendEpochChanges(b []byte, all []EpochChange) []byte {
	b = AppendUvarint(append(b, epochChangesVersion), uint64(len(all)))
	for i := range all {
		b = AppendEpochChange(b, &all[i])
	}
	return b
}

// ParseEpochChanges reads what AppendEpochChanges wrote. It checks the form only: package verify
// checks what the changes prove.
func ParseEpochChanges(b []byte) ([]EpochChange, error) {
	d := NewDecoder(b)
	d.Version(epochChangesVersion, "ends of epochs")
	var all []EpochChange
	for range d.Count(epochChangesMax) {
		e := d.EpochChange()
		if d.Err() != nil {
			break
		}
		all = append(all, e)
	}
	if err := d.Done(); err != nil {
		return nil, fmt.Errorf("ends of epochs: %w", err)
	}
	return all, nil
}
