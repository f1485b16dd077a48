package salvage

import (
	"context"
	"errors"
	"fmt"

	"juno"
	"juno/snapshot"
	"juno/snapshot/relay"
	"juno/verify"
)

// reading is a source that is open for a tolerant read.
type reading struct {
	*Source
	// start is the index of the snapshot with which the source begins, or 0. For an archive it is
	// the last entry of the file that has the snapshot. For a directory without a usable snapshot,
	// it is the entry after which its span begins.
	start juno.Index
	// proven is the last entry with a certificate, as far as that is known without reading the
	// entries. For an archive it comes from the names of the files, and for an export it is 0.
	proven juno.Index
	// had is the last entry that a directory may have acknowledged, but whose bytes or certificate
	// it has lost, or 0. A recovered history that ends before it may be incomplete.
	had juno.Index
	// cut says that the reading shows the entries only up to an index that was given to endAt.
	cut bool
	dir *directory // nil for other kinds
	// read shows the wanted entries that are intact, and perhaps others, with the proofs and the
	// ends of epochs. Nothing is verified. Unlike in an export, entries may be missing or come
	// twice, Genesis and Epoch may come again, a snapshot may stop short, and End does not come.
	read func(context.Context, wanted, snapshot.Receiver) error
}

// wanted reports whether any of the entries first to last, both included, is wanted.
type wanted func(first, last juno.Index) bool

// open prepares a read for a caller that has the history up to a position, which may be zero.
func (s *Source) open(ctx context.Context, after juno.Pos) (r *reading, err error) {
	r = &reading{Source: s, start: s.start, read: s.salvageExport}
	switch s.Kind {
	case Directory:
		err = r.openDirectory(after)
	case Archive:
		err = r.openArchive(ctx, after.Index)
	}
	if err != nil {
		return nil, fmt.Errorf("source %s: %w", s.Name, err)
	}
	return r, nil
}

// openAll opens the sources that can be opened, and warns of the others.
func openAll(ctx context.Context, sources []*Source, after juno.Pos) (all []*reading) {
	for _, s := range sources {
		if r, err := s.open(ctx, after); err != nil {
			s.warn(err.Error())
		} else {
			all = append(all, r)
		}
	}
	return all
}

func closeAll(all ...*reading) {
	for _, r := range all {
		if r.dir != nil {
			_ = r.dir.Close() // it was only read
		}
	}
}

// salvageExport is reading.read for an export. It shows the file up to the first damage.
func (s *Source) salvageExport(ctx context.Context, _ wanted, to snapshot.Receiver) error {
	f := &fileReceiver{relay.Tracer{Receiver: to}, s.Ledger}
	err := s.Read(ctx, f)
	if f.isDamage(err) {
		s.warnf("nothing after entry %d can be read: %v", f.At.Index, err)
		return nil
	}
	return err
}

// fileReceiver passes on one file of a ledger, without its End. It refuses a file of another
// ledger.
type fileReceiver struct {
	relay.Tracer
	ledger juno.ClusterID
}

// isDamage reports whether an error is the fault of the file, and not of the receiver or the
// storage.
func (f *fileReceiver) isDamage(err error) bool {
	return f.Failed == nil && (errors.Is(err, snapshot.ErrCorrupt) ||
		errors.Is(err, verify.ErrPin) || errors.Is(err, ErrKind))
}

func (f *fileReceiver) Genesis(g *juno.Genesis) error {
	if g.ID() != f.ledger {
		return otherLedger(g.ID(), f.ledger)
	}
	return f.Receiver.Genesis(g)
}

func (*fileReceiver) End() error { return nil }
