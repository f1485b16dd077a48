// Package salvage opens the copies of a ledger's history, and decides where each begins and ends.
// juno verify uses the package too, for example to read a predecessor's entries. But it determines
// by itself the extent of the copy that its verdict is about, so that one mistake cannot both write
// and accept a wrong copy.
//
// A [Source] is a node's directory or a backup, an export, an archive or a cluster. Any of them may
// be damaged or forged. This package determines its kind ([KindOf]), its memberships ([Members]),
// its base snapshot ([Bases]), its predecessors and its end ([Committed], [History.Prove]).
//
// A [History] shows one or several sources as one export, to a receiver that verifies it. [Fill]
// gives a damaged log the entries that it lacks, which the log's chain hashes prove.
//
// Read source.go first, then history.go and splice.go.
//
// # Terms
//
// To show a history is to call the methods of a snapshot.Receiver with its genesis, its snapshot
// if it has one, and its entries and records. A snapshot is also called a state. A proof is a
// record with the commit certificate of an entry. An epoch is a range of entries under one
// membership, and its end is the certified entry that changes the membership. A directory keeps
// those ends in its log and in its file of epochs. A checkpoint certificate has the voters'
// signatures on the hash of a state.
//
// A strict read shows one export or archive as it is, and fails at any damage that it meets. A
// tolerant read shows the intact entries of a directory. It shows an export, and each file of an
// archive, up to its first damage. A splice joins tolerant reads of one or more sources into one
// history. A gap is a range of entries that are known to exist, and that no source supplies intact
// and certified. It is accepted if an operator has given those entries up, which a marker in the
// archive records.
//
// A part is one file of an archive, with a range of entries and perhaps a snapshot. A timeline
// is one branch of the history in an archive: the promotion of a standby begins a new one, and
// abandons the former primary's later entries. A predecessor is a ledger that a recovery has
// replaced, and whose history its successor continues.
//
// A writer is a directory that has begun or taken over a ledger of one voter (package lineage). The
// remembered position of a directory is a position up to which it has verified its log, or else a
// lost entry that is known to exist (package held).
package salvage

import (
	"bufio"
	"cmp"
	"context"
	"errors"
	"fmt"
	"os"
	"slices"

	"juno"
	"juno/datadir"
	"juno/internal/archive"
	"juno/internal/archive/archivefile"
	"juno/internal/archive/halt"
	"juno/internal/archive/objects"
	"juno/internal/directory/held"
	"juno/internal/directory/lineage"
	"juno/internal/sys/vfs"
	"juno/internal/text/redact"
	"juno/snapshot"
	"juno/snapshot/relay"
	"juno/verify"
	"juno/verify/files"
)

// Source is a copy of a ledger's history. It has files open only while it is read. One goroutine
// uses it.
type Source struct {
	Name   string // without the secrets that a URL may hold
	Kind   Kind
	Ledger juno.ClusterID
	Dir    *datadir.Directory // of a Directory
	Store  objects.Store      // of an Archive
	// Head is confirmed by a quorum of a Running cluster. The receiver must require it, so that no
	// node can withhold the newest entries.
	Head juno.Pos
	// KnownEnd is an entry that an Archive has reached since its last complete listing, or 0. Only
	// such a listing shows where an archive ends, so a read makes one unless KnownEnd is set.
	KnownEnd juno.Index

	warn func(string)
	// warned has the texts that warnf has passed to warn, so that none is repeated.
	warned  map[string]bool
	genesis *juno.Genesis // nil until it is known
	// start is the index of the snapshot with which an Export begins, or 0.
	start juno.Index
	// listing has all files of an Archive. timeline is the timeline that the first listing showed,
	// to which later listings are pinned. Both are nil until they are known.
	listing  *archivefile.Listing
	timeline *archivefile.Timeline
	// endsAtGap asks for the entries before a gap, even if an operator has accepted that gap.
	endsAtGap bool
	// cluster supplies the entries of a Running source, and is nil for other kinds.
	cluster Cluster
}

