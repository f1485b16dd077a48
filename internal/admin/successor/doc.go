// Package successor carries out a disaster recovery on files and nodes (docs/operate/RECOVERY.md).
//
// A recovery replaces a ledger, the predecessor, by a successor with a new genesis and new node
// keys. The successor continues the predecessor's history after a position called the head. Package
// internal/directory/recovery decides where that is. The steps are, in the order for reading:
//
//   - source.go verifies the surviving copies of the history, and chooses the best;
//   - approve.go collects the administrators' approvals of the successor's genesis;
//   - seed.go gives the successor's nodes the history, which continuation.go converts;
//   - adopt.go switches the directories of clients, and retires the old nodes' directories;
//   - fence.go halts the nodes of the predecessor that still run.
//
// single.go approves and seeds in one step, for a ledger of one voter. sandbox.go uses the same
// mechanism to make a copy for tests. mode.go chooses whether the successor begins halted or
// with held deadlines, and lost.go finds the entries that a recovery has not kept.
//
// To seed a node is to give it the predecessor's history. A clients' directory has the genesis
// and the keys of clients, but neither a log nor a node key. A source is rewound if it was
// restored to a point that an operator has chosen. A halted ledger accepts no commands (package
// halt).
package successor
