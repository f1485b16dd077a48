// Package bookfile reads CSV, TSV and xlsx files, banks' statements and Ledger journals into dated,
// balanced entries with references. docs/reference/IMPORT.md describes the files and the options.
// The package knows no ledger: whether accounts exist, and who may post, is for the caller. Read
// file.go first: File.settle lists the steps.
//
// # Reading a file
//
// A file has one of three shapes: a journal (one row per posting), a payment list (source and
// target) or a statement, usually of one account. [Open] decodes the file once into the spool, a
// private store of rows. It finds the header, and gives each column a role, such as date, amount or
// memo. It surveys the date and money columns, that is, reads all their cells to decide the form of
// the dates or numbers, and it checks totals and running balances. [File.Each] then builds the
// entries, as often as the caller likes, even if the file changes meanwhile. For a single CSV or
// TSV file, memory grows by a few words per row, and the text of a large file stays on disk. Other
// input can need more: a bank's format or a Ledger journal is read into memory whole.
//
// A form is decided for a whole column. Where two forms fit and give a cell different values, Open
// fails and names the option that decides. Lesser findings become notes, which the user sees as
// warnings. A finding that may make the amounts wrong, but that only the caller can weigh against
// the ledger, is stored in a field such as [File.Ambiguity].
//
// [OpenAll] reads several files or zip archives as one file, of which they are the parts.
// [ReadTable] reads a table with any columns by the same rules, for read_csv in SQL. A source is a
// file that is not a table, such as OFX or a Ledger journal; it is converted to rows first.
//
// # Rows and columns
//
// A row is identified by its index in the spool, which has no blank rows; its line number is for
// messages. File.kinds says what each row is, such as data, a total or a title, and File.order
// lists the rows to post. A labelled row is a row of data whose text names a balance, such as
// "Opening balance". File.labels holds these rows, so len(f.order)-len(f.labels) estimates the
// number of ordinary transactions. A typed cell is one that a workbook stores as a number.
//
// File.at maps each role to its column. A role that no column has is at noColumn, which is -1 and
// whose cells read as "". So max(f.at[roleDebit], f.at[roleCredit]) is a column that exists, if
// either does. The roles are ordered (names.go), and the code tests ranges of them: role >=
// rolePayee, for example, means a text column. A column is "given" if the user chose its role with
// --columns; the checks that question a guess mostly leave such a column alone. A column without a
// role is ignored, unless it supplies tags, text for the memo, values for a rule, payment ids, the
// direction, or an export's log indexes or account kinds. Its profile, a summary of its cells,
// shows whether it may matter nevertheless.
//
// Names and keywords are compared in folded form, without case, accents and punctuation. A list of
// stems recognizes a kind of name: feeStems.in("Bank fee") is true, for example.
//
// # Amounts
//
// In a statement, money that comes in is positive. The sides are named as the bank names them, so a
// debit goes out. A mark is what shows the direction of an amount: a sign, a suffix such as CR, a
// word in another column, or the amount's place in a debit or credit column. A statement is
// unsigned if none of its used columns has a mark. A unit is the code or the symbol of a currency
// as the file writes it; only [Unit] and --unit mean a scale, such as cents.
//
// A chain follows the balance of one account in one currency through the rows. A statement is
// balanced (File.isBalanced) if it has a running balance, or an opening and a closing balance, and
// Open has found that the rows agree with them. That confirms the amounts, so many checks skip such
// a statement. Open compares the balances only if --account is given.
//
// # References
//
// A reference identifies an entry in the ledger, so that a second import does not post it again. It
// is made from the file's id for the entry, if the ids identify entries and do not just count rows.
// A statement's opening balance gets a fixed id. Any other reference is derived from a hash of the
// entry's content. Release 0.3.0, which the comments also call by its commit eb8a9c4, read some
// files differently, so the package can also compute what that release posted.
package bookfile

// Limits of the input. A file past one of them is refused before the excess is held in memory.
const (
	fileBytesMax = 1 << 30   // of a text file, and of a workbook's unpacked parts
	rowsMax      = 5_000_000 // rows that are not blank; each costs up to 40 bytes of memory
	rowBytesMax  = 1 << 20
	cellBytesMax = 64 << 10
	columnsMax   = 256
	headRowsMax  = 100    // the header is among the first rows that are not blank
	postingsMax  = 10_000 // of one entry

	workbookBytesMax = 128 << 20 // as stored
	directoryMax     = 1 << 20   // bytes of a workbook's list of parts
	sheetsMax        = 256
	smallPartsMax    = 4 << 20   // bytes of the parts that are parsed whole
	stringsMax       = 2_000_000 // shared strings of a workbook
	mergesMax        = 4_000_000 // ranges of merged cells in a sheet
	ratioMax         = 200       // of unpacked to stored size; worksheets have 5 to 30
	depthMax         = 32        // of XML elements

	rulesBytesMax = 1 << 20
)
