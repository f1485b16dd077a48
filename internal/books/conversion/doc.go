// Package conversion names the accounts that balance exchanges of currencies, and words the
// warnings about them. Reports and audit packages derive these from the same rows, those of the
// table conversions.
package conversion
