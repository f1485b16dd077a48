package juno

import (
	"crypto"
	"crypto/ed25519"
	"crypto/sha256"
	"crypto/sha512"
	"encoding/binary"
	"encoding/hex"
	"errors"
	"fmt"
	"hash"
	"io"

	"github.com/oasisprotocol/curve25519-voi/curve"
	"github.com/oasisprotocol/curve25519-voi/curve/scalar"
	voi "github.com/oasisprotocol/curve25519-voi/primitives/ed25519"
)

// Only this file uses the signature library. Keys and signatures follow RFC 8032, and are the same
// as with crypto/ed25519, which takes 1.5 times as long.
//
// Verification follows ZIP-215 (https://zips.z.cash/zip-0215), for single signatures and batches
// alike, so that no two nodes can ever disagree about a signature. A and R may be any encoding that
// decodes to a point of the curve, S must be below the order L of the base point, and 8·S·B = 8·R +
// 8·k·A must hold with k = SHA-512(R | A | message). The Verify of crypto/ed25519 must not be used:
// it refuses some signatures that a batch accepts.

// A statement is anything that a client, a node or an administrator signs. An [Envelope] holds a
// statement's [Kind], the key id, the signed bytes and the signature. To open an envelope is to
// verify its signature, and the [Keyring] does that, because it knows whose key is valid at which
// index. Only a Keyring makes a [Verified], which has no encoding and so cannot be received from
// outside. A [BatchVerifier] checks many signatures together at a fraction of the cost.

// PrivateKey is a signing key. Printing it shows the id of its public key, never the secret.
// Signing with the zero PrivateKey panics.
type PrivateKey struct {
	// reveal returns the secret. It is a function because fmt cannot print a function's contents.
	// When a PrivateKey is an unexported field of a struct, fmt calls none of its methods, and
	// would print a plain field.
	reveal   func() voi.PrivateKey
	external *externalKey // instead of reveal; see NewSignerKey
}

// NewPrivateKey returns the key of a 32-byte seed, which the caller draws from a good source.
func NewPrivateKey(seed [SeedBytes]byte) PrivateKey {
	key := voi.NewKeyFromSeed(seed[:])
	return PrivateKey{reveal: func() voi.PrivateKey { return key }}
}

// ed25519Public converts and checks the public key of a crypto.Signer.
func ed25519Public(key crypto.PublicKey) (PublicKey, error) {
	b, ok := key.(ed25519.PublicKey)
	if !ok || len(b) != PublicKeyBytes {
		return PublicKey{}, fmt.Errorf("its public key is a %T, want an ed25519.PublicKey of %d "+
			"bytes", key, PublicKeyBytes)
	}
	return PublicKey(b), PublicKey(b).Check()
}

// Seed returns the secret that the key is made from. It panics if the key is
// [PrivateKey.External].
func (k PrivateKey) Seed() (seed [SeedBytes]byte) {
	if k.external != nil {
		panic("juno: the key of an external signer has no seed")
	}
	copy(seed[:], k.reveal().Seed())
	return seed
}

// Public returns the public half.
func (k PrivateKey) Public() (p PublicKey) {
	if k.external != nil {
		return k.external.public
	}
	copy(p[:], k.reveal()[SeedBytes:])
	return p
}

// String names the key by its id, so that a log line never holds a secret.
func (k PrivateKey) String() string {
	if k.reveal == nil && k.external == nil {
		return "no private key"
	}
	return "private key of " + k.Public().ID().String()
}

// Format prints String whatever the format string, so that %x and %d cannot show the secret either.
func (k PrivateKey) Format(f fmt.State, _ rune) { _, _ = io.WriteString(f, k.String()) }

// Sign signs message as it is, in about 17 µs. The statements of a ledger are built with
// AppendSigningBytes, so that a signature covers the kind of statement and the cluster. If an
// external signer fails, the result is the zero signature, which is never valid; [PrivateKey.Try]
// returns the reason.
func (k PrivateKey) Sign(message []byte) (s Signature) {
	if k.external != nil {
		s, _ = k.external.sign(message)
		return s
	}
	copy(s[:], voi.Sign(k.reveal(), message))
	return s
}

// Errors of PublicKey.Check.
var (
	errNoPoint    = errors.New("not a point of the curve")
	errWeakKey    = errors.New("a point of small order: anyone could sign for it")
	errOtherBytes = errors.New("not the canonical encoding of its point")
)

