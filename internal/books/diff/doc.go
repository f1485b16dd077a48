// Package diff compares the results of one query at two entries of a ledger, or on two copies, and
// searches for the entries that have changed the result. juno diff, the shell's \diff and the web
// UI's page Verify all use it. Read compare.go first.
//
// A result is a multiset: repeated rows count, and their order does not. Numbers are compared by
// value, so 1.5 equals 1.50. A side is one of the two results. The earlier side is kept in memory,
// and the later one is matched against it row by row.
//
// The search (why.go) bisects the range of entries, and keeps only a digest of each result. Every
// entry that it lists has changed the result. It does not look into a part of the range that begins
// and ends with the same result, so it can miss a change that a later entry has undone.
//
// The package trusts the ledger that it is given, and does not verify its log. It stores nothing.
package diff
