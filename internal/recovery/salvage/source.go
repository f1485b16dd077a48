// Package salvage reads what is intact in copies of a ledger's history, and combines it.
//
// A [Source] is a node's directory or a backup, an export, or an archive. Any of them may be
// damaged or lie. [Fill] gives a damaged log what it lacks, and the log's chain hashes prove it.
// [Splice] makes one history of several sources, for a receiver that verifies it.
package salvage

import (
	"bufio"
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"slices"

	"juno"
	"juno/datadir"
	"juno/internal/storage/partname"
	"juno/internal/storage/relay"
	"juno/internal/text/redact"
	"juno/objects"
	"juno/snapshot"
	"juno/verify"
	"juno/verify/files"
	"juno/vfs"
	"juno/wal"
)

// Source is a copy of a ledger's history. One goroutine uses it.
type Source struct {
	Name string // without the secrets that a URL may hold

	ledger juno.ClusterID
	warn   func(string)
	warned map[string]bool
	read   func(context.Context, Wanted, snapshot.Receiver) error
	closer io.Closer  // may be nil
	claims juno.Index // the last entry that the names of an archive's files tell of
	had    juno.Index // the last entry that a directory may have acknowledged without a proof here

	dir    *datadir.Directory // nil unless the source is one
	log    *wal.Log           // of dir
	held   juno.Index         // the newest entry that dir remembers
	proven juno.Index         // the newest entry that has a certificate in log, or its start
}

// Wanted reports whether any of the entries first to last, both included, is wanted.
type Wanted func(first, last juno.Index) bool

// Open opens the directory of a node or a backup, an export, or an archive in a directory or at an
// s3:// URL. It changes nothing there. A place without that ledger gives verify.ErrPin. warn is
// told once of each damaged part that is met.
func Open(
	ctx context.Context, path string, ledger juno.ClusterID, warn func(string),
) (*Source, error) {
	return OpenAfter(ctx, path, ledger, juno.Pos{}, warn)
}

// OpenAfter is Open for a caller that has the history up to a position, which is not read again.
func OpenAfter(
	ctx context.Context, path string, ledger juno.ClusterID, after juno.Pos, warn func(string),
) (*Source, error) {
	s := &Source{Name: NameOf(path), ledger: ledger, warn: warn, warned: map[string]bool{}}
	info, statErr := os.Stat(path)
	dir, err := datadir.Open(path)
	switch {
	case statErr == nil && !info.IsDir():
		s.read, err = s.readExport, nil
	case err == nil:
		err = s.openDirectory(dir, after)
	case statErr != nil || errors.Is(err, datadir.ErrNoLedger):
		err = s.openArchive(ctx, path)
	}
	if err != nil {
		return nil, fmt.Errorf("source %s: %w", s.Name, err)
	}
	return s, nil
}

// NameOf returns a place without the secrets that a URL may hold.
func NameOf(path string) string { return redact.Location(path) }

// IsArchive reports whether the source is an archive.
func (s *Source) IsArchive() bool { return s.claims > 0 }

// Claims returns the last entry that the names of an archive's files tell of; 0 for other sources.
func (s *Source) Claims() juno.Index { return s.claims }

// Close lets go of the files.
func (s *Source) Close() error {
	if s.closer == nil {
		return nil
	}
	return s.closer.Close()
}

// Read shows a receiver what is intact of the entries that are wanted, and perhaps of others, with
// the proofs and the ends of epochs. Nothing is verified. Unlike in an export, entries may be
// missing or come twice, Genesis and Epoch may come again, a state may stop short, and End does not
// come.
func (s *Source) Read(ctx context.Context, want Wanted, to snapshot.Receiver) error {
	if err := s.read(ctx, want, to); err != nil {
		return fmt.Errorf("source %s: %w", s.Name, err)
	}
	return nil
}

func (s *Source) warnf(format string, args ...any) {
	text := s.Name + ": " + fmt.Sprintf(format, args...)
	if !s.warned[text] {
		s.warned[text] = true
		s.warn(text)
	}
}

