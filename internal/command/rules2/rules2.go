// Package rules2 holds the bundled contracts for ledgers that are not upgraded to rules version 3.
//
// They are the texts of release 0.2.0, and never change. Where a text in package contracts calls
// functions that earlier rules do not have, a ledger with earlier rules gets the text of this
// package instead. The texts here accept any name as the payer.
package rules2

import (
	"embed"
	"strings"
)

//go:embed *.hop
var files embed.FS

// Text returns the file of a contract: a comment and one module.
func Text(name string) (string, error) {
	text, err := files.ReadFile(name + ".hop")
	return string(text), err
}

// Refuses reports whether a text calls a function that rules version 2 does not have.
func Refuses(text string) bool {
	return strings.Contains(text, "(as-payer") || strings.Contains(text, "(can-receive?")
}
