package wal

import (
	"errors"
	"fmt"
	"io/fs"
	"path/filepath"
	"slices"

	"juno"
)

// Damage is a part of a log that cannot be read. region.go describes how it is repaired.
type Damage struct {
	File   string // path of the file
	Offset int64  // the offset of the first byte that could not be parsed
	Reason string
	// First and Last are the entries that cannot be read, both included. They are 0 if no live
	// entry is affected: the damage is in framing, in an index, in records, or in truncated
	// entries. The range shrinks as Offer proves entries, and as the log is truncated.
	First, Last juno.Index
	// Proof is the nearest position at or after Last whose chain hash the log knows. Offered
	// entries are accepted if they lead to it. The entries after Last can be read, but Pos and
	// Chain may fail for the indexes in [First, Proof.Index).
	Proof juno.Pos
	// History says which history records may have been lost.
	History []HistoryGap

	markerMissing bool // as in CorruptError
}

// Remedy is CorruptError.Remedy for the damage.
func (d *Damage) Remedy() string { return d.errorAt(d.First).Remedy() }

// errorAt returns the error for meeting the damage at the entry i, which is 0 if it is unknown.
func (d *Damage) errorAt(i juno.Index) *CorruptError {
	return &CorruptError{
		File: d.File, Offset: d.Offset, Index: i, Reason: d.Reason, markerMissing: d.markerMissing,
	}
}

// HistoryGap says that records of a kind with indexes from First to Last, both included, may be
// missing.
type HistoryGap struct {
	Kind        juno.RecordKind
	First, Last juno.Index
}

// String names file, offset, entries and reason.
func (d Damage) String() string {
	lost := "no entry"
	switch {
	case d.First != d.Last:
		lost = fmt.Sprintf("entries %d to %d", d.First, d.Last)
	case d.First != 0:
		lost = fmt.Sprintf("entry %d", d.First)
	case len(d.History) > 0:
		lost = "records, no entry"
	}
	return fmt.Sprintf("%s at byte %d (%s): %s", d.File, d.Offset, lost, d.Reason)
}

// Patch holds entries and records from one source, as replacements for damaged ones.
type Patch struct {
	// Source names who sent it: a peer, an archive. It need not be trusted.
	Source string
	// Entries are ascending; there may be gaps. Those that the log can read are ignored.
	Entries []juno.Entry
	// Before, unless zero, is the source's claim of the chain hash before Entries[0]. With it, the
	// end of a damaged range can be proven without its beginning.
	Before juno.Hash
	// Records are history records that the caller has verified, which the log cannot do. A record
	// is ignored if it is outside every HistoryGap, or if the log has one with its kind and index.
	Records []juno.Record
	// Known lists positions that the caller is certain were in this log. They can prove the
	// beginning of a damaged range whose end no source has.
	Known []juno.Pos
}

// Damage returns the unrepaired damage that Open, reads and Scrub have found, by file. It does no
// I/O, and is cheap while there is no damage. Any goroutine may call it.
func (l *Log) Damage() []Damage { return l.view.Load().damage() }

// Offer gives a Tolerant log entries and records for its damaged ranges: in any order, in parts of
// any size, from any number of sources. The log keeps them in a temporary file, or in memory if it
// is from OpenReadOnly. For each damaged region it keeps the unproven entries of at most eight
// sources, and forgets the oldest. As soon as some combination of the kept entries leads to a chain
// hash that the log knows, they are proven: they can be read, and Damage leaves them out. They are
// durable only after Repair.
//
// Offer returns the sources that turned out to have sent wrong entries, in this call or an earlier
// one. Any goroutine may call it, concurrently with the writer. After an error, part of the patch
// may have been taken.
func (l *Log) Offer(p Patch) (wrong []string, err error) {
	err = l.repair(func(v *view) error {
		named, err := l.offer(v, p)
		wrong = append(wrong, named...)
		return err
	})
	slices.Sort(wrong)
	return slices.Compact(wrong), err
}

// offer gives a patch to every region, and proves what it can. It returns the sources that turned
// out to be wrong.
func (l *Log) offer(v *view, p Patch) (wrong []string, _ error) {
	// Go backward, because what is proven of a region gives the hash at the end of the one before.
	for _, r := range slices.Backward(v.regions()) {
		part := p
		part.Records = v.fitting(r, p.Records)
		if err := r.take(l.spillFS(), &part, v.live(r)); err != nil {
			return wrong, err
		}
		named, err := l.proveRegion(v, r)
		wrong = append(wrong, named...)
		if err != nil {
			return wrong, err
		}
	}
	return wrong, nil
}

