package restore

import (
	"bufio"
	"cmp"
	"context"
	"errors"
	"fmt"
	"os"

	"juno"
	"juno/archive"
	"juno/datadir"
	"juno/internal/recovery/salvage"
	"juno/internal/storage/relay"
	"juno/snapshot"
	"juno/verify"
	"juno/verify/files"
)

// reader shows a receiver a history.
type reader func(to snapshot.Receiver) error

// identify finds the ledger of the first source, and how to read that source by itself.
func (r *run) identify(ctx context.Context) error {
	path := r.Sources[0]
	info, err := os.Stat(path)
	switch kind := KindOf(path); {
	case kind == Directory:
		if r.dir, err = datadir.Open(path); err == nil {
			r.genesis, r.ledger = r.dir.Genesis, r.dir.Genesis.ID()
		}
		return err
	case kind != Archive && err != nil:
		return err
	case kind == Archive || info.IsDir():
		return r.identifyArchive(ctx, path)
	}
	r.read = func(to snapshot.Receiver) error {
		f, _, err := files.OpenExport(path)
		if err != nil {
			return err
		}
		defer f.Close()
		return snapshot.Import(ctx, bufio.NewReaderSize(f, 1<<20), to, nil)
	}
	g, err := genesisOf(r.read)
	if err == nil {
		r.genesis, r.ledger = g, g.ID()
	}
	return err
}

func (r *run) identifyArchive(ctx context.Context, path string) error {
	from, ledger, err := OpenArchive(ctx, path, r.Import.Pinned)
	if own := cmp.Or(r.copy, r.keys); errors.Is(err, errSeveral) && own != nil {
		from, ledger, err = OpenArchive(ctx, path, own.Genesis.ID())
	}
	if errors.Is(err, archive.ErrNone) {
		return fmt.Errorf("%w; nor is it a backup, which has a file genesis", err)
	}
	r.ledger = ledger
	r.read = func(to snapshot.Receiver) error {
		err := archive.Read(ctx, from, ledger, to, nil)
		offer, done := "restores from the other files", "restoring from the other files"
		if errors.Is(err, archive.ErrGap) {
			offer = "restores the entries before the gap"
			done = "only the entries before it are restored"
		} else if !errors.Is(err, archive.ErrDamaged) {
			return err
		}
		switch {
		case len(r.Sources) > 1:
			r.Warn(fmt.Sprintf("%s: %v", salvage.NameOf(path), err))
			return err
		case !r.Partial:
			return fmt.Errorf("%w; --partial %s", err, offer)
		}
		r.Warn(fmt.Sprintf("%v; %s", err, done))
		return archive.ReadPartial(ctx, from, ledger, to, nil)
	}
	return err
}

// genesisOf reads no more of a history than its genesis.
func genesisOf(read reader) (*juno.Genesis, error) {
	var first identifier
	if err := read(&first); first.genesis == nil {
		return nil, cmp.Or(err, snapshot.ErrCorrupt)
	}
	return first.genesis, nil
}

type identifier struct {
	snapshot.Receiver
	genesis *juno.Genesis
}

// Genesis implements snapshot.Receiver.
func (i *identifier) Genesis(g *juno.Genesis) error {
	i.genesis = g
	return errors.New("the genesis is enough")
}

// findConflict returns an error if the first source is an archive with files of two histories. A
// splice would follow one of them.
func (r *run) findConflict() error {
	if KindOf(r.Sources[0]) != Archive {
		return nil
	}
	audit := files.NewExportAudit(files.Options{
		Pinned: r.ledger, HashOnly: true, StateBytesMax: r.Import.StateBytesMax,
	})
	damage := r.read(audit)
	_, _ = audit.Verdict(damage) // the import gives its own
	if errors.Is(damage, archive.ErrConflict) {
		return damage
	}
	return nil
}

// splice shows a receiver the longest history that the intact parts of all sources give.
func (r *run) splice(ctx context.Context, early *dropped, to snapshot.Receiver) error {
	var whole, shortened []*salvage.Source
	for i, place := range r.Sources {
		s, err := salvage.OpenAfter(ctx, place, r.ledger, relay.Of(to).After(), r.Warn)
		if errors.Is(err, verify.ErrPin) {
			return errors.New(err.Error()) // a wrong name is no verdict on the first source
		} else if err != nil {
			return err
		}
		defer s.Close()
		if len(r.Sources) == 1 && s.Empty() { // it needs no certificate
			if err := to.Genesis(r.dir.Genesis); err != nil {
				return err
			}
			return to.End()
		}
		if err := s.IncludeTail(); err != nil {
			return err
		}
		if i == 0 && s.Shortened() { // it goes last: a history is better than its snapshot
			s.IncludeBase()
			shortened = append(shortened, s)
		} else {
			whole = append(whole, s)
		}
	}
	if early.place != "" && len(shortened) > 0 &&
		relay.Of(to).After().Index < shortened[0].Start() {
		s, err := r.openDropped(ctx, early, shortened[0].Start())
		if err != nil {
			return err
		}
		defer s.Close()
		whole = append(whole, s)
	}
	gap, err := salvage.Longest(ctx, append(whole, shortened...), to)
	if err != nil || gap == nil {
		return err
	}
	if early.tried { // the directory's own snapshot may lie beyond the gap
		return gap
	}
	if !r.Partial {
		return fmt.Errorf("%w; --partial restores the entries before the gap", gap)
	}
	r.Warn(gap.Error() + "; only the entries before the gap are restored")
	return nil
}
