// Package failover is an executable model of the failover protocol of a single-node ledger, which
// docs/SPECIFICATION.md §6 describes. It is for tests only, and shares no code with the product.
//
// # What is modelled
//
// Three directories share one archive. The first is the primary, and the others are standbys. A
// step is a payment, a comparison with the archive, an archive round, an update of a standby, a
// promotion or a resume. Further steps are faults and mistakes: a write to a standby, a copy made
// with cp, a lost or forged promotion record, a change of the node's key, and dropping the log.
//
// A round or a promotion reads the archive once, and then uploads some objects one after another.
// It can be interrupted before any of them. The remaining objects then arrive at any later time, or
// never, which covers slow requests, timeouts and crashes. An outage needs no step of its own,
// because a directory may always pay, be resumed or be promoted by force without a comparison.
//
// The search visits every state that can be reached within a bound, such as two payments, two
// takeovers and one interrupted upload. Comparisons, rounds and updates are not limited. In each
// state it checks the properties in properties.go. Every rule of the protocol can be switched off,
// and a test shows that the search then finds a violation.
//
// # What is left out
//
// A listing of the archive is atomic. Files with entries are never lost or replaced. A resume is
// visible exactly when a file with its first entry is, whereas the product needs a separate marker.
// Halts and recoveries under a new identity are not modelled.
package failover
