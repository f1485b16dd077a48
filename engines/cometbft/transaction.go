package cometbft

import (
	"crypto/sha256"
	"fmt"
	"slices"

	"juno"
	"juno/cluster"
	"juno/internal/command/cost"
)

const (
	transactionVersion = 1
	// transactionBytesMax lets several transactions fit in a block. It limits all transactions but
	// atomic batches.
	transactionBytesMax = 4 << 20
	// atomicBytesMax is the limit for an atomic batch. It allows 4 bytes for the type and length of
	// each entry. A block holds 53 MiB.
	atomicBytesMax = cost.AtomicBytesMax + 4*(1+juno.AtomicCommandsMax)
)

// transactionKey names a transaction: the hash of its bytes, as CometBFT has it.
type transactionKey [sha256.Size]byte

// transaction is what one signature brings into the log: a command, a whole batch of a client, or a
// change of keys, membership or mode. Or it is a proposer's steps, which nobody signs.
type transaction struct {
	key      transactionKey
	proposal *cluster.Proposal // nil for steps
	steps    int
}

// entries returns the types and payloads of a transaction.
func (t *transaction) entries() []juno.Entry {
	if t.steps > 0 {
		return slices.Repeat([]juno.Entry{{Type: juno.EntryNoop}}, t.steps)
	}
	return t.proposal.Entries()
}

// appendTransaction appends the canonical bytes of a transaction: version (1), number of entries
// (uvarint), and of each entry its type (1) and its payload (length-prefixed).
func appendTransaction(b []byte, entries []juno.Entry) []byte {
	b = juno.AppendUvarint(append(b, transactionVersion), uint64(len(entries)))
	for i := range entries {
		b = juno.AppendBytes(append(b, byte(entries[i].Type)), entries[i].Payload)
	}
	return b
}

// parseTransaction reads what appendTransaction wrote. The payloads alias the input.
func parseTransaction(b []byte) (*transaction, error) {
	if most := bytesMaxOf(b); len(b) > most {
		return nil, fmt.Errorf("transaction of %d bytes, at most %d", len(b), most)
	}
	d := juno.NewDecoder(b)
	d.Version(transactionVersion, "transaction")
	var kind juno.EntryType
	var payloads [][]byte
	for i := range d.Count(1 + juno.AtomicCommandsMax) {
		t := juno.EntryType(d.U8())
		if i == 0 {
			kind = t
			// Only two sequences are valid: a batch head followed by commands, and no-ops alone.
		} else if d.Err() == nil && (kind != juno.EntryBatchHead || t != juno.EntryCommand) &&
			(kind != juno.EntryNoop || t != juno.EntryNoop) {
			d.Fail("a %s after a %s", t, kind)
		}
		payloads = append(payloads, d.Bytes(juno.EntryPayloadBytesMax))
		if d.Err() != nil {
			break
		}
	}
	if err := d.Done(); err != nil {
		return nil, fmt.Errorf("transaction: %w", err)
	}
	if len(payloads) == 0 {
		return nil, fmt.Errorf("transaction: %w: without entries", juno.ErrMalformed)
	}
	t := &transaction{key: sha256.Sum256(b)}
	var err error
	switch kind {
	case juno.EntryNoop:
		t.steps = len(payloads)
		if t.steps > cost.StepsMax || len(slices.Concat(payloads...)) > 0 {
			err = fmt.Errorf("%w: want at most %d noop entries, all empty", juno.ErrMalformed,
				cost.StepsMax)
		}
	case juno.EntryBatchHead:
		t.proposal, err = cluster.NewBatchProposal(payloads[0], payloads[1:])
	default:
		t.proposal, err = cluster.NewProposal(kind, payloads[0])
	}
	if err != nil {
		return nil, fmt.Errorf("transaction: %w", err)
	}
	return t, nil
}

// bytesMaxOf returns how long a transaction may be that begins as b does.
func bytesMaxOf(b []byte) int {
	d := juno.NewDecoder(b)
	d.Version(transactionVersion, "transaction")
	d.Uvarint()
	if juno.EntryType(d.U8()) == juno.EntryBatchHead {
		head, err := juno.ParseBatchHead(d.Bytes(juno.EntryPayloadBytesMax))
		if err == nil && head.Atomic {
			return atomicBytesMax
		}
	}
	return transactionBytesMax
}

// commands returns the entries that give an outcome: all but the head of a batch.
func commands(p *cluster.Proposal) []juno.Entry {
	if all := p.Entries(); all[0].Type == juno.EntryBatchHead {
		return all[1:]
	}
	return p.Entries()
}
