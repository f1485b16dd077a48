package sim

import (
	"encoding/binary"
	"fmt"
	"slices"
	"sync"

	"juno"
	"juno/cluster/consensus"
)

// secretKey is a key pair of a node, a client or an administrator.
type secretKey struct {
	private juno.PrivateKey
	public  juno.PublicKey
	id      juno.KeyID
	secret  uint64 // the key of the fast signatures
}

// rings caches the keys that all runs share: making one takes longer than a hundred events.
var rings = struct {
	sync.Mutex
	made map[[2]uint32]*secretKey
}{made: make(map[[2]uint32]*secretKey)}

// A holder is the number from which the keys of one owner are derived. A node's holder is its id.
// The administrators and the clients are numbered from these constants on.
const (
	holderAdmin  = 1 << 16
	holderClient = 1 << 17
)

// secretKeyOf returns a holder's key. generation tells its successive keys apart. Equal arguments
// always give the same key.
func secretKeyOf(holder, generation uint32) *secretKey {
	rings.Lock()
	defer rings.Unlock()
	name := [2]uint32{holder, generation}
	if s := rings.made[name]; s != nil {
		return s
	}
	var seed [juno.SeedBytes]byte
	binary.BigEndian.PutUint32(seed[:], holder)
	binary.BigEndian.PutUint32(seed[4:], generation)
	copy(seed[8:], "juno simulator")
	private := juno.NewPrivateKey(seed)
	s := &secretKey{private: private, public: private.Public()}
	s.id = s.public.ID()
	s.secret = mix(uint64(holder)<<32|uint64(generation), 0x9e3779b97f4a7c15)
	rings.made[name] = s
	return s
}

// nodeKeyOf returns the key that a node gets at an epoch. recoveries is the number of recoveries
// that the ledger has had, since a successor's nodes have new keys.
func nodeKeyOf(id juno.NodeID, recoveries int, epoch uint32) *secretKey {
	return secretKeyOf(uint32(id), uint32(recoveries)<<16|epoch)
}

// mix is a step of a fast hash that tells values apart; nothing in the simulator attacks it.
func mix(h, word uint64) uint64 {
	h = (h ^ word) * 0xff51afd7ed558ccd
	return h ^ h>>32
}

// mixBytes folds bytes into a hash.
func mixBytes(h uint64, b []byte) uint64 {
	h = mix(h, uint64(len(b)))
	for len(b) >= 8 {
		h = mix(h, binary.LittleEndian.Uint64(b))
		b = b[8:]
	}
	for _, c := range b {
		h = mix(h, uint64(c))
	}
	return h
}

// keyBook knows the public keys of a run, and makes and checks signatures.
//
// A fast signature is a keyed hash. It is not secure, but no code tries to forge one, and the
// adversary uses no secret key of this ledger's correct nodes. If real is set, the signatures are
// ed25519.
type keyBook struct {
	cluster juno.ClusterID
	real    bool
	byID    map[juno.KeyID]*secretKey
	// checked caches whether real signatures are valid, because every node verifies the same ones.
	checked map[uint64]bool
	// before is the book of the predecessor, or nil. founded is the first epoch that is not
	// inherited from it.
	before  *keyBook
	founded uint32
	// salt makes the fast signatures of a successor differ from its predecessor's, as the ledger's
	// identity does for real signatures.
	salt uint64
}

// of returns the book of a successor.
func (k *keyBook) of(g *juno.Genesis) *keyBook {
	return &keyBook{
		cluster: g.ID(), real: k.real, byID: k.byID, checked: make(map[uint64]bool), before: k,
		founded: uint32(len(g.Epochs(nil))), salt: k.salt + 1,
	}
}

// in returns the book under whose identity an epoch signs.
func (k *keyBook) in(epoch uint32) *keyBook {
	for epoch < k.founded {
		k = k.before
	}
	return k
}

// notarize returns a copy of a certificate in which each valid fast signature is replaced by a real
// one, because package verify knows only those.
func (k *keyBook) notarize(c *juno.QuorumCertificate) *juno.QuorumCertificate {
	k = k.in(c.Term.Epoch())
	signed := *c
	signed.Votes = slices.Clone(c.Votes)
	for i := range signed.Votes {
		v := &signed.Votes[i]
		s := k.byID[v.Key]
		if v.Signature == fastSignature(s.secret+k.salt, juno.KindVote, v.Body()) {
			*v = juno.SignVote(s.private, k.cluster, v.Vote)
		}
	}
	return &signed
}

