package bookfile

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"
)

// Every column is either used or reported as ignored. An ignored column that may contradict the
// used ones about an amount, a currency or a direction gives an error, a File.Ambiguity or a note,
// unless --columns says to ignore it.

// isUsed reports whether a column has any effect on the entries, or is checked against them.
func (f *File) isUsed(i int) bool {
	c := &f.columns[i]
	switch {
	case c.tested, i == f.paymentColumn, slices.Contains(f.foundTexts, i):
		return true
	case f.Exported && (i == f.kindColumn || c.name == "log_index"):
		return true
	}
	switch c.role {
	case roleNone:
		// adoptDirection can make a column the direction without changing its role.
		return i == f.at[roleDirection]
	case roleBalance:
		return f.Shape == Statement && f.options.account != ""
	case roleFee:
		return f.Shape != Journal
	case roleDirection:
		return f.has(f.mainAmount())
	case roleAccount:
		return f.Shape == Journal || f.Shape == Statement && f.options.account == ""
	case roleEntry:
		return f.Shape == Journal
	case roleCounterAccount, roleSubaccount:
		return f.Shape == Statement
	case roleSource, roleTarget, roleDebitAccount, roleCreditAccount:
		return f.Shape == Payments
	case roleTargetAmount, roleTargetCurrency:
		return f.Shape == Payments || f.Shape == Statement && f.hasTargets()
	}
	return true
}

// isUndecided reports whether column i has values, has no role and is not used except for tags,
// although no option says to ignore it.
func (f *File) isUndecided(i int) bool {
	c := &f.columns[i]
	return c.role == roleNone && !c.given && c.profile.filled > 0 && !f.isUsed(i)
}

// Ignored names the columns that are not used, and says which of them hold text.
func (f *File) Ignored() string {
	var all []string
	for _, p := range f.parts {
		if names := p.Ignored(); names != "" && !slices.Contains(all, names) {
			all = append(all, names)
		}
	}
	if f.parts != nil {
		return strings.Join(all, "; ")
	}
	for i, c := range f.columns {
		if f.isUsed(i) || c.tagging != noTags ||
			c.name == "" && c.profile.filled == 0 && c.role == roleNone {
			continue
		}
		name := f.columnName(i)
		if c.profile.holdsText() {
			name += " (text)"
		}
		all = append(all, name)
	}
	return strings.Join(all, ", ")
}

// unusedColumns names the columns that have a name but no role, except those that --columns
// ignores. Unlike Ignored, it works before the shape of the file is known.
func (f *File) unusedColumns() string {
	var names []string
	for i, c := range f.columns {
		if c.role == roleNone && !c.given && c.name != "" {
			names = append(names, f.columnName(i))
		}
	}
	return strings.Join(names, ", ")
}

// ownAccountNames are names of a column that has the bank's number for the statement's own account.
// Names such as IBAN or Kontonummer are missing, because banks use them for the other party.
var ownAccountNames = keywords(`account number, account no, account nr, account num, acct number,
	acct no, own account, auftragskonto, iban auftragskonto, numéro de compte, iban/bban`)

// vetAccountColumn records an ambiguity for a statement with an ignored column that may name
// several accounts.
func (f *File) vetAccountColumn() error {
	for i, c := range f.columns {
		if f.Shape != Statement || !f.isUndecided(i) || len(c.profile.values) == 1 ||
			f.isBalanced() || f.has(roleSubaccount) {
			continue
		}
		name, at := nameWords(c.name), Cell{int(f.order[0]), i}
		remedy := f.roleFlag(i, roleSubaccount) + " if they are your own"
		switch {
		case slices.Contains(name, "account") && slices.Contains(name, "id"):
			remedy += ", or --columns with the roles account and entry in place of --account for " +
				"a table of postings"
		case !ownAccountNames()[fold(c.name)] || c.profile.filled < len(f.order)-len(f.labels):
			continue
		}
		f.recordAmbiguity(f.refuseIgnored(at, "the column may name several accounts, but all rows "+
			"would be posted to one", remedy, f.roleAnswer(i, roleSubaccount)))
	}
	return nil
}

