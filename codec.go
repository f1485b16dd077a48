package juno

import (
	"crypto/sha256"
	"encoding/binary"
	"errors"
	"fmt"
	"math/big"
	"math/bits"
	"unicode/utf8"

	"juno/internal/text/newer"
)

// A value has at most one binary encoding, written by hand. Numbers other than amounts are
// big-endian of fixed size, or unsigned LEB128 in its shortest form (uvarint). A text or list
// begins with its length (uvarint). A [Decoder] refuses everything that the encoder would not have
// written: longer forms, other versions, numbers and lengths beyond their limits, trailing bytes,
// booleans other than 0 and 1, and text that is not UTF-8. Lengths are checked before memory is
// allocated. Most payloads of entries, and most signed bodies, begin with a version;
// docs/internals/FORMATS.md lists the versions.
//
//	what          layout at          payload of, or read by
//	Entry         AppendEntry        Decoder.Entry
//	EntryHeader   AppendEntryHeader  Decoder.EntryHeader
//	Pos           AppendPos          Decoder.Pos
//	Command       Command            EntryCommand
//	BatchHead     BatchHead          EntryBatchHead
//	KeyOp         KeyOp              EntryKeyOp
//	ConfigChange  ConfigChange       EntryConfig
//	ModeChange    ModeChange         EntryMode
//	Genesis       AppendGenesis      ParseGenesis
//	EpochConfig   AppendConfig       Decoder.Config
//	KeyRecord     AppendKeyRecord    Decoder.KeyRecord
//	Vote          Vote.Body          Decoder.SignedVote
//	Certificate   AppendCertificate  Decoder.Certificate
//	Result        AppendResult       Decoder.Result
//	Answer        Answer             Decoder.Answer
//	Amount        AppendAmount       Decoder.Amount
//	Receipt       FormatReceipt      ParseReceipt
//
// The payload of [EntryTermStart] is the hash of the proof that its leader was elected. That hash
// is zero in the first term of an epoch, which has no election. Under the CometBFT engine, the
// payload is the hash of the block that the log begins with. The payload of [EntryNoop] is empty.
//
// The input of a hash or a signature usually begins with a tag that says what it is. For example:
//
//	juno1/genesis  ClusterID: | genesis
//	juno1/entry    chain hash: | h_{i-1} | index (8) | term (8) | time (8) | type (1) |
//	               SHA-256(payload)
//	juno1/config   EpochConfig.Hash: | membership
//	juno1/result   Result.Hash: | the result as encoded, without its message
//	juno1          signatures: | Kind (1) | ClusterID (32) | body
//	00, 01         leaves and nodes of Merkle trees, RFC 6962 §2.1
//
// Hashes are SHA-256. Signatures are Ed25519 (RFC 8032). They are verified by the rules of ZIP-215,
// singly and in batches alike, so no two nodes can disagree about a signature. A [CommandID] is the
// plain hash of a command's payload, as in an [EntryHeader].

// ErrMalformed marks bytes or values that do not fit their format, as this program knows it.
var ErrMalformed = errors.New("malformed bytes")

// ErrNewer marks input that names a later version of a format, or of the rules, than this program
// knows. It is no evidence of a forgery, but no evidence against one either: a forger can name any
// version. When a Decoder returns it, the error also wraps ErrMalformed.
var ErrNewer = newer.Err

// Decoder reads canonical bytes strictly: integers are big-endian or minimal LEB128, lengths are
// checked against a limit and against what is left before anything is allocated, and bytes left
// over are an error. After the first error every read returns zero and Err says what was wrong.
//
// What Fixed and Bytes return aliases the input; Text copies, because it returns a string.
type Decoder struct {
	b   []byte
	off int
	err error
}

// NewDecoder returns a decoder of b, which must not change while it is in use.
func NewDecoder(b []byte) *Decoder { return &Decoder{b: b} }

func (d *Decoder) fail(format string, args ...any) {
	if d.err == nil {
		d.err = fmt.Errorf("%w: at byte %d: %s", ErrMalformed, d.off, fmt.Sprintf(format, args...))
	}
}

