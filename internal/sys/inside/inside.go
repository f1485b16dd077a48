// Package inside lets Juno's public packages share a function without promising it to programs.
//
// The name of such a function begins with Internal, and one of its parameters has a type of an
// internal package, so that no other module can call it. A function that needs no such parameter
// takes a [Key], as in ledger.Internal(inside.Key{}).Guard().
package inside

// Key can be made only in this module and its engines.
type Key struct{ _ struct{} }
