package verify

import (
	"crypto/sha256"
	"encoding/base64"
	"encoding/binary"
	"errors"
	"fmt"
	"strconv"
	"strings"
	"unicode"
	"unicode/utf8"

	"golang.org/x/mod/sumdb/note"

	"juno"
)

// A note is a text with signatures, as transparency logs and their witnesses use it. A checkpoint,
// in this file, is a note in which a log states its size and Merkle root. The formats are specified
// at c2sp.org: signed-note, tlog-checkpoint and tlog-cosignature.

// NoteKind is the type of a signature under a note.
type NoteKind byte

const (
	// NoteByLog is a log's signature over its own checkpoint: Ed25519 over the text.
	NoteByLog NoteKind = 1
	// NoteByWitness is a cosignature: Ed25519 over a time and the text.
	NoteByWitness NoteKind = 4
	// NoteByWitnessMLDSA is a cosignature with ML-DSA-44, over a time and the head of the tree.
	NoteByWitnessMLDSA NoteKind = 6
)

// NoteKey is a public key that signs notes under a name. Its text has three parts: the name, a hash
// of name and key, and the key, "notary.example+5ad3c7f2+BO…". It is a note.Verifier.
type NoteKey struct {
	name   string
	kind   NoteKind
	public string // the raw bytes of the public key
}

var _ note.Verifier = (*NoteKey)(nil)

// noteNameBytesMax bounds names of keys and of logs.
const noteNameBytesMax = 255

// NewNoteKey returns an Ed25519 key of a name. The name has no space and no plus sign.
func NewNoteKey(name string, kind NoteKind, public juno.PublicKey) (*NoteKey, error) {
	if err := checkNoteName(name); err != nil {
		return nil, err
	}
	if kind != NoteByLog && kind != NoteByWitness {
		return nil, fmt.Errorf("key of %s: signatures of type %d; this program knows those of "+
			"Ed25519, 1 for logs and 4 for witnesses", name, kind)
	}
	if err := public.Check(); err != nil {
		return nil, fmt.Errorf("key of %s: %w", name, err)
	}
	return &NoteKey{name: name, kind: kind, public: string(public[:])}, nil
}

func checkNoteName(name string) error {
	if name == "" || len(name) > noteNameBytesMax || !utf8.ValidString(name) ||
		strings.Contains(name, "+") || strings.ContainsFunc(name, isHidden) {
		return fmt.Errorf("%.80q: want the name of a key, such as notary.example/juno: at "+
			"most %d bytes, no space and no plus sign", name, noteNameBytesMax)
	}
	return nil
}

// isHidden reports whether a character of a name would not be seen, or end the name.
func isHidden(r rune) bool { return unicode.IsSpace(r) || !unicode.IsPrint(r) }

// ParseNoteKey parses the text that NoteKey.String returns.
func ParseNoteKey(text string) (*NoteKey, error) {
	name, rest, _ := strings.Cut(text, "+")
	hash, key, found := strings.Cut(rest, "+")
	b, err := base64.StdEncoding.Strict().DecodeString(key)
	if !found || err != nil || len(b) == 0 {
		return nil, fmt.Errorf("%.80q: want a key such as notary.example+5ad3c7f2+BO…", text)
	}
	var k *NoteKey
	switch kind := NoteKind(b[0]); {
	case kind == NoteByWitnessMLDSA:
		k, err = NewMLDSANoteKey(name, b[1:])
	case len(b) == 1+juno.PublicKeyBytes:
		k, err = NewNoteKey(name, kind, juno.PublicKey(b[1:]))
	default:
		err = fmt.Errorf("key of %.80q: type %d with %d bytes; this program knows keys of "+
			"Ed25519, types 1 and 4, and of ML-DSA-44, type 6", name, b[0], len(b)-1)
	}
	if err == nil && k.String() != text {
		err = fmt.Errorf("key of %s: its hash is %08x, not %.80q: a part of the key is missing or "+
			"changed", name, k.KeyHash(), hash)
	}
	if err != nil {
		return nil, err
	}
	return k, nil
}

// String returns the text that is given to others.
func (k *NoteKey) String() string {
	return fmt.Sprintf("%s+%08x+%s", k.name, k.KeyHash(),
		base64.StdEncoding.EncodeToString(k.bytes()))
}