// Check returns an error unless a public key is the canonical encoding of a point of the curve that
// is not of small order. Under a key of small order there are signatures that are valid for every
// message, so whoever registers one could deny everything that was signed with it. Check takes
// about 10 µs.
func (p PublicKey) Check() error {
	var point curve.EdwardsPoint
	compressed := curve.CompressedEdwardsY(p)
	_, err := point.SetCompressedY(&compressed)
	switch {
	case err != nil:
		err = errNoPoint
	case point.IsSmallOrder():
		err = errWeakKey
	case !compressed.IsCanonicalVartime():
		err = errOtherBytes
	default:
		return nil
	}
	return fmt.Errorf("public key %s: %w", p, err)
}

var zip215 = &voi.Options{Verify: voi.VerifyOptionsZIP_215}

// VerifySignature checks one signature by ZIP-215, in about 40 µs.
func VerifySignature(public PublicKey, message []byte, s Signature) bool {
	return voi.VerifyWithOptions(public[:], message, s[:], zip215)
}

// Limits of a BatchVerifier.
const (
	// batchKeysMax limits the decompressed keys in each of the two generations of a keyCache. One
	// key takes about 1.5 KiB.
	batchKeysMax = 1024
	// batchPointsMax is how many signatures are checked in one equation. Beyond it the price per
	// signature falls no further, because the library's widest window is 8 bits.
	batchPointsMax = 4096
	// batchSingleMax is the size up to which signatures are checked one by one: an equation over
	// four signatures costs as much as checking them separately.
	batchSingleMax = 4
	// batchTermsFactor limits the work of bisecting a failed batch, in equation terms per
	// signature. A factor of 2 is enough to find one bad signature among thousands, or a dozen
	// among a thousand. A batch of only bad signatures then costs 1.5 times as much as checking
	// them one by one.
	batchTermsFactor = 2
)

// BatchVerifier checks many signatures at a lower price each: about 8 µs in a batch of 1024 with
// few signers. It always agrees with VerifySignature. It is not safe for concurrent use. When it is
// reused, it caches the keys that it has seen.
//
// With random z_i of 128 bits it checks one equation instead of n,
//
//	8·( Σ z_i·R_i + Σ_A (Σ_{i of A} z_i·k_i)·A - (Σ z_i·s_i)·B ) = 0,
//
// where the inner sum runs over the signatures of one key A: so a key costs one term however
// often it signs. If one signature is wrong, the equation holds for at most one in 2^128 of all
// z (Bernstein et al., "High-speed high-security signatures", §5; with the cofactor 8 on both
// sides there is no term of small order left that could cancel by chance).
//
// The z_i are derived, not drawn at random. They come from SHA-512 over the digest of k_i and over
// S_i, for the whole batch, and that digest covers R_i, A_i and the message. A forger must fix all
// signatures before learning any z_i, and changing any signature changes every z_i, so the best
// attack is to try 2^128 batches. This makes a node's verdict a function of its input, and needs no
// entropy.
//
// If the equation fails, the batch is bisected until the bad signatures are found. The sum over the
// right half is the whole sum minus the sum over the left half, so each level costs half a batch.
// An attacker could force many bisections, so beyond a budget the remaining signatures are checked
// one by one.
type BatchVerifier struct {
	keys       keyCache
	items      []batchItem
	transcript hash.Hash // hashes all items, to derive the z_i
	hram       hash.Hash // computes k_i = SHA-512(R | A | message)
	equation   equation
	scratch    struct { // buffers that would otherwise be allocated for each signature
		point  curve.CompressedEdwardsY
		bytes  [SignatureBytes]byte
		public PublicKey
		digest [sha512.Size]byte
	}
}

// batchItem is one signature, decoded.
type batchItem struct {
	key     *batchKey
	r       curve.EdwardsPoint
	s, k, z scalar.Scalar
	decoded bool // A and R are points and S is below L
}

// NewBatchVerifier returns an empty batch with capacity for n signatures; it grows beyond that.
func NewBatchVerifier(n int) *BatchVerifier {
	return &BatchVerifier{
		keys:       newKeyCache(),
		items:      make([]batchItem, 0, max(0, n)),
		transcript: sha512.New(),
		hram:       sha512.New(),
	}
}

