package salvage

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"slices"

	"juno"
	"juno/datadir"
	"juno/internal/directory/held"
	"juno/internal/directory/walport"
	"juno/internal/sys/vfs"
	"juno/snapshot"
	"juno/wal"
)

// OpenLog opens the log of a directory for reading, and verifies its chain. Damaged entries and
// records are no error; the log's Damage lists them.
func OpenLog(dir *datadir.Directory) (*wal.Log, error) { return openLog(dir, juno.Pos{}) }

// openLog is OpenLog that verifies only the chain after a position. If the log does not have that
// position, it verifies the whole chain.
func openLog(dir *datadir.Directory, after juno.Pos) (*wal.Log, error) {
	o := walport.Options(vfs.OS{}, dir.LogPath(), dir.Genesis, after)
	o.Tolerant = true
	log, err := wal.OpenReadOnly(o)
	if errors.Is(err, wal.ErrDiverged) && after != (juno.Pos{}) {
		return OpenLog(dir)
	}
	if errors.Is(err, wal.ErrNoLog) {
		err = errNoLog
	}
	return log, err
}

var errNoLog = errors.New("it has no log: name a node's directory, a backup of one, an export or " +
	"an archive")

func (s *Source) identifyDirectory(path string) (err error) {
	if s.Dir, err = datadir.Open(path); err != nil {
		return err
	}
	s.genesis, s.Ledger = s.Dir.Genesis, s.Dir.Genesis.ID()
	if _, err := os.Stat(s.Dir.LogPath()); errors.Is(err, fs.ErrNotExist) {
		return fmt.Errorf("source %s: %w", s.Name, errNoLog)
	}
	return nil
}

// span is the entries (after, last] of a log, as a juno.History.
type span struct {
	*wal.Log
	after, last juno.Index
}

func spanOf(log *wal.Log) span { return span{log, log.Start().Index, log.LastIndex()} }

// HistoryOf returns the entries of a log as a juno.History.
func HistoryOf(log *wal.Log) juno.History { return spanOf(log) }

func (s span) HashAt(index juno.Index) (juno.Hash, bool) {
	p, err := s.Pos(index)
	return p.Hash, err == nil && s.after <= index && index <= s.last
}

func (s span) HeaderAt(index juno.Index) (juno.EntryHeader, bool) {
	e, err := s.Entry(index)
	return e.Header(), err == nil
}

// holds reports whether the span has a position, either as one of its entries or as its start.
func (s span) holds(at juno.Pos) bool {
	hash, held := s.HashAt(at.Index)
	return held && hash == at.Hash
}

// directory is the reading of a source of the kind Directory. Its span is the entries that it
// shows.
type directory struct {
	*reading
	span
	// bases are the snapshots from which the span can be executed.
	bases []Base
	// noBase says why none of the bases could be opened, or is nil.
	noBase error
	// tail is a certificate that was just signed for the only voter's last entries, or nil; see
	// decideEnd.
	tail *juno.QuorumCertificate
}

// openDirectory opens the log of a directory, for a caller that has the history up to after.
func (r *reading) openDirectory(after juno.Pos) error {
	// The remembered position is read before the log. A running node could otherwise advance it
	// beyond the end of the log that was opened.
	remembered := held.Read(vfs.OS{}, r.Dir.Path, r.Ledger)
	// The chain up to the remembered position need not be verified again, unless the caller
	// wants the whole history. Neither need the chain up to after, which the caller has
	// already.
	verified := remembered
	if after.Index == 0 || after.Index > verified.Index {
		verified = after
	}
	log, err := openLog(r.Dir, verified) // the receiver verifies the new entries in any case
	if err != nil {
		return err
	}
	d := &directory{reading: r, span: spanOf(log)}
	proof, _, err := walport.Newest(log, juno.RecordProof, 0)
	if err = cmp.Or(err, d.narrow(d.after, d.last)); err != nil {
		return errors.Join(err, log.Close())
	}
	r.dir, r.proven, r.had = d, max(proof.Index, d.after), lastUnproven(log)
	// The directory has once had more entries than its log has now, so the log is an older
	// copy.
	if remembered.Index > d.last {
		r.had = max(r.had, remembered.Index)
	}
	r.read = func(ctx context.Context, want wanted, to snapshot.Receiver) error {
		for _, k := range walport.Checkpoints(log, after.Index+1, d.last+1) {
			to.Checkpoint(k)
		}
		return d.show(ctx, want, to)
	}
	return nil
}

// narrow limits the reading to the entries (after, last], and finds the snapshots from which they
// can be executed.
func (d *directory) narrow(after, last juno.Index) (err error) {
	d.after, d.last, d.start = after, last, after
	if after == 0 {
		return nil
	}
	d.bases, err = Bases(d.Dir, d.Log, d.Dir.SnapshotsPath(), nil)
	d.bases = slices.DeleteFunc(d.bases, func(b Base) bool {
		return b.Err != nil || !d.holds(b.Manifest.Pos)
	})
	if len(d.bases) > 0 {
		d.start = d.bases[0].Index
	}
	return err
}

