// Package books holds the rows that package db supplies to the accounting tables of package db/sql,
// and computes the balance sheet and the income statement from balances.
//
// A balance is stored as credits less debits. A report shows it with the sign of the account's
// kind, and adds it to the total of every parent: "assets:bank:usd" to "assets:bank" and "assets".
// Currencies are never added to each other. The package is pure.
package books
