// Package plaintext reads the journals of Ledger and hledger into transactions whose amounts are
// all known. docs/reference/IMPORT.md lists the syntax. Read journal.go first, and then parser.go.
//
// It reads what both programs agree on, and otherwise follows hledger. Syntax that would post other
// money in one of them, or that it does not know, is refused by name.
//
// The terms are the ones that those programs use. A commodity is a currency or another unit, and a
// cost is the price after @. A posting's amount is elided if the journal leaves it out, so that it
// must be computed. A balance assertion, such as "= 100 EUR" after an amount, states the account's
// balance after the posting. Without an amount it is a balance assignment, from which the amount is
// computed. A virtual posting has its account in brackets or parentheses. A directive is an
// instruction such as "account" or "include", and the indented lines below it are subdirectives.
package plaintext

import (
	"fmt"
	"io/fs"
	"strings"

	"juno"
	"juno/internal/text/lazy"
)

// Limits of the input, beside the size of the text, which the caller bounds.
const (
	postingsMax  = 2_000_000
	filesMax     = 1000
	depthMax     = 16 // of included files, and of open apply directives
	aliasesMax   = 1000
	nameBytesMax = 1024
	linesMax     = 20_000 // of a transaction
)

// Options supply what a journal does not say about itself.
type Options struct {
	// Decimal is the decimal mark of numbers whose journal declares none.
	Decimal string
	// SkipVirtual leaves out the postings in parentheses, which need not balance.
	SkipVirtual bool
	// Places, unless it is nil, gives the decimal places of a commodity. An elided amount that is
	// computed from a cost is rounded to them.
	Places func(commodity string) (places int, ok bool)
	// Folder holds the files that the journal can include, and Name is the journal's own name in
	// Folder. Folder is nil for a stream.
	Folder fs.FS
	Name   string
	// Load returns the text of a file of Folder, with LF for every line end.
	Load func(name string) (string, error)
}

// Journal is the contents of a journal, with the files that it includes.
type Journal struct {
	Transactions []Transaction
	Prices       []Price
	// ComputesCosts says that some elided amount was computed from a cost.
	ComputesCosts bool
	// Types maps each declared account to the value of its tag "type". Scales maps each declared
	// commodity to the value of its tag "scale".
	Types, Scales map[string]string
	// Assertions counts the balance assertions, all of which hold.
	Assertions int
	// Notes are warnings for the user, about what the journal has and Transactions lacks.
	Notes []string
}

// Place is a line of the journal, or of a file that it includes.
type Place struct {
	File string // empty for the journal itself
	Line int
}

// String returns the line, with the name of an included file.
func (p Place) String() string {
	if p.File == "" {
		return fmt.Sprintf("line %d", p.Line)
	}
	return fmt.Sprintf("line %d of %s", p.Line, p.File)
}

// Transaction is one transaction of a journal. Its postings sum to zero, unless Exchange is set.
type Transaction struct {
	Place
	Date              string // YYYY-MM-DD
	Code, Description string
	Comments          []string // one for each line
	Postings          []Posting
	// Exchange says that the amounts of some commodity do not sum to zero. The transaction then
	// balances at its costs, or at the rate that its two commodities imply.
	Exchange    bool
	Assignments []Assignment
}

// Assignment records the balance from which a balance assignment computed its posting, so that the
// caller can compare it with the ledger. That is the account's balance before the transaction,
// provided that the journal is complete.
type Assignment struct {
	Account   string
	Inclusive bool // with the accounts below it
	Before    Amount
	// Asserted says that the posting has a balance assertion, and not an assignment. Before then
	// has just its commodity.
	Asserted bool
}

// Posting moves an amount of one account. A positive amount is a debit.
type Posting struct {
	Line    int
	Account string
	Amount
	Comment string

	elided, virtual, skipped bool    // elided: the journal leaves out the amount
	cost                     *Amount // the cost of the whole amount, or nil
	assertion                *assertion
}

// Amount is a quantity of a commodity, which can be empty.
type Amount struct {
	Quantity  juno.Amount
	Commodity string

	places int // the decimal places that the journal writes
}

// String returns the quantity and the commodity.
func (a Amount) String() string {
	return strings.TrimSpace(a.Quantity.String() + " " + a.Commodity)
}

// Error is a fault of a journal.
type Error struct {
	Place
	Cause string
}

// Error returns the place and the cause.
func (e *Error) Error() string { return e.Place.String() + ": " + e.Cause }

func (p Place) fault(format string, args ...any) error {
	return &Error{p, fmt.Sprintf(format, args...)}
}

// unsupported returns the error for syntax that is not read. flags are the flags, with a final
// blank, that make hledger print it as plain postings.
func (p Place) unsupported(what, flags string) error {
	return p.fault("%s is not supported: import the output of hledger -f FILE print %s-O csv",
		what, flags)
}

