// Package embedded runs a whole Juno ledger in one process and one directory, without a server.
//
// This package is for applications (docs/develop/GO.md#go-packages).
package embedded