// failUnknown is like fail, for an unknown version or type. If got is above newest, the highest
// value that this program knows, the error also wraps ErrNewer.
func (d *Decoder) failUnknown(got, newest uint8, format string, args ...any) {
	if d.err != nil {
		return
	}
	d.fail(format, args...)
	if got > newest {
		d.err = fmt.Errorf("%w; it is %w", d.err, ErrNewer)
	}
}

// Fail records an error that the caller found in the bytes, unless there is one already. It wraps
// ErrMalformed and names the offset that was reached.
func (d *Decoder) Fail(format string, args ...any) { d.fail(format, args...) }

// Err returns the first error, which wraps ErrMalformed.
func (d *Decoder) Err() error { return d.err }

// Offset returns how many bytes were read.
func (d *Decoder) Offset() int { return d.off }

// Rest returns how many bytes are left.
func (d *Decoder) Rest() int { return len(d.b) - d.off }

// Done returns the first error. If there was none but bytes are left over, that is an error too.
func (d *Decoder) Done() error {
	if d.err == nil && d.off != len(d.b) {
		d.fail("%d bytes left over", len(d.b)-d.off)
	}
	return d.err
}

// parseWhole decodes one value with read, and requires it to fill b. what names the value in
// errors.
func parseWhole[T any](b []byte, what string, read func(*Decoder) *T) (*T, error) {
	d := NewDecoder(b)
	t := read(d)
	if err := d.Done(); err != nil {
		return nil, fmt.Errorf("%s: %w", what, err)
	}
	return t, nil
}

// Fixed reads n bytes. The result aliases the input.
func (d *Decoder) Fixed(n int) []byte {
	if d.err == nil && (n < 0 || n > len(d.b)-d.off) {
		d.fail("want %d bytes, %d are left", n, len(d.b)-d.off)
	}
	if d.err != nil {
		return nil
	}
	d.off += n
	return d.b[d.off-n : d.off : d.off]
}

// U8 reads one byte.
func (d *Decoder) U8() uint8 {
	if d.err != nil || d.off >= len(d.b) {
		d.Fixed(1) // records the error
		return 0
	}
	d.off++
	return d.b[d.off-1]
}

// U32 reads four bytes, big-endian.
func (d *Decoder) U32() uint32 {
	if b := d.Fixed(4); b != nil {
		return binary.BigEndian.Uint32(b)
	}
	return 0
}

// U64 reads eight bytes, big-endian.
func (d *Decoder) U64() uint64 {
	if b := d.Fixed(8); b != nil {
		return binary.BigEndian.Uint64(b)
	}
	return 0
}

// Uvarint reads an unsigned LEB128 number and refuses all but its shortest form.
func (d *Decoder) Uvarint() uint64 {
	if d.err != nil {
		return 0
	}
	b := d.b[d.off:]
	if len(b) > 0 && b[0] < 0x80 { // fast path: most numbers take one byte
		d.off++
		return uint64(b[0])
	}
	v, n := binary.Uvarint(b)
	// A last byte of 0 adds nothing to the number, so a shorter form exists.
	if n <= 0 || b[n-1] == 0 {
		d.fail("bad or overlong number")
		return 0
	}
	d.off += n
	return v
}

// Count reads a uvarint, such as the length of a list, and refuses a value above most.
func (d *Decoder) Count(most int) int {
	v := d.Uvarint()
	if v > uint64(most) {
		d.fail("count %d, at most %d", v, most)
		return 0
	}
	return int(v)
}

// Bytes reads a length, which must not exceed most, and that many bytes. The result aliases the
// input.
func (d *Decoder) Bytes(most int) []byte {
	if b := d.b[d.off:]; d.err == nil && len(b) > 0 {
		if n := int(b[0]); n < 0x80 && n <= most && n < len(b) { // fast path: a length of one byte
			d.off += 1 + n
			return b[1 : 1+n : 1+n]
		}
	}
	return d.Fixed(d.Count(most))
}