// Open opens a source of the given ledger, and changes nothing in it. A source of another
// ledger gives verify.ErrPin. warn receives the warnings of later reads, for example one for
// each damaged part.
func Open(
	ctx context.Context, path string, ledger juno.ClusterID, warn func(string),
) (*Source, error) {
	s, err := Identify(ctx, path, ledger, ledger, warn)
	switch {
	case errors.Is(err, archive.ErrNone):
		return nil, fmt.Errorf("source %s: %w", s.Name, absentLedger(ledger))
	// The beginning of the export may be damaged. That is no error here, because other sources
	// may suffice.
	case s.Kind == Export && s.genesis == nil:
		s.Ledger = ledger
	case err != nil:
		return nil, err
	case s.Ledger != ledger:
		return nil, fmt.Errorf("source %s: %w", s.Name, otherLedger(s.Ledger, ledger))
	}
	return s, nil
}

// absentLedger is the verify.ErrPin of an archive that has no file of this ledger. Such an archive
// need not have another ledger.
type absentLedger juno.ClusterID

// Error implements error.
func (id absentLedger) Error() string {
	return fmt.Sprintf("it has no file of ledger %s: it is empty or not mounted, or the address "+
		"is wrong", juno.ClusterID(id).Short())
}

// Is serves errors.Is.
func (absentLedger) Is(target error) bool { return target == verify.ErrPin }

func otherLedger(got, want juno.ClusterID) error {
	return fmt.Errorf("%w: it is of ledger %s, expected %s", verify.ErrPin, got, want)
}

// Identify is Open for a source of any ledger. An archive can hold several ledgers. Identify takes
// pinned if that is set. Otherwise it takes the only ledger, ignoring sandboxes beside it, or else
// own. Both ids may be zero.
func Identify(
	ctx context.Context, path string, pinned, own juno.ClusterID, warn func(string),
) (s *Source, err error) {
	s = &Source{Name: NameOf(path), Kind: KindOf(path), warn: warn, warned: map[string]bool{}}
	info, _ := os.Stat(path)
	switch {
	case s.Kind == Directory:
		err = s.identifyDirectory(path)
	case s.Kind == Archive:
		err = s.identifyArchive(ctx, path, pinned, own)
	case s.Kind != Snapshot && info != nil && !info.IsDir():
		s.Kind = Export
		s.genesis, s.start, err = relay.Peek(func(to snapshot.Receiver) error {
			return s.Read(ctx, to)
		})
		if s.genesis != nil {
			s.Ledger, err = s.genesis.ID(), nil
		}
	default:
		err = Explain(path)
	}
	return s, err
}

// OpenRelated is Open that also accepts a source of one of the ledger's predecessors.
func (s *Source) OpenRelated(ctx context.Context, path string) (*Source, error) {
	other, err := Open(ctx, path, s.Ledger, s.warn)
	if !errors.Is(err, verify.ErrPin) {
		return other, err
	}
	for _, r := range slices.Backward(s.recoveries(ctx)) {
		if other, err := Open(ctx, path, r.Change.Predecessor, s.warn); err == nil {
			other.asPredecessorOf(s.genesis)
			return other, nil
		}
	}
	// verify.ErrPin is not wrapped, because a wrong path for another source says nothing about
	// s.
	return nil, errors.New(err.Error())
}

// NameOf returns a path or URL for use in messages, without the secrets that a URL may hold.
func NameOf(path string) string { return redact.Location(path) }

// Genesis returns the genesis of the source's ledger; nil if it cannot be read.
func (s *Source) Genesis(ctx context.Context) *juno.Genesis {
	if s.genesis == nil && s.Kind == Archive {
		s.genesis = archivefile.Genesis(ctx, s.listed(), s.Ledger)
	}
	return s.genesis
}

func (s *Source) recoveries(ctx context.Context) []juno.Recovery {
	if g := s.Genesis(ctx); g != nil {
		return g.Recoveries
	}
	return nil
}

// Marks are the facts that a directory or an archive records outside its entries. An export has
// none.
type Marks struct {
	// Writers are the recorded takeovers. Disputed are the ones for which an archive records a
	// fork.
	Writers, Disputed lineage.Writers
	// End is the highest entry in the logs of the directories, or 0.
	End juno.Index

	// halt is the newest halt or resume of the directories. archives are the archives whose
	// halts and resumes Halt reads.
	halt     halt.State
	archives []halt.Archive
}

