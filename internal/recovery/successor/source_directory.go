package successor

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"slices"

	"juno"
	"juno/cluster/consensus"
	"juno/datadir"
	"juno/internal/recovery"
	"juno/internal/recovery/salvage"
	"juno/internal/storage/copymark"
	"juno/internal/storage/halt"
	"juno/internal/storage/walport"
	"juno/snapshot"
	"juno/verify"
	"juno/vfs"
	"juno/wal"
)

// history is the entries (after, last] of a log, all of which can be read.
type history struct {
	salvage.History
	after, last juno.Index
}

// HashAt implements juno.History.
func (h history) HashAt(index juno.Index) (juno.Hash, bool) {
	hash, held := h.History.HashAt(index)
	return hash, held && h.after <= index && index <= h.last
}

// openLog opens the log of a directory for reading, and verifies its chain.
func openLog(dir *datadir.Directory) (history, error) {
	log, err := salvage.OpenLog(dir)
	if err != nil {
		return history{}, err
	}
	return history{salvage.History{Log: log}, log.Start().Index, log.LastIndex()}, nil
}

// openFilled is openLog with what the other sources have of its damaged parts.
func (o *opening) openFilled(ctx context.Context, dir *datadir.Directory) (history, error) {
	log, err := openLog(dir)
	if err != nil || len(log.Damage()) == 0 {
		return log, err
	}
	for _, d := range log.Damage() {
		o.warn(fmt.Sprintf("%s is damaged: %s", dir.Path, d))
	}
	err = o.withSources(ctx, o.others, func(all []*salvage.Source) error {
		return salvage.Fill(ctx, dir, log.Log, all)
	})
	if err != nil {
		return log, errors.Join(err, log.Close())
	}
	return log, nil
}

// directory reads the directory of a node, or a backup of one. If entries are in no source, it uses
// the newest stretch between them that has a certificate, and begins with entry 1 or a snapshot.
func (o *opening) directory(ctx context.Context, dir *datadir.Directory) (*Source, error) {
	if dir.Genesis.ID() != o.g.ID() {
		return nil, fmt.Errorf("%w: it is of ledger %s, expected %s", verify.ErrPin,
			dir.Genesis.ID(), o.g.ID())
	}
	log, err := o.openFilled(ctx, dir)
	if err != nil {
		return nil, err
	}
	defer log.Close()
	if log.TailLost() {
		o.warn(fmt.Sprintf("%s has lost the end of its log: count it as a backup, not as a "+
			"voter's directory", dir.Path))
	}
	lost := slices.DeleteFunc(log.Damage(), func(d wal.Damage) bool { return d.First == 0 })
	slices.SortFunc(lost, func(a, b wal.Damage) int { return cmp.Compare(a.First, b.First) })
	for _, d := range lost {
		o.warn(fmt.Sprintf("%s: no source has %s", dir.Path, salvage.Entries(d.First, d.Last)))
	}
	for _, d := range slices.Backward(lost) {
		later := log
		later.after = d.Last
		if s, err := o.stretch(ctx, dir, later, func(string) {}); err == nil {
			return s, nil
		}
		log.last = d.First - 1
	}
	s, err := o.stretch(ctx, dir, log, o.warn)
	if err == nil && len(lost) > 0 {
		s.Damaged = log.LastIndex()
		o.warn(fmt.Sprintf("%s: its entries %d to %d are not used, and may have been "+
			"acknowledged: look for another source", dir.Path, s.Pos.Index+1, log.LastIndex()))
	}
	return s, err
}

// stretch returns a stretch of a directory's log as a source.
func (o *opening) stretch(
	ctx context.Context, dir *datadir.Directory, log history, warn func(string),
) (_ *Source, err error) {
	claim := &recovery.Source{Name: dir.Path}
	if claim.Epochs, err = epochsOf(dir, log); err != nil {
		return nil, err
	}
	if claim.Certificates, err = certificatesOf(dir.Path, log, warn); err != nil {
		return nil, err
	}
	s := &Source{Start: log.after, Held: log.last, TailLost: log.TailLost()}
	s.notes = copymark.Read(vfs.OS{}, dir.Path)
	s.halt = halt.InDirectory(vfs.OS{}, dir.Path, log.Log)
	if settings, err := dir.Settings(os.LookupEnv); err == nil {
		s.Engine = settings.Engine
	}
	if s.Head, err = o.proveWithTail(dir, log, claim); err != nil {
		return nil, err
	}
	if hash, held := log.HashAt(s.Pos.Index); !held || hash != s.Pos.Hash {
		return nil, fmt.Errorf("its log does not hold %s", s.Pos)
	}
	base, err := o.baseOf(ctx, dir, log, s.Pos.Index)
	if base != nil {
		s.Start, err = base.Manifest.Pos.Index, base.Close()
	}
	s.read = func(ctx context.Context, to snapshot.Receiver) error {
		again, err := o.openFilled(ctx, dir)
		if err != nil {
			return err
		}
		defer again.Close()
		again.after, again.last = log.after, log.last
		return o.readDirectory(ctx, dir, again, s.Head, to)
	}
	return s, err
}

