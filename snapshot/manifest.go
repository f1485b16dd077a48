package snapshot

import (
	"bytes"
	"errors"
	"fmt"

	"juno"
)

// A manifest has this layout:
//
//	size    field
//	1       version, 1
//	32      cluster
//	40      position: index (8, big-endian), chain hash (32)
//	8       term of that entry
//	8       time of that entry, milliseconds since 1970
//	32      state hash
//	8       number of elements
//	8       length of the state file in bytes
//	32      SHA-256 of the state file
//	4       node that made it
//	uvarint length of the commit certificate, then the certificate (0: none)
//	uvarint length of the checkpoint certificate, then the certificate (0: none)
//	8       key id
//	64      signature, as juno.KindSnapshot, over everything before the key id

// ErrCorrupt marks a snapshot or an export file that is damaged or invalid, or that has the format
// of a later release.
var ErrCorrupt = errors.New("snapshot: corrupt")

const manifestVersion = 1

// certificateBytesMax limits each certificate of a manifest. It allows for a hundred votes and
// their entry headers.
const certificateBytesMax = 4 << 20

// Manifest describes a snapshot, and is signed by the node that made it.
type Manifest struct {
	Cluster   juno.ClusterID
	Pos       juno.Pos    // the newest entry that is in the state
	Term      juno.Term   // the term of that entry
	Time      juno.Millis // the time of that entry
	StateHash juno.Hash   // the hash of the elements, as db/state computes it
	Elements  uint64      // the number of elements
	FileBytes uint64      // length of the state file
	FileHash  juno.Hash   // SHA-256 of the state file
	Node      juno.NodeID // the node that signed the manifest
	// Certificate is a commit certificate of Pos or a later entry, in canonical bytes. It is
	// detached, which means that it can be verified without the log. It may be empty.
	Certificate []byte
	// Checkpoint is the juno.CheckpointCertificate for the state at Pos, in canonical bytes. It is
	// empty unless the caller of Create supplied it, or Certify has added it.
	Checkpoint []byte
	Key        juno.KeyID
	Signature  juno.Signature
}

// Body returns the canonical bytes that are signed.
func (m *Manifest) Body() []byte {
	b := append(make([]byte, 0, 256+len(m.Certificate)+len(m.Checkpoint)), manifestVersion)
	b = juno.AppendPos(append(b, m.Cluster[:]...), m.Pos)
	b = juno.AppendU64(juno.AppendU64(b, uint64(m.Term)), uint64(m.Time))
	b = append(b, m.StateHash[:]...)
	b = juno.AppendU64(juno.AppendU64(b, m.Elements), m.FileBytes)
	b = juno.AppendU32(append(b, m.FileHash[:]...), uint32(m.Node))
	return juno.AppendBytes(juno.AppendBytes(b, m.Certificate), m.Checkpoint)
}

// Bytes returns the canonical bytes, signature included.
func (m *Manifest) Bytes() []byte {
	b := append(m.Body(), m.Key[:]...)
	return append(b, m.Signature[:]...)
}

// Envelope returns the manifest as a signed message, whose signature juno.Keyring.Open verifies.
func (m *Manifest) Envelope() juno.Envelope {
	return juno.Envelope{
		Kind: juno.KindSnapshot, Key: m.Key, Body: m.Body(),
		Signature: m.Signature,
	}
}

// ParseManifest reads what Manifest.Bytes wrote.
func ParseManifest(b []byte) (*Manifest, error) {
	d := juno.NewDecoder(b)
	d.Version(manifestVersion, "manifest")
	m := &Manifest{
		Cluster: d.Hash(), Pos: d.Pos(), Term: juno.Term(d.U64()),
		Time: juno.Millis(d.U64()), StateHash: d.Hash(), Elements: d.U64(), FileBytes: d.U64(),
		FileHash: d.Hash(), Node: juno.NodeID(d.U32()),
	}
	m.Certificate = bytes.Clone(d.Bytes(certificateBytesMax))
	m.Checkpoint = bytes.Clone(d.Bytes(certificateBytesMax))
	copy(m.Key[:], d.Fixed(juno.KeyIDBytes))
	copy(m.Signature[:], d.Fixed(juno.SignatureBytes))
	if d.Err() == nil && (m.Time < 0 || m.Node == 0) {
		d.Fail("manifest of %s at time %d", m.Node, m.Time)
	}
	if err := d.Done(); err != nil {
		return nil, fmt.Errorf("%w: manifest: %w", ErrCorrupt, err)
	}
	return m, nil
}

// Check verifies that the manifest belongs to the ledger of ring, and that Node has signed it with
// a node key in ring.
func (m *Manifest) Check(ring *juno.Keyring) error {
	if m.Cluster != ring.Cluster() {
		return fmt.Errorf("snapshot at %s: of ledger %s, want %s", m.Pos, m.Cluster.Short(),
			ring.Cluster().Short())
	}
	v, err := ring.Open(m.Envelope(), m.Pos.Index)
	if err != nil {
		return fmt.Errorf("%w: snapshot at %s: %w", ErrCorrupt, m.Pos, err)
	}
	if s := v.Signer(); s.Role != juno.RoleNode || s.Subject != m.Node.String() {
		return fmt.Errorf("%w: snapshot at %s: of %s, signed by %s", ErrCorrupt, m.Pos, m.Node,
			s.Subject)
	}
	return nil
}
