package juno

import (
	"bytes"
	"encoding/binary"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"maps"
	"slices"
	"strconv"
	"strings"
	"unicode"
	"unicode/utf16"
	"unicode/utf8"
)

// Limits of a receipt: what a stranger's file can make a reader do.
const (
	// ReceiptBytesMax bounds the text of a receipt: the longest chains of links that are allowed,
	// in hexadecimal, and room for the rest.
	ReceiptBytesMax = 32 << 20
	// receiptHeadersMax bounds the entries between the one that is proven and the certificate. A
	// ledger keeps a certificate for every batch, so a handful is normal. The first command of an
	// atomic batch has all the others in between.
	receiptHeadersMax = 2 * certificateHeadersMax
	// ReceiptEpochsMax bounds the membership changes that a receipt can go through.
	ReceiptEpochsMax = 4096
	// receiptFieldsMax bounds the fields of its text, with those in lists: the longest chains of
	// links and epochs, and room for the rest. An empty one takes three bytes of text, and up to a
	// hundred in memory.
	receiptFieldsMax = receiptHeadersMax + certificateHeadersMax
	// witnessPathMax is the longest path to the root over as many entries as there can be.
	witnessPathMax = 64
)

// EpochChange proves that an epoch ended, and with it who the members of the next one are: the
// entry of type EntryConfig, the chain hash before it, and the certificate of its own epoch's
// quorum, detached, at that entry (docs/SPECIFICATION.md §3.10).
type EpochChange struct {
	Prev        Hash
	Entry       Entry
	Certificate *QuorumCertificate
}

// BatchProof proves that a batched command is one of those that its client signed with Head. Its
// place among them is its request id less the head's first one.
type BatchProof struct {
	Head BatchHead
	Path []Hash // from the command's leaf to Head.Root, RFC 6962 §2.1.1
}

// Receipt proves, to somebody who has nothing else, that an entry is committed in a ledger, who
// signed it, and, if enough nodes said so, what came of it (docs/SPECIFICATION.md §3.10). It needs
// no server and no trust in whoever hands it over. Package verify says what exactly is proven.
//
// A receipt is made with NewReceipt, and AddBatch for a batched command; Result and Answers are
// set as they are known. Its text is JSON, see FormatReceipt.
type Receipt struct {
	Genesis *Genesis
	Epochs  []EpochChange // of epochs 0, 1, …, up to the one before the certificate's
	// Prev is the chain hash before Entry; from it the hash of Entry follows.
	Prev  Hash
	Entry Entry
	// Headers are the entries after Entry and before the certificate's position, both exclusive.
	Headers     []EntryHeader
	Certificate *QuorumCertificate // of kind Commit, detached, at Entry or later
	// who signed Entry; zero where entries of its type have no signer
	Signer PublicKey
	// Cosigners are the keys of those cosigners of a command that did sign it, in their order.
	Cosigners []PublicKey

	Batch   *BatchProof // for a batched command, and only for that
	Result  *Result     // what came of it, as claimed; nil if nothing is claimed
	Answers []Answer    // nodes that say so too, signed
	// Witnessed is what witnesses have seen of the entry; nil if the receipt does not say.
	Witnessed *WitnessProof
}

// errReceipt is what every error about a receipt begins with.
var errReceipt = errors.New("receipt")

func receiptError(format string, args ...any) error {
	return fmt.Errorf("%w: %w", errReceipt, fmt.Errorf(format, args...))
}

// NewReceipt puts together what proves that entry is committed: log is the history that holds it,
// and certificate one of kind Commit at it or later, detached or made from log. signer is the key
// that signed the entry; zero for entries that no client signed. For batched commands AddBatch
// has to follow.
func NewReceipt(g *Genesis, epochs []EpochChange, log History, entry Entry,
	certificate *QuorumCertificate, signer PublicKey,
) (*Receipt, error) {
	at := certificate.Pos.Index
	if at < entry.Index || at-entry.Index > receiptHeadersMax {
		return nil, receiptError("entry %d cannot be proven by a certificate at %d",
			entry.Index, at)
	}
	detached, err := certificate.Detach(log)
	if err != nil {
		return nil, receiptError("%w", err)
	}
	prev, ok := log.HashAt(entry.Index - 1)
	r := &Receipt{
		Genesis: g, Epochs: epochs, Prev: prev, Entry: entry, Certificate: detached,
		Signer: signer,
	}
	for i := entry.Index + 1; ok && i < at; i++ {
		var l EntryHeader
		l, ok = log.HeaderAt(i)
		r.Headers = append(r.Headers, l)
	}
	if !ok {
		return nil, receiptError("the log does not hold [%d,%d), which prove entry %d",
			entry.Index-1, at, entry.Index)
	}
	return r, nil
}