// Add puts a signature into the batch. The message is hashed at once and not kept.
func (v *BatchVerifier) Add(public PublicKey, message []byte, s Signature) {
	v.items = append(v.items, batchItem{key: v.keys.get(public)})
	item := &v.items[len(v.items)-1]

	t := &v.scratch
	t.bytes, t.public = s, public
	copy(t.point[:], s[:32])
	v.hram.Reset()
	_, _ = v.hram.Write(t.bytes[:32]) // a hash never fails to write
	_, _ = v.hram.Write(t.public[:])
	_, _ = v.hram.Write(message)
	v.hram.Sum(t.digest[:0])
	_, _ = v.transcript.Write(t.digest[:])
	_, _ = v.transcript.Write(t.bytes[32:])

	_, errR := item.r.SetCompressedY(&t.point)
	_, errS := item.s.SetCanonicalBytes(t.bytes[32:])
	_, errK := item.k.SetBytesModOrderWide(t.digest[:])
	item.decoded = item.key.valid && errR == nil && errS == nil && errK == nil
}

// Verify reports for every signature, in the order of Add, whether it is valid, and empties the
// batch. Each result equals the result of VerifySignature.
func (v *BatchVerifier) Verify() []bool {
	if len(v.items) == 0 {
		return nil
	}
	v.deriveFactors()
	valid := make([]bool, len(v.items))
	todo := make([]int, 0, min(len(v.items), batchPointsMax)) // indices of decoded items
	for i := range v.items {
		if v.items[i].decoded {
			todo = append(todo, i)
		}
		if len(todo) == batchPointsMax || (i == len(v.items)-1 && len(todo) > 0) {
			v.verifyAll(todo, valid)
			todo = todo[:0]
		}
	}
	clear(v.items) // so that keys that left the cache can be garbage collected
	v.items = v.items[:0]
	v.transcript.Reset()
	return valid
}

// deriveFactors sets every z_i to 128 bits of SHA-512(SHA-512(transcript) | number), four per
// hash.
func (v *BatchVerifier) deriveFactors() {
	var seed [sha512.Size + 8]byte
	v.transcript.Sum(seed[:0])
	var block [sha512.Size]byte
	for i := range v.items {
		if i%4 == 0 {
			binary.BigEndian.PutUint64(seed[sha512.Size:], uint64(i/4))
			block = sha512.Sum512(seed[:])
		}
		var wide [scalar.ScalarSize]byte
		copy(wide[:16], block[16*(i%4):])
		if _, err := v.items[i].z.SetBits(wide[:]); err != nil {
			panic(fmt.Sprintf("batch: 128 bits are no scalar: %v", err))
		}
	}
}

// verifyAll sets valid[i] for each i in items, which are indexes into v.items.
func (v *BatchVerifier) verifyAll(items []int, valid []bool) {
	if len(items) <= batchSingleMax {
		v.verifyEach(items, valid)
		return
	}
	budget := batchTermsFactor * len(items)
	sum := v.equation.sum(v.items, items)
	v.bisect(items, &sum, valid, &budget)
}

// bisect sets valid[i] for each i in items, given the sum of their equation. It deducts the terms
// that it computes from budget, and stops bisecting once the budget is spent.
func (v *BatchVerifier) bisect(
	items []int, sum *curve.EdwardsPoint, valid []bool, budget *int,
) {
	// The order is small exactly if 8·sum is zero, that is, if the equation holds.
	if sum.IsSmallOrder() {
		for _, i := range items {
			valid[i] = true
		}
		return
	}
	if len(items) <= batchSingleMax || *budget < 0 {
		v.verifyEach(items, valid)
		return
	}
	left, right := items[:len(items)/2], items[len(items)/2:]
	leftSum := v.equation.sum(v.items, left)
	*budget -= len(left) + len(v.equation.keyPoints)
	var rightSum curve.EdwardsPoint
	rightSum.Sub(sum, &leftSum)
	v.bisect(left, &leftSum, valid, budget)
	v.bisect(right, &rightSum, valid, budget)
}

// verifyEach checks items one by one.
func (v *BatchVerifier) verifyEach(items []int, valid []bool) {
	for _, i := range items {
		b := &v.items[i]
		var difference curve.EdwardsPoint
		difference.ExpandedTripleScalarMulBasepointVartime(&b.k, &b.key.negative, &b.s, &b.r)
		valid[i] = difference.IsSmallOrder()
	}
}

// equation holds the terms of a sum, and keeps their memory from batch to batch.
type equation struct {
	scalars, keyScalars []*scalar.Scalar
	points              []*curve.EdwardsPoint
	keyPoints           []*curve.ExpandedEdwardsPoint
	keys                []*batchKey
	base                scalar.Scalar
}