func (f *File) columnName(i int) string {
	if name := f.columns[i].name; name != "" {
		return fmt.Sprintf("%.40q", name)
	}
	return "column " + strconv.Itoa(i+1)
}

// refuseIgnored returns the error for a cell of an ignored column that may matter. remedy is what
// the user can give instead, usually a flag that would use the column. uses are the answers
// that do so. Without one, the error is no question, because its only answer would drop the column.
func (f *File) refuseIgnored(at Cell, cause, remedy string, uses ...string) error {
	err := f.Errorf(at, "%s: give %s, or %s to ignore it", cause, remedy,
		f.roleFlag(at.column, roleNone))
	if cmp.Or(uses...) == "" {
		return err
	}
	return Ask(err, append(uses, f.roleAnswer(at.column, roleNone))...)
}

// adoptColumns profiles the columns, and puts ignored ones to use if their cells show that they
// hold the direction, the currency or a text.
func (f *File) adoptColumns() error {
	if err := f.profileColumns(); err != nil || f.Exported || len(f.order) == 0 {
		return err
	}
	if err := inTurn(f.findRuleColumns, f.adoptDirection, f.adoptCurrency); err != nil {
		return err
	}
	f.adoptTexts()
	return nil
}

// vetReading orders the rows, and refuses the reading if something in the file contradicts it.
func (f *File) vetReading() error {
	err := f.orderRows()
	if err != nil || !f.isBalanced() {
		err = cmp.Or(f.unlessBalanced, err)
	}
	if f.Exported || f.source != nil || len(f.order) == 0 { // these formats are unambiguous
		return err
	}
	// A direction column that was ignored is the likely cause of a wrong balance, so its error
	// takes precedence over err.
	if refusal := f.vetDirection(); refusal != nil {
		return refusal
	}
	if err == nil {
		err = inTurn(f.vetStatuses, f.vetAmounts, f.vetCurrencies, f.findFeeRows, f.vetCard,
			f.findContinuations, f.vetAccountColumn, f.vetRefunds)
	}
	// After an error, the caller never sees f.Ambiguity. But an ignored column or a sign flag that
	// does not fit may explain the error, so such a finding is returned instead.
	if err != nil {
		failed := f.compareSignFlags()
		return cmp.Or(f.Ambiguity, err, failed)
	}
	return nil
}

// isBalanced reports whether the file's balances confirm its amounts.
func (f *File) isBalanced() bool {
	return slices.ContainsFunc(f.chains, func(c chain) bool { return c.known }) &&
		(f.has(roleBalance) || slices.Contains(f.kinds, closingRow))
}

// vetStatuses refuses rows that an ignored column says have failed or are pending.
func (f *File) vetStatuses() error {
	if f.Shape == Journal || f.has(roleStatus) || f.isBalanced() {
		return nil
	}
	for i, c := range f.columns {
		// The column is taken for a status column if at least half of its distinct values are
		// statuses.
		statuses := 0
		for _, v := range c.profile.values {
			if f.statusIn(i, v.text) != unknownStatus {
				statuses++
			}
		}
		if !f.isUndecided(i) || 2*statuses < len(c.profile.values) {
			continue
		}
		for _, v := range c.profile.values {
			switch status := f.statusIn(i, v.text); {
			// "Memo" is the status of a row that moves no money, but outside a status column the
			// word is too common to be a reason for refusal.
			case status == failedStatus && fold(v.text) != "memo":
				return f.refuseIgnored(Cell{v.row, i}, "the column is not used, but may say that "+
					"the row moved no money", f.roleFlag(i, roleStatus),
					f.roleAnswer(i, roleStatus))
			case status == pendingStatus:
				f.recordAmbiguity(f.refuseIgnored(Cell{v.row, i}, "the column is not used, but "+
					"may say that the row is not booked yet", f.roleFlag(i, roleStatus),
					f.roleAnswer(i, roleStatus)))
			}
		}
	}
	return nil
}
