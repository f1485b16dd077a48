// Package recovery decides how a ledger that has lost its quorum continues.
//
// A recovery begins a new ledger, the successor, with new voters. The successor continues the
// history of its predecessor after the head, which is the highest position that a surviving copy of
// the history has certified. Such a copy is called a source.
//
// Read head.go first: [Prove] finds the head of one source, and [Choose] takes the highest. [Draft]
// then makes the genesis of the successor, for administrators to approve.
//
// The package is pure. Package salvage reads the sources, package successor carries out the
// recovery, and package verify decides what a certificate or a genesis proves.
//
// # Terms
//
// A position (juno.Pos) is the index of an entry and its chain hash, which covers all entries
// up to it. The genesis is the file with which a ledger begins. A successor's genesis is its
// predecessor's with one more juno.Recovery.
//
// An epoch is the range of entries under one membership, and ends with the entry that changes
// the membership. That entry and its certificate are the end of the epoch (juno.EpochChange). A
// certificate has the votes of a quorum for a position. A commit certificate proves that the
// position is committed, and a prepare certificate only that it may be. A detached certificate
// includes the entry headers that are needed to verify it without the log. A recovery is
// rewound if it continues a point that an operator has chosen, and gives up the later entries.
package recovery