// Text reads a length, which must not exceed most, and that many bytes of UTF-8.
func (d *Decoder) Text(most int) string {
	b := d.Bytes(most)
	if !utf8.Valid(b) {
		d.fail("text is not UTF-8")
		return ""
	}
	return string(b)
}

// Name reads a text that CheckName accepts.
func (d *Decoder) Name() string {
	s := d.Text(NameBytesMax)
	if d.err == nil {
		if err := CheckName(s); err != nil {
			d.fail("%v", err)
		}
	}
	return s
}

// Bool reads one byte, 0 or 1.
func (d *Decoder) Bool() bool {
	v := d.U8()
	if v > 1 {
		d.fail("boolean is %d", v)
	}
	return v == 1
}

// Hash reads 32 bytes.
func (d *Decoder) Hash() (h Hash) {
	copy(h[:], d.Fixed(HashBytes))
	return h
}

// Pos reads an index (8 bytes) and a hash.
func (d *Decoder) Pos() Pos { return Pos{Index: Index(d.U64()), Hash: d.Hash()} }

// Version reads a version byte and refuses any value but want. what names the format in the error.
// A higher version gives an error that wraps ErrNewer.
func (d *Decoder) Version(want uint8, what string) {
	if v := d.U8(); d.err == nil && v != want {
		d.off-- // so that the error names the offset of the version byte
		d.failUnknown(v, want, "%s has version %d, this program knows %d", what, v, want)
	}
}

// AppendUvarint appends v as minimal LEB128.
func AppendUvarint(b []byte, v uint64) []byte { return binary.AppendUvarint(b, v) }

// AppendBytes appends the length of p and p.
func AppendBytes(b, p []byte) []byte {
	return append(binary.AppendUvarint(b, uint64(len(p))), p...)
}

// AppendText appends the length of s and s.
func AppendText(b []byte, s string) []byte {
	return append(binary.AppendUvarint(b, uint64(len(s))), s...)
}

// AppendBool appends 0 or 1.
func AppendBool(b []byte, v bool) []byte {
	if v {
		return append(b, 1)
	}
	return append(b, 0)
}

// AppendU32 appends four bytes, big-endian.
func AppendU32(b []byte, v uint32) []byte { return binary.BigEndian.AppendUint32(b, v) }

// AppendU64 appends eight bytes, big-endian.
func AppendU64(b []byte, v uint64) []byte { return binary.BigEndian.AppendUint64(b, v) }

// AppendPos appends an index and a hash, 40 bytes.
func AppendPos(b []byte, p Pos) []byte {
	return append(AppendU64(b, uint64(p.Index)), p.Hash[:]...)
}

// AppendSum appends a checksum of 32 bytes, the SHA-256 of tag and b. With it, CutSum detects a
// file that is damaged or of another kind. It does not authenticate the file: anyone who can write
// the file can compute the checksum.
func AppendSum(b []byte, tag string) []byte {
	sum := sumOf(b, tag)
	return append(b, sum[:]...)
}

// CutSum removes the checksum that AppendSum appended, and reports whether it matches.
func CutSum(b []byte, tag string) (body []byte, ok bool) {
	if len(b) < HashBytes {
		return nil, false
	}
	end := len(b) - HashBytes
	return b[:end], Hash(b[end:]) == sumOf(b[:end], tag)
}

func sumOf(b []byte, tag string) (sum Hash) {
	h := sha256.New()
	h.Write([]byte(tag))
	h.Write(b)
	h.Sum(sum[:0])
	return sum
}

// Canonical bytes of an Amount:
//
//	size  field
//	1     bit 7: negative; bits 0-6: n, length of the numerator in bytes, 0 to 64
//	1     d, length of the denominator in bytes, 0 to 64; 0 stands for denominator 1
//	n     numerator, big-endian, no leading zero
//	d     denominator, big-endian, no leading zero, > 1, coprime to the numerator
//
// Zero is the two bytes 00 00. Every number has exactly one encoding.
const (
	amountPartBytesMax = AmountBitsMax / 8
	amountNegative     = 0x80
)

