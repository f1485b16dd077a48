package db

import (
	"errors"
	"fmt"
	"iter"
	"slices"

	"juno"
	"juno/db/internal/history"
	"juno/db/internal/store"
	"juno/db/state"
)

// Base is a snapshot with which a new store begins. It may come from an untrusted source: its
// index, and its state hash unless that is zero, are checked against its elements.
type Base struct {
	Pos       juno.Pos
	StateHash juno.Hash
	// Elements yields all elements of the state in key order, including the session elements. Each
	// key and value needs to stay valid only until the next element is yielded.
	Elements iter.Seq2[state.Element, error]
}

// fence raises the format version of the store to match the ledger's rules version, so that
// releases that do not know these rules refuse the store. Otherwise they would consider it damaged
// and delete it, together with the history that a shortened log cannot rebuild.
func (l *Ledger) fence() error {
	rules, err := state.Rules((*liveView)(l))
	if err != nil || rules < juno.RulesHold {
		return err
	}
	held, err := l.store.Identity()
	if err != nil {
		return err
	}
	switch {
	case rules >= juno.RulesControls:
		return l.store.Raise(held, store.IdentityVersionControls)
	case rules >= juno.RulesShares:
		return l.store.Raise(held, store.IdentityVersionShares)
	case rules >= juno.RulesParties:
		return l.store.Raise(held, store.IdentityVersionParties)
	}
	return l.store.Raise(held, store.IdentityVersionHold)
}

// createRecords is the largest number of elements that create writes at a time.
const createRecords = 16 << 10

// create fills an empty store with the state that the log begins with, and returns its identity and
// its first sync point. Those two records are written last. If a crash interrupts create, the next
// Open finds no sync point and begins again with an empty store.
func create(
	s *store.Store, o *Options, cluster juno.ClusterID,
) (*store.Identity, store.Point, error) {
	base, err := beginning(o)
	if err != nil {
		return nil, store.Point{}, err
	}
	at := base.Pos.Index
	hash := &state.SetHash{}
	balances := s.FirstBalances(o.layout, base.Pos.Index)
	var files [store.FileSets]*store.FileWriter
	for f := range store.FileSets {
		files[f] = s.NewFileWriter(f, o.referenceLayout, at, base.Pos)
		defer files[f].Close()
	}
	var progress *state.Progress
	var records []store.Record
	var before []byte
	size := 0
	for e, err := range base.Elements {
		if err != nil {
			return nil, store.Point{}, fmt.Errorf("%w: %w", ErrBase, err)
		}
		if string(before) >= string(e.Key) {
			return nil, store.Point{}, fmt.Errorf("%w: element %.80q after %.80q", ErrBase, e.Key,
				before)
		}
		if progress, err = checkElement(&e, progress); err != nil {
			return nil, store.Point{}, fmt.Errorf("%w: %w", ErrBase, err)
		}
		before = append(before[:0], e.Key...)
		f, filed := store.FileSetOf(e.Key)
		// The writer of a file hashes its elements, and those hashes are added at the end.
		if !filed || f == store.Tags {
			hash.Add(e.Key, e.Value)
		}
		// Balances go into their history, the elements of a store.FileSet into its sorted file, and
		// all other elements into badger.
		switch {
		case store.IsBalance(e.Key):
			err = balances.Add(history.Change{Key: e.Key, Index: at, Value: e.Value})
		case filed:
			err = files[f].Add(e.Key, store.Change{Index: at, Value: e.Value})
		default:
			r := store.RecordAt(slices.Clone(e.Key), slices.Clone(e.Value), at)
			records, size = append(records, r), size+len(e.Value)
		}
		if len(records) == createRecords || size >= gatherBytes {
			err = s.Write(records)
			clear(records)
			records, size = records[:0], 0
		}
		if err != nil {
			return nil, store.Point{}, err
		}
	}
	for _, file := range files {
		hash.AddSet(file.Hash())
	}
	if err := checkBase(base, progress, hash); err != nil {
		return nil, store.Point{}, err
	}
	records = append(records, store.RecordAt(store.KeyLanes, hash.AppendBytes(nil), at))
	accounted, version, err := finishFiles(files)
	records = append(records, accounted...)
	id := &store.Identity{Version: version, Cluster: cluster, Base: base.Pos}
	if err := errors.Join(err, s.Write(records), balances.Finish()); err != nil {
		return nil, store.Point{}, err
	}
	return s.Settle(id, store.Point{Pos: base.Pos, Time: progress.Time, StateHash: hash.Hash()})
}

// finishFiles makes the files of a new store durable. It returns the records by which the sync
// point refers to them, and the version that the store needs.
func finishFiles(
	files [store.FileSets]*store.FileWriter,
) (records []store.Record, version byte, err error) {
	version = store.IdentityVersionFenced
	for f := range store.FileSets {
		// An empty set has no records, and so needs no newer version of the store.
		accounted, failed := files[f].Finish()
		records, err = append(records, accounted...), errors.Join(err, failed)
		if accounted != nil {
			version = max(version, f.Version())
		}
	}
	return records, version, err
}

// beginning returns the state that the log begins with: the genesis, or the snapshot from
// Options.Base.
func beginning(o *Options) (*Base, error) {
	start := o.Log.Start()
	if start.Index == 0 {
		all, err := state.Genesis(o.Genesis)
		if err != nil {
			return nil, err
		}
		elements := func(yield func(state.Element, error) bool) {
			for _, e := range all {
				if !yield(e, nil) {
					return
				}
			}
		}
		return &Base{Pos: juno.Pos{Hash: o.Genesis.Origin()}, Elements: elements}, nil
	}
	var base *Base
	if o.Base != nil {
		var err error
		if base, err = o.Base(); err != nil {
			return nil, err
		}
	}
	if base == nil {
		return nil, fmt.Errorf("%w: the first entry that is held is %d", ErrNoBase, start.Index+1)
	}
	if base.Pos.Index < start.Index || base.Pos.Index > o.Log.LastIndex() {
		return nil, fmt.Errorf("%w: it is at %s, the log holds %d to %d", ErrBase, base.Pos,
			start.Index+1, o.Log.LastIndex())
	}
	return base, nil
}

// checkElement returns an error if an element has a malformed key or an empty value. If the element
// is the progress, checkElement returns it decoded. Otherwise it returns its argument progress.
func checkElement(e *state.Element, progress *state.Progress) (*state.Progress, error) {
	k, err := state.ParseKey(e.Key)
	if err != nil {
		return nil, err
	}
	if len(e.Value) == 0 {
		return nil, fmt.Errorf("element %.80q is empty", e.Key)
	}
	if k.Kind != state.KindProgress {
		return progress, nil
	}
	p, err := state.ParseProgress(e.Value)
	return &p, err
}

// checkBase returns an ErrBase if a base does not match the progress and the hash of its elements.
// It is called after the last element.
func checkBase(base *Base, progress *state.Progress, hash *state.SetHash) error {
	switch {
	case progress == nil:
		return fmt.Errorf("%w: its elements lack the progress", ErrBase)
	case progress.Index != base.Pos.Index:
		return fmt.Errorf("%w: it is at %s, its elements are of entry %d", ErrBase, base.Pos,
			progress.Index)
	case progress.BatchLeft != 0:
		return fmt.Errorf("%w: it is inside a client's batch", ErrBase)
	}
	if got := hash.Hash(); base.StateHash != (juno.Hash{}) && got != base.StateHash {
		return fmt.Errorf("%w: it names state hash %s, its elements give %s", ErrBase,
			base.StateHash, got)
	}
	return nil
}
