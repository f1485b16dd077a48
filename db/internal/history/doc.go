// Package history keeps every change of every balance, so that the cost of reading and writing the
// present does not depend on the length of the past. Read history.go first, then save.go for
// writing and scan.go for reading.
//
// # Concepts
//
// A ledger executes a log, whose entries are numbered by their index. A change is the value that
// one log entry gave to one key. A key identifies a balance: it is the byte b, an account, a zero
// byte and a currency. Values are opaque.
//
// New changes collect in a buffer in memory. A buffer that is large enough is sealed: it becomes a
// segment, which has the changes of consecutive entries in order of key and index. An image has the
// newest change of every key at the end of a segment. A new image is written when the segments
// since the last one have a few changes (imageChanges) for each of its keys. The state at any
// index, the present included, is therefore one image and the changes after it, whose number does
// not grow with the length of the past. A large image is written in the background, and so may come
// later.
//
// A sync point is a log entry up to which the owner, the ledger that writes the history, makes it
// durable, by calling [History.Save]. The changes that stay in the buffer then are called unsealed.
//
// A source is a segment, an image or a buffer that changes are read from. The layers are the list
// of all of them at one time.
//
// Segments and images are tables: pages of changes, an index block for every few pages, and a root
// that lists the index blocks. An index block of a segment has a Bloom filter of its accounts. Each
// page, index block and root is one record of a [Store], written once and never changed. A table
// counts only once its link is written, the record O below. The base is the log entry at which the
// history begins; the first image is the state there.
//
// # Format
//
// Numbers in keys are big-endian. A table is named by its last and first entry; the first of an
// image is 0. "bytes" is a uvarint length and that many bytes.
//
//	O last(8) first(8)                   the table is complete: its number of changes (uvarint)
//	@ last(8) first(8) 0(4) 0(1)         root: an index of the index blocks, without a filter
//	@ last(8) first(8) block(4) 0(1)     index block, from 1: an index of its pages
//	@ last(8) first(8) block(4) page(1)  page, from 1
//	U index(8) part(4)                   changes of an entry that was in the buffer at a sync
//	                                     point: key (bytes) and value (bytes) of each
//
// An index is a count (uvarint), that many fences, and the words of the filter (8 each). A fence is
// the key (bytes) and index (uvarint) of the first change below it.
//
// A page is a list of runs, each with changes of one key: the length of the prefix that the key
// shares with the key of the previous run (uvarint), the rest of the key (bytes), and the changes
// (bytes). A change is the distance of its log index from the previous change in its run, or from
// the table's first entry (uvarint), and its value (bytes).
//
// # What a crash leaves
//
// The content of every record is a function of its key and of the log, so writing it again changes
// nothing. An O record is written after its table and the segment before it are durable. The log
// does not determine where segments end: a crash can leave complete tables that the next process
// does not continue. Any gapless chain of them is as good as any other.
package history
