// Package books computes the reports by accounting date: balance sheets, income statements, trial
// balances, account statements and open items, with their warnings. It also holds the rows that
// package db supplies to the accounting tables of package db/sql.
//
// A [Reader] computes one report. It reads the ledger through a [Source], and gets its memory from
// a [Host]. Package db/sql implements both, checks the arguments and describes the columns.
//
// A balance is stored as credits less debits. A report shows it with the sign of the account's
// kind, and adds it to the total of every parent: "assets:bank:usd" to "assets:bank" and "assets".
// Currencies are never added to each other. The package is pure.
package books
