// Package handover writes and verifies audit packages: the books of a period as CSV files, with the
// query receipts that prove them (docs/FORMATS.md, ADR 0060).
//
// One function, builder.build, turns the answers to a fixed series of queries into the files. Write
// gets the answers from a ledger and stores the bytes. Verify gets them from the stored receipts,
// checks that each answers the query that is due, and compares the bytes. So no statement, hash or
// count in a package is trusted.
//
// Memory holds one receipt, a few amounts for each balance, and the backdated amounts of a chain.
// The queries, the columns, the descriptions and the warnings of README.txt are the format: a
// change to any of them needs a new version.
package handover
