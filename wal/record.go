package wal

import "juno"

// RecordBytesMax limits the bytes of a record. The largest record is a detached certificate of
// about a hundred voters. The limit also bounds what a damaged length can make a reader allocate.
const RecordBytesMax = 4 << 20

// BatchBytesMax limits the encoded records of a batch. Most batches have at most about 1 MiB. The
// largest replace a long uncommitted tail, which must happen atomically. That is up to about 128
// MiB of entries, beyond which the consensus core by default accepts no more without a commit, plus
// their overhead.
const BatchBytesMax = 192 << 20

// Batch holds the changes that one step of the consensus core makes durable atomically.
type Batch struct {
	// If Truncate is set, the batch first discards all entries after TruncateTo.
	Truncate   bool
	TruncateTo juno.Index
	// Entries follow the tip, or TruncateTo, without a gap. The log keeps no reference to the
	// payloads, so the caller may reuse their memory.
	Entries []juno.Entry
	Records []juno.Record
	// Tip, unless zero, is the position that the caller expects after the batch. The batch is
	// refused with ErrBatch if the log computes another one.
	Tip juno.Pos
	// TruncateHash, unless zero, is the chain hash at TruncateTo. It is used only if damage hides
	// that hash in a Tolerant log.
	TruncateHash juno.Hash
}
