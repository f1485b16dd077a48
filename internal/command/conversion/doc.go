// Package conversion names the accounts that balance exchanges of currencies, and writes the
// warnings about them. Reports and audit packages both derive these warnings from the rows of the
// table conversions.
//
// An entry must balance in each currency, so an exchange of 100 USD for 90 EUR posts both amounts
// to an equity account such as equity:conversion. Those two postings are the sides of the exchange.
// If they are in separate entries, they are paired by their value. The difference of their values
// in the reporting currency is a gain or a loss, and is part of the result, which is the period's
// net income.
//
// The package reads no ledger and pairs no sides; db/internal/books does both.
package conversion