func newKeyBook(real bool) *keyBook {
	return &keyBook{
		real: real, byID: make(map[juno.KeyID]*secretKey), checked: make(map[uint64]bool),
	}
}

// add makes a key known.
func (k *keyBook) add(s *secretKey) *secretKey {
	k.byID[s.id] = s
	return s
}

// signer signs as the holder of a secret key.
type signer struct {
	book *keyBook
	seal *secretKey
}

// Sign implements consensus.Signer.
func (s signer) Sign(kind juno.Kind, body []byte) (juno.KeyID, juno.Signature) {
	if s.book.real {
		e := juno.Seal(s.seal.private, s.book.cluster, kind, body)
		return s.seal.id, e.Signature
	}
	return s.seal.id, fastSignature(s.seal.secret+s.book.salt, kind, body)
}

// fastSignature returns a keyed hash of a statement. It fills the first 16 bytes of the signature,
// and leaves the rest zero.
func fastSignature(secret uint64, kind juno.Kind, body []byte) (sig juno.Signature) {
	h := mixBytes(mix(secret, uint64(kind)), body)
	binary.LittleEndian.PutUint64(sig[:], h)
	binary.LittleEndian.PutUint64(sig[8:], mix(h, secret))
	return sig
}

// good reports whether an envelope was signed with a key. admin says that the key is an
// administrator's.
func (k *keyBook) good(public juno.PublicKey, e *juno.Envelope, admin bool) bool {
	s := k.byID[e.Key]
	if s == nil || s.public != public {
		return false
	}
	// Administrators sign through package juno, which has no fast signatures. A node's signature
	// may be a real one too, after notarize. The zero bytes from 16 on mark a fast one.
	if !k.real && !admin && binary.LittleEndian.Uint64(e.Signature[16:]) == 0 {
		return e.Signature == fastSignature(s.secret+k.salt, e.Kind, e.Body)
	}
	h := mixBytes(mixBytes(mix(s.secret, uint64(e.Kind)), e.Body), e.Signature[:])
	if good, known := k.checked[h]; known {
		return good
	}
	message := juno.AppendSigningBytes(nil, e.Kind, k.cluster, e.Body)
	k.checked[h] = juno.VerifySignature(public, message, e.Signature)
	return k.checked[h]
}

// verifier holds the memberships that a node knows. It is a consensus.Verifier that accepts
// both real and fast signatures.
type verifier struct {
	book    *keyBook
	configs []*juno.EpochConfig // by epoch, from 0 on
}

// add adds the next membership; a known one is ignored.
func (v *verifier) add(c *juno.EpochConfig) {
	if int(c.Epoch) == len(v.configs) {
		v.configs = append(v.configs, c)
	}
}

// Verify implements consensus.Verifier.
func (v *verifier) Verify(all []consensus.Statement) error {
	for i := range all {
		if err := v.verify(&all[i]); err != nil {
			return err
		}
	}
	return nil
}

func (v *verifier) verify(s *consensus.Statement) error {
	// The statement may use a key of any epoch that is not inherited.
	if s.Anywhere {
		for i := len(v.configs) - 1; i >= int(v.book.founded); i-- {
			if v.signedUnder(v.configs[i], s) {
				return nil
			}
		}
		return fmt.Errorf("key %s: %w", s.Envelope.Key, juno.ErrUnknownKey)
	}
	config := s.Members
	if config == nil {
		if int(s.Epoch) >= len(v.configs) {
			return fmt.Errorf("epoch %d: %w", s.Epoch, consensus.ErrUnknownEpoch)
		}
		config = v.configs[s.Epoch]
	}
	if !v.signedUnder(config, s) {
		return fmt.Errorf("statement of node%d in epoch %d: %w", s.Node, s.Epoch,
			juno.ErrBadSignature)
	}
	return nil
}

// signedUnder reports whether a statement was signed with the key that a membership gives its node.
// Node 0 stands for any administrator.
func (v *verifier) signedUnder(config *juno.EpochConfig, s *consensus.Statement) bool {
	book := v.book.in(config.Epoch)
	if s.Node != 0 {
		m, _, ok := config.Member(s.Node)
		return ok && book.good(m.Public, &s.Envelope, false)
	}
	for _, a := range config.Admins {
		if a.Public.ID() == s.Envelope.Key {
			return book.good(a.Public, &s.Envelope, true)
		}
	}
	return false
}
