// Package columns stores the rows of the SQL tables transfers, postings and journal column by
// column, so that a scan decodes only the columns that a query uses. Read scan.go first: it has the
// interfaces that queries see. store.go has the life of a block, and block.go its format.
//
// A block holds the rows of consecutive log entries. It is immutable and checksummed, derived from
// the log, and rebuilt if it is lost. It consists of a header and one section for each stored
// column. The names of accounts, currencies and actors are stored as codes, which are their numbers
// in dictionaries that all blocks share. A batch is the decoded columns of one block.
//
// A log entry holds at most one command, and its number is the log index. The actor is the client
// that signed the command. A scheduled capture has no command, and its actor is the client that
// placed the pending entry. In this package a statement is one row of the table journal: a journal
// entry of a command, or a whole command in another language that moved money. A transfer is a
// payment from a source account to a target account, and a posting is a debit or a credit of one
// account. Op is the position of either within its command. A reference is the unique name that a
// client gives to a journal entry.
//
// An amount is stored in minor units at the scale of its block: 12.50 is 1250 units at the scale 2.
// An amount that cannot be written so, such as 1/3, is called exact, and is stored as a text.
//
// A node may drop the oldest entries of its log, so the log can begin at any entry. The chain hash
// of a log entry covers all entries up to it, and so ties a block to one log.
//
// Packages db and views fill blocks, and views implements [Source]. Packages execute and vector
// evaluate queries over a [Scan]. A [Store] keeps the full blocks in files
// (docs/internals/FORMATS.md). The rows after the last full block are the open block, which is in
// memory in a [Builder]; sealing writes it to a file.
//
// A scan never answers from bytes with a wrong checksum, or from blocks of another log: it reads
// the log instead. It does trust valid checksums; [Store.Verify] does not.
package columns

import (
	"juno"
	"juno/internal/sql/types"
)

// Table identifies a SQL table that can be scanned by column.
type Table uint8

// The tables. A Store holds the first three, and a Source derives the last.
const (
	Transfers Table = iota
	Postings
	Journal
	Tags
)

// Column identifies a column of a table. The comment of each constant names the field of a Batch
// that holds its values.
type Column uint8

// The columns. A column that belongs to a single table names that table.
const (
	LogIndex      Column = iota // Ints
	Op                          // Ints
	Entry                       // Ints: the position of the journal entry in its command, from 0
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
	Captures                    // Texts, of Journal: the reference of the captured pending entry
	Mark                        // Texts, of Journal: an effects.Mark as one byte, or empty
	TagKey                      // Texts, of Tags
	TagValue                    // Texts, of Tags
	Amount                      // Amounts
	ReversesIndex               // Ints, of Journal: the log index of the reversed entry, or 0
	ReversedBy                  // Ints, of Journal: the log index of its reversal, or 0
	Count                       // the number of columns
)

// Set is a set of columns: bit c stands for Column c.
type Set uint64

const (
	// Links are the columns of Journal that are not stored in blocks: a Source looks them up in the
	// ledger's state. A table shows their 0 as NULL.
	Links Set = 1<<ReversesIndex | 1<<ReversedBy
	// All is the set of all other columns.
	All Set = (1<<Count - 1) &^ Links
)

// Has reports whether c is in the set.
func (s Set) Has(c Column) bool { return s&(1<<c) != 0 }

// Source is implemented by a view of the ledger that can be scanned by column.
type Source interface {
	// Columns returns the rows of the log entries [from, to) that the view shows, including entries
	// that are in no stored block yet. It returns nil if the caller should read the table row by
	// row instead.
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
	// Dictionary returns the texts behind the codes of a column in Batch.Codes. The dictionary is
	// the same for all blocks of the scan. SourceName, TargetName and Account share one.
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
	// Only restricts the scan to the tags with the given key. If value is not empty, the scan may
	// also leave out tags with another value. Call it before the first read.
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
	// Rows is the number of rows. If Estimated is set, only Read gives the exact number.
	Rows      int
	Estimated bool
	// Min and Max bound each column in Ints. They need not be attained.
	Min, Max [Count]int64
	// AmountMin and AmountMax bound the amounts likewise.
	AmountMin, AmountMax juno.Amount
	// OneCurrency is set only if all rows have the same currency. Currency is then its code.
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

// RowFilter drops the rows for which the conditions of a query are certain to be false. The rows
// that remain must still be tested.
type RowFilter interface {
	// Rows returns the numbers of the rows of a block that pass the filter, ascending. They are
	// valid until the next call. If ok is false, the filter could not be applied, and all rows
	// remain.
	Rows(r Reader, block int) (rows []uint32, ok bool)
	// Close releases the memory of the filter.
	Close()
}

// Cursor is implemented by a row cursor of a table that gets its rows from blocks.
type Cursor interface {
	// Narrow declares that the caller uses only the columns in read, and only the rows that pass
	// the filter that newFilter creates. newFilter may be nil, and may return nil. Call Narrow at
	// most once, before the first row. If the cursor carries running balances, the filter must keep
	// or drop all postings of an account in a currency.
	Narrow(read Set, newFilter func(Scan) RowFilter)
}

// Batch holds the decoded rows of a block, in the order of their table. The arrays are indexed by
// Column, and only the requested columns are valid.
type Batch struct {
	Rows    int
	Ints    [Count][]int64
	Codes   [Count][]uint32
	Texts   [Count]Texts
	Amounts Amounts
	// Cells has the columns of a table that has no blocks in a Store, by their position in that
	// table. Such a batch also has Ints[LogIndex].
	Cells []Cells
}

// Cells is a column of any type. The value of row i is Values[Codes[i]]. A value may have several
// codes.
type Cells struct {
	Values []types.Value
	Codes  []uint32
}

// Texts is a column of texts. The text of row i is Bytes[Starts[i]:Ends[i]]. Rows may share a text.
type Texts struct {
	Bytes        []byte
	Starts, Ends []uint32
}

// At returns the text of a row.
func (t *Texts) At(row int) []byte { return t.Bytes[t.Starts[row]:t.Ends[row]] }

// Reset removes all rows. Use it only on texts that were filled with Add, which own their bytes.
func (t *Texts) Reset() { *t = Texts{t.Bytes[:0], t.Starts[:0], t.Ends[:0]} }

// Add adds a row.
func (t *Texts) Add(text []byte) {
	t.Starts = append(t.Starts, uint32(len(t.Bytes)))
	t.Bytes = append(t.Bytes, text...)
	t.Ends = append(t.Ends, uint32(len(t.Bytes)))
}

// Amounts is a column of amounts. The amount of row i is Units[i] / 10^Scale, unless i is in
// ExactRows.
type Amounts struct {
	Scale int // 0 to 18
	Units []int64
	// ExactRows lists, ascending, the rows whose amounts cannot be written in Units, which is 0 for
	// them. Exact holds those amounts in the same order.
	ExactRows []uint32
	Exact     []juno.Amount
}