func (s *Source) readExport(ctx context.Context, _ Wanted, to snapshot.Receiver) error {
	f, _, err := files.OpenExport(s.Name)
	if err != nil {
		return err
	}
	defer f.Close()
	c := &carrier{Receiver: to, ledger: s.ledger}
	err = snapshot.Import(ctx, bufio.NewReaderSize(f, 1<<20), c, nil)
	if errors.Is(err, snapshot.ErrCorrupt) && c.failed == nil {
		s.warnf("nothing after entry %d can be read: %v", c.last, err)
		return nil
	}
	return err
}

// NoSource is the error for a place that has nothing of a ledger.
type NoSource struct{ Ledger juno.ClusterID }

// Error says what the place should have been.
func (e NoSource) Error() string {
	return "not a node's directory, a backup, an export or an archive of ledger " + e.Ledger.Short()
}

// Unwrap serves errors.Is.
func (NoSource) Unwrap() error { return verify.ErrPin }

func (s *Source) openArchive(ctx context.Context, path string) error {
	store, err := objects.Open(path, vfs.OS{})
	if err != nil {
		return err
	}
	names, err := store.List(ctx)
	if err != nil {
		return err
	}
	var parts []partname.Part
	for _, name := range names {
		if ledger, p, ok := partname.Parse(name); ok && ledger == s.ledger {
			parts, s.claims = append(parts, p), max(s.claims, p.To-1)
		}
	}
	if len(parts) == 0 {
		return NoSource{s.ledger}
	}
	// History goes before a state that stands for it.
	slices.SortStableFunc(parts, func(a, b partname.Part) int {
		switch {
		case a.From != b.From || a.State == b.State:
			return cmp.Compare(a.From, b.From)
		case a.State:
			return 1
		}
		return -1
	})
	s.read = func(ctx context.Context, want Wanted, to snapshot.Receiver) error {
		for _, p := range parts {
			if !want(p.From, p.To-1) {
				continue
			}
			if err := s.readPart(ctx, store, p, to); err != nil {
				return err
			}
		}
		return nil
	}
	return nil
}

func (s *Source) readPart(
	ctx context.Context, store objects.Store, p partname.Part, to snapshot.Receiver,
) error {
	file, err := store.Open(ctx, p.Name, partname.BytesMax)
	if err != nil {
		return err
	}
	defer file.Close()
	size, err := file.Size()
	if err != nil {
		return err
	}
	c := &carrier{Receiver: to, ledger: s.ledger, last: p.From - 1}
	in := bufio.NewReaderSize(io.NewSectionReader(file, 0, size), 1<<20)
	err = snapshot.Continue(ctx, in, p.From-1, c, nil)
	if c.failed == nil && (errors.Is(err, snapshot.ErrCorrupt) || errors.Is(err, verify.ErrPin)) {
		s.warnf("%s is damaged after entry %d, and should have entries up to %d: %v",
			p.Name, c.last, p.To-1, err)
		return nil
	}
	return err
}

// carrier hands on one file, and notes how far it came.
type carrier struct {
	snapshot.Receiver
	ledger juno.ClusterID
	last   juno.Index
	failed error // of the receiver, which says nothing about the file
}

// Genesis implements snapshot.Receiver.
func (c *carrier) Genesis(g *juno.Genesis) error {
	if g.ID() != c.ledger {
		return fmt.Errorf("%w: it is of ledger %s, expected %s", verify.ErrPin, g.ID(), c.ledger)
	}
	return c.Receiver.Genesis(g)
}

// ManifestEnd implements snapshot.Receiver.
func (c *carrier) ManifestEnd() error {
	c.failed = c.Receiver.ManifestEnd()
	return c.failed
}

// Entries implements snapshot.Receiver.
func (c *carrier) Entries(all []juno.Entry) error {
	c.last, c.failed = all[len(all)-1].Index, c.Receiver.Entries(all)
	return c.failed
}

// Record implements snapshot.Receiver.
func (c *carrier) Record(r juno.Record) error {
	c.failed = c.Receiver.Record(r)
	return c.failed
}

// End implements snapshot.Receiver.
func (*carrier) End() error { return nil }

// Checkpoint implements relay.Receiver.
func (c *carrier) Checkpoint(k *juno.CheckpointCertificate) {
	relay.Of(c.Receiver).Checkpoint(k)
}
