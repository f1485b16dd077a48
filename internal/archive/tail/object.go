package tail

import (
	"crypto/rand"
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"fmt"
	"math"
	"slices"

	"juno"
)

const (
	objectVersion = 1
	// objectVersionMax tells the objects of later releases from junk, such as a text.
	objectVersionMax = 8
	// objectTag begins the message that a node signs.
	objectTag = "juno tail 1\n"
	// objectBytesMax is the longest object. It allows for the largest batch of a log.
	objectBytesMax = 200 << 20
)

// Kind says what an object is for. The numbers are part of the format.
type Kind uint8

// The kinds of objects. Only KindEntries has entries.
const (
	KindEntries Kind = 1
	KindClaim   Kind = 2 // begins a session
	KindBeat    Kind = 3 // shows that an idle primary is alive
	KindEnd     Kind = 4 // says that the primary goes on without the tail
	// KindPause asks the primary of a session to pause. It is outside the sequence of the tail, and
	// its number counts the requests to that session.
	KindPause Kind = 5
)

// Session identifies one period in which one process is the primary. It is random, so that two
// directories never send the same claim, which both would take for their own.
type Session [16]byte

func newSession() (s Session) {
	_, _ = rand.Read(s[:]) // it never fails
	return s
}

// String returns the session in hexadecimal digits.
func (s Session) String() string { return hex.EncodeToString(s[:]) }

// Object is one object of the tail. For example, object 7 of the kind KindEntries may continue the
// position of entry 40 with the entries 41 to 43. Its encoding is:
//
//	version      1 byte, which is 1
//	kind         1 byte
//	number       8 bytes, at least 1
//	session      16 bytes
//	before       a position (40)
//	entries      only for KindEntries: a count of at least 1, and juno.AppendEntry of each
//	certificate  only for KindEntries: juno.AppendCertificate
//	signature    64 bytes, of objectTag, the ledger's id, and the SHA-256 of all bytes before
type Object struct {
	Kind    Kind
	Number  uint64
	Session Session
	// Before is the end of the log before the object. The key of the only voter at that position
	// signs the object.
	Before juno.Pos
	// Entries follow Before without a gap.
	Entries []juno.Entry
	// Certificate is the detached commit certificate of the last of the entries, or nil.
	Certificate *juno.QuorumCertificate
	Signature   juno.Signature

	// AfterCold is no part of the encoding. It is the error of a cold object that a reader has left
	// out before this one, or nil. If the parts lack entries there, that object has them.
	AfterCold error

	// digest is the SHA-256 of the encoding without the signature.
	digest [sha256.Size]byte
	// ends is the result of Ends for an object of the archive, whose entries a follower drops.
	ends bool
}

// End returns the end of the log after the object.
func (o *Object) End() juno.Pos {
	if o.Certificate == nil {
		return o.Before
	}
	return o.Certificate.Pos
}

// Ends reports whether the primary goes on without the tail after the object. That is so after
// KindEnd, and after a change of membership that leaves the signer not as the only voter.
func (o *Object) Ends() bool {
	next := o.nextVoters()
	if next == nil {
		return o.Kind == KindEnd
	}
	return len(next) != 1 || next[0].ID != o.Certificate.Votes[0].Node
}

// nextVoters returns the voters of the membership that the object's last entry brings into force,
// or nil if that entry changes no membership.
func (o *Object) nextVoters() []juno.Member {
	if len(o.Entries) == 0 || o.Entries[len(o.Entries)-1].Type != juno.EntryConfig {
		return nil
	}
	change, err := juno.ParseConfigChange(o.Entries[len(o.Entries)-1].Payload)
	if err != nil {
		return nil // no log accepts such an entry
	}
	return change.Next.Voters
}

// Records returns the records with which a log or an export proves some entries: the certificate of
// the last one, and the end of the epoch if that entry changes the membership.
func Records(last *juno.Entry, proof *juno.QuorumCertificate) ([]juno.Record, error) {
	if last.Type != juno.EntryConfig {
		return []juno.Record{proof.Record()}, nil
	}
	change, err := juno.ParseConfigChange(last.Payload)
	if err != nil {
		return nil, err
	}
	end := juno.EpochRecord{Payload: last.Payload, Next: &change.Next, Certificate: proof}
	return []juno.Record{proof.Record(), end.Record()}, nil
}

