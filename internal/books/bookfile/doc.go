// Package bookfile reads CSV, TSV and xlsx files, banks' statements and Ledger journals into dated,
// balanced entries with references. docs/IMPORT.md describes the files and the options.
//
// A file has one of three shapes: a journal (one row per posting), a payment list (source and
// target) or a statement of one account. [Open] decodes the file once into a private spool, finds
// the header, surveys every column to decide its date and number forms, and checks totals and
// running balances. [File.Each] then builds the entries, as often as the caller likes and always
// the same, even if the file changes meanwhile.
//
// A form is decided for a whole column. Where two readings fit, Open fails and names the option
// that decides. Memory grows by a few words per row; the text of the rows stays on disk.
//
// [OpenAll] reads several files or zip archives as one file.
//
// [ReadTable] reads a CSV file with any columns by the same rules, for read_csv in SQL.
//
// The package knows no ledger: whether accounts exist, and who may post, is for the caller.
package bookfile

// Limits of the input. A file past one of them is refused before the excess is held in memory.
const (
	fileBytesMax = 1 << 30   // of a text file, and of a workbook's unpacked parts
	rowsMax      = 5_000_000 // that are not blank; each costs up to 40 bytes of memory
	rowBytesMax  = 1 << 20
	cellBytesMax = 64 << 10
	columnsMax   = 256
	headRowsMax  = 100 // the header is among the first rows that are not blank
	postingsMax  = 10_000

	workbookBytesMax = 128 << 20 // as stored
	directoryMax     = 1 << 20   // bytes of a workbook's list of parts
	sheetsMax        = 256
	smallPartsMax    = 4 << 20 // bytes of the parts that are parsed whole
	stringsMax       = 2_000_000
	mergesMax        = 4_000_000
	ratioMax         = 200 // of unpacked to stored size; worksheets have 5 to 30
	depthMax         = 32  // of XML elements

	rulesBytesMax = 1 << 20
)
