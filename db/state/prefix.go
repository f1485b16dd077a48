package state

import (
	"errors"
	"fmt"
	"slices"

	"juno"
	"juno/internal/sys/shabatch"
)

// These errors are reasons for which Prefix refuses an entry. Such an entry must not get into the
// log. Prefix also returns other errors, such as juno.ErrHalted and the errors of the keyring and
// of the decoders.
var (
	// ErrUsed means that the client has used the request id before, or that the id has left its
	// window.
	ErrUsed = errors.New("request id used before")
	// ErrExpired means that the command had to be in the log by an earlier entry.
	ErrExpired = errors.New("command expired")
	// ErrBatch means that an entry does not continue the current client batch correctly.
	ErrBatch = errors.New("broken client batch")
	// ErrPayload means that a payload is too large or does not fit the type of its entry, that this
	// type is unknown, or that the entry at the index of a recovery is not valid as that recovery.
	ErrPayload = errors.New("bad payload")
)

// Prefix validates entries against the log before them (docs/internals/SPECIFICATION.md §3.8),
// however much of that log has been executed. It checks structure and size, the validity of the
// key, request ids, expiry, client batches, and changes of keys, membership and mode. Apart from
// HaltedBy, its state depends only on the genesis and the log, so all correct nodes give the same
// verdict on an entry. It can be rolled back to any index that is not committed yet.
//
// Append does not check the signatures of commands and batches. Checking them one by one would cost
// twenty times as much as everything else. The caller must first check them with Verify, which
// takes many entries in one batch, or in its own workers.
//
// A Prefix is not safe for concurrent use.
type Prefix struct {
	// ring, config, mode and rules are the keys, the membership, the mode and the rules version
	// after the last entry. Below juno.RulesJournal, rules may be 0.
	ring   *juno.Keyring
	config *juno.EpochConfig
	mode   Mode
	rules  uint8
	// open is true for an open ledger.
	open bool
	// last is the index of the last entry.
	last juno.Index
	// clients has the used request ids of each client, by name.
	clients map[string]*requests
	// batch is the client batch in progress, or nil between batches.
	batch *openBatch

	// recoveries are the recoveries in the genesis (see Inherit).
	recoveries []juno.Recovery

	// committed is the newest entry that can no longer be rolled back.
	committed juno.Index
	// journal[i] rolls back the entry committed+1+i.
	journal []undo
}

// openBatch is a client batch whose commands are not all in the log yet.
type openBatch struct {
	// at and time are the index and the time of the batch's head.
	at   juno.Index
	time juno.Millis
	head juno.BatchHead
	// leaves are the Merkle leaves of the commands so far.
	leaves shabatch.Queue
}

// undo has the old values that rolling back one entry restores. The keyring keeps a journal of its
// own.
type undo struct {
	// requests belongs to the client whose request id the entry has used, and is nil if it has used
	// none. window is that client's previous window, and index is the value that requests.at
	// returned for the id before.
	requests *requests
	request  juno.RequestID
	window   Window
	index    juno.Index

	// batch is the batch in progress before the entry, and leaves is the number of its commands
	// then.
	batch  *openBatch
	leaves int

	// Each of these is nil unless the entry has replaced it.
	ring   *juno.Keyring
	config *juno.EpochConfig
	mode   *Mode
	rules  *uint8
}

// NewPrefix returns the prefix before the first entry.
func NewPrefix(g *juno.Genesis) (*Prefix, error) {
	if err := g.Check(); err != nil {
		return nil, err
	}
	ring, err := g.Keyring()
	if err != nil {
		return nil, err
	}
	config := g.Config
	p := &Prefix{
		ring: ring, config: &config, clients: make(map[string]*requests),
		mode: Mode{Protected: g.ProtectClients}, rules: g.Contracts, open: g.Open,
	}
	p.Inherit(g)
	return p, nil
}

// Last returns the index of the last entry of the prefix, or 0 if it has none.
func (p *Prefix) Last() juno.Index { return p.last }

// Keyring returns the keys after the last entry. The caller must not change them.
func (p *Prefix) Keyring() *juno.Keyring { return p.ring }

// Config returns the membership after the last entry. The caller must not change it.
func (p *Prefix) Config() *juno.EpochConfig { return p.config }

// Rules returns the rules version after the last entry. Below juno.RulesJournal it may be 0.
func (p *Prefix) Rules() uint8 { return p.rules }

// Mode returns the mode after the last entry.
func (p *Prefix) Mode() Mode { return p.mode }

// BatchLeft returns how many commands of a client batch must still follow, or 0 between batches.
// The entries that a leader sends together must end between batches
// (docs/internals/SPECIFICATION.md §3.2).
func (p *Prefix) BatchLeft() int {
	if p.batch == nil {
		return 0
	}
	return p.batch.head.Count - p.batch.leaves.Len()
}

// Append validates the entry that follows the last one and, if it is valid, makes it the last one.
// After an error the prefix is unchanged. Append panics if the entry does not have the next index.
// It takes about a microsecond for a command, and a few signature checks for a change of keys,
// membership or mode.
func (p *Prefix) Append(e *juno.Entry) error {
	if e.Index != p.last+1 {
		panic(fmt.Sprintf("prefix: entry %d after entry %d", e.Index, p.last))
	}
	u := undo{batch: p.batch}
	if p.batch != nil {
		u.leaves = p.batch.leaves.Len()
	}
	if err := p.validate(e, &u); err != nil {
		return fmt.Errorf("entry %d, %s: %w", e.Index, e.Type, err)
	}
	p.last = e.Index
	p.journal = append(p.journal, u)
	return nil
}

