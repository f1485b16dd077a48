// Package archiver runs the rounds that copy a ledger's log to its archive. A round is one pass
// that adds the new entries. Read archiver.go first.
//
// Package archive writes the files. A round also does everything else that an operator relies on.
// It reads the files back so that the node may drop its entries, and
// records its success for monitoring. Only a node's regular archive lets it drop entries; see
// regular.go. snapshot.go keeps a recent snapshot in the archive.
//
// The subcommand juno archive calls [Archiver.RoundWithSnapshot] itself. A gateway or a node uses
// [Flags], which runs the same rounds in the background.
//
// # Terms
//
// In a ledger of one voter, the primary is the directory that writes, and a standby is a copy that
// follows the archive. With --archive, the primary commits each entry in the archive's tail
// (package tail), and its rounds gather those entries into parts. The guard (package takeover)
// compares a directory with its archive, and decides whether it may add to it. The tracker (package
// coverage) remembers which entries the regular archive has had.
package archiver

import (
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"io"
	"os"

	"juno"
	"juno/datadir"
	"juno/internal/archive"
	"juno/internal/archive/archivefile"
	"juno/internal/archive/coverage"
	"juno/internal/archive/objects"
	"juno/internal/node"
	"juno/internal/recovery/salvage"
	"juno/internal/recovery/takeover"
	"juno/internal/sys/vfs"
	"juno/shell"
)

// Options say where an Archiver writes.
type Options struct {
	// Address is the archive's directory or s3://BUCKET/PREFIX, and Store is that location, opened.
	Address string
	Store   objects.Store
	// Repeats says that further rounds will follow, as with juno archive --follow.
	Repeats bool
	// AcceptLoss accepts the regular archive as it is, even if it lacks entries of earlier rounds
	// or was begun again. It gives up the entries that neither the log nor the archive has.
	AcceptLoss bool
	// Book says that the ledger is a book of a root, even if it has no token file now.
	Book   bool
	Output Output

	// inService says that the rounds run in the process of a gateway or a node.
	inService bool
}

// Output receives the messages of an Archiver. All fields are required.
type Output struct {
	// Results gets a line for everything that a round has achieved, and Progress a progress bar.
	Results, Progress io.Writer
	Warn, Note        func(text string)
}

// Archiver archives one ledger to one location. Its rounds must not overlap.
type Archiver struct {
	output  Output
	o       *archive.Options // passed to package archive; it keeps state between rounds
	store   objects.Store    // the whole archive; a round may narrow o.To to one timeline of it
	to      destination
	ledger  *node.Ledger
	guard   *takeover.Guard
	repeats bool                  // Options.Repeats
	record  func(last juno.Index) // records a successful round for monitoring
	// shown is the archive's last entry after the newest successful update, or 0 before the first.
	shown juno.Index
	// warned says that the warning about an archive that is not the regular one has been printed.
	warned bool

	inService bool // Options.inService
	isBook    bool
	// archivedTokens is the book's fingerprint before the last successful upload of its tokens.
	archivedTokens [sha256.Size]byte

	snapshots snapshotKeeper

	tracker *coverage.Tracker // nil until a round finds the regular archive, or Lacking sets it
	accept  bool              // Options.AcceptLoss
	// untrimmed says that the warning about a tail that cannot be deleted has been printed.
	untrimmed bool
	// warning is the tracker's last warning, which is not printed again.
	warning string
}

// New returns an archiver for an open ledger, which the caller closes after the last round.
func New(ledger *node.Ledger, o Options) (*Archiver, error) {
	dir := ledger.Directory()
	if err := RefuseRetired(dir); err != nil {
		return nil, err
	}
	settings, err := dir.Settings(os.LookupEnv)
	if err != nil {
		return nil, err
	}
	a := &Archiver{
		output: o.Output, repeats: o.Repeats, accept: o.AcceptLoss, inService: o.inService,
		store:  o.Store,
		o:      &archive.Options{To: o.Store, ID: dir.Genesis.ID()},
		record: roundRecorder(dir.Path, o.Output.Warn),
		isBook: isBook(dir.Path, o),
	}
	a.to = destination{address: archivefile.Absolute(o.Address), dir: dir, settings: &settings}
	a.readFrom(ledger)
	return a, nil
}

// readFrom makes later rounds read the entries from this opening of the directory.
func (a *Archiver) readFrom(ledger *node.Ledger) {
	a.ledger, a.o.Ledger, a.guard = ledger, ledger, ledger.Internal().Guard()
}

