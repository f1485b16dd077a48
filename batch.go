package juno

import (
	"fmt"
	"math"
	"slices"
)

// BatchCommandsMax bounds a client batch that is not atomic, so that the head and its commands fit
// one append. That is the message in which a leader sends up to 4,096 entries, or one atomic batch,
// to the other nodes (docs/internals/SPECIFICATION.md, N1).
const BatchCommandsMax = 4095

// The limits of an atomic batch: the number of its commands, and the total bytes of their texts.
// Within these limits, a batch fits one message between nodes.
const (
	AtomicCommandsMax  = 110_000
	AtomicTextBytesMax = 15 << 20
)

const batchVersion, atomicVersion = 1, 2

// BatchHead is one client's signature over many commands. They follow it in the log, one entry
// each, with the request ids FirstRequest, FirstRequest+1, …
//
// Canonical bytes, the payload of an entry of type EntryBatchHead:
//
//	size    field
//	1       version: 1, or 2 if the batch is atomic
//	8       key id
//	uvarint first request id, from 1
//	uvarint number of commands, 1 to 4,095; in version 2, 1 to 110,000
//	32      Merkle root (RFC 6962 §2.1) over the payloads of the commands
//	64      signature over everything before it
type BatchHead struct {
	Key          KeyID     // the client's key
	FirstRequest RequestID // the request id of the first command
	Count        int       // the number of commands
	Root         Hash      // the Merkle root over their payloads
	Signature    Signature
	// Atomic says that all commands are applied, or none. It needs RulesAtomic.
	Atomic bool
}

func (h *BatchHead) version() byte {
	if h.Atomic {
		return atomicVersion
	}
	return batchVersion
}

func (h *BatchHead) countMax() int {
	if h.Atomic {
		return AtomicCommandsMax
	}
	return BatchCommandsMax
}

func (h *BatchHead) signedBody() []byte {
	b := append(make([]byte, 0, 128), h.version())
	b = append(b, h.Key[:]...)
	b = AppendUvarint(b, uint64(h.FirstRequest))
	b = AppendUvarint(b, uint64(h.Count))
	return append(b, h.Root[:]...)
}

// numbered reports whether Count is within its limits, and all the batch's request ids are at least
// 1 and below math.MaxUint64.
func (h *BatchHead) numbered() bool {
	return h.Count >= 1 && h.Count <= h.countMax() && h.FirstRequest >= 1 &&
		uint64(h.FirstRequest) <= math.MaxUint64-uint64(h.Count)
}

// Payload returns the canonical bytes.
func (h *BatchHead) Payload() []byte { return append(h.signedBody(), h.Signature[:]...) }

// Envelope returns the head as a statement to be opened by a Keyring.
func (h *BatchHead) Envelope() Envelope {
	return Envelope{Kind: KindBatch, Key: h.Key, Body: h.signedBody(), Signature: h.Signature}
}

// ParseBatchHead reads the payload of an entry of type EntryBatchHead.
func ParseBatchHead(payload []byte) (BatchHead, error) {
	d := NewDecoder(payload)
	// Any version from atomicVersion on is compared with atomicVersion, so that an unknown one
	// gives ErrNewer and names the newest known version.
	h := BatchHead{Atomic: len(payload) > 0 && payload[0] >= atomicVersion}
	d.Version(h.version(), "batch head")
	copy(h.Key[:], d.Fixed(KeyIDBytes))
	h.FirstRequest, h.Count = RequestID(d.Uvarint()), d.Count(h.countMax())
	h.Root = d.Hash()
	copy(h.Signature[:], d.Fixed(SignatureBytes))
	if d.err == nil && !h.numbered() {
		d.Fail("%d commands from request id %d", h.Count, h.FirstRequest)
	}
	if err := d.Done(); err != nil {
		return BatchHead{}, fmt.Errorf("batch head: %w", err)
	}
	return h, nil
}

// SignBatch numbers commands from first, marks them as batched under key, and returns their signed
// head and their payloads. It modifies the commands in place. It panics unless there are 1 to
// BatchCommandsMax commands, and all their request ids are at least 1 and below math.MaxUint64. If
// the texts come from outside, call Check on each command first.
func SignBatch(
	key PrivateKey, cluster ClusterID, first RequestID, commands []Command,
) (BatchHead, [][]byte) {
	return BatchHead{FirstRequest: first}.sign(key, cluster, commands)
}

// SignAtomicBatch is SignBatch for 1 to AtomicCommandsMax commands that apply all or not at all.
func SignAtomicBatch(
	key PrivateKey, cluster ClusterID, first RequestID, commands []Command,
) (BatchHead, [][]byte) {
	return BatchHead{FirstRequest: first, Atomic: true}.sign(key, cluster, commands)
}

// sign implements SignBatch and SignAtomicBatch. Of h, only FirstRequest and Atomic need to be set.
func (h BatchHead) sign(
	key PrivateKey, cluster ClusterID, commands []Command,
) (BatchHead, [][]byte) {
	first := h.FirstRequest
	h.Key, h.Count = key.Public().ID(), len(commands)
	if !h.numbered() {
		panic(fmt.Sprintf("batch of %d commands from request id %d, want 1 to %d from 1 on",
			len(commands), first, h.countMax()))
	}
	payloads := make([][]byte, len(commands))
	size := 0
	for i := range commands {
		size += commandHeadBytesMax + len(commands[i].Text)
	}
	// All payloads share one allocation. Each is clipped, so that appending to it cannot overwrite
	// the next.
	all := make([]byte, 0, size)
	for i := range commands {
		c := &commands[i]
		c.Key, c.Request, c.Batched, c.Signature = h.Key, first+RequestID(i), true, Signature{}
		start := len(all)
		all = c.appendPayload(all)
		payloads[i] = slices.Clip(all[start:])
	}
	h.Root = batchRoot(payloads)
	h.Signature = Seal(key, cluster, KindBatch, h.signedBody()).Signature
	return h, payloads
}

// CheckBatch returns an error unless payloads are exactly the commands that h covers, in order, and
// the texts of an atomic batch are within AtomicTextBytesMax. It does not check the signature of h.
func (h *BatchHead) CheckBatch(payloads [][]byte) error {
	if len(payloads) != h.Count {
		return fmt.Errorf("batch of %s from %d: head names %d commands, %d follow",
			h.Key, h.FirstRequest, h.Count, len(payloads))
	}
	if root := batchRoot(payloads); root != h.Root {
		return fmt.Errorf("batch of %s from %d: signed root %s, the commands give %s",
			h.Key, h.FirstRequest, h.Root.Short(), root.Short())
	}
	size := 0
	for i, p := range payloads {
		c, text, err := parseCommand(p)
		size += len(text)
		if err != nil {
			return fmt.Errorf("batch of %s from %d: command %d: %w", h.Key, h.FirstRequest, i, err)
		}
		if !c.Batched || c.Key != h.Key || c.Request != h.FirstRequest+RequestID(i) {
			return fmt.Errorf("batch of %s from %d: command %d is request %d of %s",
				h.Key, h.FirstRequest, i, c.Request, c.Key)
		}
	}
	if h.Atomic && size > AtomicTextBytesMax {
		return fmt.Errorf("atomic batch of %s from %d: texts of %d bytes, at most %d",
			h.Key, h.FirstRequest, size, AtomicTextBytesMax)
	}
	return nil
}
