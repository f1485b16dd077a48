// Package failover is an executable model of the failover protocol of a single-node ledger, which
// docs/internals/SPECIFICATION.md §6 describes. It is for tests only, and shares no code with the
// product.
//
// # What is modelled
//
// The first model, in protocol.go, has no clock. A primary, its standbys and a clone share one
// archive. Any process may be frozen between any two steps, and an operator may promote any
// directory at any time, which covers the automatic promotions too. Further steps are crashes, lost
// responses, late uploads, a lost mount, rounds with their deletions, a new key of the node, growth
// to a cluster and shrinking again, the end of the tail, and the upgrade from a release without a
// tail. Every entry of a log counts as shown, because a reader may open the directory at any time.
//
// The second model, in timers.go, advances in seconds. It shows that a standby takes over from a
// dead primary in time, and never from one that could reach the archive whenever the standby could.
// With two books, it shows why a gateway of books must not take over by itself.
//
// The search visits every state that can be reached within a bound, such as two payments, two
// claims and one crash. Every rule can be switched off, and a test shows that the search then finds
// a violation.
//
// # What is left out
//
// A listing of the archive is atomic. Files with entries are never lost or replaced. A cluster is
// one directory that commits without the tail. Forged objects, halts and recoveries under a new
// identity are not modelled.
package failover
