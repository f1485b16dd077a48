package juno

import (
	"bytes"
	"encoding/binary"
	"errors"
	"fmt"
	"slices"
	"unicode/utf8"

	"juno/internal/command/calltag"
	"juno/internal/command/form"
	"juno/internal/sys/sha"
)

// Language says how the text of a command is read. It is chosen where the command is made and is
// part of what is signed.
type Language uint8

// The languages of commands. The numbers are part of the format.
const (
	LanguageAdmin   Language = 0 // CreateAccount, AdjustAccount, ObserveAccount(s), …
	LanguageHoplite Language = 1 // transfer(A->B, 1%1) and the prototype's programs
	LanguageHopper  Language = 2 // contracts
	LanguageJournal Language = 3 // Open, Post, Group and the other verbs of the journal
)

// CommandTextBytesMax bounds the text of one command.
const CommandTextBytesMax = 64 << 10

const commandVersion = 1

// Command is one request of a client. (client, Request) names it for ever: sent twice it is
// executed once, and answered twice with the first result.
//
// Canonical bytes, which are the payload of an entry of type EntryCommand:
//
//	size    field
//	1       version, 1
//	1       form: 0 signed by itself, 1 signed by the BatchHead before it, 2 as 0 and by others,
//	        or with a limit of gas
//	8       key id
//	uvarint request id, from 1
//	uvarint last index at which it may still be committed; 0 for ever
//	1       language
//	uvarint length of the text, then the text, UTF-8
//	uvarint gas; only in form 2
//	uvarint number of cosigners, then their key ids (8 each); only in form 2
//	64      signature over everything before it; not in form 1
//	64 each signatures of the cosigners over the same bytes; only in form 2
type Command struct {
	Key       KeyID
	Request   RequestID
	Expires   Index
	Language  Language
	Text      string
	Batched   bool
	Signature Signature // zero if Batched

	// Gas limits what a program may cost; 0 is the limit of the ledger. Not for batched commands.
	Gas uint64
	// Cosigners sign the command too, for accounts that several have to open. They are named in
	// what is signed, in the order of their ids, and sign before Key. Not for batched commands.
	Cosigners []Cosignature
}

// commandHeadBytesMax is the longest that the fields before the text can be, with its length.
const commandHeadBytesMax = 1 + 1 + KeyIDBytes + 2*binary.MaxVarintLen64 + 1 + 3

// needsLongForm reports whether the command needs the form that says more.
func (c *Command) needsLongForm() bool { return !c.Batched && (c.Gas != 0 || len(c.Cosigners) > 0) }

// Check reports whether the command can be in a log: whether ParseCommand reads its payload.
func (c *Command) Check() error {
	switch {
	case c.Request == 0:
		return errors.New("command: request id 0, they begin at 1")
	case len(c.Text) > CommandTextBytesMax:
		return fmt.Errorf("command: text of %d bytes, at most %d", len(c.Text), CommandTextBytesMax)
	case !utf8.ValidString(c.Text):
		return errors.New("command: text is not UTF-8")
	case c.Batched && (c.Gas != 0 || len(c.Cosigners) > 0):
		return errors.New("command: in a batch there is neither gas nor a cosigner; send it alone")
	}
	return c.checkCosigners()
}

// SignedBody returns the bytes that the client signs, or in a batch those whose leaf hash is
// under the batch's root.
func (c *Command) SignedBody() []byte {
	return c.appendBody(make([]byte, 0, commandHeadBytesMax+len(c.Text)))
}

func (c *Command) appendBody(b []byte) []byte {
	signing := byte(form.Signed)
	if c.Batched {
		signing = form.Batched
	} else if c.needsLongForm() {
		signing = form.Several
	}
	b = append(b, commandVersion, signing)
	b = append(b, c.Key[:]...)
	b = AppendUvarint(b, uint64(c.Request))
	b = AppendUvarint(b, uint64(c.Expires))
	b = append(b, byte(c.Language))
	if b = AppendText(b, c.Text); signing == form.Several {
		b = c.appendCosigners(b)
	}
	return b
}

// Payload returns the canonical bytes.
func (c *Command) Payload() []byte {
	return c.appendPayload(make([]byte, 0, commandHeadBytesMax+len(c.Text)+SignatureBytes))
}

