// Package wal implements the write-ahead log, which is the authoritative copy of a ledger. The
// ledger's state can be rebuilt by executing the log's entries.
//
// This package is not for applications (docs/develop/GO.md#go-packages).
//
// Read log.go first. Then follow one of these paths:
//   - Writing: append.go, encode.go, and roll.go, which seals a segment and begins the next.
//   - Reading: read.go and index.go.
//   - Opening: load.go reads the directory, torn.go tells a torn tail from damage, and recover.go
//     prepares the log for writing.
//   - Damage: region.go. scan.go and survey.go build a region, offer.go and prove.go fill it, and
//     rewrite.go turns it into segments again.
//
// The layout of the files is in format.go, and docs/GLOSSARY.md defines the terms of a ledger.
//
// # Concepts
//
// A [Log] is a directory of append-only segment files. They hold the entries of one cluster's log
// and the records that consensus must not lose. A batch that was synced is never changed in place:
// a repair replaces a whole segment.
//
// A [Batch] holds what one step of the consensus core writes: a truncation, entries, and records,
// each of them optional. A batch takes effect as a whole or not at all, and normally costs one
// write and one sync of a segment.
//
// An entry is a [juno.Entry]. The log checks that it has the next index, and extends the hash chain
// with it. A [juno.Record] has a kind, the index of an entry that it concerns, and bytes that the
// log does not interpret. Records of a kind below [juno.RecordHistoryMin] are state records: the
// newest of a kind replaces the older ones. Records of the other kinds are history records: none
// replaces another, and they can be found by their index. A proof record is the history record that
// holds a commit certificate.
//
// The tip is the position of the newest entry. The start is the position before the first entry.
// For a log that begins with entry 1, it has index 0 and the hash [Options.Origin], which is
// usually the cluster id. It is later for a log that begins at a snapshot, and after [Log.Drop].
//
// A truncate, also called a cut, discards the uncommitted entries after some index. It is written
// as a record and erases nothing, so a segment may contain dead entries, which a later truncate has
// discarded. The other entries are live.
//
// # Writing
//
// Only one goroutine may call [Log.Append], [Log.Sync], [Log.AppendSync], [Log.MarkDurable],
// [Log.Drop], [Log.Fence] and [Log.Close]. Appended entries can be read at once; they are durable
// when Sync has returned. A truncate is a record like any other: after a crash it is there with its
// whole batch, or not at all. A log is never truncated below the floor ([Log.SetFloor]), the index
// up to which the caller knows the entries to be committed.
//
// A sync of new batches fails if the segment is no longer at its path, see [Log.CheckPath].
//
// After a failed write or sync the contents of the file are unknown. From then on every writing
// call returns that first error, wrapped in [ErrFailed]. The process must stop; the next Open finds
// out what the file holds. A full disk is reported as [vfs.ErrNoSpace], also wrapped in ErrFailed.
// Failures that put no batch at risk can be exempt, such as those in the temporary files of a
// repair. A batch that is refused because of a mistake of the caller ([ErrBatch], [ErrFloor])
// changes no entry or record.
//
// # Reading
//
// Any number of goroutines may read while one writes. A reader sees the log as it was, up to the
// tip, at the moment of the call, but it can get [ErrOutOfRange] for entries that are dropped or
// truncated meanwhile. In an undamaged log, [Log.Entry] and [Log.Pos] cost at most one pread,
// usually of a few kilobytes, and one more if the index of the segment is not in memory. The
// checksum of a record is verified whenever the record is read. Open verifies the hash chain of the
// segments that it is not told to trust; [Log.Check] and [Verify] verify all of it.
//
// # Guarantees
//
// Everything that was synced is there after any crash, or Open reports that it is missing. Of the
// batches that were not synced, a prefix of whole batches is there, or nothing. Nothing appears
// that was not appended.
//
// # What it does not do
//
// The package does not know who signed what, or what the bytes of a record mean. It does not
// protect against an attacker who can write to the disk and recomputes every checksum and hash;
// commit certificates and signatures do, which a caller of [Verify] can check in its callbacks. It
// reads no clock and starts goroutines only to verify.
package wal
