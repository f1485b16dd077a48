package handover

import (
	"cmp"
	"encoding/json"
	"fmt"
	"io"
	"strings"

	"juno"
)

const (
	// Version is the newest version of the format.
	Version = 4
	// limitlessVersion lacks only the limits of commands in callers.csv. It is for ledgers whose
	// rules have no such limits, because their nodes may not know those columns.
	limitlessVersion = 3
	// callerlessVersion lacks only the files of callers.go. It is for ledgers whose rules have no
	// callers, because their nodes may not know that table.
	callerlessVersion = 2

	manifestName = "juno-audit.json"
	readmeName   = "README.txt"
	receiptsName = "receipts"
)

func formatName(version int) string { return fmt.Sprint("juno audit package ", version) }

// file is one CSV file of a package.
type file struct {
	name, doc string
	columns   []column
}

// column is a column of a CSV file, as columns.csv describes it.
type column struct{ name, kind, doc string }

var (
	accountColumn   = column{"account", "text", "name of the account"}
	kindColumn      = column{"kind", "text", "asset, liability, equity, income, expense, or empty"}
	currencyColumn  = column{"currency", "text", "currency of the amounts"}
	actorColumn     = column{"actor", "text", "client that signed the command; see signers.csv"}
	committedColumn = column{"committed_at", "time", "when the ledger recorded it"}
	indexColumn     = column{"log_index", "integer", "position of the command in the ledger's log"}

	lineColumns = []column{
		{"line_number", "integer", "number of the line in journal.csv, from 1 without gaps"},
		{"entry_number", "integer", "number of its entry in journal.csv, from 1 without gaps"},
		{"date", "date", "accounting date"},
		accountColumn,
		currencyColumn,
		{"debit", "amount", "amount debited; empty for a credit"},
		{"credit", "amount", "amount credited; empty for a debit"},
		{"reference", "text", "the entry's reference, such as an invoice number; not its group's"},
		{"memo", "text", "the signer's remark"},
		actorColumn,
		committedColumn,
		indexColumn,
		{"entry", "integer", "place of the journal entry in that command, from 0"},
	}
	balanceColumns = []column{
		accountColumn,
		kindColumn,
		currencyColumn,
		{"debit", "amount", "debits less credits, if that is positive"},
		{"credit", "amount", "credits less debits, if that is positive"},
	}
)

var (
	journalFile = file{
		"journal.csv", "every posting dated in the period, in the order of recording", lineColumns,
	}
	lateFile = file{
		"late_entries.csv", "the lines of journal.csv recorded after the end of the period",
		lineColumns,
	}
	openingFile = file{
		"opening_balances.csv", "trial balance before the first day, without zeros", balanceColumns,
	}
	closingFile = file{
		"closing_balances.csv", "trial balance after the last day, without zeros", balanceColumns,
	}
	totalsFile = file{"control_totals.csv", "counts and sums of each currency", []column{
		currencyColumn,
		{"entries", "integer", "entries of journal.csv that have a line in the currency"},
		{"lines", "integer", "lines of journal.csv in the currency"},
		{"opening_debits", "amount", "sum of debit in opening_balances.csv"},
		{"opening_credits", "amount", "sum of credit in opening_balances.csv"},
		{"debits", "amount", "sum of debit in journal.csv"},
		{"credits", "amount", "sum of credit in journal.csv"},
		{"closing_debits", "amount", "sum of debit in closing_balances.csv"},
		{"closing_credits", "amount", "sum of credit in closing_balances.csv"},
	}}
	accountsFile = file{"accounts.csv", "chart of accounts at the package's position", []column{
		accountColumn,
		kindColumn,
		{"status", "text", "open, blocked, frozen or closed"},
		{"currencies", "text", "the currencies that it takes, as a JSON array; empty: all"},
		{"tags", "text", "its tags, as a JSON object"},
		{"opened_at", "time", "when it was opened"},
		{"opened_index", "integer", "log index of the command that opened it"},
	}}
	signersFile = file{"signers.csv", "every key that was ever valid, with its holder", []column{
		{"signer", "text", "the client, administrator or node whose key it is"},
		{"role", "text", "what it may sign"},
		{"key_id", "text", "short name of the key"},
		{"public_key", "text", "the Ed25519 key, hexadecimal"},
		{"valid_from_index", "integer", "first log index at which it is valid"},
		{"valid_to_index", "integer", "first log index at which it is not; empty: it still is"},
		{"introduced_by", "text", "key_id of the key that introduced it"},
		{"revoked_by", "text", "key_id of the key that revoked it"},
	}}
	changesFile = file{
		"account_changes.csv", "every change of an account's settings, also outside the period",
		[]column{
			indexColumn,
			{"step", "integer", "order of the changes within that command"},
			accountColumn,
			{"field", "text", "the setting, such as status, kind, floor/USD or tag/iban"},
			{"old_value", "text", "its value before; empty: it had none"},
			{"new_value", "text", "its value after; empty: it has none"},
			actorColumn,
			committedColumn,
		},
	}
	columnsFile = file{"columns.csv", "description of every column", []column{
		{"file", "text", "name of the file"},
		{"column", "text", "name of the column"},
		{"type", "text", "text, integer, amount, date or time; see README.txt"},
		{"description", "text", "what it holds"},
	}}

	csvFiles = []*file{
		&journalFile, &lateFile, &openingFile, &closingFile, &totalsFile, &accountsFile,
		&signersFile, &changesFile, &columnsFile,
	}
)

