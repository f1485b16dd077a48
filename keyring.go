package juno

import (
	"cmp"
	"crypto/sha256"
	"errors"
	"fmt"
	"slices"
)

// Role says what a key may do.
type Role uint8

// The roles of keys. The numbers are part of the format.
const (
	RoleClient   Role = 1 // submits commands on its own behalf
	RoleOperator Role = 2 // a client that may also issue money and define currencies
	RoleNode     Role = 3 // a node, which signs votes, results and snapshots
	RoleAdmin    Role = 4 // changes membership, keys and mode
)

var roleNames = [...]string{
	RoleClient: "client", RoleOperator: "operator", RoleNode: "node",
	RoleAdmin: "admin",
}

// String returns "client", "operator", "node" or "admin".
func (r Role) String() string {
	if int(r) < len(roleNames) && roleNames[r] != "" {
		return roleNames[r]
	}
	return fmt.Sprintf("role(%d)", uint8(r))
}

// ParseRole reads what Role.String prints.
func ParseRole(s string) (Role, error) {
	if i := slices.Index(roleNames[:], s); i > 0 && s != "" {
		return Role(i), nil
	}
	return 0, fmt.Errorf("role %.40q: want client, operator, node or admin", s)
}

// KeyRecord describes a key, its owner, and the entries that it is valid for. Those are the log
// indexes in [From, Until), where Until 0 means "still valid". Once its end is committed, a key
// never becomes valid again, and its id cannot be reused.
type KeyRecord struct {
	ID           KeyID
	Subject      string // a client's name, or a node's ("node3")
	Role         Role
	Public       PublicKey
	From, Until  Index
	IntroducedBy KeyID // the key that registered or rotated it; zero for genesis
	RevokedBy    KeyID // zero while valid
}

// ValidAt reports whether a statement in the entry at index may be signed by the key.
func (r KeyRecord) ValidAt(index Index) bool {
	return r.From <= index && (r.Until == 0 || index < r.Until)
}

// Errors of Keyring.Open and of key changes.
var (
	// ErrUnknownKey means that the key is not in the keyring, or that a limited client cannot see
	// it.
	ErrUnknownKey = errors.New("unknown key")
	// ErrKeyNotValid means that the key is known, but not valid at that index, for example because
	// it was rotated or revoked. A key change also gets it if its subject has no such key to end.
	ErrKeyNotValid = errors.New("key not valid at this index")
	// ErrBadSignature means that the key did not sign these bytes for this cluster.
	// ConfigChange.Verify also returns it for a proof of possession by a key that is not new.
	ErrBadSignature = errors.New("bad signature")
	// ErrKeyExists means that the key, or another key with its id, is already in the keyring, or
	// that the name to register is taken.
	ErrKeyExists = errors.New("key exists already")
)

// Keyring knows which key is valid at which index. It is computed from the log, so all correct
// nodes hold the same keyring at the same index, and TruncateTo can take it back to an earlier
// index. It is not safe for concurrent use while it changes.
type Keyring struct {
	cluster   ClusterID
	byID      map[KeyID]*KeyRecord
	bySubject map[string][]*KeyRecord // each subject's keys, oldest first
	order     []*KeyRecord            // all keys, oldest first
	changes   []keyChange             // the undo log for TruncateTo, in the order of the log
	forgotten Index                   // changes at or below this index cannot be undone
}

// keyChange records that the entry at index at added a key or ended one. Exactly one of added and
// revoked is set.
type keyChange struct {
	at             Index
	added, revoked *KeyRecord
}

// NewKeyring returns a keyring that holds records, in that order.
func NewKeyring(cluster ClusterID, records []KeyRecord) (*Keyring, error) {
	k := &Keyring{
		cluster:   cluster,
		byID:      make(map[KeyID]*KeyRecord, len(records)),
		bySubject: make(map[string][]*KeyRecord, len(records)),
		order:     make([]*KeyRecord, 0, len(records)),
	}
	for _, r := range records {
		if r.ID != r.Public.ID() {
			return nil, fmt.Errorf("keyring: key of %s has id %s, its bytes give %s",
				r.Subject, r.ID, r.Public.ID())
		}
		if _, err := k.insert(r); err != nil {
			return nil, err
		}
	}
	return k, nil
}

func (k *Keyring) insert(r KeyRecord) (*KeyRecord, error) {
	if old := k.byID[r.ID]; old != nil {
		return nil, fmt.Errorf("key %s of %s: %w, as a key of %s", r.ID, r.Subject, ErrKeyExists,
			old.Subject)
	}
	if r.ID == (KeyID{}) {
		// Formats write the zero id for "no key", and about 2^64 hashes would find a key with that
		// id.
		return nil, fmt.Errorf("key %s of %s: the id 0 means no key", r.Public, r.Subject)
	}
	record := &r
	k.byID[r.ID] = record
	k.bySubject[r.Subject] = append(k.bySubject[r.Subject], record)
	k.order = append(k.order, record)
	return record, nil
}

