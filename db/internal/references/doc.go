// Package references keeps every change of every reference, in sorted files that are written once.
// A reference is the unique name that a client gives to a journal entry. Nearly every command with
// a reference checks that it is unused, and then adds it for ever, so lookups of absent keys must
// be cheap. A ledger's store has three more instances of [Set], whose files have other suffixes:
// for pending entries (payments that have reserved money), for daily sums (the net change of a
// balance on one date), and for the index of tags. Read set.go first, then lookup.go.
//
// # Concepts
//
// A [Record] is the value that one log entry gave to one key. Keys and values are opaque, and not
// empty. Records are ordered by key, and then newest first.
//
// The index of a log entry is its number, and its position (juno.Pos) is that index with the chain
// hash of the log up to it. A sync point is an entry at which the owner, the store that has opened
// the set, makes it durable, by calling [Set.Save].
//
// New records collect in a buffer in memory. At a sync point, or when it is full, the buffer
// becomes a run: a file with the records of consecutive entries. Runs of similar size are merged in
// the background if the disk has space for it, so their number grows with the logarithm of the
// records. A run is cut into partitions, each with a Bloom filter that excludes most unused keys
// without a read.
//
// # Format
//
// A run is the file FIRST-LAST.ref, named for its entries with 20 digits each. Numbers are
// big-endian, "bytes" is a uvarint length and that many bytes, and checksums are CRC-32C.
//
//	run        partitions, root, footer
//	partition  blocks, index, filter
//	block      records
//	record     key (bytes), entry (uvarint), value (bytes)
//	index      for each block its last record, whose value is the block's length and checksum
//	           (4 each)
//	filter     64 lines of eight little-endian words (8 each); see probeFor
//	root       for each partition its last record, whose value is the length of its blocks, the
//	           length and checksum of its index, and the checksum of its filter (4 each)
//	footer     version (1), base of the store (8), position at which the run before ends (40;
//	           zeros if there is none), position of the last entry (40), length and checksum of
//	           the root, checksum of the footer (4 each)
//
// # Guarantees
//
// The records of a run's entries are a function of the base, the log entry at which the history
// begins, and of the log up to the run's last position, which has the chain hash. The owner keeps
// the mark, which [Set.Save] returns: the log position of the newest change. [Open] refuses runs
// that do not lead without a gap from the beginning to that mark, so it finds a file that is
// missing, cut short, or of another history. It finds a file of another set by the keys in its
// root, which must begin with the set's prefix.
//
// Checksums lead from the footer down to the bytes that decide the result of a read. They are
// verified when the bytes come from the file, and not again while a root or a filter stays in
// memory.
//
// A run gets its name when its bytes are durable, and the inputs of a merge are removed when that
// name is durable. The log does not determine where runs end: after a crash, any gapless chain of
// them will do.
package references
