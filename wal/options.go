package wal

import (
	"crypto/rand"
	"fmt"
	"io"

	"juno"
	"juno/vfs"
)

const (
	// SegmentBytesDefault is the length of a segment unless Options say otherwise: small enough
	// to be read and verified in a tenth of a second, large enough that sealing one, which costs
	// a few syncs, is rare.
	SegmentBytesDefault = 32 << 20
	// SegmentBytesMax bounds Options.SegmentBytes. Verify holds a whole segment in memory for
	// each of its workers.
	SegmentBytesMax = 256 << 20

	// segmentFileBytesMax bounds a segment file: what it may hold, one batch more, and an index,
	// which is shorter than what it is about.
	segmentFileBytesMax = 2 * (SegmentBytesMax + BatchBytesMax)

	// allocateBytes is how much disk space the writer takes at a time: a sync into space that is
	// there already takes half the time of one that lengthens the file.
	allocateBytes = 1 << 20
)

// Options say where a log is, and how to treat it.
type Options struct {
	FS  vfs.FS
	Dir string
	// Cluster is written by Create and compared by Open. A zero Cluster given to Open is not
	// compared.
	Cluster juno.ClusterID
	// Origin is the chain hash before entry 1, which Create checks; zero stands for Cluster.
	Origin juno.Hash
	// SegmentBytes is the length at which a segment is sealed, 0 for SegmentBytesDefault. A
	// batch is never split: one that is longer makes a segment longer.
	SegmentBytes int64
	// Entropy salts the checksums, eight bytes a segment; nil for crypto/rand. The simulator
	// gives a seeded reader.
	Entropy io.Reader
	// Held, unless zero, is a position at which the caller holds the state of the ledger, in a
	// snapshot for instance. Open then verifies the hash chain only of segments with entries
	// after it; a log that ends before it, or has another hash there, is ErrDiverged. Create
	// ignores it.
	Held juno.Pos
	// Fenced gives format 2 to every segment that is begun, see Log.Fence.
	Fenced bool
	// Tolerant opens a damaged log, and lets it be scrubbed and repaired: see Log.Damage. Only a
	// read that needs what is damaged fails, with a *CorruptError for the first such entry. Records
	// yields one for each HistoryGap in its range, and goes on if the caller does. Append refuses
	// with one, and writes nothing, a truncation to an entry whose chain hash is not known, unless
	// the batch has TruncateHash. Once damage was found, Append leaves out a proof or checkpoint
	// record that is older than one which the log has held.
	// A Tolerant writer keeps a second copy of its tip and state records in the file TIP.
	Tolerant bool
	// Observer, unless nil, is told of damage when it is found, by the goroutine that found it:
	// in Open, a read, Scrub or Repair. It must not wait for, or call, Offer or Repair. It is no
	// function, so that Options can be compared.
	Observer interface{ Damaged(Damage) }
	// Boot tells one run of the operating system from another. A log that was written under the
	// same one has seen no power failure, so its TIP is up to date. Empty stands for the boot id of
	// Linux if FS is vfs.OS, and for "not known" otherwise. The simulator counts power failures.
	Boot string
}

func (o *Options) complete() error {
	if o.FS == nil || o.Dir == "" {
		return fmt.Errorf("%w: no file system or no directory", ErrOptions)
	}
	if o.SegmentBytes == 0 {
		o.SegmentBytes = SegmentBytesDefault
	}
	if o.SegmentBytes < segmentHeaderBytes || o.SegmentBytes > SegmentBytesMax {
		return fmt.Errorf("%w: segments of %d bytes, at most %d",
			ErrOptions, o.SegmentBytes, SegmentBytesMax)
	}
	if o.Tolerant && o.Boot == "" {
		o.Boot = bootID(o.FS)
	}
	if len(o.Boot) > bootIDBytesMax {
		return fmt.Errorf("%w: a boot id of %d bytes, at most %d",
			ErrOptions, len(o.Boot), bootIDBytesMax)
	}
	if o.Entropy == nil {
		o.Entropy = rand.Reader
	}
	return nil
}

// salt draws the salt of a new segment.
func (o *Options) salt() (uint64, error) {
	var b [8]byte
	if _, err := io.ReadFull(o.Entropy, b[:]); err != nil {
		return 0, fmt.Errorf("salt of a segment: %w", err)
	}
	return juno.NewDecoder(b[:]).U64(), nil
}
