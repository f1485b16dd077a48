// Package columns stores the rows of transfers, postings and journal by column, for scans.
//
// A block holds the rows of consecutive log entries. It is immutable and checksummed, derived from
// the log, and rebuilt if it is lost. Package db fills blocks and implements [Source]; package
// db/sql evaluates queries over a [Scan].
//
// A [Store] keeps the blocks in files (docs/FORMATS.md), and the rows after the last one in a
// [Builder]. A scan never answers from bytes with a wrong checksum, or from blocks of another log:
// it reads the log instead. It does trust valid checksums; [Store.Verify] does not.
package columns

import "juno"

// Table is a table that has columns.
type Table uint8

// The tables. A Store has the first three, and a Source derives the others.
const (
	Transfers Table = iota
	Postings
	Journal
	Tags
	Commands
)

// Column is a column of a table. The comments say in which field of a Batch it is.
type Column uint8

// The columns. Those of one table alone say so.
const (
	LogIndex      Column = iota // Ints
	Op                          // Ints
	Entry                       // Ints: the place of the journal entry in its command, from 0
	CommittedAt                 // Ints: a juno.Millis
	Date                        // Ints: a journal.Date, never 0
	TransferOp                  // Ints, of Postings: the Op of its transfer, or -1
	SourceName                  // Codes, of Transfers
	TargetName                  // Codes, of Transfers
	Kind                        // Codes, of Transfers
	Account                     // Codes, of Postings
	Side                        // Codes, of Postings: "D" or "C"
	Currency                    // Codes
	Actor                       // Codes
	Reference                   // Texts
	Memo                        // Texts
	ID                          // Texts, of Transfers: empty if its statement has none
	TagsJSON                    // Texts, of Journal
	Reverses                    // Texts, of Journal: the reference of the entry that it reverses
	Captures                    // Texts, of Journal: that of the pending entry that it captures
	Mark                        // Texts, of Journal: an effects.Mark as one byte, or empty
	TagKey                      // Texts, of Tags
	TagValue                    // Texts, of Tags
	Status                      // Codes, of Commands
	ErrorCode                   // Texts, of Commands
	Amount                      // Amounts
	ReversesIndex               // Ints, of Journal: the log index of what it reverses, or 0
	ReversedBy                  // Ints, of Journal: that of what reverses it, or 0
	Count                       // the number of columns
)

// Set is a set of columns: bit c stands for Column c.
type Set uint64

const (
	// Links are the columns that a Source looks up in the state. A table shows their 0 as NULL.
	Links Set = 1<<ReversesIndex | 1<<ReversedBy
	// All is the set of all other columns.
	All Set = (1<<Count - 1) &^ Links
)

// Has reports whether c is in the set.
func (s Set) Has(c Column) bool { return s&(1<<c) != 0 }

// Source is what a view of the ledger implements if it can be scanned by column.
type Source interface {
	// Columns returns the rows of the entries [from, to) that the view shows. Entries that are in
	// no block yet are part of it. It returns nil if the caller should read rows instead.
	Columns(table Table, from, to juno.Index) (Scan, error)
}

// Scan is a list of blocks in log order. Its methods may be called from many goroutines.
type Scan interface {
	// Blocks returns the number of blocks.
	Blocks() int
	// Summary describes a block without reading it.
	Summary(block int) *Summary
	// NewReader returns a reader for one goroutine.
	NewReader() Reader
	// Dictionary returns the texts of a column in Codes. It is the same for all blocks of the scan,
	// and for SourceName, TargetName and Account.
	Dictionary(c Column) Dictionary
	// Close releases the scan, after its readers.
	Close()
}

// StoredScan is a Scan of a Store, whose tables share their blocks.
type StoredScan interface {
	// Of returns another table of the same blocks, with the same dictionaries. Some of its blocks
	// may have no rows.
	Of(Table) (Scan, error)
}

// PartialScan is a Scan that withholds some columns.
type PartialScan interface {
	// Has reports whether all of a set can be read.
	Has(Set) bool
}

// TagScan is a Scan of Tags.
type TagScan interface {
	// Only is called before the first read. It leaves out the tags with another key, and may leave
	// out those with another value unless that is empty.
	Only(key, value string)
}

// Dictionary numbers distinct texts from 0, in no particular order.
type Dictionary interface {
	// Len returns the number of texts.
	Len() int
	// Text returns the text of a code below Len.
	Text(code uint32) string
	// Code returns the code of a text, if it has one.
	Code(text string) (code uint32, ok bool)
}

// Summary describes the rows that Read returns of a block.
type Summary struct {
	// Rows is exact, unless Estimated is set. Then only Read tells how many there are.
	Rows      int
	Estimated bool
	// Min and Max bound each column in Ints. They need not be attained.
	Min, Max [Count]int64
	// AmountMin and AmountMax bound the amounts likewise.
	AmountMin, AmountMax juno.Amount
	// OneCurrency says that all rows have the currency with the code Currency.
	OneCurrency bool
	Currency    uint32
}

// Reader decodes blocks.
type Reader interface {
	// Read returns some columns of a block. The batch is valid until the next call, and read-only.
	Read(block int, columns Set) (*Batch, error)
	// Close releases the memory of the reader.
	Close()
}

// Sieve drops rows for which the conditions of a statement are certain not to hold.
type Sieve interface {
	// Rows returns the rows of a block that remain, ascending. They are valid until the next call.
	// If ok is false it cannot tell, and all remain.
	Rows(r Reader, block int) (rows []uint32, ok bool)
	// Close releases the memory of the sieve.
	Close()
}

// Cursor is what a cursor of a table implements if it reads blocks.
type Cursor interface {
	// Narrow is called before the first row, at most once. It says that only some columns are read,
	// and only of the rows that a sieve leaves. sieve may be nil, and may return nil.
	Narrow(read Set, sieve func(Scan) Sieve)
}

// Batch holds the rows of a block, in the order of their table.
type Batch struct {
	Rows    int
	Ints    [Count][]int64
	Codes   [Count][]uint32
	Texts   [Count]Texts
	Amounts Amounts
}

// Texts is a column of texts: that of row i is Bytes[Starts[i]:Ends[i]]. Rows may share a text.
type Texts struct {
	Bytes        []byte
	Starts, Ends []uint32
}

// At returns the text of a row.
func (t *Texts) At(row int) []byte { return t.Bytes[t.Starts[row]:t.Ends[row]] }

// Reset removes all rows, of texts that Add has made.
func (t *Texts) Reset() { *t = Texts{t.Bytes[:0], t.Starts[:0], t.Ends[:0]} }

// Add adds a row.
func (t *Texts) Add(text []byte) {
	t.Starts = append(t.Starts, uint32(len(t.Bytes)))
	t.Bytes = append(t.Bytes, text...)
	t.Ends = append(t.Ends, uint32(len(t.Bytes)))
}

// Amounts is a column of amounts: that of row i is Units[i] / 10^Scale, unless i is in ExactRows.
type Amounts struct {
	Scale int // 0 to 18
	Units []int64
	// ExactRows are the rows, ascending, whose amounts do not fit Units, which is 0 there. Exact
	// has those amounts.
	ExactRows []uint32
	Exact     []juno.Amount
}
