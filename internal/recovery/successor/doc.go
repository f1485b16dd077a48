// Package successor carries out a disaster recovery on files and nodes (docs/RECOVERY.md).
//
// A recovery replaces a ledger, the predecessor, by a successor with a new genesis and new node
// keys. The successor continues the predecessor's history after a position called the head. Package
// internal/recovery decides where that is. The steps are, in the order for reading:
//
//   - source.go verifies the surviving copies of the history, and chooses the best;
//   - approve.go collects the administrators' approvals of the successor's genesis;
//   - seed.go gives the successor's nodes the history, which continuation.go converts;
//   - adopt.go switches the directories of clients, and retires the old nodes' directories;
//   - fence.go halts the nodes of the predecessor that still run.
//
// single.go takes the steps at once for a ledger of one voter. sandbox.go uses the same mechanism
// to make a copy for tests.
package successor
