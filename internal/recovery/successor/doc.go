// Package successor carries out a disaster recovery on files and nodes (docs/RECOVERY.md): it reads
// sources, collects the administrators' approvals of a successor's genesis, seeds its nodes with
// the history, switches directories to it, and halts nodes of the predecessor.
//
// Package internal/recovery decides where the successor continues.
package successor