// isEmpty reports whether the directory is intact and has never had an entry.
func (d *directory) isEmpty() bool { return max(d.last, d.had) == 0 && len(d.Damage()) == 0 }

// show is reading.read for a directory. It shows a snapshot only if the span does not begin with
// entry 1, and the receiver still wants that entry.
func (d *directory) show(ctx context.Context, want wanted, to snapshot.Receiver) error {
	for _, damage := range d.Damage() {
		d.warnf("%s", damage)
	}
	epochs, err := Epochs(d.Dir, d.Log)
	err = cmp.Or(err, to.Genesis(d.genesis))
	for i := 0; err == nil && i < len(epochs); i++ {
		err = to.Epoch(&epochs[i])
	}
	if err == nil && d.after > 0 && want(1, 1) {
		err = d.showBase(ctx, to)
	}
	if err == nil {
		err = d.showLog(ctx, want, true, to)
	}
	if err == nil && d.tail != nil {
		err = to.Record(d.tail.Record())
	}
	return err
}

// openBase opens the first intact one of the bases, and reports whether its state is proven. If
// there is none, it returns nil and sets noBase.
func (d *directory) openBase(ctx context.Context) (_ *snapshot.Snapshot, proven bool) {
	for _, b := range d.bases {
		if s, err := snapshot.Open(ctx, b.Listed, nil); err == nil {
			return s, b.Proven
		}
	}
	d.noBase = cmp.Or(ctx.Err(), errNoBase(d.after))
	return nil, false
}

func errNoBase(after juno.Index) error {
	return fmt.Errorf("its log begins after entry %d, and it has no intact, certified snapshot of "+
		"that entry or a later one", after)
}

// showBase shows the snapshot that openBase finds, and the proof of its entry. Without a
// snapshot it shows nothing, and returns no error.
func (d *directory) showBase(ctx context.Context, to snapshot.Receiver) error {
	// An unproven snapshot is shown too, because the receiver decides whether to trust it.
	base, _ := d.openBase(ctx)
	if base == nil {
		return nil
	}
	defer base.Close()
	if err := to.Manifest(base.Manifest); err != nil {
		return err
	}
	for e, err := range base.Elements() {
		if err == nil {
			err = to.Element(snapshot.Element{Key: bytes.Clone(e.Key), Value: bytes.Clone(e.Value)})
		}
		if err != nil {
			return err
		}
	}
	if err := to.ManifestEnd(); err != nil {
		return err
	}
	return d.showProofs(base.Manifest.Pos.Index, base.Manifest.Pos.Index+1, to)
}

// lastUnproven returns the last entry of a log whose bytes or whose certificate were lost to
// damage, or 0. If the log has lost its tail, that is the entry after its end. The entry may have
// been acknowledged, so a history that ends before it is incomplete.
func lastUnproven(log *wal.Log) (last juno.Index) {
	if log.TailLost() {
		return log.LastIndex() + 1
	}
	for _, g := range walport.Gaps(log) {
		if g.HasEntries() || g.Kind == juno.RecordProof {
			last = max(last, g.Last)
		}
	}
	return last
}

const (
	// stepEntries is how many entries of a log are read or skipped in one step, at most.
	stepEntries = 1024
	// showBytes limits the bytes of payload that one step shows, unless a single entry is
	// larger.
	showBytes = 1 << 20
)

// ShowLog shows the entries (after, last] of a log, with their proofs and checkpoints.
func ShowLog(
	ctx context.Context, log *wal.Log, after, last juno.Index, to snapshot.Receiver,
) error {
	for _, k := range walport.Checkpoints(log, after+1, last+1) {
		to.Checkpoint(k)
	}
	all := func(_, _ juno.Index) bool { return true }
	return span{log, after, last}.showLog(ctx, all, false, to)
}

// showLog shows the entries, each before its proof. tolerant leaves out the damaged ones.
func (s span) showLog(ctx context.Context, want wanted, tolerant bool, to snapshot.Receiver) error {
	for next, end := s.after+1, s.last+1; next < end; {
		if err := ctx.Err(); err != nil {
			return err
		}
		from, stop := next, min(next+stepEntries, end)
		if !want(from, stop-1) {
			next = stop
			continue
		}
		all, err := walport.Entries(s.Log, from, stop, showBytes)
		next += juno.Index(len(all))
		// The entries in all come before the damaged one, which is skipped.
		if tolerant && errors.Is(err, wal.ErrCorrupt) {
			next++
		} else if err != nil {
			return err
		}
		if len(all) > 0 {
			if err := to.Entries(all); err != nil {
				return err
			}
		}
		if err := s.showProofs(from, next, to); err != nil {
			return err
		}
	}
	return nil
}

// showProofs shows the intact proofs of the entries [lo, hi).
func (s span) showProofs(lo, hi juno.Index, to snapshot.Receiver) error {
	for r, err := range walport.Records(s.Log, juno.RecordProof, lo, hi) {
		if err == nil {
			err = to.Record(r)
		}
		if err != nil {
			return err
		}
	}
	return nil
}