// AppendAmount appends the canonical bytes of a to b.
func AppendAmount(b []byte, a Amount) []byte {
	if a.big == nil {
		return appendSmallAmount(b, a.num, a.denominator())
	}
	num, den := a.big.Num().Bytes(), a.big.Denom().Bytes()
	if a.big.IsInt() {
		den = nil
	}
	head := byte(len(num))
	if a.big.Sign() < 0 {
		head |= amountNegative
	}
	b = append(b, head, byte(len(den)))
	b = append(b, num...)
	return append(b, den...)
}

// appendSmallAmount is AppendAmount for a fraction that fits 64 bits.
func appendSmallAmount(b []byte, num, den int64) []byte {
	u, d := uint64(max(num, -num)), uint64(den)
	if d == 1 {
		d = 0
	}
	head := byte(bytesOf(u))
	if num < 0 {
		head |= amountNegative
	}
	b = append(b, head, byte(bytesOf(d)))
	return appendShort(appendShort(b, u), d)
}

// bytesOf returns how many bytes u has without leading zeros.
func bytesOf(u uint64) int { return (bits.Len64(u) + 7) / 8 }

// appendShort appends u, big-endian, without leading zeros.
func appendShort(b []byte, u uint64) []byte {
	for i := bytesOf(u) - 1; i >= 0; i-- {
		b = append(b, byte(u>>(8*i)))
	}
	return b
}

// Amount reads what AppendAmount wrote.
func (d *Decoder) Amount() Amount {
	head, denBytes := d.U8(), int(d.U8())
	numBytes, negative := int(head&^amountNegative), head&amountNegative != 0
	if numBytes > amountPartBytesMax || denBytes > amountPartBytesMax {
		d.fail("amount of %d/%d bytes, at most %d each", numBytes, denBytes, amountPartBytesMax)
	}
	num, den := d.Fixed(numBytes), d.Fixed(denBytes)
	// Zero has only the form 00 00, without a sign or a denominator.
	if d.err == nil && (leadingZero(num) || leadingZero(den) ||
		(numBytes == 0 && (denBytes != 0 || negative))) {
		d.fail("amount is not in its canonical form")
	}
	if d.err != nil {
		return Amount{}
	}
	var a Amount
	var ok bool
	if numBytes < 8 && denBytes < 8 {
		a, ok = smallAmount(num, den, negative)
	} else {
		a, ok = largeAmount(num, den, negative)
	}
	if !ok {
		d.fail("amount is not in lowest terms")
	}
	return a
}

// smallAmount converts a numerator and a denominator of at most seven bytes each, and reports
// whether they are in lowest terms. An empty den stands for 1, and an explicit 1 is refused.
func smallAmount(num, den []byte, negative bool) (Amount, bool) {
	u, d := readShort(num), uint64(1)
	if len(den) > 0 {
		if d = readShort(den); d == 1 || lowestTerms(int64(u), int64(d)).den != int64(d) {
			return Amount{}, false
		}
	}
	n := int64(u)
	if negative {
		n = -n
	}
	return Amount{num: n, den: int64(d)}, true
}

// readShort decodes what appendShort wrote.
func readShort(b []byte) (u uint64) {
	for _, c := range b {
		u = u<<8 | uint64(c)
	}
	return u
}

// largeAmount is like smallAmount, for parts of any length.
func largeAmount(num, den []byte, negative bool) (Amount, bool) {
	n, d, one := new(big.Int).SetBytes(num), big.NewInt(1), big.NewInt(1)
	if len(den) > 0 {
		d.SetBytes(den)
		if d.Cmp(one) == 0 || new(big.Int).GCD(nil, nil, n, d).Cmp(one) != 0 {
			return Amount{}, false
		}
	}
	if negative {
		n.Neg(n)
	}
	a, err := fromRat(new(big.Rat).SetFrac(n, d))
	return a, err == nil
}

func leadingZero(b []byte) bool { return len(b) > 0 && b[0] == 0 }
