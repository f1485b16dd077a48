// Package wal implements the write-ahead log, which is the authoritative copy of a ledger. The
// ledger's state can be rebuilt by executing the log's entries.
//
// This package is not for applications (docs/CLIENTS.md#go-packages).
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
// The chain hash at an entry covers that entry, its index and all earlier entries. The tip is the
// position (index and chain hash) of the newest entry. The start is the position before the first
// entry. For a log that begins with entry 1, it has index 0 and the hash [Options.Origin], which is
// usually the cluster id. It is later for a log that begins at a snapshot, and after [Log.Drop].
//
// A truncate, also called a cut, discards the uncommitted entries after some index. It is written
// as a record and erases nothing, so a segment may contain dead entries, which a later truncate has
// discarded. The other entries are live.
//
// The base of a segment is the position that was the tip when the segment was begun. The footer of
// a sealed segment is its index, which locates its entries and records, and its summary, which is
// all that Open needs to know of it (see "Files"). DURABLE, which the source calls the marker, and
// TIP are the side files. Both record how far the log was synced.
//
// An entry is stored in a long form, with its term and time, or in a short form, which takes them
// from the entry before. A checkpoint is a long-form entry that the segment's index lists with its
// offset and the chain hash before it, so that reading can begin there. The bytes from one
// checkpoint to the next are a block. A checkpoint record is unrelated: it is a history record with
// the voters' signatures on a state hash.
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
// # Recovery
//
// A torn tail is what a crash leaves of batches that were not synced. Open removes a torn tail.
// Apart from that it removes only leftovers: temporary files, an unfinished footer, and the
// segments of an interrupted [Log.Drop]. Damage to anything that is known to be synced is never
// removed, because what cannot be read may have been acknowledged: it is a [CorruptError] with file
// and offset, or the [Damage] of a Tolerant log. If a batch cannot be read, each of the following
// proves that it was synced, so that it is damaged and not torn:
//
//   - The batch is in a segment that is not the last, or is the first batch of its segment. Both
//     are synced before the next file, or the file itself, gets its name.
//   - A later batch says so. Every batch header holds the offset up to which the file was durable
//     when the batch was written. Open searches for an intact header anywhere after the damaged
//     batch.
//   - The file DURABLE says so. After each sync the position reached is written there, without
//     waiting. If the process is killed the kernel still writes it; Close and MarkDurable sync it.
//     So it can be out of date only if the process ended between the sync and that write, or after
//     a power failure within seconds of the batch.
//   - The caller says so: a log that ends before [Options.Held] is refused. If a Tolerant log has
//     lost its tail, the entries up to Held count as damaged instead.
//   - Its shape says so. A crash leaves parts of a batch missing: sectors that were never written
//     read as zeros, or the end was never written. A batch that has its last byte, and no empty
//     sector from the damage on, was written as a whole and changed later. A Tolerant log still
//     removes it if a current TIP shows that it was never synced.
//
// Open rewrites the batches that it keeps after the offset in DURABLE before it syncs them: after
// a failed sync the kernel serves them from its cache, and would never write them to the disk.
//
// Two cases cannot be decided. After a power failure a batch that neither DURABLE nor a later batch
// shows to be synced may be damaged in a way that looks like missing sectors. Such a batch is
// removed, with those after it. Conversely, a disk that leaves garbage instead of zeros where a
// write did not arrive makes Open report damage where there is only a torn tail. Unless the log is
// Tolerant, Open then refuses a log that it could have opened.
//
// # Damage and repair
//
// With [Options.Tolerant], a log opens even if it is damaged, unless too little is left to tell,
// for example, where it begins. [Log.Damage] lists the damage that Open found, and what reads and
// [Log.Scrub] find later. [Log.Offer] takes replacement entries from any source, and accepts them
// if they lead to a chain hash that the log holds: such entries are proven. [Log.Repair] then
// rewrites the segment. Damage to framing, indexes, DURABLE or dead entries normally needs no
// source. Nothing is appended to a damaged segment: the log begins the next one.
//
// A record that fails its checksum is lost. A lost entry also makes the short-form entries after it
// unreadable, at most 31, until it is offered, because they take their term and time from it. A
// hole is a range of bytes that cannot be read. Entries carry no index, so the indexes of the
// entries after a hole must be worked out, for example from the segment's index, from its summary,
// or by finding the one index at which a batch gives its chain hash. If the summary is lost, a hole
// may hide a truncate. The entries between the last proof record and the hole then count as damaged
// too, unless a chain hash after the hole confirms them. This relies on the writer never truncating
// below a proof record, or below [Options.Held].
//
// After each sync, the file TIP gets a copy of the last segment's header and summary and of the
// state records. TIP itself is not synced then. So a log whose last segment is destroyed still
// knows its tip and its state, and its lost entries are a damaged range like any other. Unless
// DURABLE is ahead of it, the copy counts as current if the log was closed, or if the operating
// system has not restarted since ([Options.Boot]). After a power failure the copy may describe only
// a prefix of the segment. If damage then reaches the last known batch, or may hide a state record
// written after the copy, [Log.TailLost] is true. The first undecidable case above remains: batches
// that neither TIP nor DURABLE has recorded, and that vanish without a trace, look as if they were
// never written.
//
// # Files
//
//	LOCK           held while a Log is open
//	DURABLE        how far the log was durable; two slots
//	TIP            a copy of the tip and the state; written by a Tolerant log
//	TAIL_LOST      empty; there while [Log.TailLost] is true
//	00000001.wal   segments, numbered without gaps; a new one is written under the name
//	               00000002.wal.tmp, synced, and renamed
//
// All numbers are big-endian, except uvarint, which is minimal LEB128. Checksums are CRC-32C. The
// seed of a checksum at offset x of a segment is the checksum of its salt, plus x modulo 2^32: a
// sector that belongs elsewhere does not pass. A zero byte begins nothing: it is space that was
// never written.
//
// Segment header, at offset 0:
//
//	offset size field
//	     0    7 "JUNOWAL"
//	     7    1 version: 1, or 2 once the log is fenced ([Log.Fence], [Options.Fenced])
//	     8    8 number of the segment, as in its name
//	    16    8 number of the oldest segment of the log when this one was begun
//	    24   32 cluster id
//	    56    8 index of the tip when the segment was begun
//	    64   32 chain hash at the tip
//	    96    8 salt, random: nobody who can put bytes into an entry can forge a header with it
//	   104    4 checksum of the 104 bytes before, seed 0
//
// Batches follow, each header, records, trailer:
//
//	header  0 1 0xB5
//	        1 4 length of the records in bytes
//	        5 4 offset in this file up to which it was durable, at most the offset of the header
//	        9 4 checksum of the 9 bytes before
//	record  0 1 type
//	        1 n length of the body, uvarint
//	          m body
//	          4 checksum of type, length, and body
//	trailer 0 1 0x03
//	        1 32 chain hash at the tip after this batch
//	       33 4 checksum of the 33 bytes before
//	       37 1 0xE5: no tear leaves this byte
//
// The types of records, and their bodies:
//
//	0x01       truncate: index (8), chain hash at it (32). The tip is there now. Only first
//	           in a batch.
//	0x10–0x1f  state record of that kind: index (uvarint), bytes
//	0x20–0x3f  history record of that kind: index (uvarint), bytes
//	0x40|type  entry: milliseconds since the entry before (uvarint), payload
//	0x80|type  entry: term (8), time (8), payload
//
// The order in a batch is truncate, entries, records in the order given. The index of an entry is
// the tip's plus one. The long form 0x80 is used exactly where the short form cannot be, and where
// a reader may begin: for the first entry of a batch, where the term changes, where the time goes
// back, and at a checkpoint. A checkpoint is due at the first entry of a segment, at the first
// after a truncate, and at the first that is 32 entries or 8 KiB or more after the last one.
//
// The first batch of a segment holds the newest state record of each kind, so the last segment
// alone tells the state.
//
// A segment that is full, or long when the log is closed, is sealed by an index and a summary after
// the last batch, and ends there. [Log.Drop], [Log.Fence] and the handling of damage can seal a
// segment too:
//
//	index   0 1 0xEA
//	        1 4 length of the body
//	          m body: the checkpoints of each run: for each run, number of checkpoints (uvarint)
//	            and for each: index and offset (uvarint each, minus the previous one in
//	            the run) and the chain hash before its entry (32);
//	            then the history records: number of kinds (uvarint), for each kind, ascending:
//	            kind (1), number of records (uvarint), for each: index and offset (uvarint each,
//	            minus the previous one of the kind)
//	          4 checksum of all before
//	summary   m body: offset of the index (4), index and chain hash of the tip (8, 32),
//	            number of runs (uvarint) and for each, first and last index and offset of its
//	            first and after its last entry (uvarint each);
//	            state records: number (uvarint), for each, ascending by kind: kind (1), offset
//	            (uvarint); history: number of kinds (uvarint), for each, ascending: kind (1),
//	            index of the first and of the last record (uvarint each)
//	          4 length of the body
//	          4 checksum of body and length
//	          1 0xFE
//
// A run is a sequence of entries in one segment without a truncate between them. Its first index
// tells how far the log had been truncated before it.
//
// DURABLE has a slot at offset 0 and one at 512, which are written alternately:
//
//	offset size field
//	     0    7 "JUNODUR"
//	     7    1 version, 1
//	     8    8 number of this write; the slot is the one at offset 512 * (number mod 2)
//	    16    8 segment
//	    24    8 offset in the segment up to which everything is durable
//	    32    4 checksum of the 32 bytes before, seed 0
//
// TIP is overwritten in place; bytes after the checksum mean nothing:
//
//	offset size field
//	     0    7 "JUNOTIP"
//	     7    1 version, 1
//	     8    4 offset of the checksum
//	    12    1 1 if the log was closed, else 0
//	    13  108 header of the last segment
//	   121      boot id (length-prefixed); start of the log (8, 32); number of state records
//	            (uvarint) and for each: kind (1), index (uvarint), bytes (length-prefixed); the
//	            body of a summary, whose offset of the index is where the synced batches end
//	          4 checksum of all before, seed 0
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
//
// # Reading the source
//
// The source uses these further terms:
//   - A view is the immutable state of the log that readers see.
//   - A span is the live part of a run. The spans of a view map each index to its segment.
//   - A region stands in for one or more damaged segments, with one slot for each entry. To isolate
//     damage is to make a region for its segment.
//   - A survey reads what is left of damaged files, and builds their region. It works on items: the
//     intact batch headers, records and trailers of a file, and the holes between them. To place
//     the items after a hole is to find the indexes of their entries.
//   - An offer holds the entries that one source has sent for a region, and that are not proven
//     yet. Their bytes are in the region's spill file.
//   - An edition is a counter by which a reader notices that segments were isolated or replaced.
//
// Read log.go first. Then follow one of these paths:
//   - Writing: append.go, encode.go, and roll.go, which seals a segment and begins the next.
//   - Reading: read.go and index.go.
//   - Opening: load.go reads the directory, torn.go tells a torn tail from damage, and recover.go
//     prepares the log for writing.
//   - Damage: region.go. scan.go and survey.go build a region, offer.go and prove.go fill it, and
//     rewrite.go turns it into segments again.
package wal