func (c *Command) appendPayload(b []byte) []byte {
	if b = c.appendBody(b); !c.Batched {
		b = append(b, c.Signature[:]...)
	}
	return c.appendCosignatures(b)
}

// Sign signs a single command with key and fills in Key and Signature. Whoever takes the text
// from outside calls Check first: no node can read a command that fails it. The sender signs last,
// because it signs what the cosigners have signed, too.
func (c *Command) Sign(key PrivateKey, cluster ClusterID) {
	c.Key, c.Batched = key.Public().ID(), false
	c.Signature = Seal(key, cluster, KindCommand, c.senderBody()).Signature
}

// senderBody returns what the sender signs: the body, with the signatures of all cosigners.
// Otherwise any node could spoil one of those on the way, and have the command refused.
func (c *Command) senderBody() []byte { return c.appendCosignatures(c.SignedBody()) }

// Envelope returns the single command as a statement to be opened by a Keyring.
func (c *Command) Envelope() Envelope {
	return Envelope{Kind: KindCommand, Key: c.Key, Body: c.senderBody(), Signature: c.Signature}
}

// SameRequest reports whether two entries that go by the same request number of the same client
// ask for the same thing: then the later one is a replay, and the first result is its answer.
// Otherwise the client has used the number for two things, which is an error. How a command is
// signed does not matter, nor until when it was to be committed: a client may send a command of a
// batch again by itself, or under its next key. The exception is a later command whose Expires is
// from 2^52 to 2^53-1: that marks one call of a program, and repeats only one of that program
// (docs/COMMANDS.md, "Request numbers").
func SameRequest(first, again *Entry) bool {
	if first.Type != again.Type {
		return false
	}
	if first.Type != EntryCommand {
		return bytes.Equal(first.Payload, again.Payload)
	}
	a, err1 := ParseCommand(first.Payload)
	b, err2 := ParseCommand(again.Payload)
	return err1 == nil && err2 == nil && calltag.Repeats(uint64(a.Expires), uint64(b.Expires)) &&
		a.Request == b.Request && a.Language == b.Language && a.Text == b.Text && a.Gas == b.Gas &&
		slices.EqualFunc(a.Cosigners, b.Cosigners, func(x,
			y Cosignature,
		) bool {
			return x.Key == y.Key
		})
}

// IsBatched reports whether a payload, if it is a command, is one of a batch, without reading the
// rest.
func IsBatched(payload []byte) bool { return form.Is(payload, form.Batched) }

// ParseCommand reads the payload of an entry of type EntryCommand.
func ParseCommand(payload []byte) (Command, error) {
	c, text, err := parseCommand(payload)
	c.Text = string(text)
	return c, err
}

// ParseCommandHead is ParseCommand without the text, and without its allocation. It checks all of
// the payload.
func ParseCommandHead(payload []byte) (Command, error) {
	c, _, err := parseCommand(payload)
	return c, err
}

// parseCommand reads everything but the text, which aliases the payload.
func parseCommand(payload []byte) (c Command, text []byte, err error) {
	d := Decoder{b: payload}
	d.Version(commandVersion, "command")
	signing := d.U8()
	copy(c.Key[:], d.Fixed(KeyIDBytes))
	c.Request, c.Expires = RequestID(d.Uvarint()), Index(d.Uvarint())
	c.Language = Language(d.U8())
	text = d.Bytes(CommandTextBytesMax)
	if !utf8.Valid(text) {
		d.Fail("text is not UTF-8")
	}
	switch {
	case signing == form.Batched:
		c.Batched = true
	case signing == form.Signed:
		copy(c.Signature[:], d.Fixed(SignatureBytes))
	case signing == form.Several:
		d.cosigners(&c)
	default:
		d.Fail("form %d", signing)
	}
	if c.Request == 0 {
		d.Fail("request id 0")
	}
	if err := d.Done(); err != nil {
		return Command{}, nil, fmt.Errorf("command: %w", err)
	}
	return c, text, nil
}

// CommandID is the hash that names a command in answers and messages: of its payload, as in
// EntryHeader.
func CommandID(payload []byte) Hash { return sha.Sum(nil, payload) }

