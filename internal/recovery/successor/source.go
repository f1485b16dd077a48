package successor

import (
	"bufio"
	"cmp"
	"context"
	"errors"
	"fmt"
	"os"
	"slices"

	"juno"
	"juno/archive"
	"juno/datadir"
	"juno/internal/recovery"
	"juno/internal/recovery/salvage"
	"juno/internal/storage/copymark"
	"juno/internal/storage/halt"
	"juno/objects"
	"juno/snapshot"
	"juno/verify/files"
	"juno/vfs"
)

// Source is a verified copy of a ledger's history: a node's directory, a backup, an export or an
// archive.
type Source struct {
	*recovery.Head
	// Start is the entry after which it begins, and Held its last one, certified or not.
	Start, Held juno.Index
	// Damaged is the last entry that it had and cannot give, or prove, because of damage; 0 if
	// there is none after the head. TailLost says that it may have had still later ones.
	Damaged  juno.Index
	TailLost bool
	// Engine is that of a directory's settings. Exports and archives do not record one.
	Engine string
	notes  copymark.Notes // of a directory
	halt   halt.State
	// read shows the history up to the head to a receiver.
	read func(ctx context.Context, to snapshot.Receiver) error
}

// OpenSource verifies the chain and the certificates of a source of the ledger with that genesis.
// One of another ledger gives verify.ErrPin. What is damaged in it is taken from the others, which
// may include it. warn is told of damage, and of parts that cannot be used.
func OpenSource(
	ctx context.Context, g *juno.Genesis, path string, warn func(string), others ...string,
) (s *Source, err error) {
	others = slices.DeleteFunc(slices.Clone(others), func(p string) bool { return p == path })
	o := &opening{g: g, path: path, others: others, warn: warn}
	defer func() { o.warn = func(string) {} }() // the source is read again, and has said it all
	info, statErr := os.Stat(path)
	switch dir, errDir := datadir.Open(path); {
	case statErr == nil && !info.IsDir():
		s, err = o.stream(ctx, readExport(path))
	case errDir == nil:
		s, err = o.directory(ctx, dir)
	case statErr == nil && !errors.Is(errDir, datadir.ErrNoLedger):
		err = errDir
	default:
		s, err = o.archive(ctx)
	}
	if err == nil && (s.Pos.Index < s.Start || s.Pos.Index > s.Held) {
		err = errors.New("it has no certificate for any of its entries")
	}
	if err != nil {
		return nil, fmt.Errorf("source %s: %w", salvage.NameOf(path), err)
	}
	return s, nil
}

func readExport(path string) func(context.Context, snapshot.Receiver) error {
	return func(ctx context.Context, to snapshot.Receiver) error {
		f, _, err := files.OpenExport(path)
		if err != nil {
			return err
		}
		defer f.Close()
		return snapshot.Import(ctx, bufio.NewReaderSize(f, 1<<20), to, nil)
	}
}

// opening is the opening of one source.
type opening struct {
	g      *juno.Genesis
	path   string
	others []string // that may have what is damaged in it
	warn   func(string)
	// verified says that a restore has just accepted the state that the source begins with.
	verified bool
}

// withSources calls f with those of some places that are sources of the ledger. Why the others are
// not is said where each of them is opened in its own right.
func (o *opening) withSources(
	ctx context.Context, paths []string, f func([]*salvage.Source) error,
) error {
	var all []*salvage.Source
	for _, path := range paths {
		warn := o.warn
		if path != o.path {
			warn = func(string) {}
		}
		if s, err := salvage.Open(ctx, path, o.g.ID(), warn); err == nil {
			defer s.Close()
			all = append(all, s)
		} else if path == o.path {
			return err
		}
	}
	return f(all)
}

// archive uses as much of an archive as is intact: after a disaster there may be nothing else.
func (o *opening) archive(ctx context.Context) (*Source, error) {
	store, err := objects.Open(o.path, vfs.OS{})
	if err != nil {
		return nil, err
	}
	s, err := o.stream(ctx, func(ctx context.Context, to snapshot.Receiver) error {
		return archive.Read(ctx, store, o.g.ID(), to, nil)
	})
	if errors.Is(err, archive.ErrNone) {
		return nil, salvage.NoSource{Ledger: o.g.ID()}
	}
	if err == nil {
		s.halt, err = halt.InArchive(ctx, store, o.g.ID())
	}
	return s, err
}

