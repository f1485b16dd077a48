package juno

import (
	"errors"
	"fmt"
)

// Limits of a receipt. They bound the memory and work that an untrusted file can cause.
const (
	// ReceiptBytesMax limits the text of a receipt. It fits the longest allowed chains of entry
	// headers in hexadecimal, with space for the other fields.
	ReceiptBytesMax = 32 << 20
	// receiptHeadersMax bounds the entries between the one that is proven and the certificate.
	// Usually a certificate follows soon, and there are few. But for the first command of an atomic
	// batch, all the other commands of the batch lie in between.
	receiptHeadersMax = 2 * certificateHeadersMax
	// ReceiptEpochsMax bounds the membership changes that a receipt can go through.
	ReceiptEpochsMax = 4096
	// receiptFieldsMax limits the fields and list elements in a receipt's text. It allows for the
	// longest chains of headers and epochs, and for the other fields. The size of the text is not
	// limit enough: an empty field takes three bytes of text, but up to a hundred in memory.
	receiptFieldsMax = receiptHeadersMax + certificateHeadersMax
	// witnessPathMax is the length of the longest audit path, in a tree over 2^64 entries.
	witnessPathMax = 64
)

// EpochChange proves that an epoch ended, and who the members of the next one are
// (docs/internals/SPECIFICATION.md §3.10).
type EpochChange struct {
	Prev        Hash               // the chain hash before Entry
	Entry       Entry              // of type EntryConfig
	Certificate *QuorumCertificate // a detached commit certificate for Entry, by the ending epoch
}

// BatchProof proves that a batched command is among the commands that its client signed with Head.
// The command's position in the batch is its request id minus Head.FirstRequest.
type BatchProof struct {
	Head BatchHead
	Path []Hash // from the command's leaf to Head.Root, RFC 6962 §2.1.1
}

// Receipt proves, to a reader who has nothing else, that an entry is committed in a ledger and who
// signed it. If enough nodes have signed the result, it proves the result too
// (docs/internals/SPECIFICATION.md §3.10). It needs no server, and no trust in whoever hands it
// over. Package verify says what exactly is proven.
//
// A receipt is made with NewReceipt, and AddBatch for a batched command; Result and Answers are
// set as they are known. Its text is JSON, see FormatReceipt.
type Receipt struct {
	Genesis *Genesis
	Epochs  []EpochChange // the ends of the epochs from 0, at least all before the certificate's
	// Prev is the chain hash before Entry; from it the hash of Entry follows.
	Prev  Hash
	Entry Entry
	// Headers are the headers of the entries between Entry and the certificate's position, both
	// excluded.
	Headers     []EntryHeader
	Certificate *QuorumCertificate // of kind Commit, detached, at Entry or later
	// Signer is the key that signed Entry. It is zero for entry types that have no signer.
	Signer PublicKey
	// Cosigners are the keys of the command's cosigners who actually signed it, in the command's
	// order.
	Cosigners []PublicKey

	Batch   *BatchProof // for a batched command, and only for that
	Result  *Result     // the claimed result; nil if none is claimed
	Answers []Answer    // the nodes' signatures over that result
	// Witnessed shows which witnesses have seen the entry. It is nil if the receipt does not say.
	Witnessed *WitnessProof
}

// errReceipt is the prefix of the errors that receiptError makes.
var errReceipt = errors.New("receipt")

func receiptError(format string, args ...any) error {
	return fmt.Errorf("%w: %w", errReceipt, fmt.Errorf(format, args...))
}

// NewReceipt assembles the proof that entry is committed. log is the history that holds the entry.
// certificate is a commit certificate for the entry or a later one, either detached or made from
// log. signer is the key that signed the entry, or zero if no client signed it. For a batched
// command, call AddBatch afterwards.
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

// AddBatch adds the proof that the entry belongs to a batch, given the batch's head and the
// payloads of all its commands.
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

// Place returns the position of a command in the batch, from 0. It returns false if the command is
// not batched, or if its key or request id does not fit the head.
func (h *BatchHead) Place(c *Command) (int, bool) {
	if !c.Batched || c.Key != h.Key || c.Request < h.FirstRequest ||
		uint64(c.Request-h.FirstRequest) >= uint64(h.Count) {
		return 0, false
	}
	return int(c.Request - h.FirstRequest), true
}

// WitnessProof shows which witnesses have seen an entry. A witness is an independent server that
// cosigns the ledger's history only if it extends the history that it has signed before. Package
// witness makes the proof, and package verify checks it.
type WitnessProof struct {
	Checkpoint string // a signed note, see c2sp.org/tlog-checkpoint
	Path       []Hash // from the leaf of the entry's chain hash to the root, RFC 6962 §2.1.1
}