// Round adds the new entries to the archive. After an error it may be called again.
func (a *Archiver) Round(ctx context.Context) error {
	if err := a.checkAccepting(ctx); err != nil {
		return err
	}
	o := a.o
	// Start from the whole store, because the current timeline may have changed since the last
	// round.
	o.To = a.store
	if err := a.to.identify(ctx, o); err != nil {
		return err
	}
	if err := a.guard.CheckRound(ctx, a.to.address); err != nil {
		return err
	}
	regular := a.checkRegular()
	expected := a.expectedEntry()
	if err := a.checkContinuity(ctx, expected); err != nil {
		return err
	} else if err := a.checkEmptied(ctx, regular); err != nil {
		return err
	}
	// This error fails the round, but only after it has archived as much as it can.
	uncertified := a.certifyTail(ctx)
	last, err := a.update(ctx)
	if a.accept && regular && permitsAccepting(err) {
		last, err = a.acceptLoss(ctx)
	}
	if last > 0 && err == nil {
		a.guard.NoteArchive(a.to.address)
	}
	if err == nil {
		err = a.confirmContinuity(ctx, expected, last)
	}
	// The update has shown that this directory may write to the archive. This error does not keep
	// the node from dropping entries, but fails the round.
	var unlisted error
	if err == nil {
		unlisted = a.archiveTokens(ctx)
	}
	// The first round says where the entries are that the log has dropped.
	if err == nil && a.shown == 0 && o.Ledger.Dropped() > 0 {
		a.noteSnapshotStart(ctx)
	}
	if err == nil && last != a.shown {
		a.shown = last
		fmt.Fprintf(a.output.Results, "%s has ledger %s up to entry %d\n", o.To, o.ID, last)
	}
	_, tip := a.guard.Committed()
	// Only entries with a certificate can be archived. If no further round follows, the operator
	// learns which committed entries still lack one.
	if err == nil && uncertified == nil && !a.repeats && tip > last {
		a.output.Note("not archived until the node writes a certificate: " +
			salvage.Entries(last+1, tip))
	}
	// conclude may clear the error of the update, but such a round is not recorded as successful.
	updated := err == nil
	err = errors.Join(a.conclude(ctx, regular, err), uncertified, unlisted)
	// The record of a round feeds the monitoring. A one-off copy to another destination must not
	// refresh it, or it would hide a dead archiver.
	if err == nil && updated && (regular || a.repeats) {
		a.record(last)
	}
	return err
}

// update adds the new entries to the archive, and returns the archive's last entry.
func (a *Archiver) update(ctx context.Context) (juno.Index, error) {
	if a.guard.Alone() {
		return a.updateAlone(ctx)
	}
	last, err := a.upload(ctx)
	if a.inService && errors.Is(err, archive.ErrAhead) && a.isAheadByPeer(ctx) {
		err = nil
	}
	return last, err
}

// updateAlone is update for the only voter, which another directory may have replaced.
func (a *Archiver) updateAlone(ctx context.Context) (juno.Index, error) {
	view, err := a.guard.Enter(ctx, a.store, a.to.address)
	if err != nil {
		return 0, err
	}
	a.o.To = view
	last, err := a.upload(ctx)
	if err != nil {
		return last, a.guard.Explain(ctx, a.to.address, err)
	}
	a.guard.NoteRound(a.to.address, last)
	return last, nil
}

func (a *Archiver) upload(ctx context.Context) (juno.Index, error) {
	bar := shell.NewProgressBar(a.output.Progress, "archiving")
	defer bar.Stop()
	a.o.Progress = bar.Report
	return archive.Update(ctx, a.o)
}

// isAheadByPeer reports whether the archive is ahead only because another node of the cluster has
// archived more of the same history. That is the usual case when all nodes have the same flags.
func (a *Archiver) isAheadByPeer(ctx context.Context) bool {
	c := a.guard.CompareEnd(ctx, a.to.address)
	return c.Err == nil && c.Fork == 0 && c.Proven >= a.o.Goal()
}

// noteSnapshotStart says where the first entries of the history are, unless the archive has them
// among the ledger's own files. They may be in the folder of a predecessor, from which the ledger
// was recovered, or be missing because the archive begins with a snapshot.
func (a *Archiver) noteSnapshotStart(ctx context.Context) {
	at, g := a.o.To, a.guard.Genesis
	switch origin, err := archivefile.Origin(ctx, at, g); {
	case err != nil:
		a.output.Warn(err.Error())
	case origin == juno.ClusterID{}:
		a.output.Note(fmt.Sprintf("%s begins with a snapshot, and lacks the entries before", at))
	case origin != g.ID():
		a.output.Note(fmt.Sprintf("keep the folder %s, which has the early entries", origin))
	}
}

// RefuseRetired fails for a node whose ledger was recovered. Its rounds would succeed for ever,
// while the entries of the successor are in no archive.
func RefuseRetired(dir *datadir.Directory) error {
	if err := takeover.CheckRetired(vfs.OS{}, dir.Path); err != nil {
		return fmt.Errorf("%w: archive a node of the recovered ledger", err)
	}
	return nil
}