var (
	directiveLine = lazy.Regexp(`^(?:[!@]?(?:account|alias|apply|commodity|decimal-mark|` +
		`include|payee|tag|year|define|bucket|end|[PDNCA]) +[^\s,;|]|Y *\d{4}|[~=] *\S)`)
	// optionLine matches one of Ledger's flags, which it accepts as lines of a journal.
	optionLine = lazy.Regexp(`^--[a-z][a-z-]+(?:$|[ =])`)
	// dateLine matches the first line of a transaction. It excludes a time or a separator after the
	// date, which suggests a table.
	dateLine = lazy.Regexp(
		`^\d{1,4}[-/.]\d\d?(?:[-/.]\d\d?)?(?:=\S+)?(?: *$| +(?:[^\s\d,|]|\d+(?:[^\d:]|$)))`)
	// tabbedDateLine matches such a line with a tab after the date. It could be a row of a table,
	// so Detect also requires a postingLine below it.
	tabbedDateLine = lazy.Regexp(
		`^\d{1,4}[-/.]\d\d?(?:[-/.]\d\d?)?(?:=\S+)? *\t[\s*!]*(?:\(.*\)\s*)?[^\t]*\s*(?:;.*)?$`)
	postingLine   = lazy.Regexp(`^\s+\S.*(?:\t|  ).*\d`)
	beancountLine = lazy.Regexp(`^(?:(?:option|plugin|include) +"|\d{4}-\d\d-\d\d +` +
		`(?:(?:open|close|balance|pad) +\p{Lu}\S*:\S+(?:$| +[-\dA-Z;"])|txn +"|[*!] +"[^"]*" +"))`)
)

func isComment(line string) bool { return strings.ContainsRune(";#*%|", rune(line[0])) }

func isIndented(line string) bool { return line[0] == ' ' || line[0] == '\t' }

// Detect reports whether a text that begins with head is a journal. It is if, after any directives,
// it has a dated line with a posting below it, or a comment block. It also is if it has only
// directives, none of which could be a row of a table. A Beancount file counts too, so that Read
// can refuse it by name.
func Detect(head string) bool {
	// dated says that the last unindented line, apart from comments and empty lines, has a date,
	// and tabbed that a tab follows that date. declared says that there was a directive, and
	// tabular that one looks like a row of a table.
	dated, tabbed, declared, tabular := false, false, false, false
	for line := range strings.Lines(head) {
		text := strings.TrimSpace(line)
		switch line = strings.TrimRight(line, "\n"); {
		case text == "" || isComment(line) || text[0] == ';':
		case isIndented(line):
			if dated && (!tabbed || postingLine().MatchString(line)) {
				return true
			}
		case text == "comment" || beancountLine().MatchString(line):
			return true
		case dateLine().MatchString(line):
			dated, tabbed = true, false
		case tabbedDateLine().MatchString(line):
			dated, tabbed = true, true
		case optionLine().MatchString(line):
			dated = false
		case directiveLine().MatchString(line):
			dated, declared, tabular = false, true, tabular || tableRow().MatchString(line)
		// With a tab in place of the blank, the line may be a directive or a row of a table.
		case directiveLine().MatchString(strings.ReplaceAll(line, "\t", " ")):
			dated, tabular = false, true
		default:
			return false
		}
	}
	return declared && !dated && !tabular
}

// tableRow matches a line that begins like a directive but has two separators of columns, such as
// "account name,date,amount".
var tableRow = lazy.Regexp(`^[a-z]+ (?:(?:[^\s,;|=]+ ?)+[,;|\t] ?){2}`)

// Read reads a text whose lines end with LF. A fault of the text is an [*Error].
func Read(text string, options Options) (*Journal, error) {
	p := &parser{
		Journal: &Journal{Types: map[string]string{}, Scales: map[string]string{}},
		options: options, marks: map[string]string{}, commas: map[string]bool{},
		skipped: map[string]int{},
	}
	if err := p.readFile(text, scope{path: []string{options.Name}}); err != nil {
		return nil, err
	}
	if err := p.settle(); err != nil {
		return nil, err
	}
	for _, what := range [...]string{skippedPrices, skippedPeriodic, skippedVirtual, skippedEmpty} {
		if n := p.skipped[what]; n > 0 {
			p.Notes = append(p.Notes, fmt.Sprintf("%s are not imported: %d", what, n))
		}
	}
	return p.Journal, nil
}

// These describe what is not imported. They are the keys of parser.skipped.
const (
	skippedPrices   = "unreadable prices"
	skippedVirtual  = "virtual postings in parentheses"
	skippedPeriodic = "periodic transactions (~)"
	skippedEmpty    = "transactions without postings"
)
