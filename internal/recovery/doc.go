// Package recovery decides how a ledger that has lost its quorum continues: [Choose] takes the
// highest certified position that any source proves, and [Draft] makes the genesis of a successor
// from it, for administrators to approve.
//
// The package is pure. It reads no source itself (internal/recovery/sources does), and package
// verify alone decides what a certificate or a genesis proves.
package recovery