// repair calls f through tolerate, and holds the lock that excludes other repairs and Close.
func (l *Log) repair(f func(*view) error) error {
	l.repairing.Lock()
	defer l.repairing.Unlock()
	if !l.options.Tolerant {
		return errNotTolerant
	}
	// A log that holds the directory's lock must have been recovered by Mend. A log from
	// OpenReadOnly has no lock, and takes offers in memory.
	if l.lock != nil && !l.recovered.Load() {
		return ErrReadOnly
	}
	if l.closed {
		return ErrClosed
	}
	return l.tolerate(l.view.Load(), f)
}

var errNotTolerant = fmt.Errorf("%w: the log was not opened as Tolerant", ErrOptions)

// Repair rewrites the damaged files of which no entry or chain hash is missing, and returns the
// damage that it has repaired, with the ranges as they were first found. Such a file needs no
// Offer, but it may have to wait for a damaged neighbour that must be rewritten with it. A crash
// leaves each file as it was, or repaired.
//
// Lost history records are given up, unless they were offered or are in keep. Pass a record that
// must survive in keep: an earlier Offer is not enough, because Repair may itself find the damage
// that has destroyed the record.
//
// Any goroutine may call it. The writer goes on while segments are rewritten. After an error that
// is not ErrFailed the log goes on, and Repair can be called again.
func (l *Log) Repair(keep ...juno.Record) (repaired []Damage, err error) {
	if l.lock == nil {
		return nil, ErrReadOnly
	}
	// Each pass repairs the side files, or else one group of segments, until nothing more can be
	// repaired.
	for more := true; more && err == nil; {
		err = l.repair(func(v *view) error {
			found, err := l.repairSideFiles()
			if err == nil && found == nil {
				found, err = l.repairOne(v, keep)
			}
			if err == nil {
				repaired, more = append(repaired, found...), found != nil
			}
			return err
		})
	}
	return repaired, err
}

// Scrub rereads one segment of a Tolerant log, bypassing the page cache if the file system allows
// it, and verifies every checksum and the hash chain. It skips a segment that is known to be
// damaged. With the last segment of a writable log it also checks DURABLE and TIP. Damage is
// reported through Damage and Options.Observer, not as an error.
//
// It scrubs the first segment whose number is from or above, or the last segment if there is none;
// 0 begins a pass. To continue, even after a restart, pass next as from. next is 0 after the last
// segment. pace, unless nil, is called with the length of each piece that was read, at most 1 MiB.
// It may wait, and its error ends the call. Any goroutine may call Scrub, concurrently with the
// writer.
func (l *Log) Scrub(from uint64, pace func(bytes int64) error) (next uint64, err error) {
	if !l.options.Tolerant {
		return from, errNotTolerant
	}
	if pace == nil {
		pace = func(int64) error { return nil }
	}
	v := l.view.Load()
	number := min(max(from, v.segments[0].number()), v.last().number())
	last := number == v.last().number()
	if last {
		if v, err = l.syncedView(); err != nil {
			return from, err
		}
	}
	err = l.tolerate(v, func(v *view) error {
		if number < v.segments[0].number() || v.segment(number).region != nil {
			return nil // dropped, or known to be damaged
		}
		return l.scrub(v, v.segment(number), pace)
	})
	// An error does not matter if the segment was dropped meanwhile.
	if err != nil && number >= l.view.Load().segments[0].number() {
		return from, err
	}
	if !last {
		return number + 1, nil
	}
	news, err := l.scrubSideFiles()
	l.notify(news)
	return 0, err
}

// ScrubBytes returns how many bytes there are to scrub in the segments numbered from or above.
func (l *Log) ScrubBytes(from uint64) (bytes int64) {
	w := verifier{view: l.view.Load()}
	for _, s := range w.view.segments {
		if s.number() >= from && s.region == nil {
			bytes += w.bytesOf(s)
		}
	}
	return bytes
}

// TailLost reports whether the log may lack entries and state records that were synced, without
// knowing which. If it is false, Tip and Newest are what they were at the last sync, whatever is
// damaged, except in the first undecidable case of torn.go. If it is true, they are only
// the newest that could be found, and a voter must assume that it may have promised more. It stays
// true, across restarts and repairs, until AcceptTailLoss.
func (l *Log) TailLost() bool { return l.tailLost.Load() }

// AcceptTailLoss durably resets TailLost. Call it after compensating for what may be lost, and
// syncing the result. Only the goroutine that appends may call it. A failure of the file system
// gives ErrFailed.
func (l *Log) AcceptTailLoss() error {
	return l.change(func() error {
		err := l.options.FS.Remove(filepath.Join(l.options.Dir, tailLostName))
		if err == nil || errors.Is(err, fs.ErrNotExist) {
			err = l.options.FS.SyncDir(l.options.Dir)
		}
		if err == nil {
			l.tailLost.Store(false)
		}
		return err
	})
}