// Cluster returns the cluster whose statements the keyring opens.
func (k *Keyring) Cluster() ClusterID { return k.cluster }

// Lookup returns the key with that id, valid or not.
func (k *Keyring) Lookup(id KeyID) (KeyRecord, bool) {
	if r := k.byID[id]; r != nil {
		return *r, true
	}
	return KeyRecord{}, false
}

// Records returns a copy of all keys that ever were in the keyring, in the order they came.
func (k *Keyring) Records() []KeyRecord {
	all := make([]KeyRecord, len(k.order))
	for i, r := range k.order {
		all[i] = *r
	}
	return all
}

// Current returns the keys of a subject that are valid at index, oldest first.
func (k *Keyring) Current(subject string, index Index) []KeyRecord {
	var found []KeyRecord
	for _, r := range k.bySubject[subject] {
		if r.ValidAt(index) {
			found = append(found, *r)
		}
	}
	return found
}

// Signer returns the record of a key if it is valid at index.
func (k *Keyring) Signer(id KeyID, index Index) (KeyRecord, error) {
	r := k.byID[id]
	if r == nil {
		return KeyRecord{}, fmt.Errorf("key %s: %w", id, ErrUnknownKey)
	}
	if !r.ValidAt(index) {
		return *r, fmt.Errorf("key %s of %s, valid [%d,%d): %w: index %d",
			id, r.Subject, r.From, r.Until, ErrKeyNotValid, index)
	}
	return *r, nil
}

// Open verifies a statement for the entry at index: its key must be valid there, and its signature
// must be right. It returns the statement's signer.
func (k *Keyring) Open(e Envelope, index Index) (Verified, error) {
	r, err := k.Signer(e.Key, index)
	if err != nil {
		return Verified{}, err
	}
	message := AppendSigningBytes(make([]byte, 0, 64+len(e.Body)), e.Kind, k.cluster, e.Body)
	if !VerifySignature(r.Public, message, e.Signature) {
		return Verified{}, fmt.Errorf("key %s of %s: %w", e.Key, r.Subject, ErrBadSignature)
	}
	return Verified{signer: r}, nil
}

// Opened is one result of OpenAll: a statement's signer, or the reason why it was refused.
type Opened struct {
	Verified Verified
	Err      error
}

// By returns nil if the statement was opened and is signed by that node, with a node's key.
func (o *Opened) By(node NodeID) error {
	if o.Err != nil {
		return o.Err
	}
	if s := o.Verified.Signer(); s.Role != RoleNode || s.Subject != node.String() {
		return fmt.Errorf("it is signed by %s, a %s", s.Subject, s.Role)
	}
	return nil
}

// OpenAll is Open for many statements at a time, verified as one batch.
func (k *Keyring) OpenAll(all []Envelope, index Index) []Opened {
	return k.OpenAllWith(NewBatchVerifier(len(all)), all, index)
}

// OpenAllWith is like OpenAll, but uses the caller's batch, which must be empty. Reusing a batch is
// faster, because it caches the keys that it has seen. Several goroutines, each with its own batch,
// may share one keyring while the keyring does not change.
func (k *Keyring) OpenAllWith(batch *BatchVerifier, all []Envelope, index Index) []Opened {
	opened := make([]Opened, len(all))
	added := make([]int, 0, len(all))
	var message []byte
	for i, e := range all {
		r, err := k.Signer(e.Key, index)
		if err != nil {
			opened[i].Err = err
			continue
		}
		opened[i].Verified = Verified{signer: r}
		message = AppendSigningBytes(message[:0], e.Kind, k.cluster, e.Body)
		batch.Add(r.Public, message, e.Signature)
		added = append(added, i)
	}
	for j, ok := range batch.Verify() {
		if i := added[j]; !ok {
			r := opened[i].Verified.signer
			err := fmt.Errorf("key %s of %s: %w", r.ID, r.Subject, ErrBadSignature)
			opened[i] = Opened{Err: err}
		}
	}
	return opened
}

// introduce adds a key with effect from the entry after at. ID, From and Until are filled in.
// Changes come in the order of the log; a lower index than the last one's panics.
func (k *Keyring) introduce(r KeyRecord, at Index) error {
	r.ID, r.From, r.Until = r.Public.ID(), at+1, 0
	record, err := k.insert(r)
	if err != nil {
		return err
	}
	k.record(keyChange{at: at, added: record})
	return nil
}

