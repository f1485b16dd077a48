// Package archive keeps the history of a ledger at another place, a directory or a bucket, and
// reads it from there.
//
//	last, err := archive.Update(ctx, &archive.Options{Ledger: ledger, ID: id, To: store})
//	err = archive.Read(ctx, store, id, receiver)
//
// This package is not for applications (docs/CLIENTS.md#go-packages). Its released names keep
// working, but it gets no new ones.
//
// # Concepts
//
// An archive is made of parts. A part is a carrier (package snapshot) whose entries continue those
// of the part before; the first one begins with entry 1, or with a snapshot whose state is proven.
// Its name says what it has:
//
//	LEDGER/000000000001-000000250000.juno
//	LEDGER/000000250001-000000250117.juno
//
// LEDGER is the hash that names the ledger, so one place can have several. The name of a part that
// begins with a state ends in .state.juno. A part is never changed or removed: the place may forbid
// both. An object LEDGER/writer-FIRST-ID says that a copy of the ledger took over with that entry.
//
// After a failover, the new primary's parts are in the folder timelines/LEDGER/WRITER, and a signed
// promotion record says which parts of the old primary still count. All functions see only that
// history.
//
// # Guarantees
//
// [Update] archives entries up to the newest that a certificate proves. It can be stopped at any
// point, and several may run at once: what they write twice is the same. [Read] shows a receiver
// one carrier that is made of all parts. What that proves, the receiver finds out: neither the
// place nor the names are believed. Parts after missing entries are [ErrGap], unless an
// operator has given those entries up, and a part with a state follows them. Every file that is
// named like a part is read: see [ErrDamaged] and [ErrConflict].
//
// # What it does not do
//
// A place that hides the newest parts shows an older history that is true as far as it goes.
// Whoever knows a later entry notices. Parts are not encrypted, and hold no keys.
package archive
