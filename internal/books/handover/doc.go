// Package handover writes and verifies audit packages: the books of a period as CSV files, with the
// query receipts that prove them (docs/internals/FORMATS.md). A receipt is a query with its result,
// signed by the ledger's nodes.
//
// One function, builder.build, turns the results of a fixed series of queries into the files. Write
// gets the results from a ledger and stores the bytes. Verify gets them from the stored receipts,
// checks that each answers the query that is due, and compares the bytes. So no statement, hash or
// count in a package is trusted. Read build.go first. WriteUnsigned writes the files without
// receipts, for a reader who has no node's key.
//
// In this package, "package" means an audit package. Its position is the log entry at which all its
// queries are read. Its manifest, juno-audit.json, has the writer's choices, such as the period. A
// long result is read in pages, each with its own receipt. The type statement is an SQL text, and a
// question is its query for one page. A chain is a series of packages, each of which continues the
// one before; Report.After is the position of that earlier package, or zero. A ledger that begins
// with a snapshot lacks its early entries; Report.First is the first one that it has.
//
// An entry has an accounting date, which its author chooses, and a time at which the ledger
// recorded it. A late entry is dated in the period, but was recorded after it. A backdated entry is
// dated before a package's period, but was recorded after the previous package's position or,
// without one, during the period.
//
// A command of the log can hold several journal entries, a group, so an entry is named by its log
// index and its place in the command. The result of a period is its net income, and a result
// account is an income or expense account. A closing entry has the tag closing, or reverses an
// entry that has it, and is kept out of the income statement. The tag counts only if its author had
// authority over the accounts whose reports it changes. The books are closed through a day once the
// ledger refuses entries with that date or an earlier one. A restatement changes the figures of a
// period after the books were closed for it. Converted statements show all currencies in one, the
// reporting currency.
//
// Memory holds a few receipts, a few amounts for each balance, the places of the closing entries,
// and the backdated amounts of a chain. The queries, the columns, the descriptions and the warnings
// of README.txt are the format: a change to any of them needs a new version.
package handover