// record remembers a change that was made, so that it can be undone.
func (k *Keyring) record(c keyChange) {
	newest := k.forgotten
	if n := len(k.changes); n > 0 {
		newest = k.changes[n-1].at
	}
	if c.at < newest {
		panic(fmt.Sprintf("keyring: change at index %d after one at %d", c.at, newest))
	}
	k.changes = append(k.changes, c)
}

// revoke ends a key with effect from the entry after at. Changes come in the order of the log; a
// lower index than the last one's panics.
func (k *Keyring) revoke(id, by KeyID, at Index) error {
	r := k.byID[id]
	if r == nil {
		return fmt.Errorf("revoke key %s: %w", id, ErrUnknownKey)
	}
	if r.Until != 0 {
		return fmt.Errorf("revoke key %s of %s: %w: it ended before %d",
			id, r.Subject, ErrKeyNotValid, r.Until)
	}
	r.Until, r.RevokedBy = at+1, by
	k.record(keyChange{at: at, revoked: r})
	return nil
}

// TruncateTo undoes every change made by an entry above index. It panics if index is below one that
// was given to Forget, because committed entries are never undone.
func (k *Keyring) TruncateTo(index Index) {
	if index < k.forgotten {
		panic(fmt.Sprintf("keyring: truncate to %d, committed is %d", index, k.forgotten))
	}
	for n := len(k.changes); n > 0 && k.changes[n-1].at > index; n = len(k.changes) {
		c := k.changes[n-1]
		k.changes = k.changes[:n-1]
		if c.revoked != nil {
			c.revoked.Until, c.revoked.RevokedBy = 0, KeyID{}
		}
		if c.added != nil {
			k.remove(c.added)
		}
	}
}

// remove takes away the record that was inserted last.
func (k *Keyring) remove(r *KeyRecord) {
	of := k.bySubject[r.Subject]
	if last := k.order[len(k.order)-1]; last != r || of[len(of)-1] != r {
		panic(fmt.Sprintf("keyring: undo key %s, the last one added is %s", r.ID, last.ID))
	}
	delete(k.byID, r.ID)
	k.order = k.order[:len(k.order)-1]
	if k.bySubject[r.Subject] = of[:len(of)-1]; len(of) == 1 {
		delete(k.bySubject, r.Subject)
	}
}

// Forget drops what would be needed to undo changes at or below index, which is committed.
func (k *Keyring) Forget(index Index) {
	k.forgotten = max(k.forgotten, index)
	n, _ := slices.BinarySearchFunc(k.changes, index+1, func(c keyChange, i Index) int {
		return cmp.Compare(c.at, i)
	})
	k.changes = slices.Delete(k.changes, 0, n)
}

// AppendKeyRecord appends the canonical bytes of r: subject (text), role (1), public key (32),
// from, until (uvarint each), introduced by, revoked by (key id, 8 each). The id is not written:
// the public key gives it.
func AppendKeyRecord(b []byte, r KeyRecord) []byte {
	b = AppendText(b, r.Subject)
	b = append(b, byte(r.Role))
	b = append(b, r.Public[:]...)
	b = AppendUvarint(b, uint64(r.From))
	b = AppendUvarint(b, uint64(r.Until))
	b = append(b, r.IntroducedBy[:]...)
	return append(b, r.RevokedBy[:]...)
}

// KeyRecord reads what AppendKeyRecord wrote.
func (d *Decoder) KeyRecord() (r KeyRecord) {
	r.Subject = d.Name()
	r.Role = Role(d.U8())
	if d.err == nil && (r.Role < RoleClient || r.Role > RoleAdmin) {
		d.fail("unknown role %d", r.Role)
	}
	copy(r.Public[:], d.Fixed(PublicKeyBytes))
	r.From, r.Until = Index(d.Uvarint()), Index(d.Uvarint())
	copy(r.IntroducedBy[:], d.Fixed(KeyIDBytes))
	copy(r.RevokedBy[:], d.Fixed(KeyIDBytes))
	r.ID = r.Public.ID()
	return r
}

// RecordKind says what a Record is. The numbers are part of the format. The write-ahead log
// (package wal) distinguishes two ranges: kinds of state, of which it keeps the newest record, and
// kinds of history, of which it keeps all until it drops their segments.
type RecordKind uint8

// Kinds of state: the newest record of a kind replaces the older ones.
const (
	RecordHardState RecordKind = 0x10 // what a voter must not forget: term, halt, …
	RecordAccepted  RecordKind = 0x11 // the newest position accepted from a leader, and its term
	RecordHighQC    RecordKind = 0x12 // the highest prepare certificate
	RecordHeaders   RecordKind = 0x13 // headers of the uncommitted AppendEntries, to relay
)