// CosignersMax bounds the signatures of a command besides its sender's.
const CosignersMax = 63

// Cosignature is the signature of one more key over a command (SignedBody).
type Cosignature struct {
	Key       KeyID
	Signature Signature
}

// errCosigners is what Check and ParseCommand say of cosigners that cannot be.
var errCosigners = errors.New("cosigners stand in the order of their key ids, each once, without " +
	"the sender")

func (c *Command) checkCosigners() error {
	if len(c.Cosigners) > CosignersMax {
		return fmt.Errorf("command: %d cosigners, at most %d", len(c.Cosigners), CosignersMax)
	}
	for i := range c.Cosigners {
		key := &c.Cosigners[i].Key
		if *key == c.Key || i > 0 && bytes.Compare(c.Cosigners[i-1].Key[:], key[:]) >= 0 {
			return fmt.Errorf("command: %w", errCosigners)
		}
	}
	return nil
}

func (c *Command) appendCosigners(b []byte) []byte {
	b = AppendUvarint(AppendUvarint(b, c.Gas), uint64(len(c.Cosigners)))
	for i := range c.Cosigners {
		b = append(b, c.Cosigners[i].Key[:]...)
	}
	return b
}

func (c *Command) appendCosignatures(b []byte) []byte {
	for i := range c.Cosigners {
		b = append(b, c.Cosigners[i].Signature[:]...)
	}
	return b
}

// cosigners reads what form 2 has after the text.
func (d *Decoder) cosigners(c *Command) {
	c.Gas = d.Uvarint()
	if n := d.Count(CosignersMax); n > 0 {
		c.Cosigners = make([]Cosignature, n)
	}
	for i := range c.Cosigners {
		copy(c.Cosigners[i].Key[:], d.Fixed(KeyIDBytes))
	}
	copy(c.Signature[:], d.Fixed(SignatureBytes))
	for i := range c.Cosigners {
		copy(c.Cosigners[i].Signature[:], d.Fixed(SignatureBytes))
	}
	if d.err == nil && !c.needsLongForm() {
		d.fail("form %d without gas and cosigners", form.Several)
	}
	if err := c.checkCosigners(); d.err == nil && err != nil {
		d.fail("%v", errCosigners)
	}
}

// NameCosigners says who signs the command besides key, before anybody does. The order does not
// matter; the error says that one is named twice, or that there are too many.
func (c *Command) NameCosigners(key KeyID, others ...KeyID) error {
	c.Key, c.Cosigners = key, nil
	slices.SortFunc(others, func(a, b KeyID) int { return bytes.Compare(a[:], b[:]) })
	for _, id := range others {
		c.Cosigners = append(c.Cosigners, Cosignature{Key: id})
	}
	return c.checkCosigners()
}

// Begin signs a command that others are to sign next: so its sender knows it again. When all have
// signed it, Sign makes it one that nodes take.
func (c *Command) Begin(key PrivateKey, cluster ClusterID) {
	c.Signature = Seal(key, cluster, KindCommand, c.SignedBody()).Signature
}

// BegunBy reports whether the command is as the owner of a public key has begun it.
func (c *Command) BegunBy(public PublicKey, cluster ClusterID) bool {
	return c.Key == public.ID() && VerifySignature(public,
		AppendSigningBytes(nil, KindCommand, cluster, c.SignedBody()), c.Signature)
}

// Cosign adds the signature of a key that NameCosigners named. The sender signs after it.
func (c *Command) Cosign(key PrivateKey, cluster ClusterID) error {
	id := key.Public().ID()
	for i := range c.Cosigners {
		if c.Cosigners[i].Key == id {
			c.Cosigners[i].Signature = Seal(key, cluster, KindCommand, c.SignedBody()).Signature
			return nil
		}
	}
	return fmt.Errorf("cosign a command: key %s is not one of those that the command names", id)
}

// CosignedBy reports whether a cosigner's signature is one of a public key over the command.
func (c *Command) CosignedBy(i int, public PublicKey, cluster ClusterID) bool {
	s := &c.Cosigners[i]
	message := AppendSigningBytes(nil, KindCommand, cluster, c.SignedBody())
	return s.Key == public.ID() && VerifySignature(public, message, s.Signature)
}