// manifest is the contents of juno-audit.json. It has the choices from which the verifier derives
// the queries. It is compared like every other file.
type manifest struct {
	Format   string `json:"format"`
	Ledger   string `json:"ledger"`
	From     string `json:"from"`
	To       string `json:"to"`
	Zone     string `json:"timezone"`
	Position string `json:"position"`
	Time     string `json:"time"`
	// Skipped is the number of early entries that the ledger lacked, which is Report.First-1.
	Skipped juno.Index `json:"skipped_entries,omitempty"`
	// After is the position of the package that this one continues.
	After    string `json:"after,omitempty"`
	Currency string `json:"currency,omitempty"`
	// Unsigned is true in a folder without receipts.
	Unsigned bool `json:"unsigned,omitempty"`
}

// readme is the README.txt of a package, and unsignedReadme of a folder without receipts. Both take
// the same arguments, of which the last is the name of the receipts' folder.
const (
	readme = readmeHead + "%-22sthe signed query results that all other files are computed from\n" +
		readmeFormats + signedEnding
	unsignedReadme = readmeHead + "%.0s" + readmeFormats + unsignedEnding
)

const readmeHead = `Audit package for the accounting dates %s to %s

Ledger:   %s
End:      %s, when the last day ends in the time zone %s
Position: %s, recorded at %s
Entries that were recorded after that position are not included.
%s
%s`

const readmeFormats = `
The CSV files are UTF-8 with a header, as in RFC 4180; lines end with LF.
Dates are written as 2026-01-31, and times in UTC as 2026-01-31T23:59:59.000Z.
Amounts are exact and have a decimal point. One without a finite decimal form
is a fraction: 1%%3 is a third. A text that a spreadsheet would evaluate, or
that begins with an apostrophe, has an apostrophe put before it.

`

const signedEnding = `To prove offline that nothing was changed, added or left out, confirm the
ledger's hash with a source that you trust, and run

    juno verify FOLDER --ledger HASH

Work on copies: a file that was saved again or added fails that check.
`

const unsignedEnding = `These files have no receipts, which only a node's key can sign.
So they prove nothing by themselves. To compare them with the ledger, run

    juno verify FOLDER --against EXPORT --ledger HASH
`

// describe makes the files that say what the others are: columns.csv, the manifest and README.txt.
func (b *builder) describe() error {
	r := &b.report
	m := manifest{
		Format: formatName(r.Version), Ledger: r.Proof.Cluster.String(), From: r.From.String(),
		To: r.To.String(), Zone: r.Zone, Position: r.position(), Time: r.Proof.Head.Time.String(),
		Skipped: r.First - 1, After: positionText(r.After), Currency: r.Currency,
		Unsigned: r.unsigned,
	}
	var list strings.Builder
	err := b.table(&columnsFile, func(t *table) (err error) {
		for _, f := range r.files() {
			fmt.Fprintf(&list, "%-22s%s\n", f.name, f.doc)
			for _, c := range f.columns {
				err = cmp.Or(err, t.add(juno.TextValue(f.name), juno.TextValue(c.name),
					juno.TextValue(c.kind), juno.TextValue(c.doc)))
			}
		}
		return err
	})
	format := readme
	if r.unsigned {
		format = unsignedReadme
	}
	text, _ := json.MarshalIndent(m, "", "  ") // strings cannot fail
	return cmp.Or(err, b.text(manifestName, string(text)+"\n"), b.text(readmeName,
		fmt.Sprintf(format, m.From, m.To, m.Ledger, r.End, m.Zone, m.Position, m.Time, r.notes(),
			&list, receiptsName+"/")))
}

// notes returns the paragraphs of README.txt that not every package has.
func (r *Report) notes() (text string) {
	if r.First > 1 {
		text = fmt.Sprintf(partialReadme, r.First)
	}
	if r.After.Index != 0 {
		text += fmt.Sprintf(chainedReadme, positionText(r.After))
	} else if r.Version > 1 {
		text += aloneReadme
	}
	for _, warning := range r.Warnings {
		text += fmt.Sprintf(warningReadme, warning)
	}
	return text
}

func (b *builder) text(name, text string) error {
	w, err := b.folder.create(name)
	if err != nil {
		return err
	}
	_, err = io.WriteString(w, text)
	return cmp.Or(err, w.Close())
}
