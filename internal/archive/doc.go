// Package archive copies the history of a ledger to a directory or a bucket, and reads it back.
//
//	last, err := archive.Update(ctx, &archive.Options{Ledger: ledger, ID: id, To: store})
//	err = archive.Read(ctx, store, id, receiver, nil)
//
// This package is not for applications (docs/develop/GO.md#go-packages).
//
// Read update.go first, which writes an archive, and repair.go, which fills its gaps. Then read.go
// reads one, and held.go checks which entries a node may drop from its log. docs/GLOSSARY.md
// defines the terms of a ledger.
//
// # Concepts
//
// An archive is made of files called parts. A part is an export (package snapshot) whose entries
// continue the part before it. The first part begins with entry 1, or with a snapshot, which is
// also called a state. The name of a part gives its first and last entry:
//
//	LEDGER/000000000001-000000250000.juno
//	LEDGER/000000250001-000000250117.juno
//
// LEDGER is the hash that identifies the ledger, so one location can hold several ledgers. The name
// of a part that begins with a snapshot ends in .state.juno. A part is not changed or removed,
// because the storage may forbid both. A part can be overwritten only if two processes upload it at
// once, and it has more than 1 GiB or the server lacks conditional writes.
//
// An entry is certified once a certificate proves that it is committed. Not every entry has a
// certificate of its own, and a part ends at one that has.
//
// Parts can overlap, for example if several nodes of a cluster archive to one location. A chain is
// a sequence of parts from entry 1 on, in which each part begins where the previous one ends. A gap
// is a range of entries that the archive lacks although it has later ones. An operator can accept a
// gap, which gives its entries up. A part is cold if it is in a storage class from which it must be
// restored before it can be read.
//
// A round is one call of [Update], and a process that calls it is an archiver. Besides parts, a
// round stores small objects called markers. For example, LEDGER/writer-FIRST-ID records that a
// copy of the ledger took over at entry FIRST.
//
// After a promotion, the new primary's parts are normally in the folder timelines/LEDGER/WRITER,
// and a signed promotion record says which parts of the old primary still count. That history is
// called the archive's timeline. All functions see only it, unless their store is a view of another
// timeline (package archivefile). A writer is a copy of a single-node ledger that has taken over as
// its primary (package lineage). Only release 0.9.0 began timelines. A later promotion continues
// the folder of the old primary.
//
// A ledger may drop old entries from its log once the archive has them. To be sure that it has,
// [Held] reads them back: it downloads their parts and compares them with the log.
//
// # Guarantees
//
// [Update] archives entries up to the newest one that a certificate proves. It can be stopped at
// any point, and several may run at once on copies of one history, because entries that they write
// twice are the same. [Read] passes a chain of parts to a receiver as if they were one export. The
// receiver must verify that export, because neither the storage nor the names are trusted. Parts
// after missing entries cause [ErrGap], unless the gap was accepted and a part with a snapshot
// follows it. Parts that overlap the chain are read too: see [ErrDamaged] and [ErrConflict]. If the
// receiver already has some entries, the parts before its last entry need not be read, so gaps and
// damage among them can go unnoticed.
//
// # What it does not do
//
// Storage that hides the newest parts shows an older history, which is true as far as it goes. Only
// a reader that knows a later entry notices. Storage that hides a promotion can show entries that
// the promotion has abandoned. Parts are not encrypted, and hold no private keys.
package archive