// errUnsigned is the error of a key in an agent that does not answer.
var errUnsigned = errors.New("the node's key has not signed")

// certify signs the commit certificate of the entries, as the only voter.
func (o *Object) certify(key juno.PrivateKey, ledger juno.ClusterID, voter juno.NodeID) error {
	c := &juno.QuorumCertificate{Kind: juno.Commit, Detached: true, Pos: o.Before}
	for i := range o.Entries {
		e := &o.Entries[i]
		c.Term, c.PrevHash, c.Head = e.Term, c.Pos.Hash, e.Header()
		c.Pos = juno.Pos{Index: e.Index, Hash: c.Head.Chain(c.PrevHash, e.Index)}
	}
	at := c.Pos
	vote := juno.Vote{Term: c.Term, Node: voter, Accepted: &at, Prepared: &at, Committed: at}
	c.Votes, o.Certificate = []juno.SignedVote{juno.SignVote(key, ledger, vote)}, c
	if c.Votes[0].Signature == (juno.Signature{}) {
		return errUnsigned
	}
	return nil
}

// seal signs the object, and returns its encoding.
func (o *Object) seal(key juno.PrivateKey, ledger juno.ClusterID) ([]byte, error) {
	body := o.appendBody(nil)
	o.digest = sha256.Sum256(body)
	o.Signature = key.Sign(o.message(ledger))
	if o.Signature == (juno.Signature{}) {
		return nil, errUnsigned
	}
	return append(body, o.Signature[:]...), nil
}

func (o *Object) message(ledger juno.ClusterID) []byte {
	return slices.Concat([]byte(objectTag), ledger[:], o.digest[:])
}

func (o *Object) isSignedBy(key juno.PublicKey, ledger juno.ClusterID) bool {
	return juno.VerifySignature(key, o.message(ledger), o.Signature)
}

func (o *Object) appendBody(b []byte) []byte {
	b = juno.AppendU64(append(b, objectVersion, byte(o.Kind)), o.Number)
	b = juno.AppendPos(append(b, o.Session[:]...), o.Before)
	if o.Kind != KindEntries {
		return b
	}
	b = juno.AppendUvarint(b, uint64(len(o.Entries)))
	for i := range o.Entries {
		b = juno.AppendEntry(b, &o.Entries[i])
	}
	return juno.AppendCertificate(b, o.Certificate)
}

// parseObject decodes an object, and checks that its entries lead from Before to the position of
// its certificate. It verifies no signature. The entries alias b.
func parseObject(b []byte) (*Object, error) {
	if len(b) > 0 && b[0] > objectVersionMax {
		return nil, errors.New("it is no object of the tail")
	}
	d := juno.NewDecoder(b)
	d.Version(objectVersion, "object of the tail")
	o := &Object{Kind: Kind(d.U8()), Number: d.U64()}
	copy(o.Session[:], d.Fixed(len(o.Session)))
	o.Before = d.Pos()
	if o.Kind == KindEntries {
		for n := d.Count(math.MaxInt32); n > 0 && d.Err() == nil; n-- {
			o.Entries = append(o.Entries, d.Entry())
		}
		o.Certificate = d.Certificate()
	}
	signed := d.Offset()
	copy(o.Signature[:], d.Fixed(len(o.Signature)))
	if err := d.Done(); err != nil {
		return nil, err
	}
	if o.Kind < KindEntries || o.Kind > KindPause || o.Number == 0 {
		return nil, fmt.Errorf("it has the kind %d and the number %d", o.Kind, o.Number)
	}
	o.digest = sha256.Sum256(b[:signed])
	if o.Kind != KindEntries {
		return o, nil
	}
	return o, o.checkChain()
}

func (o *Object) checkChain() error {
	at := o.Before
	for i := range o.Entries {
		e := &o.Entries[i]
		if e.Index != at.Index+1 {
			return fmt.Errorf("entry %d follows entry %d", e.Index, at.Index)
		}
		at = juno.Pos{Index: e.Index, Hash: e.ChainHash(at.Hash)}
	}
	c := o.Certificate
	if len(o.Entries) == 0 || c.Pos != at || c.Kind != juno.Commit || !c.Detached ||
		len(c.Votes) != 1 {
		return errors.New("it lacks the only voter's commit certificate of its last entry")
	}
	return nil
}