// AddBatch adds the proof that the entry is one of a batch: the head and the payloads of all its
// commands.
func (r *Receipt) AddBatch(head BatchHead, payloads [][]byte) error {
	c, err := ParseCommand(r.Entry.Payload)
	if err != nil {
		return receiptError("%w", err)
	}
	if err := head.CheckBatch(payloads); err != nil {
		return receiptError("%w", err)
	}
	i, ok := head.Place(&c)
	if !ok || string(payloads[i]) != string(r.Entry.Payload) {
		return receiptError("entry %d is not in the batch of %s from %d", r.Entry.Index, head.Key,
			head.FirstRequest)
	}
	leaves := make([]Hash, len(payloads))
	for i, p := range payloads {
		leaves[i] = MerkleLeaf(p)
	}
	r.Batch = &BatchProof{Head: head, Path: MerklePath(leaves, i)}
	return nil
}

// Place returns the place of a command in the batch, from 0, if it can be in it.
func (h *BatchHead) Place(c *Command) (int, bool) {
	if !c.Batched || c.Key != h.Key || c.Request < h.FirstRequest ||
		uint64(c.Request-h.FirstRequest) >= uint64(h.Count) {
		return 0, false
	}
	return int(c.Request - h.FirstRequest), true
}

// WitnessProof says which witnesses have seen an entry in the one history that they know. Package
// witness makes it, package verify says what it proves.
type WitnessProof struct {
	Checkpoint string // a signed note, see c2sp.org/tlog-checkpoint
	Path       []Hash // from the leaf of the entry's chain hash to the root, RFC 6962 §2.1.1
}

// Applications store receipts in databases and pass them through JSON libraries, so a receipt is
// compared by its values, not by its spelling. This file reads those values, and refuses what two
// JSON parsers could read differently: duplicate keys, invalid Unicode and inexact numbers.

const (
	// receiptDepthMax bounds the nesting of objects and arrays: entry.command.cosigners has 4.
	receiptDepthMax = 4
	// receiptNumberBytesMax bounds the spelling of a number, whose value has at most 20 digits.
	receiptNumberBytesMax = 100
)

// receiptSyntax is the JSON that one kind of receipt may have.
type receiptSyntax struct {
	fieldsMax int
	nulls     bool
}

var (
	entryReceiptSyntax = receiptSyntax{fieldsMax: receiptFieldsMax}
	// A cell with a type has two fields.
	queryReceiptSyntax = receiptSyntax{receiptFieldsMax + 2*QueryReceiptCellsMax, true}
)

// same requires a text, whose values are got, to have the values of the canonical text.
func (s receiptSyntax) same(text []byte, got any, canonical []byte) error {
	if bytes.Equal(text, canonical) {
		return nil
	}
	want, err := s.values(canonical)
	if err != nil {
		return receiptError("%w: %w", ErrMalformed, err)
	}
	if at := valueDifference("", got, want); at != "" {
		return receiptError("%w: it differs from what was written at %s", ErrMalformed, at)
	}
	return nil
}

// values parses a JSON text into map[string]any, []any, string, uint64 and nil.
func (s receiptSyntax) values(text []byte) (any, error) {
	text, err := toUTF8(text)
	if err != nil {
		return nil, err
	}
	if n := countFields(text); n > s.fieldsMax {
		return nil, fmt.Errorf("%d fields, at most %d", n, s.fieldsMax)
	}
	d := json.NewDecoder(bytes.NewReader(text))
	d.UseNumber()
	value, err := s.nextValue(d, 0)
	if errors.Is(err, io.EOF) {
		return nil, errors.New("unexpected end of JSON input")
	}
	if err != nil {
		return nil, err
	}
	if _, err := d.Token(); !errors.Is(err, io.EOF) {
		return nil, errors.New("text after the end of the JSON value")
	}
	return value, checkSurrogates(text)
}

// toUTF8 removes a byte order mark, and converts the UTF-16 that one announces: Windows PowerShell
// writes redirected output that way.
func toUTF8(text []byte) ([]byte, error) {
	var order binary.ByteOrder
	switch {
	case bytes.HasPrefix(text, []byte{0xff, 0xfe}):
		order = binary.LittleEndian
	case bytes.HasPrefix(text, []byte{0xfe, 0xff}):
		order = binary.BigEndian
	case utf8.Valid(text):
		return bytes.TrimPrefix(text, []byte("\ufeff")), nil
	default:
		return nil, errors.New("invalid UTF-8")
	}
	units := make([]uint16, len(text)/2-1)
	for i := range units {
		units[i] = order.Uint16(text[2+2*i:])
	}
	runes := utf16.Decode(units)
	if len(text)%2 != 0 || !slices.Equal(utf16.Encode(runes), units) {
		return nil, errors.New("invalid UTF-16")
	}
	return []byte(string(runes)), nil
}

// countFields returns how many fields and elements of lists a JSON text has, by its commas outside
// of strings.
func countFields(text []byte) int {
	n, inside := 1, false
	for i := 0; i < len(text); i++ {
		switch c := text[i]; {
		case c == '"':
			inside = !inside
		case c == '\\' && inside:
			i++
		case c == ',' && !inside:
			n++
		}
	}
	return n
}

