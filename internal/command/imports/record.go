// Package imports defines the records that juno import leaves in a ledger, and derives from them
// which postings the bank has cleared. The tables imports and import_links show the records. Read
// record.go first, then item.go and book.go.
//
// A statement is a bank statement, and a row is one of its lines. The books are the journal entries
// of the ledger, and a balance is one account in one currency. An import either posts a new row as
// a journal entry, or links it to one or more entries that the books already have. A [Book]
// identifies an import by the log index of its first record. Undoing an import reverses its entries
// and ends its links.
//
// An [Item] is the effect of one journal entry on one balance. A row accounts for the item that it
// posted or is linked to. An item is cleared once the bank is known or presumed to have it, and
// open until then. A [Book] decides that for all items of a balance. The book balance is the sum of
// all items. The cleared balance is the sum of the cleared ones, and should equal the balance that
// the bank reports.
//
// A reversal is an entry that takes back an earlier one. A wholly reversed entry and its reversals
// are void unless a row accounts for one of them. A correction is a new entry with the same amount
// that a bookkeeper posts in place of the reversed one, for example with another expense account. A
// return is a reversal that the bank has as a row too, such as a bounced direct debit.
//
// A record is the value that a command with a reference returns. The state keeps such a value so
// that a retry can repeat it, and so a ledger that was restored from a snapshot has every record.
// Any client can write one, so the tables show what it says about an account only if the signer had
// authority over that account.
//
// The value is a string of the contract language Hopper. It consists of words that blanks separate:
// first the fields, encoded as the query of a URL, and then one word for each link.
package imports

import (
	"net/url"
	"strconv"
	"strings"

	"juno"
	"juno/internal/command/journal"
)

// Prefix begins the reference of a record. The id and the part follow, with a colon between them.
const Prefix = journal.ImportPrefix

// UndoPart is the part of the record that marks an import as undone.
const UndoPart = journal.ImportUndo

// Record is one part of the data of an import. A large import has several.
type Record struct {
	ID, Part string
	Account  string // the account of the statement, or of the links
	File     string
	Digest   string // the SHA-256 of the file, in hexadecimal
	// Selection names the sheet or the bank account that was read, if an option chose one.
	Selection string
	// Commands is the number of commands that follow the record in the atomic batch that it heads.
	// It is 0 in a record that heads no batch.
	Commands int
	// Added and Recategorized count the entries among those commands: the ones that post a row, and
	// the ones that move a known row to another category. Known counts the rows of the whole file
	// that the books had already, without the ones that this import matches or skips.
	Added, Recategorized, Known int
	Links                       []Link
	// Statements describe the balances of the file. Only the first record has them.
	Statements []journal.BankStatement
}

// Link says that an entry of the books accounts for a row of a statement.
type Link struct {
	Date     journal.Date // the date of the row
	Amount   juno.Amount  // positive if it comes in
	Currency string
	// Text and ID are hashes of the row's description and of its id, if it has one.
	Text, ID string

	// LogIndex, Entry and Reference identify the linked entry, as in Place.
	LogIndex  int64
	Entry     int64
	Reference string
	EntryDate journal.Date
	Tagged    bool // the import has set a tag of the entry

	// By is the index of the import's first record. It is not stored; readers set it for a [Book].
	By int64
}

// Place returns the place of the linked entry.
func (l *Link) Place() Place { return Place{l.LogIndex, l.Entry, l.Reference} }

// A row that is the sum of several entries has one link for each entry, with that entry's amount.
// Released nodes read a fixed number of fields, so the row's own amount is appended to the hash in
// Text, after one of these marks. For a row of 30 with two entries, the links have the texts
// HASH*30 and HASH+30.
const firstPart, laterPart = "*", "+"

// SetPart marks the link as part n, counted from 0, of a row whose whole amount is row.
func (l *Link) SetPart(n int, row juno.Amount) {
	l.Text += [...]string{firstPart, laterPart}[min(n, 1)] + row.String()
}

// Row returns the hash of the row's description, and the row's amount.
func (l *Link) Row() (text, amount string) {
	if i := strings.IndexAny(l.Text, firstPart+laterPart); i >= 0 {
		return l.Text[:i], l.Text[i+1:]
	}
	return l.Text, l.Amount.String()
}

