package db

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"math"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"juno"
	"juno/db/state"
	"juno/vfs"
)

// CheckTables is the name of the finding of CompareWithReplay.
const CheckTables = "tables"

// compareCacheBytes is the cache of each ledger of a comparison.
const compareCacheBytes = 32 << 20

// CompareWithReplay compares the store in a directory with one that it rebuilds from the log: every
// version of every element, the results, the times, the indexes, the sync points and the column
// blocks. It works on copies in scratch, an empty directory, so the store may be open elsewhere.
//
// open is called after the store was copied, so that the log is not behind the copy. It returns
// Genesis, Log, Base and FreeBytes. The replay goes to the entry head, or as far as the store does.
//
// The finding begins after entry 1 if the store has versions that the log cannot reproduce, because
// it no longer has their entries. The Detail of one that is OK names what else could not be
// confirmed. The error says that the comparison could not be carried out; with ErrBehind no query
// would read the store, because opening the ledger rebuilds it.
func CompareWithReplay(
	ctx context.Context, dir, scratch string, head juno.Index, open func() (Options, error),
) (f juno.Finding, err error) {
	f = juno.Finding{Check: CheckTables, OK: true}
	copies, err := copyViews(dir, scratch)
	if err != nil {
		return f, err
	}
	o, err := open()
	if err != nil {
		return f, err
	}
	o.CacheBytes, o.PointEvery = compareCacheBytes, math.MaxInt
	o.noColumns, o.compared = true, true
	c := &comparison{ctx: ctx, to: head}
	defer func() { err = errors.Join(err, c.close()) }()
	err = c.run(o, dir, copies, filepath.Join(scratch, "replay"))
	f.From, f.To, f.Items = c.from, c.to+1, c.items
	f.Detail = c.unconfirmed()
	if d := (*difference)(nil); errors.As(err, &d) && ctx.Err() == nil {
		var loss string
		if o.Log.Start().Index > 0 {
			loss = "; keep a copy, as a rebuild lacks the history from before the log begins"
		}
		f.Fail(d.index, d.want, d.got, d.what+"; queries would answer from it: stop the node "+
			"and delete "+dir+", which is rebuilt from the log"+loss)
		return f, nil
	}
	return f, err
}

// unconfirmed names what is no difference, and yet not what the replay gives.
func (c *comparison) unconfirmed() string {
	var parts []string
	if c.reworded > 0 {
		parts = append(parts, fmt.Sprintf("the messages of %d refusals in state/, which this "+
			"release words differently", c.reworded))
	}
	if len(c.damaged) > 0 {
		parts = append(parts, fmt.Sprintf("damaged column blocks in state/ (%s), which are not "+
			"used and will be rebuilt from the log", strings.Join(c.damaged, ", ")))
	}
	return strings.Join(parts, ", and ")
}

// copyViews copies a store as its readers see it, which is its tables alone. If it has memtable
// files, because it is open or its process was killed, a second copy has those too, as its writer
// sees it.
func copyViews(dir, scratch string) ([]string, error) {
	tables, all := filepath.Join(scratch, "tables"), filepath.Join(scratch, "all")
	if err := copyStore(dir, tables); err != nil {
		return nil, err
	}
	for range copiesMax {
		if paths, err := filesOf(vfs.OS{}, dir, memTableSuffix); err != nil || len(paths) == 0 {
			return []string{tables}, err
		}
		if done, err := copyWithMemTables(dir, all); err != nil || done {
			return []string{tables, all}, err
		}
		if err := os.RemoveAll(all); err != nil {
			return nil, err
		}
	}
	return nil, fmt.Errorf("db: copy %s: it is written faster than it can be copied", dir)
}

// copyWithMemTables reports false if the list of tables changed meanwhile. Otherwise the copy is
// what a killed process would have left.
func copyWithMemTables(from, to string) (bool, error) {
	if err := copyStore(from, to); err != nil {
		return false, err
	}
	paths, err := filesOf(vfs.OS{}, from, memTableSuffix)
	for i := 0; err == nil && i < len(paths); i++ {
		err = copyFile(paths[i], filepath.Join(to, filepath.Base(paths[i])))
	}
	if errors.Is(err, os.ErrNotExist) {
		return false, nil
	}
	if err != nil {
		return false, err
	}
	list, err := os.ReadFile(filepath.Join(to, manifestName))
	if err != nil {
		return false, err
	}
	return sameList(from, list)
}

// difference is where a store is not what the replay gives.
type difference struct {
	index           juno.Index
	what, want, got string
}

// Error implements error.
func (d *difference) Error() string { return d.what }

// differs returns the difference of a key's values at an entry; nil stands for none.
func differs(key []byte, index juno.Index, want, got []byte) error {
	show := func(value []byte) string {
		if b, err := state.ParseBalance(value); err == nil && isBalance(key) {
			return fmt.Sprintf("the balance %s (change %d)", b.Amount, changesOf(value))
		}
		if value == nil {
			return "no record"
		}
		return fmt.Sprintf("%.80x", value)
	}
	return &difference{
		index, fmt.Sprintf("record %.80q differs from the replay", key), show(want), show(got),
	}
}

