// Package conversion names the accounts that balance exchanges of currencies, and words the
// warnings about them. Reports and audit packages both derive these warnings from the rows of the
// table conversions.
//
// The package reads no ledger and pairs no sides; db/internal/books does both.
package conversion
