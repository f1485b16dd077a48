// Package dataset writes the history of a ledger as Parquet files, which DuckDB, ClickHouse, Spark
// and others read where they lie, and checks such files.
//
//	m, err := dataset.Update(ctx, dataset.Options{Ledger: ledger, To: store})
//	report, err := dataset.Verify(ctx, store, dataset.Checks{})
//
// # Concepts
//
// A dataset has a directory for each table whose rows belong to entries of the log, and in it a
// file for every so many entries; files of state tables stand beside them:
//
//	manifest.json                               what is here, signed
//	log/000000000001.parquet                    entries 1 to 250000
//	transfers/000000000001.parquet              the transfers that they made
//	transfers/000000250001.parquet              the newest file grows until it is full
//	accounts.parquet                            balances at the head of the manifest
//	accounts_as_of/as_of=4711/accounts.parquet  balances at a chosen moment
//
// The manifest has the hash of every file, the newest entry that they go up to, and the receipt of
// that entry: a quorum of the ledger's voters has committed it.
//
// # Guarantees
//
// A dataset goes up to an entry that a certificate proves, never further. Whoever reads all files
// of a table finds each row once, also while Update runs and after it was killed: the newest file
// is replaced by a longer one under the same name. Update goes on where the manifest ends.
//
// # What is proven
//
// The files in log/ are the links of the hash chain. [Verify] follows it to the entry that the
// receipt proves, so nobody can have changed a link. What commands did is computed; for it the
// manifest is the claim of its signer, who must be a node or a client in the genesis.
// [Checks.Against] compares every row with a ledger that the caller has verified; then a complete
// dataset needs no signature.
package dataset