// sum returns Σ z_i·(R_i + k_i·A_i - s_i·B) over the given items, each key one term.
func (e *equation) sum(all []batchItem, items []int) (sum curve.EdwardsPoint) {
	e.scalars, e.points, e.keys = e.scalars[:0], e.points[:0], e.keys[:0]
	e.base.Zero()
	var product scalar.Scalar
	for _, i := range items {
		item := &all[i]
		if !item.key.counted {
			item.key.counted = true
			item.key.factor.Zero()
			e.keys = append(e.keys, item.key)
		}
		e.base.Sub(&e.base, product.Mul(&item.z, &item.s))
		// The point of the key is -A, so z·k is subtracted.
		item.key.factor.Sub(&item.key.factor, product.Mul(&item.z, &item.k))
		e.scalars = append(e.scalars, &item.z)
		e.points = append(e.points, &item.r)
	}
	e.keyScalars, e.keyPoints = e.keyScalars[:0], e.keyPoints[:0]
	for _, k := range e.keys {
		k.counted = false
		e.keyScalars = append(e.keyScalars, &k.factor)
		e.keyPoints = append(e.keyPoints, &k.negative)
	}
	e.scalars = append(e.scalars, &e.base)
	e.points = append(e.points, curve.ED25519_BASEPOINT_POINT)
	// The library chooses Straus below 190 terms, where the tables of the keys help, and
	// Pippenger above.
	sum.ExpandedMultiscalarMulVartime(e.keyScalars, e.keyPoints, e.scalars, e.points)
	// Drop the references to the keys, so that the equation does not keep them alive.
	clear(e.keys)
	clear(e.keyPoints)
	return sum
}

// batchKey is a public key, decompressed.
type batchKey struct {
	negative curve.ExpandedEdwardsPoint // -A and a table of its multiples
	valid    bool                       // whether the key decodes to a point
	counted  bool                       // whether the key is in the sum that is being built
	factor   scalar.Scalar              // the key's coefficient in that sum
}

// keyCache keeps the decompressed keys of recent batches: at least the batchKeysMax most recently
// used, and at most twice as many. Two generations approximate an LRU cache without the cost of an
// ordered list.
type keyCache struct{ recent, older map[PublicKey]*batchKey }

func newKeyCache() keyCache {
	return keyCache{recent: make(map[PublicKey]*batchKey), older: make(map[PublicKey]*batchKey)}
}

// get returns a key decompressed. When the recent generation is full, it becomes the older one, and
// the keys of the previous older one are dropped.
func (c *keyCache) get(public PublicKey) *batchKey {
	k := c.recent[public]
	if k != nil {
		return k
	}
	if k = c.older[public]; k == nil {
		k = newBatchKey(public)
	}
	if len(c.recent) >= batchKeysMax {
		c.recent, c.older = c.older, c.recent
		clear(c.recent)
	}
	c.recent[public] = k
	return k
}

func newBatchKey(public PublicKey) *batchKey {
	var point curve.EdwardsPoint
	compressed := curve.CompressedEdwardsY(public)
	if _, err := point.SetCompressedY(&compressed); err != nil {
		return &batchKey{}
	}
	k := &batchKey{valid: true}
	k.negative.SetEdwardsPoint(point.Neg(&point))
	return k
}

// Kind is the kind of a signed statement. It is part of the signed bytes, so that a statement of
// one kind can never be presented as another (docs/internals/SPECIFICATION.md, B9).
type Kind uint8

// The kinds of signed statements. The numbers are part of the format. Further kinds are declared
// beside their statements, such as kindAnswers. Snapshot manifests and checkpoints can share
// KindSnapshot because their bodies have different lengths. Number 13 is reserved for the reply to
// KindSync, which is not signed.
const (
	KindCommand    Kind = 1  // a client's single command
	KindBatch      Kind = 2  // a client's BatchHead over many commands
	KindVote       Kind = 3  // a node's Vote
	KindAppend     Kind = 4  // a leader's append header, or its notice of a slow batch
	KindTermChange Kind = 5  // a node's request to move to a new term
	KindNewTerm    Kind = 6  // a node's signed state for a new term
	kindResult     Kind = 7  // a node's signed result of a command
	KindSnapshot   Kind = 8  // a node's snapshot manifest or checkpoint; lengths differ
	KindConfig     Kind = 9  // an administrator's approval of a membership
	kindKeyOp      Kind = 10 // a change of a client key
	KindMode       Kind = 11 // an approval of a ModeChange, such as a halt
	KindSync       Kind = 12 // a node's request for what it misses
	KindLeave      Kind = 14 // a node announces that it stops voting, or reports a halt
	KindProof      Kind = 15 // proof of possession of a new key
	KindDataset    Kind = 20 // the manifest of a dataset (package dataset)
)