// proveWithTail returns the head of a directory, with the last entries of an only voter.
func (o *opening) proveWithTail(
	dir *datadir.Directory, log history, claim *recovery.Source,
) (*recovery.Head, error) {
	head, err := recovery.Prove(o.g, claim)
	if err != nil {
		return nil, err
	}
	tail, err := salvage.CertifyTail(dir, log.Log, head.Members, head.Pos.Index, log.last)
	if err != nil {
		o.warn(err.Error())
	}
	if tail == nil {
		return head, nil
	}
	claim.Certificates = append(claim.Certificates, tail)
	return recovery.Prove(o.g, claim)
}

// epochsOf returns the ends of the epochs that a log has come to. The file of epochs may be
// another node's, and know more.
func epochsOf(dir *datadir.Directory, log history) (all []juno.EpochChange, err error) {
	if start := log.Start().Index; start > 0 || len(log.Damage()) > 0 {
		if all, err = dir.Epochs(); err != nil && start > 0 {
			return nil, err
		}
		all = slices.DeleteFunc(all, func(e juno.EpochChange) bool {
			hash, held := log.HashAt(e.Entry.Index)
			return e.Entry.Index > log.after && (!held || hash != e.Certificate.Pos.Hash)
		})
	}
	for r, err := range walport.Records(log.Log, juno.RecordEpoch, 0, log.last+1) {
		if err != nil {
			return nil, err
		}
		e, err := juno.ParseEpochRecord(r.Bytes)
		if err != nil {
			return nil, err
		}
		all = extend(all, []juno.EpochChange{e.Change()})
	}
	return all, nil
}

// certificatesOf returns the newest commit certificate and the highest prepare certificate of a
// log, as far as it holds their entries.
func certificatesOf(
	name string, log history, warn func(string),
) (all []*juno.QuorumCertificate, err error) {
	add := func(c *juno.QuorumCertificate) {
		if hash, held := log.HashAt(c.Pos.Index); held && hash == c.Pos.Hash {
			if detached, err := c.Detach(log); err == nil {
				all = append(all, detached)
				return
			}
		}
		if c.Pos.Index > log.Start().Index {
			warn(fmt.Sprintf("%s has a %s certificate for entry %d, but not its entries: look for "+
				"a source that has them", name, c.Kind, c.Pos.Index))
		}
	}
	var newest []byte
	for r, err := range walport.Records(log.Log, juno.RecordProof, 0, 0) {
		if err != nil {
			return nil, err
		}
		if r.Index > log.last && log.last < log.LastIndex() {
			break
		}
		newest = append(newest[:0], r.Bytes...)
	}
	if newest != nil {
		c, err := juno.ParseProof(newest)
		if err != nil {
			return nil, err
		}
		add(c)
	}
	if r, ok := log.Newest(juno.RecordHighQC); ok {
		high, err := consensus.ParseHighQC(r.Bytes)
		if err != nil {
			return nil, err
		}
		if high.Certificate != nil {
			add(high.Certificate)
		}
	}
	return all, nil
}

// baseOf opens the oldest certified snapshot that a shortened log continues; nil if the log begins
// with entry 1.
func (o *opening) baseOf(
	ctx context.Context, dir *datadir.Directory, log history, head juno.Index,
) (*snapshot.Snapshot, error) {
	if log.after == 0 {
		return nil, nil
	}
	log.last = head
	base, err := salvage.Base(ctx, dir, log, o.verified)
	if err != nil {
		return nil, fmt.Errorf("its log begins after entry %d, and %w", log.after, err)
	}
	return base, nil
}

// readDirectory shows a receiver the history of a directory up to a head, as an export would.
func (o *opening) readDirectory(
	ctx context.Context, dir *datadir.Directory, log history, head *recovery.Head,
	to snapshot.Receiver,
) (err error) {
	c := snapshot.Cargo{Genesis: dir.Genesis, Epochs: head.Epochs}
	if c.Snapshot, err = o.baseOf(ctx, dir, log, head.Pos.Index); err != nil {
		return err
	}
	after, end := juno.Index(0), head.Pos.Index+1
	if c.Snapshot != nil {
		defer c.Snapshot.Close()
		after = c.Snapshot.Manifest.Pos.Index
	}
	c.Entries = log.Entries(after+1, end)
	c.Records = walport.Records(log.Log, juno.RecordProof, after, end)
	r, w := io.Pipe()
	done := make(chan struct{})
	go func() {
		defer close(done)
		_ = w.CloseWithError(snapshot.Export(ctx, w, c)) // never fails
	}()
	err = snapshot.Import(ctx, r, to, nil)
	_ = r.Close()
	<-done
	return err
}
