package juno

import "fmt"

// This file keeps the names of the first release, commit 5d3b088, that have since been replaced, so
// that programs which use them still compile. See docs/UPGRADING.md.

// Deprecated: use [QuorumCertificate].
type Certificate = QuorumCertificate

// Deprecated: use [Vote].
type Claim = Vote

// Deprecated: use [SignedVote].
type SignedClaim = SignedVote

// Deprecated: use [EntryHeader].
type Link = EntryHeader

const (
	// Deprecated: use [KindVote].
	KindClaim = KindVote
	// Deprecated: use [KindTermChange].
	KindWish = KindTermChange
	// Deprecated: use [KindNewTerm].
	KindState = KindNewTerm
)

// Deprecated: use [AppendEntryHeader].
func AppendLink(b []byte, l EntryHeader) []byte { return AppendEntryHeader(b, l) }

// Deprecated: use [AppendSignedVote].
func AppendSignedClaim(b []byte, c *SignedVote) []byte { return AppendSignedVote(b, c) }

// Deprecated: use [SignVote].
func SignClaim(key PrivateKey, cluster ClusterID, c Vote) SignedVote {
	return SignVote(key, cluster, c)
}

// Deprecated: use [Decoder.Vote].
func (d *Decoder) Claim() Vote { return d.Vote() }

// Deprecated: use [Decoder.SignedVote].
func (d *Decoder) SignedClaim() SignedVote { return d.SignedVote() }

// Deprecated: use [Decoder.EntryHeader].
func (d *Decoder) Link() EntryHeader { return d.EntryHeader() }

// Deprecated: use [Entry.Header].
func (e *Entry) Link() EntryHeader { return e.Header() }

// Deprecated: use [ConfigChange.Verify].
func (c *ConfigChange) Judge(present *EpochConfig, cluster ClusterID) error {
	return c.Verify(present, cluster)
}

// Deprecated: use [ModeChange.Verify].
func (m *ModeChange) Judge(present *EpochConfig, cluster ClusterID, newest uint64) error {
	return m.Verify(present, cluster, newest)
}

// Deprecated: use [KeyOp.Verify].
func (o *KeyOp) Judge(ring *Keyring, index Index) (Verified, error) { return o.Verify(ring, index) }

// Deprecated: use [AppendCheckpointCertificate].
func (k *CheckpointCertificate) Bytes() []byte { return AppendCheckpointCertificate(nil, k) }

// Next checks the proof that the epoch of present has ended, and returns the next membership.
//
// Deprecated: use Memberships.Extend of package verify, which also checks the order of the epochs.
func (e *EpochChange) Next(present *EpochConfig, cluster ClusterID) (*EpochConfig, error) {
	c := e.Certificate
	if c == nil || !c.Detached || c.Kind != Commit {
		return nil, fmt.Errorf("want a detached commit certificate of epoch %d", present.Epoch)
	}
	ring, err := present.Keyring(cluster)
	if err != nil {
		return nil, err
	}
	if err := c.Verify(present, ring, nil); err != nil {
		return nil, err
	}
	at := Pos{Index: e.Entry.Index, Hash: e.Entry.ChainHash(e.Prev)}
	if at != c.Pos || e.Entry.Type != EntryConfig {
		return nil, fmt.Errorf("the certificate is for %s, the entry is %s at %s",
			c.Pos, e.Entry.Type, at)
	}
	change, err := ParseConfigChange(e.Entry.Payload)
	if err != nil {
		return nil, err
	}
	if err := change.Verify(present, cluster); err != nil {
		return nil, err
	}
	return &change.Next, nil
}