// signingTag begins all signed bytes of Juno; its digit is the version of the whole format.
const signingTag = "juno1"

// AppendSigningBytes appends what is really signed: "juno1" | kind | cluster | body.
func AppendSigningBytes(b []byte, kind Kind, cluster ClusterID, body []byte) []byte {
	b = append(b, signingTag...)
	b = append(b, byte(kind))
	b = append(b, cluster[:]...)
	return append(b, body...)
}

// Envelope is a statement with its signature, not checked yet. It names the key only by its id. The
// Keyring knows the public key, and the indexes at which it is valid.
type Envelope struct {
	Kind      Kind
	Key       KeyID
	Body      []byte // canonical bytes of the statement
	Signature Signature
}

// ClientEnvelope returns the signed statement of a single command or a batch head. It returns false
// for entries of other types, and for the commands of a batch, which their head signs. The body may
// alias the payload.
func ClientEnvelope(e *Entry) (Envelope, bool, error) {
	switch e.Type {
	case EntryCommand:
		c, text, err := parseCommand(e.Payload)
		if err != nil || c.Batched {
			return Envelope{}, false, err
		}
		// In the long form the cosigners' signatures follow the sender's, so the signed bytes are
		// no prefix of the payload.
		if c.needsLongForm() {
			c.Text = string(text)
			return c.Envelope(), true, nil
		}
		return signedEnd(KindCommand, c.Key, e.Payload), true, nil
	case EntryBatchHead:
		h, err := ParseBatchHead(e.Payload)
		if err != nil {
			return Envelope{}, false, err
		}
		return signedEnd(KindBatch, h.Key, e.Payload), true, nil
	}
	return Envelope{}, false, nil
}

// signedEnd splits a payload into a body and the final signature over that body.
func signedEnd(kind Kind, key KeyID, payload []byte) Envelope {
	end := len(payload) - SignatureBytes
	return Envelope{
		Kind: kind, Key: key, Body: payload[:end:end], Signature: Signature(payload[end:]),
	}
}

// Seal signs a statement.
func Seal(key PrivateKey, cluster ClusterID, kind Kind, body []byte) Envelope {
	message := AppendSigningBytes(make([]byte, 0, 64+len(body)), kind, cluster, body)
	return Envelope{Kind: kind, Key: key.Public().ID(), Body: body, Signature: key.Sign(message)}
}

// Verified names the signer of a statement whose signature was checked. Only a Keyring makes one.
// It has no encoding, so no input from outside can pose as verified. The zero Verified has no
// signer.
type Verified struct {
	signer KeyRecord
}

// Signer returns the key that signed and whose it is.
func (v Verified) Signer() KeyRecord { return v.signer }

// Sizes of keys and signatures, RFC 8032.
const (
	PublicKeyBytes = 32
	SeedBytes      = 32
	SignatureBytes = 64
	KeyIDBytes     = 8
)

// PublicKey is an ed25519 public key. Any 32 bytes are one; Check says whether they are good.
type PublicKey [PublicKeyBytes]byte

// Signature is an ed25519 signature.
type Signature [SignatureBytes]byte

// KeyID is the short name of a public key: the first eight bytes of its SHA-256. A keyring holds
// at most one key under an id, so a collision cannot be used. The zero KeyID means "none".
type KeyID [KeyIDBytes]byte

// String returns 16 hexadecimal digits.
func (k KeyID) String() string { return hex.EncodeToString(k[:]) }

// ParseKeyID reads what KeyID.String prints.
func ParseKeyID(s string) (k KeyID, err error) {
	if err := parseHex(k[:], s); err != nil {
		return KeyID{}, fmt.Errorf("key id %.80q: %w", s, err)
	}
	return k, nil
}

// String returns 64 hexadecimal digits.
func (p PublicKey) String() string { return hex.EncodeToString(p[:]) }

// ParsePublicKey reads what PublicKey.String prints. It does not check that the key is a point of
// the curve: no signature verifies under a key that is not.
func ParsePublicKey(s string) (p PublicKey, err error) {
	if err := parseHex(p[:], s); err != nil {
		return PublicKey{}, fmt.Errorf("public key %.80q: %w", s, err)
	}
	return p, nil
}

// ID returns the short name of the key.
func (p PublicKey) ID() (k KeyID) {
	sum := sha256.Sum256(p[:])
	copy(k[:], sum[:])
	return k
}