// Kinds of history: no record replaces another, and each is found by its index. The comments give
// the contents of the record, and the meaning of Record.Index.
const (
	RecordProof      RecordKind = 0x20 // commit certificate; index: the position that it proves
	RecordEpoch      RecordKind = 0x21 // EpochRecord; index: the Config entry
	RecordCheckpoint RecordKind = 0x22 // CheckpointCertificate; index: the checkpoint's
	RecordEvidence   RecordKind = 0x23 // contradicting messages; index: at most the commit index
)

// RecordKindMin and RecordKindMax bound all kinds; those from RecordHistoryMin on are history.
const (
	RecordKindMin    RecordKind = 0x10
	RecordHistoryMin RecordKind = 0x20
	RecordKindMax    RecordKind = 0x3f
)

// Valid reports whether k is a kind of state or of history, named above or not.
func (k RecordKind) Valid() bool { return k >= RecordKindMin && k <= RecordKindMax }

// History reports whether every record of the kind is kept.
func (k RecordKind) History() bool { return k >= RecordHistoryMin }

var recordNames = map[RecordKind]string{
	RecordHardState: "hard-state", RecordAccepted: "accepted", RecordHighQC: "high",
	RecordHeaders: "headers", RecordProof: "proof", RecordEpoch: "epoch",
	RecordCheckpoint: "checkpoint", RecordEvidence: "evidence",
}

// String returns the name that traces and dumps show.
func (k RecordKind) String() string {
	if name, ok := recordNames[k]; ok {
		return name
	}
	return fmt.Sprintf("record(%#02x)", uint8(k))
}

// Record is a fact that must survive a restart, in canonical bytes. The log stores it beside the
// entries without interpreting those bytes; packages such as consensus and verify do that.
type Record struct {
	Kind RecordKind
	// Index is the entry that the record concerns. Within a kind of history it never decreases, but
	// two records may have the same index.
	Index Index
	Bytes []byte
}

// Record returns a commit certificate as a record for the log to store.
func (c *QuorumCertificate) Record() Record {
	return Record{Kind: RecordProof, Index: c.Pos.Index, Bytes: AppendCertificate(nil, c)}
}

// ParseProof reads the bytes of a RecordProof.
func ParseProof(b []byte) (*QuorumCertificate, error) {
	return parseWhole(b, "commit certificate", (*Decoder).Certificate)
}

// recordVersion is the format version of an epoch record's body.
const recordVersion = 1

// EpochRecord proves that an epoch ended, and names the members of the next one. It is an
// EpochChange in the form that a log stores.
//
// Canonical bytes: version (1), payload of the Config entry (length-prefixed), certificate
// (AppendCertificate).
type EpochRecord struct {
	// Payload is the payload of the Config entry, an encoded ConfigChange. Its hash is
	// Certificate.Head.PayloadHash.
	Payload     []byte
	Next        *EpochConfig       // decoded from Payload
	Certificate *QuorumCertificate // of kind Commit, detached
}

// Change returns the same proof as an EpochChange, whose entry it rebuilds from the certificate.
func (e *EpochRecord) Change() EpochChange {
	c := e.Certificate
	return EpochChange{
		Prev: c.PrevHash, Certificate: c,
		Entry: Entry{
			Index: c.Pos.Index, Term: c.Head.Term, Time: c.Head.Time,
			Type: EntryConfig, Payload: e.Payload,
		},
	}
}

// AppendEpochRecord appends the canonical bytes of e.
func AppendEpochRecord(b []byte, e *EpochRecord) []byte {
	b = AppendBytes(append(b, recordVersion), e.Payload)
	return AppendCertificate(b, e.Certificate)
}

// Record returns e as a record for the log to store.
func (e *EpochRecord) Record() Record {
	return Record{
		Kind: RecordEpoch, Index: e.Certificate.Pos.Index, Bytes: AppendEpochRecord(nil, e),
	}
}

// ParseEpochRecord reads the bytes of a RecordEpoch. It checks the form only.
func ParseEpochRecord(b []byte) (*EpochRecord, error) {
	return parseWhole(b, "epoch record", (*Decoder).EpochRecord)
}

// EpochRecord reads what AppendEpochRecord wrote. It checks the form only.
func (d *Decoder) EpochRecord() *EpochRecord {
	d.Version(recordVersion, "epoch record")
	e := &EpochRecord{Payload: d.Bytes(EntryPayloadBytesMax)}
	e.Certificate = d.Certificate()
	if d.Err() != nil {
		return e
	}
	change, err := ParseConfigChange(e.Payload)
	switch c := e.Certificate; {
	case err != nil:
		d.Fail("epoch record: %v", err)
		return e
	case c.Kind != Commit || !c.Detached || c.Head.Type != EntryConfig:
		d.Fail("epoch record without a detached commit certificate of a config entry")
	case c.Head.PayloadHash != sha256.Sum256(e.Payload):
		d.Fail("epoch record with the certificate of another config entry")
	}
	e.Next = &change.Next
	return e
}