// unusable makes a difference of an error that a stored ledger's own content causes.
func unusable(err error) error {
	for _, cause := range []error{ErrDamaged, ErrDiverged, ErrCluster, juno.ErrMalformed} {
		if errors.Is(err, cause) {
			return &difference{0, "the store cannot be used", "what the log gives", err.Error()}
		}
	}
	return err
}

// comparison compares stored ledgers with a replay.
type comparison struct {
	ctx      context.Context
	replay   *Ledger
	stored   []*Ledger
	from, to juno.Index // first and last entry that are compared in full
	items    uint64
	reworded int      // refusals whose messages differ
	damaged  []string // files of column blocks with wrong checksums
}

func (c *comparison) run(o Options, dir string, copies []string, scratch string) (err error) {
	for _, o.Dir = range copies {
		l, err := Open(o)
		if errors.Is(err, ErrBehind) && o.Dir != copies[len(copies)-1] {
			continue // readers rebuild it; the writer has more
		}
		if err != nil {
			return unusable(err)
		}
		c.stored = append(c.stored, l)
		c.to = max(c.to, l.Applied(), indexOf(max(l.store.badger.MaxVersion(), 1)))
	}
	blocks, err := c.listBlocks(c.stored[len(c.stored)-1], dir)
	if err != nil {
		return err
	}
	o.Dir = scratch
	if c.replay, err = Open(o); err != nil {
		return err
	}
	c.to, c.from = min(max(c.to, c.replay.base), o.Log.LastIndex()), 1
	// A wrong sync point is reported last: a wrong record says more.
	wrongPoint := c.points()
	if wrongPoint != nil && !errors.As(wrongPoint, new(*difference)) {
		return wrongPoint
	}
	if err := c.advance(c.replay, c.to); err != nil {
		return err
	}
	c.to = c.replay.Applied() // a crash may have left a part of an atomic batch
	for _, l := range c.stored {
		// As opening the ledger does. It overwrites what a crash left above the sync point.
		if err := c.advance(l, c.to); err != nil {
			return unusable(err)
		}
		c.items, c.reworded = 0, 0
		if err := cmp.Or(c.balances(l), c.records(l), c.sessions(l)); err != nil {
			return unusable(err)
		}
	}
	if wrongPoint != nil {
		return wrongPoint
	}
	return c.blocks(blocks)
}

func (c *comparison) advance(l *Ledger, to juno.Index) error {
	if err := l.Replay(c.ctx, to, nil); err != nil {
		return err
	}
	return l.Flush(c.ctx)
}

func (c *comparison) close() (err error) {
	for _, l := range append(c.stored, c.replay) {
		// A ledger that has failed leaves its store open.
		if l != nil && l.Close() != nil && l.failure.Load() != nil {
			err = errors.Join(err, l.store.close())
		}
	}
	return err
}

// pointSpaces are the first bytes of the keys that are written at sync points only.
var pointSpaces = []byte{spaceLanes, spacePoint, byte(state.KindProgress), byte(state.KindWindow)}

// points replays to each entry at which a stored ledger has records of a sync point, and checks
// them. Where sync points lie is no function of the log, so the replay has none of its own.
func (c *comparison) points() error {
	stops := map[juno.Index]bool{}
	for _, l := range c.stored {
		for _, space := range pointSpaces {
			all := l.store.newChanges([]byte{space})
			for all.next() && all.index <= c.to {
				stops[all.index] = true
			}
			all.close()
			if all.err != nil {
				return unusable(all.err)
			}
			if all.key != nil {
				return differs(all.key, all.index, nil, all.value)
			}
		}
	}
	for _, at := range slices.Sorted(maps.Keys(stops)) {
		if at < c.replay.base {
			continue
		}
		if err := c.replay.Replay(c.ctx, at, nil); err != nil {
			return err
		}
		want, err := c.replay.projector.ask(c.ctx, request{upto: at})
		if err != nil {
			return err
		}
		for _, l := range c.stored {
			if err := c.point(l.store, &want); err != nil {
				return unusable(err)
			}
		}
	}
	return nil
}

// point checks what a store has of a sync point. A crash may have left a part of its records.
func (c *comparison) point(s *store, want *Point) error {
	at := want.Pos.Index
	got, complete, err := s.pointAt(at, true)
	if err != nil {
		return err
	}
	if complete {
		if got != *want {
			return differs(keyPoint, at, appendPoint(nil, want), appendPoint(nil, &got))
		}
		if _, err := s.lanesAt(want); err != nil {
			return err
		}
	}
	var wrong error
	left := len(c.replay.sessions)
	for _, kind := range []state.Kind{state.KindProgress, state.KindWindow} {
		err := s.scan([]byte{byte(kind)}, at, func(key, value []byte, changed juno.Index) bool {
			left--
			replayed, _ := c.replay.State().Get(key) // a session element is in memory
			if (complete || changed == at) && !bytes.Equal(value, replayed) {
				wrong = differs(key, at, replayed, value)
			}
			return wrong == nil
		})
		if err != nil || wrong != nil {
			return errors.Join(err, wrong)
		}
	}
	if complete && left != 0 {
		return &difference{at, "the sync point lacks request windows", "all", "fewer"}
	}
	return nil
}
