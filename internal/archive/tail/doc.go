// Package tail commits the entries of a single-node ledger in its archive.
//
// The tail is one numbered sequence of objects in the folder tail/LEDGER of the archive. An entry
// is committed when an [Object] with it exists. The store lets only one directory create a name, so
// the history never branches, however many directories have the node's key. Clocks decide when a
// directory tries to become the primary, but never whether it succeeds.
//
// Read object.go first, then writer.go and follower.go. docs/internals/SPECIFICATION.md §6 states
// the protocol, and package internal/test/failover searches a model of it.
//
// # Terms
//
// A directory holds the log of a node. The primary is the directory that writes, and uses a
// [Writer]. A standby is any other directory that keeps up with the tail, and uses a [Follower]. A
// session is one period in which one process is the primary, and has a random id. A claim is the
// object that begins a session, and a beat is a sign of life of an idle primary. A part is a file
// of the archive with many entries, which a round of the archiver writes (package archive). A part
// covers an object if it has all entries up to the end of that object. A directory keeps its
// sessions and its place in the tail in a [State].
//
// # Guarantees
//
// The primary creates an object before it writes the entries to its log. So every log is a prefix
// of the archive, and no directory ever has to drop an entry. A new primary has every entry that
// any directory has acknowledged or shown. A replaced primary finds the claim under its next name,
// and commits nothing more.
//
// # What it does not do
//
// The guarantees need a store whose conditional creation and listing are correct. They end if
// somebody empties or rolls back the tail, or resumes a snapshot of a machine's memory. fitness.go
// looks for such stores and such damage, but may find them only after some entries were
// acknowledged. Whoever can write to the archive can stop the primary, but cannot make a directory
// accept an entry.
package tail
