package bookfile

import (
	"cmp"
	"slices"
	"strconv"
	"strings"
	"time"

	"juno/internal/command/journal"
)

// Origin says where an entry stood in the ledger from which juno export wrote the file.
type Origin struct {
	Index            int64  // the log index; 0 if the file is no export
	Entry, Reference string // as exported
}

// findExport sets f.Exported if the file has the postings of a ledger, as juno export writes them.
// A table is recognized by the export's own columns log_index and actor.
func (f *File) findExport() error {
	named := func(name string) int {
		is := func(c column) bool { return c.name == name && !c.given && !f.options.positional() }
		return slices.IndexFunc(f.columns, is)
	}
	f.Exported = named("log_index") >= 0 && named("actor") >= 0 && f.has(roleEntry) &&
		f.has(roleAccount) || f.source != nil && f.source.exported
	f.kindColumn, f.dates.anyYear = named("account_kind"), f.Exported
	index := f.columnNamed("log_index")
	switch {
	case index == noColumn || f.source != nil:
	case f.has(roleSource) && f.has(roleTarget) && f.columnNamed("transfer_id") != noColumn:
		// In the table transfers, a payment debits its source whatever the kinds of the accounts
		// are, and amount_minor repeats the amount.
		f.options.payments = cmp.Or(f.options.payments, "wallets")
		if minor := named("amount_minor"); minor != noColumn && minor != f.at[roleAmount] {
			f.columns[minor].meaning, f.columns[minor].given = meaning{}, true
		}
	case f.has(roleAccount) && f.has(roleEntry) && f.at[roleEntry] == named("entry") &&
		max(f.columnNamed("actor"), f.columnNamed("op")) != noColumn:
		return f.labelPostings(index)
	}
	return nil
}

// labelPostings prepares an export of the table postings, whose log indexes are in column index.
// Its column entry counts only within a log entry, so the two are joined to a label such as 12.0.
// The column transfer_id is a position too, and must not take the place of the reference.
func (f *File) labelPostings(index int) error {
	if f.first == f.rows.count() {
		return nil
	}
	var first row
	if err := f.rows.read(f.first, &first); err != nil {
		return err
	}
	// The format xlsx has such labels already. A spreadsheet may have turned 12.0 into 12.
	label := first.text(f.at[roleEntry])
	if strings.Contains(label, ".") || label == first.text(index) {
		return nil
	}
	f.PostingsTable = true
	if f.at[roleID] == f.columnNamed("transfer_id") {
		f.drop(roleID)
	}
	return f.rewriteRows(func(r *row) ([]string, error) {
		if at := f.at[roleEntry]; r.index >= f.first && allDigits(r.text(index)) {
			r.cells = append(r.cells, make([]string, max(0, at+1-len(r.cells)))...)
			r.cells[at] = r.text(index) + "." + cmp.Or(r.text(at), "0")
		}
		return r.cells, nil
	})
}

// noteExported records the origin of the entry and the kind of the account, which a row of an
// export has besides its posting.
func (b *builder) noteExported(r *row) {
	// The label is the log index and the entry's position within that log entry, as in 12.0.
	index, _, _ := strings.Cut(b.label, ".")
	n, _ := strconv.ParseInt(index, 10, 64)
	if !b.Exported { // the user has said that the table is of another ledger, or has chosen columns
		n = 0
	}
	b.entry.Origin = Origin{n, b.label, b.id}
	name := accountName(r.text(b.at[roleAccount]))
	if kind := r.text(b.kindColumn); kind != "" && b.accountKinds[name] == "" {
		b.accountKinds[strings.Clone(name)] = strings.Clone(kind)
	}
}

// KindOf returns the kind that the file gives an account, or else the one that its name implies.
// Customary names such as Cash count only in files about books, because in a list of transfers or
// an export they may be wallets, which are accounts without a kind.
func (f *File) KindOf(account string) string {
	if kind := f.accountKinds[account]; kind != "" {
		return kind
	}
	if kind := KindOf(account); kind != "" || f.Transfers || f.Exported {
		return kind
	}
	first, _, _ := strings.Cut(account, ":")
	return customaryKinds[fold(first)]
}

// lexExportedDate reads every date that a ledger can hold, as a text or a serial number.
func lexExportedDate(cell string) (dateText, bool) {
	text, typed := strings.CutPrefix(cell, typedMark)
	t, err := time.Parse(time.DateOnly, text)
	// Spreadsheets take 1900 for a leap year, so only the serial numbers from 61 on count from
	// 1899-12-30.
	if n, bad := strconv.Atoi(text); typed && bad == nil && n > 60 && n <= lastSerialDay {
		t, err = time.Date(1899, 12, 30+n, 0, 0, 0, 0, time.UTC), nil
	}
	return fixedDate(journal.DateOfTime(t)), err == nil
}

// lastSerialDay is 9999-12-31 as a spreadsheet's count of days.
const lastSerialDay = 2958465