// Rows counts the rows that the record links.
func (r *Record) Rows() (n int) {
	for i := range r.Links {
		if !strings.Contains(r.Links[i].Text, laterPart) {
			n++
		}
	}
	return n
}

// texts returns the text fields of the record, by their names in the encoding.
func (r *Record) texts() map[string]*string {
	return map[string]*string{
		"account": &r.Account, "file": &r.File, "digest": &r.Digest, "selection": &r.Selection,
	}
}

// counts returns the numeric fields of the record, by their names in the encoding.
func (r *Record) counts() map[string]*int {
	return map[string]*int{
		"commands": &r.Commands, "added": &r.Added, "recategorized": &r.Recategorized,
		"known": &r.Known,
	}
}

// Command returns the command that stores the record.
func (r *Record) Command() journal.Command {
	fields := url.Values{}
	for name, text := range r.texts() {
		if *text != "" {
			fields.Set(name, *text)
		}
	}
	for name, count := range r.counts() {
		if *count != 0 {
			fields.Set(name, strconv.Itoa(*count))
		}
	}
	words := []string{fields.Encode()}
	if len(r.Statements) > 0 {
		words[0] += "&" + journal.ImportStatements + "=" +
			journal.FormatBankStatements(r.Statements...)
	}
	for i := range r.Links {
		words = append(words, r.Links[i].String())
	}
	return journal.Command{
		Group: true, Reference: Prefix + r.ID + ":" + r.Part,
		Statements: []journal.Statement{
			{Verb: journal.Do, Text: `(do "` + strings.Join(words, " ") + `")`},
		},
	}
}

// Parse reads a record from the reference and the value of a command. It reports false if they are
// no record.
func Parse(reference, value string) (r Record, ok bool) {
	name, isRecord := strings.CutPrefix(reference, Prefix)
	text, opens := strings.CutPrefix(value, `"`)
	text, closes := strings.CutSuffix(text, `"`)
	query, links, _ := strings.Cut(text, " ")
	fields, err := url.ParseQuery(query)
	r.ID, r.Part, ok = strings.Cut(name, ":")
	if !isRecord || !opens || !closes || !ok || r.ID == "" || err != nil {
		return r, false
	}
	for name, text := range r.texts() {
		*text = strings.ToValidUTF8(fields.Get(name), "\ufffd")
	}
	for name, count := range r.counts() {
		n, err := strconv.ParseUint(fields.Get(name), 10, 31)
		if err != nil && fields.Has(name) {
			return r, false
		}
		*count = int(n)
	}
	r.Statements = journal.BankStatementsIn(value)
	for word := range strings.FieldsSeq(links) {
		l, ok := parseLink(word)
		if !ok {
			return r, false
		}
		r.Links = append(r.Links, l)
	}
	return r, true
}

// String returns the link as a record has it.
func (l *Link) String() string {
	tagged := ""
	if l.Tagged {
		tagged = "t"
	}
	return strings.Join([]string{
		l.Date.String(), l.Amount.String(), l.Currency, l.Text, l.ID,
		strconv.FormatInt(l.LogIndex, 10), strconv.FormatInt(l.Entry, 10),
		url.QueryEscape(l.Reference), l.EntryDate.String(), tagged,
	}, ",")
}

// parseLink is the inverse of Link.String. Anybody can write a record, so it also checks that the
// amount, the currency and the reference are valid.
func parseLink(word string) (l Link, ok bool) {
	const fields = 10
	f := strings.Split(word, ",")
	if len(f) != fields {
		return l, false
	}
	l.Currency, l.Text, l.ID, l.Tagged = f[2], f[3], f[4], f[9] != ""
	var errs [6]error
	l.Date, errs[0] = journal.ParseDate(f[0])
	l.Amount, errs[1] = juno.ParseAmount(f[1])
	l.LogIndex, errs[2] = strconv.ParseInt(f[5], 10, 64)
	l.Entry, errs[3] = strconv.ParseInt(f[6], 10, 64)
	l.Reference, errs[4] = url.QueryUnescape(f[7])
	l.EntryDate, errs[5] = journal.ParseDate(f[8])
	for _, err := range errs {
		if err != nil {
			return l, false
		}
	}
	refused, _ := l.Amount.Abs().Movable()
	return l, refused == "" && juno.ValidCurrency(l.Currency) &&
		(l.Reference == "" || juno.CheckName(l.Reference) == nil)
}