// Halt returns the halt or resume with which a copy of the sources begins. members is the copy's
// membership, which has the administrators' keys that verify an archive's orders. A halt without
// valid signatures counts too, but such a resume does not. Without administrators, the archives are
// ignored.
func (m *Marks) Halt(ctx context.Context, members *juno.EpochConfig) halt.State {
	s := m.halt
	for _, a := range m.archives {
		s = s.Or(a.Restored(ctx, members))
	}
	return s
}

// Consult adds the halts that the archive at an address records. It fails if that archive cannot be
// read, or has no file of the ledger, like a folder that is not mounted. The address may be empty.
func (m *Marks) Consult(ctx context.Context, address string, g *juno.Genesis) error {
	a, err := halt.OpenArchive(ctx, address, g.ID())
	m.archives = append(m.archives, a)
	if err == nil && address != "" && len(a.Markers) == 0 {
		err = requireFile(ctx, a.Store, g)
	}
	if err != nil {
		return fmt.Errorf("the archive %s cannot show whether the ledger is halted: %w",
			NameOf(address), err)
	}
	return nil
}

// requireFile fails unless an archive has a file of a ledger or of one of its predecessors.
func requireFile(ctx context.Context, at objects.Store, g *juno.Genesis) error {
	for ; g != nil; g = g.Predecessor() {
		l, err := archivefile.ListWhile(ctx, at, g.ID(), 0,
			func(*archivefile.Listing, archivefile.Part) bool { return false })
		if err != nil || l.Cut || len(l.Parts) > 0 {
			return err
		}
	}
	return errors.New("it has no file of this ledger")
}

// MarksOf combines the marks of some sources. Call it after reading the entries: an archiver
// records a writer before that writer's entries, so the marks then cover all entries that were
// read.
func MarksOf(ctx context.Context, sources ...*Source) (m Marks, failed error) {
	for _, s := range sources {
		switch s.Kind {
		case Archive:
			l, err := archivefile.List(ctx, s.Store, s.Ledger, archivefile.OnlyMarkers)
			halts := halt.Archive{Store: s.Store, Ledger: s.Ledger, Markers: l.Markers}
			m.archives, failed = append(m.archives, halts), cmp.Or(failed, unread(err))
			m.Writers = m.Writers.With(lineage.InArchive(s.Ledger, l.Markers))
			m.Disputed = m.Disputed.With(lineage.Disputed(s.Ledger, l.Markers))
		case Directory:
			m.Writers = m.Writers.With(lineage.Read(vfs.OS{}, s.Dir.Path))
			if log, err := openLog(s.Dir, held.Read(vfs.OS{}, s.Dir.Path, s.Ledger)); err == nil {
				m.halt = m.halt.Or(halt.InDirectory(vfs.OS{}, s.Dir.Path, log))
				m.End = max(m.End, log.LastIndex())
				_ = log.Close() // it was only read
			}
		}
	}
	return m, failed
}

// Read shows a receiver an export or an archive as it is. Any damage is an error.
func (s *Source) Read(ctx context.Context, to snapshot.Receiver) error {
	switch {
	case s.Kind == Archive:
		if _, err := s.list(ctx, to.After().Index); err != nil {
			return err
		}
		return archive.Read(ctx, s.listed(), s.Ledger, to, nil)
	case KindOf(s.Name) != Export:
		return Explain(s.Name)
	}
	return ReadExport(ctx, s.Name, 0, to)
}

// ReadExport shows a receiver an export, or one part of an archive. after is 0 for an export,
// and for a part it is the entry before the part's first one.
func ReadExport(ctx context.Context, path string, after juno.Index, to snapshot.Receiver) error {
	f, _, err := files.OpenExport(path)
	if err != nil {
		return err
	}
	defer f.Close()
	return snapshot.Continue(ctx, bufio.NewReaderSize(f, 1<<20), after, to, nil)
}

// warnf gives a warning that begins with the source's name, unless it has given the same one
// before.
func (s *Source) warnf(format string, args ...any) {
	text := s.Name + ": " + fmt.Sprintf(format, args...)
	if !s.warned[text] {
		s.warned[text] = true
		s.warn(text)
	}
}
