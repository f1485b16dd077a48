package journal

import (
	"encoding/base64"
	"strings"

	"juno"
)

// The subcommand juno import posts the rows of a bank's file. It also writes records about each of
// its runs into the ledger, each under a reference of its own. A record is the string that such a
// command returns, and package imports defines it. The state machine needs only the bank statements
// in a record, and finds them by these names.
const (
	// ImportNamespace begins every reference that an import derives.
	ImportNamespace = "import:"
	// ImportPrefix begins the reference of a record. The import's id, a colon and a part follow.
	ImportPrefix = ImportNamespace + "run:"
	// ImportHead is the part of a record that has the statements, and ImportUndo is the part that
	// marks an undo.
	ImportHead, ImportUndo = "1", "undo"
	// ImportStatements is the field of a record that has its statements.
	ImportStatements = "statements"
)

// BankTextBytesMax bounds the bank's numbers for an account and a statement in a record.
const BankTextBytesMax = 64

const bankStatementVersion = 1

// BankStatement is what an import records about one balance of its file. Amounts are debits less
// credits.
type BankStatement struct {
	Account, Currency string
	// BankAccount is the bank's number for the account. FirstNumber and LastNumber are its numbers
	// for the first and the last statement of the file. Each can be empty.
	BankAccount, FirstNumber, LastNumber string
	From, Through                        Date

	// HasBalance says that the bank's balances are known.
	HasBalance bool
	// Assumed says that the import posted an opening balance which it derived from Closing.
	Assumed bool
	// NewReviewed says that no posted row was left as a suspected duplicate. AllReviewed says the
	// same of the rows that the ledger had before.
	NewReviewed, AllReviewed bool
	// UnmarkedOut says that amounts without a sign or a mark were read as payments out of the
	// account.
	UnmarkedOut bool

	Opening, Closing juno.Amount // the balances at the bank
	Cleared          []ClearedBalance
}

// ClearedBalance has two balances at the end of a day, as they were after an import. Book includes
// all postings, and Cleared only the ones that the bank is known or presumed to have.
type ClearedBalance struct {
	Date          Date
	Cleared, Book juno.Amount
}

// texts returns the text fields after Account, in the order of the encoding.
func (s *BankStatement) texts() []*string {
	return []*string{&s.Currency, &s.BankAccount, &s.FirstNumber, &s.LastNumber}
}

// flags returns the boolean fields, in the order of the encoding.
func (s *BankStatement) flags() []*bool {
	return []*bool{&s.HasBalance, &s.Assumed, &s.NewReviewed, &s.AllReviewed, &s.UnmarkedOut}
}

// FormatBankStatements returns statements as base64url without padding. Each has a version (1) and
// its fields in order: texts, dates (uvarint), flags (a byte each), amounts, and the number of
// cleared balances (uvarint) followed by their fields.
func FormatBankStatements(all ...BankStatement) string {
	var b []byte
	for i := range all {
		s := &all[i]
		b = juno.AppendText(append(b, bankStatementVersion), s.Account)
		for _, text := range s.texts() {
			b = juno.AppendText(b, *text)
		}
		b = juno.AppendUvarint(juno.AppendUvarint(b, uint64(s.From)), uint64(s.Through))
		for _, flag := range s.flags() {
			b = juno.AppendBool(b, *flag)
		}
		b = juno.AppendAmount(juno.AppendAmount(b, s.Opening), s.Closing)
		b = juno.AppendUvarint(b, uint64(len(s.Cleared)))
		for _, c := range s.Cleared {
			b = juno.AppendUvarint(b, uint64(c.Date))
			b = juno.AppendAmount(juno.AppendAmount(b, c.Cleared), c.Book)
		}
	}
	return base64.RawURLEncoding.EncodeToString(b)
}

// ParseBankStatements reads what FormatBankStatements wrote. Any client can write a record, so a
// malformed text is no error: it has no statements.
func ParseBankStatements(text string) (all []BankStatement) {
	b, err := base64.RawURLEncoding.DecodeString(text)
	d := juno.NewDecoder(b)
	date := func() Date {
		day := optionalDate(d)
		if day == 0 {
			d.Fail("no date")
		}
		return day
	}
	amount := func() juno.Amount {
		a := d.Amount()
		if code, _ := a.Abs().Movable(); code != "" {
			d.Fail("amount out of range")
		}
		return a
	}
	for d.Err() == nil && d.Rest() > 0 {
		d.Version(bankStatementVersion, "bank statement")
		s := BankStatement{Account: d.Name()}
		for _, text := range s.texts() {
			*text = d.Text(BankTextBytesMax)
		}
		s.From, s.Through = date(), date()
		for _, flag := range s.flags() {
			*flag = d.Bool()
		}
		s.Opening, s.Closing = amount(), amount()
		for n := d.Count(len(b)); n > 0 && d.Err() == nil; n-- {
			s.Cleared = append(s.Cleared, ClearedBalance{date(), amount(), amount()})
		}
		all = append(all, s)
	}
	if err != nil || d.Err() != nil {
		return nil
	}
	return all
}

// BankStatementsIn returns the statements in the value of a record. They must be its last field,
// with no links after it.
func BankStatementsIn(value string) []BankStatement {
	_, text, _ := strings.Cut(value, "&"+ImportStatements+"=")
	return ParseBankStatements(strings.TrimSuffix(text, `"`))
}