// validate validates an entry and updates the prefix. It records in u how to roll that back.
func (p *Prefix) validate(e *juno.Entry, u *undo) error {
	if len(e.Payload) > juno.EntryPayloadBytesMax {
		return fmt.Errorf("%w: %d bytes, at most %d",
			ErrPayload, len(e.Payload), juno.EntryPayloadBytesMax)
	}
	if r := p.recoveryAt(e.Index); r != nil {
		return p.recover(r, e, u)
	}
	if e.Type == juno.EntryCommand {
		return p.command(e, u)
	}
	if p.batch != nil {
		return fmt.Errorf("%w: %d commands of the batch at entry %d are missing",
			ErrBatch, p.BatchLeft(), p.batch.at)
	}
	// The types that have nothing else to check must have a payload of exactly want bytes.
	want := 0
	switch e.Type {
	case juno.EntryBatchHead:
		return p.batchHead(e)
	case juno.EntryKeyOp:
		return p.keyOp(e, u)
	case juno.EntryConfig:
		return p.configChange(e, u)
	case juno.EntryMode:
		return p.modeChange(e, u)
	case juno.EntryTermStart:
		want = juno.HashBytes
	case juno.EntryNoop:
	default:
		return fmt.Errorf("%w: unknown type", ErrPayload)
	}
	if len(e.Payload) != want {
		return fmt.Errorf("%w: %d bytes, want %d", ErrPayload, len(e.Payload), want)
	}
	return nil
}

// command validates an entry with a command, and uses up its request id.
func (p *Prefix) command(e *juno.Entry, u *undo) error {
	c, err := juno.ParseCommandHead(e.Payload)
	if err != nil {
		return err
	}
	if p.mode.Halted {
		return juno.ErrHalted
	}
	signer, err := p.ring.Signer(c.Key, e.Index)
	if err != nil {
		return err
	}
	if c.Expires != 0 && c.Expires < e.Index {
		return fmt.Errorf("request %d of %s, to be in the log by entry %d: %w",
			c.Request, signer.Subject, c.Expires, ErrExpired)
	}
	r, err := p.fits(signer.Subject, c.Request)
	if err != nil {
		return err
	}
	if err := p.continues(e, &c); err != nil {
		return err
	}
	p.use(r, c.Request, e.Index, u)
	return nil
}

// fits returns the requests of a client, or ErrUsed if the client may not use the id.
func (p *Prefix) fits(client string, id juno.RequestID) (*requests, error) {
	r := p.clients[client]
	if r == nil {
		r = &requests{}
		p.clients[client] = r
	}
	if r.window.Fits(id) {
		return r, nil
	}
	if r.window.Old(id) {
		return nil, fmt.Errorf("request %d of %s, which is at %d and may go back %d: %w",
			id, client, r.window.Highest(), WindowRequests, ErrUsed)
	}
	return nil, fmt.Errorf("request %d of %s, at entry %d: %w", id, client, r.at(id), ErrUsed)
}

// use marks a request id as used by the entry at index.
func (p *Prefix) use(r *requests, id juno.RequestID, index juno.Index, u *undo) {
	u.requests, u.request, u.window, u.index = r, id, r.window, r.at(id)
	r.window = r.window.Use(id)
	r.set(id, index)
}

// continues checks a command against the batch in progress. A batched command must be the next one
// of that batch, and no other command may be inside a batch. At the last command, continues
// compares the Merkle root of the commands with the root that the client has signed.
func (p *Prefix) continues(e *juno.Entry, c *juno.Command) error {
	b := p.batch
	if !c.Batched && b == nil {
		return nil
	}
	if !c.Batched || b == nil {
		return fmt.Errorf("%w: request %d is batched: %v, inside of a batch: %v",
			ErrBatch, c.Request, c.Batched, b != nil)
	}
	next := b.head.FirstRequest + juno.RequestID(b.leaves.Len())
	if c.Key != b.head.Key || c.Request != next {
		return fmt.Errorf("%w: request %d of key %s, the batch at entry %d goes on with %d of %s",
			ErrBatch, c.Request, c.Key, b.at, next, b.head.Key)
	}
	// All entries of an atomic batch have the same time. Otherwise a time could select a part of
	// the batch.
	if b.head.Atomic && e.Time != b.time { // rule: atomic-time
		return fmt.Errorf("%w: request %d has another time than its atomic batch", ErrBatch,
			c.Request)
	}
	b.leaves.AddLeaf(e.Payload)
	if b.leaves.Len() < b.head.Count {
		return nil
	}
	if root := juno.Hash(b.leaves.MerkleRoot()); root != b.head.Root {
		b.leaves.Truncate(b.head.Count - 1)
		return fmt.Errorf("%w: the client signed root %s for the batch at entry %d, its commands "+
			"give %s", ErrBatch, b.head.Root.Short(), b.at, root.Short())
	}
	p.batch = nil
	return nil
}

// batchHead validates the head of a client's batch, and opens the batch. The head has the client's
// only signature, over the Merkle root of the commands that follow.
func (p *Prefix) batchHead(e *juno.Entry) error {
	h, err := juno.ParseBatchHead(e.Payload)
	if err != nil {
		return err
	}
	if p.mode.Halted {
		return juno.ErrHalted
	}
	if _, err := p.ring.Signer(h.Key, e.Index); err != nil {
		return err
	}
	if h.Atomic && p.rules < juno.RulesAtomic { // rule: atomic-rules
		return errAtomicRules
	}
	p.batch = &openBatch{at: e.Index, time: e.Time, head: h}
	p.batch.leaves.Grow(h.Count)
	p.journal = slices.Grow(p.journal, 1+h.Count)
	return nil
}
