package handover

import "slices"

// The files that version 2 adds.

var (
	// postingColumns are the columns of journal.csv without its numbering.
	postingColumns = lineColumns[2:]
	entryColumn    = lineColumns[len(lineColumns)-1]

	reversesColumn      = column{"reverses", "integer", "log_index of the entry that it reverses"}
	reversesEntryColumn = column{
		"reverses_entry", "integer", "place of that entry in its command; empty: a whole group",
	}
	reversesReferenceColumn = column{"reverses_reference", "text", "reference of that entry"}

	statementColumns = []column{
		{"section", "text", "kind of the accounts, or the name of a result"},
		{"account", "text", "name of the account; empty in the total of a section"},
		currencyColumn,
		{"amount", "amount", "of the account, with the usual sign of its kind"},
		{"total", "amount", "of the whole section; empty in the row of an account"},
	}
)

var (
	incomeFile = file{
		"income_statement.csv", "income and expenses of the period, without closing_postings.csv",
		statementColumns,
	}
	sheetFile = file{
		"balance_sheet.csv", "assets, liabilities and equity after the last day", statementColumns,
	}
	convertedIncomeFile = file{
		"converted_income.csv", "the income statement in the reporting currency", statementColumns,
	}
	convertedSheetFile = file{
		"converted_sheet.csv", "the balance sheet in the reporting currency", statementColumns,
	}
	conversionsFile = file{
		"conversions.csv", "the exchanges in converted_income.csv, and the open sides", []column{
			{"date", "date", "accounting date of a side; empty in a sum"},
			{"status", "text", "paired, open, complete or capital"},
			{"exchange", "integer", "number that the paired sides of one exchange share"},
			{"account", "text", "the equity account"},
			{"side", "text", "D for money that was sold, C for money that was bought"},
			{"posted", "text", "the amount with its own currency"},
			{"currency", "text", "the reporting currency"},
			{"value", "amount", "at the rate of its date; negative for a debit"},
			{"gain", "amount", "of an exchange, in the row of its last side; negative for a loss"},
		},
	}
	closingPostingsFile = file{
		"closing_postings.csv", "the amounts of journal.csv that count as closing entries",
		slices.Concat(postingColumns[:5], []column{indexColumn, entryColumn}),
	}
	backdatedFile = file{
		"backdated_entries.csv", "postings that were added to the opening balances; see README.txt",
		postingColumns,
	}
	reversalsFile = file{
		"later_reversals.csv", "postings dated after the period that reverse an entry listed here",
		slices.Concat(postingColumns,
			[]column{reversesColumn, reversesEntryColumn, reversesReferenceColumn}),
	}
	tagsFile = file{"entry_tags.csv", "tags of the journal and of the backdated entries", []column{
		indexColumn,
		entryColumn,
		{"key", "text", "key of the tag"},
		{"value", "text", "its value at the package's position; empty: it was removed"},
		{"posted_value", "text", "its value when the entry was posted; empty: it was added later"},
	}}
	linksFile = file{
		"entry_links.csv", "reversals, captures and forced payments among these entries", []column{
			indexColumn,
			entryColumn,
			reversesColumn,
			reversesEntryColumn,
			{"reverses_actor", "text", "client of that entry"},
			reversesReferenceColumn,
			{"captures_actor", "text", "client that placed the pending entry that it captures"},
			{"captures_reference", "text", "reference of that pending entry"},
			{"forced", "integer", "1 if it was posted or captured with force, otherwise 0"},
		},
	}
	cosignersFile = file{
		"cosigners.csv", "every cosignature of an applied command, also outside the period",
		[]column{indexColumn, actorColumn, {"cosigner", "text", "client that signed it too"}},
	}
	pendingFile = file{
		"pending_entries.csv", "entries pending at the end of the period or at the position",
		[]column{
			{"reference", "text", "reference of the pending entry"},
			actorColumn,
			{"holder", "text", "client that may capture or void it"},
			{"state", "text", "pending, captured, voided or expired, at the package's position"},
			accountColumn,
			{"side", "text", "D for a debit, C for a credit"},
			currencyColumn,
			{"amount", "amount", "amount that is still pending at the package's position"},
			{"captured", "amount", "amount that its captures have posted by then"},
			{"released", "amount", "amount that was pending when it ended"},
			{"memo", "text", "the signer's remark"},
			{"scheduled", "integer", "1 if it is captured at its deadline, otherwise 0"},
			{"expires_at", "time", "its deadline; empty: it has none"},
			committedColumn,
			indexColumn,
			{"ended_index", "integer", "log index at which it ended; empty: it is pending"},
		},
	}
	pricesFile = file{"prices.csv", "exchange rates dated up to the last day", []column{
		{"date", "date", "first day on which the rate applies"},
		{"base", "text", "currency whose price it is"},
		{"rate", "amount", "value of one unit of base"},
		{"quote", "text", "currency of that value"},
		actorColumn,
		indexColumn,
	}}
	restatementsFile = file{
		"restatements.csv", "changes of closed periods' reports, also of other periods", []column{
			indexColumn,
			{"change", "text", "closing, kind or price"},
			{"subject", "text", "the entry's reference, the account, or BASE/QUOTE"},
			{"old_value", "text", "ordinary or closing, a kind, or a rate; empty: none"},
			{"new_value", "text", "the value after the change"},
			{"first_day", "date", "first closed day that it concerns; empty: all"},
			{"last_day", "date", "last closed day that it concerns"},
			actorColumn,
			committedColumn,
			{"closed_through", "date", "the last closed day at that time"},
			{"closed_index", "integer", "log index of the command that closed that day"},
			{"subject_index", "integer", "log index of the entry whose tag was changed"},
		},
	}

	detailFiles = []*file{
		&incomeFile, &sheetFile, &closingPostingsFile, &backdatedFile, &reversalsFile, &tagsFile,
		&linksFile, &cosignersFile, &pendingFile, &pricesFile, &restatementsFile,
	}
	convertedFiles = []*file{&convertedIncomeFile, &convertedSheetFile, &conversionsFile}
)

const (
	aloneReadme = `
backdated_entries.csv has the entries that were recorded during the period,
but are dated before it.
`
	chainedReadme = `
This package continues one that was read at the position
%s.
backdated_entries.csv has the entries that were recorded since, but are dated
before this period. They lead from that package's closing balances to the
opening balances here. Give both folders to juno verify to prove that.
`
	warningReadme = "\nWarning: %s.\n"
)

// files returns the CSV files of the package.
func (r *Report) files() []*file {
	if r.Version == 1 {
		return csvFiles
	}
	all := slices.Concat(csvFiles, detailFiles)
	if r.Version > callerlessVersion {
		_, callers := r.callers()
		all = append(all, callers, &capturesFile)
	}
	if r.Currency != "" {
		all = append(all, convertedFiles...)
	}
	return all
}
