// Package dataset writes the history of a ledger as Parquet files, which DuckDB, ClickHouse, Spark
// and others can query in place, and verifies such files. Read update.go first, then verify.go.
//
//	m, err := dataset.Update(ctx, dataset.Options{Ledger: ledger, ID: id, To: store, Key: &key})
//	report, err := dataset.Verify(ctx, store, dataset.Checks{Pinned: id})
//
// This package is not for applications (docs/develop/GO.md#go-packages).
//
// # Concepts
//
// A log table is a table whose rows each belong to one entry of the log. A dataset has a directory
// for each of its log tables, with one file for each fixed range of entries. A state table, such as
// accounts, has a single file with its rows after the last entry:
//
//	manifest.json                               what is here, signed with Options.Key
//	log/000000000001.parquet                    entries 1 to 250000
//	transfers/000000000001.parquet              the transfers that they made
//	transfers/000000250001.parquet              the newest file grows until it is full
//	accounts.parquet                            balances at the head of the manifest
//	accounts_as_of/as_of=4711/accounts.parquet  balances at a chosen moment
//
// The manifest has the hash of every file, the last entry that the files cover (the head), and a
// receipt which proves that a quorum of the ledger's voters has committed that entry. If the entry
// records a recovery of the ledger, the recovery proves it instead.
//
// # Guarantees
//
// A dataset ends at or before the newest entry that a receipt can prove. Whoever reads all files of
// a table finds each row once, also while Update runs and after it was killed: the newest file is
// replaced by a longer one under the same name. Update goes on where the manifest ends.
//
// # What is proven
//
// The rows of the files in log/ are the links of the hash chain. [Verify] follows the chain to the
// entry that the receipt proves, so nobody can have changed a link. Without [Checks.Pinned],
// however, it accepts the receipt of any ledger. The effects of commands are computed, and are not
// in the chain. For them the manifest is the claim of its signer, who must be a client in the
// genesis, or a node or an administrator of a proven membership. [Checks.Against] compares every
// row with a ledger that the caller has verified; then a complete dataset needs no signature.
//
// # Terms in the source
//
// "The library" is the Parquet package that writes the files. A Parquet file consists of row
// groups, which store each column as a series of pages, and of a footer with the metadata in
// Thrift's encoding. The "bounds" of a column are the minimum and maximum in a row group's
// statistics.
//
// A ledger that "begins with a snapshot" has the state after some entry, but not the entries up to
// there. docs/GLOSSARY.md defines the terms of the product.
package dataset
