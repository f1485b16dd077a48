// Package books computes the reports by accounting date: balance sheets, income statements, trial
// balances, account statements and open items, with their warnings. It also holds the rows that
// package db supplies to the accounting tables of package db/sql. Read source.go and reader.go
// first, then financial.go.
//
// A [Reader] computes one report. It reads the ledger through a [Source], and gets its memory from
// a [Host]. Package db/sql implements both, checks the arguments and describes the columns.
//
// A balance is stored as credits less debits. A report shows it with the sign of the account's
// kind, and adds it to the total of every parent: "assets:bank:usd" to "assets:bank" and "assets".
// Currencies are never added to each other. The package is pure.
//
// The package uses these terms:
//   - A log entry is held if the node's log still has it. Older entries are lost: of their postings
//     only sums by date and balance may remain.
//   - Results are income and expenses. A closing entry is a journal entry with the tag "closing",
//     which moves results to equity. Income statements leave it out.
//   - A close is a CloseBooks command, which fixes the figures up to a date. A restatement is a
//     later change that alters those figures nevertheless.
//   - A converted report shows all amounts in one reporting currency. An exchange of currencies is
//     posted through conversion accounts, and its margin is its gain or loss (see exchanges.go).
//   - A limited reader may see only some accounts.
package books