func (k *NoteKey) bytes() []byte { return append([]byte{byte(k.kind)}, k.public...) }

// Name implements note.Verifier.
func (k *NoteKey) Name() string { return k.name }

// Kind returns what the key signs.
func (k *NoteKey) Kind() NoteKind { return k.kind }

// KeyHash implements note.Verifier.
func (k *NoteKey) KeyHash() uint32 {
	sum := sha256.Sum256(append([]byte(k.name+"\n"), k.bytes()...))
	return binary.BigEndian.Uint32(sum[:])
}

// Verify implements note.Verifier.
func (k *NoteKey) Verify(text, signature []byte) bool {
	// A cosignature begins with a time, and signs a message that is derived from the time and the
	// text. A log signs the text itself.
	if k.kind != NoteByLog {
		at, rest, ok := cosignedAt(signature)
		message, err := k.Cosigned(string(text), at)
		if !ok || err != nil {
			return false
		}
		text, signature = message, rest
	}
	if k.kind == NoteByWitnessMLDSA {
		return k.verifyMLDSA(text, signature)
	}
	var public juno.PublicKey
	copy(public[:], k.public)
	return len(signature) == juno.SignatureBytes &&
		juno.VerifySignature(public, text, juno.Signature(signature))
}

// cosignedAtMax is the last second of the year 9999. A later time cannot be written in RFC 3339.
const cosignedAtMax = 253402300799

// cosignedAt splits a cosignature into its time, in seconds since 1970, and the signature proper.
func cosignedAt(signature []byte) (at uint64, rest []byte, ok bool) {
	if len(signature) < 8 {
		return 0, nil, false
	}
	at = binary.BigEndian.Uint64(signature)
	return at, signature[8:], at <= cosignedAtMax
}

// CosignedBytes returns the message that an Ed25519 witness signs for the text of a checkpoint, at
// a time in seconds.
func CosignedBytes(text string, at uint64) []byte {
	return fmt.Appendf(nil, "cosignature/v1\ntime %d\n%s", at, text)
}

// TreeHead is the text of a checkpoint: the number of a log's entries, and the Merkle root over
// them.
type TreeHead struct {
	Origin string // names the log
	Size   uint64
	Root   juno.Hash
}

// OriginOf returns a ledger's name in checkpoints. Nothing else that nodes sign begins with
// "juno/", so a signature over a checkpoint is never valid for anything else.
func OriginOf(ledger juno.ClusterID) string { return "juno/" + ledger.String() }

// String returns the three lines that are signed.
func (h TreeHead) String() string {
	return fmt.Sprintf("%s\n%d\n%s\n", h.Origin, h.Size,
		base64.StdEncoding.EncodeToString(h.Root[:]))
}

// treeSizeMax is the largest tree size that other implementations read.
const treeSizeMax = 1<<63 - 1

// parseTreeHead reads the text of a checkpoint. It ignores the lines after the third, whose meaning
// each log defines for itself, but refuses an empty one.
func parseTreeHead(text string) (h TreeHead, err error) {
	lines := strings.Split(text, "\n")
	if len(lines) < 4 || lines[len(lines)-1] != "" {
		return h, fmt.Errorf("checkpoint: %d lines, want origin, size and root", len(lines)-1)
	}
	for _, line := range lines[:len(lines)-1] {
		if line == "" {
			return h, errors.New("checkpoint: an empty line")
		}
	}
	h.Origin = lines[0]
	if h.Size, err = ParseTreeSize(lines[1]); err != nil {
		return h, fmt.Errorf("checkpoint: %w", err)
	}
	if h.Root, err = ParseTreeHash(lines[2]); err != nil {
		return h, fmt.Errorf("checkpoint: %w", err)
	}
	return h, nil
}

// ParseTreeSize reads a number of entries. It accepts only canonical decimal form.
func ParseTreeSize(text string) (uint64, error) {
	n, err := strconv.ParseUint(text, 10, 64)
	if err != nil || n > treeSizeMax || strconv.FormatUint(n, 10) != text {
		return 0, fmt.Errorf("%.40q: want a number of entries", text)
	}
	return n, nil
}

