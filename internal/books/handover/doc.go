// Package handover writes and verifies audit packages: the books of a period as CSV files, with the
// query receipts that prove them (docs/FORMATS.md, ADR 0060). A receipt is a query with its result,
// signed by the ledger's nodes.
//
// One function, builder.build, turns the results of a fixed series of queries into the files. Write
// gets the results from a ledger and stores the bytes. Verify gets them from the stored receipts,
// checks that each answers the query that is due, and compares the bytes. So no statement, hash or
// count in a package is trusted. Read build.go first.
//
// In this package, "package" means an audit package. Its position is the log entry at which all its
// queries are read. A long result is read in pages, each with its own receipt. The type statement
// is an SQL text, and a question is its query for one page. A chain is a series of packages, each
// of which continues the one before; Report.After is the position of that earlier package, or zero.
// A backdated entry is dated before a package's period, but was recorded after the previous
// package's position or, without one, during the period.
//
// A command of the log can hold several journal entries, so an entry is named by its log index and
// its place in the command. The result of a period is its net income, and a result account is an
// income or expense account. A closing entry has the tag closing, which keeps it out of the income
// statement. A restatement changes the figures of a period after the books were closed for it.
//
// Memory holds one receipt, a few amounts for each balance, and the backdated amounts of a chain.
// The queries, the columns, the descriptions and the warnings of README.txt are the format: a
// change to any of them needs a new version.
package handover