// stream reads an export or an archive. If it is damaged, the others fill in.
func (o *opening) stream(
	ctx context.Context, read func(context.Context, snapshot.Receiver) error,
) (*Source, error) {
	name := salvage.NameOf(o.path)
	s, damage := openStream(ctx, o.g, name, read)
	if !errors.Is(damage, snapshot.ErrCorrupt) || errors.Is(damage, archive.ErrConflict) {
		return s, damage
	}
	var gap *salvage.Gap
	s, err := openStream(ctx, o.g, name, func(ctx context.Context, to snapshot.Receiver) error {
		paths := append([]string{o.path}, o.others...)
		return o.withSources(ctx, paths, func(all []*salvage.Source) (err error) {
			gap, err = salvage.Splice(ctx, all, to)
			return err
		})
	})
	if err != nil {
		return nil, fmt.Errorf("%w; %w", damage, err)
	}
	o.warn(fmt.Sprintf("%s: %v; using what is intact", name, damage))
	if gap != nil {
		s.Damaged = gap.Last
		o.warn(fmt.Sprintf("%s: %v; what follows is not used", name, gap))
	}
	return s, nil
}

// openStream reads an export or an archive to its end.
func openStream(
	ctx context.Context, g *juno.Genesis, name string,
	read func(context.Context, snapshot.Receiver) error,
) (*Source, error) {
	audit := files.NewExportAudit(files.Options{Pinned: g.ID(), HashOnly: true})
	seen := &proofs{Receiver: audit}
	failed := read(ctx, seen)
	verdict, err := audit.Verdict(failed)
	if err = cmp.Or(failed, err); err != nil {
		return nil, err
	}
	if !verdict.Verified() {
		return nil, errors.New(verdict.Problem())
	}
	claim := &recovery.Source{Name: name, Epochs: extend(audit.Epochs(), seen.epochs)}
	if seen.newest != nil {
		claim.Certificates = append(claim.Certificates, seen.newest)
	}
	head, err := recovery.Prove(g, claim)
	if err != nil {
		return nil, err
	}
	s := &Source{Head: head, Start: verdict.Start.Index, Held: verdict.Held.Index, read: read}
	return s, nil
}

// extend appends to the ends of epochs from epoch 0 on those of more that follow them.
func extend(all, more []juno.EpochChange) []juno.EpochChange {
	for _, e := range more {
		if int(e.Certificate.Term.Epoch()) == len(all) {
			all = append(all, e)
		}
	}
	return all
}

// proofs notes the newest commit certificate of a history, and the ends of epochs in its records.
type proofs struct {
	snapshot.Receiver
	newest *juno.QuorumCertificate
	epochs []juno.EpochChange
}

// Record implements snapshot.Receiver. The audit reports records that cannot be parsed.
func (p *proofs) Record(r juno.Record) error {
	switch r.Kind {
	case juno.RecordProof:
		if c, err := juno.ParseProof(r.Bytes); err == nil && c.Detached {
			p.newest = c
		}
	case juno.RecordEpoch:
		if e, err := juno.ParseEpochRecord(r.Bytes); err == nil {
			p.epochs = append(p.epochs, e.Change())
		}
	}
	return p.Receiver.Record(r)
}

// Best returns the source with the highest head, of at least one. It reads that source again, to
// check that it holds what each of the others has committed, and that its head cuts no batch.
func Best(ctx context.Context, all []*Source) (*Source, error) {
	heads := make([]*recovery.Head, len(all))
	for i, s := range all {
		heads[i] = s.Head
	}
	head, err := recovery.Choose(heads)
	if err != nil {
		return nil, err
	}
	var best *Source
	for _, s := range all {
		if s.Head == head {
			best = s
		}
	}
	wanted := map[juno.Index]juno.Hash{}
	for _, s := range all {
		if at := s.Committed.Index; at > best.Start && s.Committed != best.Committed {
			wanted[at] = juno.Hash{}
		}
	}
	var cut error
	err = best.walk(ctx, func(e *juno.Entry, hash juno.Hash) {
		if _, ok := wanted[e.Index]; ok {
			wanted[e.Index] = hash
		}
		cut = cmp.Or(cut, best.checkWhole(e))
	})
	if err := cmp.Or(err, cut); err != nil {
		return nil, err
	}
	for _, s := range all {
		if hash, held := wanted[s.Committed.Index]; held && hash != s.Committed.Hash {
			return nil, fmt.Errorf("%w: %s has committed %s, %s has hash %s there",
				recovery.ErrFork, s.Source, s.Committed, best.Source, hash.Short())
		}
	}
	return best, nil
}

// checkWhole returns an error if e begins a client batch that goes on after the head. No entry of a
// successor could follow there, and the votes for a batch certify every entry inside it.
func (s *Source) checkWhole(e *juno.Entry) error {
	if e.Type != juno.EntryBatchHead || e.Index > s.Pos.Index {
		return nil
	}
	h, err := juno.ParseBatchHead(e.Payload)
	if last := e.Index + juno.Index(h.Count); err == nil && last > s.Pos.Index {
		return fmt.Errorf("source %s: its newest certificate is for entry %d, inside the batch of "+
			"entries %d to %d; no correct node writes that: leave the source out", s.Source,
			s.Pos.Index, e.Index, last)
	}
	return err
}