// ParseTreeHash reads a hash in base64.
func ParseTreeHash(text string) (h juno.Hash, err error) {
	b, err := base64.StdEncoding.Strict().DecodeString(text)
	if err != nil || len(b) != juno.HashBytes {
		return h, fmt.Errorf("%.80q: want a hash of 32 bytes in base64", text)
	}
	return juno.Hash(b), nil
}

// checkpointBytesMax limits a checkpoint with its signatures. It allows for long signatures, such
// as ML-DSA's.
const checkpointBytesMax = 64 << 10

// ErrNote means that a text is not a well-formed, signed checkpoint, or has an invalid signature
// under the name of one of the caller's keys.
var ErrNote = errors.New("no good signed note")

// Checkpoint is a well-formed checkpoint, with the verified signatures of the caller's keys.
type Checkpoint struct {
	TreeHead
	Text string // without signatures
	// By lists the keys that signed it, each once. Times and Lines are in the same order.
	By []*NoteKey
	// Times holds the time of each signature, in seconds since 1970; 0 for a log's own signature.
	Times []uint64
	Lines []string // the signature lines, as they appear under the note
}

// OpenCheckpoint reads a checkpoint, and verifies its signatures by the given keys. An invalid one
// gives ErrNote. Signatures by other keys are ignored, and it is no error if none of the keys has
// signed.
func OpenCheckpoint(signed []byte, keys ...*NoteKey) (*Checkpoint, error) {
	if len(signed) > checkpointBytesMax {
		return nil, fmt.Errorf("%w: %d bytes, at most %d", ErrNote, len(signed), checkpointBytesMax)
	}
	verifiers := make([]note.Verifier, len(keys))
	for i, k := range keys {
		verifiers[i] = k
	}
	if err := checkSignatureLines(string(signed)); err != nil {
		return nil, err
	}
	n, err := note.Open(signed, note.VerifierList(verifiers...))
	// note.Open returns this error if none of the keys has signed. The error still has the note.
	var nobody *note.UnverifiedNoteError
	if errors.As(err, &nobody) {
		n, err = nobody.Note, nil
	}
	if err != nil {
		return nil, fmt.Errorf("%w: %w", ErrNote, err)
	}
	c := &Checkpoint{Text: n.Text}
	if c.TreeHead, err = parseTreeHead(n.Text); err != nil {
		return nil, fmt.Errorf("%w: %w", ErrNote, err)
	}
	for _, s := range n.Sigs {
		for _, k := range keys {
			if k.name == s.Name && k.KeyHash() == s.Hash {
				c.add(k, s.Base64)
			}
		}
	}
	return c, nil
}

// checkSignatureLines requires canonical base64 in the signatures. Package note accepts other
// spellings, and libraries in other languages accept yet others, so verifiers could disagree.
func checkSignatureLines(signed string) error {
	for line := range strings.Lines(signed[strings.LastIndex(signed, "\n\n")+1:]) {
		text := strings.TrimSuffix(line[strings.LastIndex(line, " ")+1:], "\n")
		if _, err := base64.StdEncoding.Strict().DecodeString(text); err != nil {
			return fmt.Errorf("%w: signature %.80q: %w", ErrNote, text, err)
		}
	}
	return nil
}

// add records a verified signature. Its bytes are the key's hash (4), for a cosignature the time
// (8), and the signature proper.
func (c *Checkpoint) add(k *NoteKey, signature string) {
	at := uint64(0)
	if b, err := base64.StdEncoding.DecodeString(signature); err == nil && k.kind != NoteByLog {
		at = binary.BigEndian.Uint64(b[4:])
	}
	c.By, c.Times = append(c.By, k), append(c.Times, at)
	c.Lines = append(c.Lines, fmt.Sprintf("— %s %s\n", k.name, signature))
}

// SignatureLine returns the line under a note that holds the signature of a key.
func (k *NoteKey) SignatureLine(signature []byte) string {
	b := binary.BigEndian.AppendUint32(nil, k.KeyHash())
	return fmt.Sprintf("— %s %s\n", k.name,
		base64.StdEncoding.EncodeToString(append(b, signature...)))
}