// checkSurrogates refuses, in valid JSON, the escape of half a surrogate pair. encoding/json reads
// it as U+FFFD, and other parsers do not.
func checkSurrogates(text []byte) error {
	const escapeBytes = len(`\ud800`)
	unit := func(at int) rune {
		if !bytes.HasPrefix(text[at:], []byte(`\u`)) {
			return 0
		}
		n, _ := strconv.ParseUint(string(text[at+2:at+escapeBytes]), 16, 16) // the JSON is valid
		return rune(n)
	}
	for i := 0; i < len(text); i++ {
		if text[i] != '\\' {
			continue
		}
		switch first := unit(i); {
		case !utf16.IsSurrogate(first):
			i++
		case utf16.DecodeRune(first, unit(i+escapeBytes)) == unicode.ReplacementChar:
			return fmt.Errorf("unpaired surrogate %s", text[i:i+escapeBytes])
		default:
			i += 2*escapeBytes - 1
		}
	}
	return nil
}

// nextValue reads one value that stands inside depth objects and arrays.
func (s receiptSyntax) nextValue(d *json.Decoder, depth int) (any, error) {
	token, err := d.Token()
	if err != nil {
		return nil, err
	}
	switch token := token.(type) {
	case string:
		return token, nil
	case nil:
		if s.nulls {
			return nil, nil
		}
	case json.Number:
		return exactInteger(token.String())
	case json.Delim:
		if depth == receiptDepthMax {
			return nil, fmt.Errorf("nested more than %d levels deep", receiptDepthMax)
		}
		if token == '{' {
			return s.nextObject(d, depth+1)
		}
		return s.nextArray(d, depth+1)
	}
	return nil, fmt.Errorf("true, false or null before byte %d: a receipt has none",
		d.InputOffset())
}

func (s receiptSyntax) nextObject(d *json.Decoder, depth int) (any, error) {
	object := map[string]any{}
	for d.More() {
		token, err := d.Token()
		if err != nil {
			return nil, err
		}
		key, _ := token.(string) // the decoder accepts nothing else here
		if _, twice := object[key]; twice {
			return nil, fmt.Errorf("duplicate key %.40q", key)
		}
		if object[key], err = s.nextValue(d, depth); err != nil {
			return nil, err
		}
	}
	_, err := d.Token()
	return object, err
}

func (s receiptSyntax) nextArray(d *json.Decoder, depth int) (any, error) {
	array := []any{}
	for d.More() {
		value, err := s.nextValue(d, depth)
		if err != nil {
			return nil, err
		}
		array = append(array, value)
	}
	_, err := d.Token()
	return array, err
}

// exactInteger returns the value of a JSON number in any spelling: 50, 50.0, 5e1 or 500E-1.
func exactInteger(number string) (uint64, error) {
	if len(number) > receiptNumberBytesMax {
		return 0, fmt.Errorf("a number of %d characters, at most %d", len(number),
			receiptNumberBytesMax)
	}
	mantissa, exponent, found := strings.Cut(strings.ToLower(number), "e")
	if !found {
		exponent = "0"
	}
	whole, fraction, _ := strings.Cut(mantissa, ".")
	digits := strings.TrimRight(whole+fraction, "0")
	if digits == "" || digits == "-" {
		return 0, nil
	}
	power, err := strconv.ParseInt(exponent, 10, 16)
	if zeros := int(power) + len(whole) - len(digits); err == nil && zeros >= 0 {
		if n, err := strconv.ParseUint(digits+strings.Repeat("0", zeros), 10, 64); err == nil {
			return n, nil
		}
	}
	return 0, fmt.Errorf("%s is not an integer from 0 to 2^64-1", number)
}

// valueDifference names the first place at which two results of receiptSyntax.values differ; "" if
// they are equal. path names the values themselves, as jq does.
func valueDifference(path string, got, want any) string {
	switch want := want.(type) {
	case map[string]any:
		if got, ok := got.(map[string]any); ok {
			return objectDifference(path, got, want)
		}
	case []any:
		if got, ok := got.([]any); ok && len(got) == len(want) {
			for i := range want {
				at := valueDifference(fmt.Sprintf("%s[%d]", path, i), got[i], want[i])
				if at != "" {
					return at
				}
			}
			return ""
		}
	default:
		if got == want {
			return ""
		}
	}
	return path
}

func objectDifference(path string, got, want map[string]any) string {
	for _, key := range slices.Sorted(maps.Keys(got)) {
		if want[key] == nil {
			return fmt.Sprintf("%s.%.40q, which is not expected", path, key)
		}
	}
	for _, key := range slices.Sorted(maps.Keys(want)) {
		if got[key] == nil {
			return path + "." + key + ", which is missing"
		}
		if at := valueDifference(path+"."+key, got[key], want[key]); at != "" {
			return at
		}
	}
	return ""
}
