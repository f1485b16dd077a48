package wal

import (
	"crypto/rand"
	"fmt"
	"io"

	"juno"
	"juno/internal/sys/vfs"
)

const (
	// SegmentBytesDefault is the length of a segment unless Options say otherwise: small enough
	// to be read and verified in a tenth of a second, large enough that sealing one, which costs
	// a few syncs, is rare.
	SegmentBytesDefault = 32 << 20
	// SegmentBytesMax bounds Options.SegmentBytes. Verify holds a whole segment in memory for
	// each of its workers.
	SegmentBytesMax = 256 << 20

	// segmentFileBytesMax limits the size of a segment file. It allows for the largest segment, one
	// more batch, and an index, which is smaller than the batches that it describes.
	segmentFileBytesMax = 2 * (SegmentBytesMax + BatchBytesMax)

	// allocateBytes is how much disk space the writer preallocates at a time. A sync into allocated
	// space takes half the time of a sync that extends the file.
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
	// Entropy supplies the salt of the checksums, eight bytes for each segment; nil means
	// crypto/rand. The simulator gives a seeded reader.
	Entropy io.Reader
	// Held, unless zero, is a position at which the caller holds the state of the ledger, in a
	// snapshot for instance. Open then verifies the hash chain only in the last segment and in
	// those that end after Held. A log that ends before Held, or has another hash there, gives
	// ErrDiverged. If a Tolerant log has lost its tail, the missing entries up to Held count as
	// damaged instead. Create compares Held with the new log in the same way.
	Held juno.Pos
	// Fenced gives format 2 to every new segment; see Log.Fence.
	Fenced bool
	// Tolerant opens a damaged log, and lets it be scrubbed and repaired: see Log.Damage. A
	// Tolerant log differs in these ways:
	//   - Only a read that needs damaged data fails, with a *CorruptError for the first such entry.
	//   - Records yields a *CorruptError for each HistoryGap in its range, and continues if the
	//     caller does.
	//   - Append refuses to truncate to an entry whose chain hash is not known, unless the batch
	//     has TruncateHash. It returns a *CorruptError and writes nothing.
	//   - Once a segment was repaired, or found damaged after the directory was loaded, Append
	//     leaves out a proof or checkpoint record that is older than one which the log has held.
	//   - The writer keeps a second copy of its tip and state records in the file TIP.
	Tolerant bool
	// Observer, unless nil, is notified of damage by the goroutine that found it, for example in
	// Open, a read, Scrub or Repair. It must not wait for, or call, Offer or Repair. It is an
	// interface rather than a function so that Options stays comparable.
	Observer interface{ Damaged(Damage) }
	// Boot identifies the present run of the operating system. A log that was written during the
	// same run has seen no power failure, so its TIP counts as up to date unless DURABLE is ahead
	// of it. If Boot is empty, it is Linux's boot id when FS is vfs.OS, and unknown otherwise. The
	// simulator uses its count of power failures.
	Boot string

	// raised is the format that Log.Fence or Log.FenceTail has asked for, or 0.
	raised byte
}

// complete checks the options and fills in their defaults.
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
