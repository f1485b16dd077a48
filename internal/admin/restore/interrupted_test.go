package restore

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"reflect"
	"slices"
	"strings"
	"testing"

	"juno"
	"juno/datadir"
	"juno/db/state"
	"juno/internal/directory/copymark"
	"juno/internal/node"
	"juno/internal/sys/vfs"
	"juno/internal/test/testenv"
	"juno/snapshot"
)

// post sends batches of 19 entries with references, of which every third is pending.
func (b *books) post(batches int) {
	for range batches {
		var texts []string
		for n := range 19 {
			clause := [...]string{"pending", "", ""}[n%3]
			texts = append(texts, fmt.Sprintf(`Post ref "%d-%d" %s debit "a" 1 XXX, `+
				`credit "b" 1 XXX`, b.Head().Index, n, clause))
		}
		b.send(texts...)
	}
}

// outcome is all that an operator can see of a restore.
type outcome struct {
	Result
	notes    copymark.Notes
	state    juno.Hash
	findings []juno.Finding // of juno verify, which compares the state with a replay
}

// finish runs a restore to its end, and returns how many entries it has executed.
func finish(t *testing.T, path string, o Options) (got outcome, executed int, warnings string) {
	t.Helper()
	o.Import.Resumable = true
	o.Import.Open.Progress = func(done, _ int) { executed = done }
	o.Warn = func(text string) { warnings += text + "\n" }
	o.Inspect = func(l *node.Ledger) (err error) {
		_, got.state, err = l.StateHash(t.Context())
		return err
	}
	got.Result = must(Run(t.Context(), path, o))
	got.notes, got.findings = copymark.Read(vfs.OS{}, path), verified(t, path).Findings
	return got, executed, warnings
}

// interrupt cancels a restore once it has executed some entries, and returns how many exactly. The
// directory with the suffix -killed is what kill -9 would have left at that moment.
func interrupt(t *testing.T, path string, o Options, entries int) (executed int) {
	t.Helper()
	ctx, cancel := context.WithCancel(t.Context())
	defer cancel()
	o.Import.Resumable = true
	o.Import.Open.Progress = func(done, _ int) {
		if executed = done; done >= entries && ctx.Err() == nil {
			_ = os.CopyFS(path+"-killed", os.DirFS(path)) // the store may remove a file meanwhile
			cancel()
		}
	}
	if _, err := Run(ctx, path, o); !errors.Is(err, context.Canceled) {
		t.Fatalf("cancelled after %d entries: %v", entries, err)
	}
	if _, err := datadir.Open(path); !errors.Is(err, datadir.ErrNoLedger) {
		t.Fatalf("an interrupted restore looks finished: %v", err)
	}
	return executed
}

func TestAnInterruptedRestoreGoesOn(t *testing.T) {
	testenv.Slow(t)
	b := newBooks(t)
	b.post(1)
	must(b.Snapshot(t.Context(), nil))
	based := withState(b, 4, nil)
	standby := from(b.export(true), 0)
	standby.Import.Update = true
	for name, o := range map[string]Options{
		"a directory": from(b.path, 0), "a snapshot": from(based, 0), "a standby": standby,
		"a point in time": from(b.path, 85),
	} {
		want, all, _ := finish(t, t.TempDir(), o)
		for entries := 1; entries <= all; {
			path := filepath.Join(t.TempDir(), "copy")
			before := interrupt(t, path, o, entries)
			got, rest, warnings := finish(t, path, o)
			if !reflect.DeepEqual(got, want) || before+rest != all || warnings != "" {
				t.Errorf("%s: executed %d and %d of %d entries, warned %q:\n%+v, want\n%+v", name,
					before, rest, all, warnings, got, want)
			}
			if got, _, _ := finish(t, path+"-killed", o); !reflect.DeepEqual(got, want) {
				t.Errorf("%s, killed after %d entries:\n%+v, want\n%+v", name, before, got, want)
			}
			entries = before + 1
		}
	}
}

// withState returns an export of the newest snapshot, and of further batches that it sends. Unless
// edit is nil, the only voter signs the elements that it returns.
func withState(b *books, batches int, edit func([]snapshot.Element) []snapshot.Element) string {
	ctx := b.t.Context()
	listed := must(snapshot.List(b.Directory().SnapshotsPath(), nil))
	s := must(snapshot.Open(ctx, listed[len(listed)-1], nil))
	defer s.Close()
	b.post(batches)
	if edit != nil {
		s = forgeSnapshot(b, s, edit)
		defer s.Close()
	}
	return rewrite(b, func(c *snapshot.Cargo) {
		entries, records, at := c.Entries, c.Records, s.Manifest.Pos.Index
		c.Snapshot = s
		c.Entries = func(yield func(juno.Entry, error) bool) {
			entries(func(e juno.Entry, err error) bool { return e.Index <= at || yield(e, err) })
		}
		c.Records = func(yield func(juno.Record, error) bool) {
			records(func(r juno.Record, err error) bool { return r.Index < at || yield(r, err) })
		}
		if edit != nil {
			c.Checkpoints = nil
		}
	})
}

func forgeSnapshot(
	b *books, s *snapshot.Snapshot, edit func([]snapshot.Element) []snapshot.Element,
) *snapshot.Snapshot {
	var all []snapshot.Element
	for e, err := range s.Elements() {
		all = append(all, snapshot.Element{Key: bytes.Clone(e.Key), Value: bytes.Clone(e.Value)})
		must(0, err)
	}
	all = edit(all)
	var set state.SetHash
	for _, e := range all {
		set.Add(e.Key, e.Value)
	}
	m, dir := *s.Manifest, b.t.TempDir()
	m.StateHash, m.FileBytes, m.Checkpoint = set.Hash(), 0, nil
	elements := func(yield func(snapshot.Element, error) bool) {
		slices.Values(all)(func(e snapshot.Element) bool { return yield(e, nil) })
	}
	sign := func(body []byte) (juno.KeyID, juno.Signature) {
		e := juno.Seal(must(b.Directory().NodeKey()), m.Cluster, juno.KindSnapshot, body)
		return e.Key, e.Signature
	}
	must(snapshot.Create(b.t.Context(), dir, m, elements, sign))
	return must(snapshot.Open(b.t.Context(), must(snapshot.List(dir, nil))[0], nil))
}

func withoutAccountC(all []snapshot.Element) []snapshot.Element {
	return slices.DeleteFunc(all, func(e snapshot.Element) bool {
		return state.KindOf(e.Key) == state.KindAccount && string(e.Key[1:]) == "c"
	})
}

func TestAnotherStateIsNotContinued(t *testing.T) {
	testenv.Slow(t)
	b, other, forked := newBooks(t), newBooks(t), filepath.Join(t.TempDir(), "forked")
	must(Run(t.Context(), forked, from(b.path, 0)))
	fork := openBooks(t, forked)
	fork.pay(50)
	other.pay(50)
	b.post(1)
	must(b.Snapshot(t.Context(), nil))
	b.send("CreateAccount c")
	must(b.Snapshot(t.Context(), nil))
	forged, based := withState(b, 0, withoutAccountC), withState(b, 0, nil)
	b.post(3)
	whole := from(b.path, 0)
	unchecked := rewrite(b, func(c *snapshot.Cargo) { c.Checkpoints = nil })
	for name, c := range map[string]struct{ first, second Options }{
		"another ledger":        {from(other.path, 0), whole},
		"another history":       {from(forked, 0), whole},
		"a later end":           {whole, from(b.path, 25)},
		"a later base":          {from(based, 0), whole},
		"an earlier base":       {from(b.path, 27), from(based, 0)},
		"another base":          {from(forged, 0), from(based, 0)},
		"no checkpoints so far": {from(unchecked, 0), whole},
	} {
		path := filepath.Join(t.TempDir(), "copy")
		interruptAtTheEnd(t, path, c.first)
		want, all, _ := finish(t, t.TempDir(), c.second)
		got, executed, warnings := finish(t, path, c.second)
		if !reflect.DeepEqual(got, want) || executed != all ||
			!strings.Contains(warnings, "is not used") {
			t.Errorf("%s: executed %d of %d entries, warned %q:\n%+v, want\n%+v", name, executed,
				all, warnings, got, want)
		}
	}
}

// interruptAtTheEnd cancels a restore that has executed all of its entries.
func interruptAtTheEnd(t *testing.T, path string, o Options) {
	t.Helper()
	ctx, cancel := context.WithCancel(t.Context())
	defer cancel()
	o.Import.Resumable = true
	o.Inspect = func(*node.Ledger) error {
		cancel()
		return ctx.Err()
	}
	if _, err := Run(ctx, path, o); !errors.Is(err, context.Canceled) {
		t.Fatal(err)
	}
}

func TestADamagedStateIsNotContinued(t *testing.T) {
	testenv.Slow(t)
	b, first := newBooks(t), filepath.Join(t.TempDir(), "copy")
	b.post(3)
	o := from(b.path, 0)
	want, _, _ := finish(t, t.TempDir(), o)
	interruptAtTheEnd(t, first, o)
	for _, file := range must(os.ReadDir(filepath.Join(first, "state"))) {
		for _, remove := range []bool{false, true} {
			path := t.TempDir()
			must(0, os.CopyFS(path, os.DirFS(first)))
			name := filepath.Join(path, "state", file.Name())
			if content := must(os.ReadFile(name)); remove || len(content) == 0 {
				must(0, os.Remove(name))
			} else {
				content[len(content)/2] ^= 1
				must(0, os.WriteFile(name, content, 0o600))
			}
			if got, _, _ := finish(t, path, o); !reflect.DeepEqual(got, want) {
				t.Errorf("%s, removed %t:\n%+v, want\n%+v", file.Name(), remove, got, want)
			}
		}
	}
}

// A refused source in between leaves the state, and nothing else.
func TestAContinuedRestoreChecksWhatItDoesNotExecute(t *testing.T) {
	b, path := newBooks(t), filepath.Join(t.TempDir(), "copy")
	b.pay(20)
	interruptAtTheEnd(t, path, from(b.path, 0))
	refused := from(b.path, 0)
	refused.Import.Known = juno.Pos{Index: 3, Hash: juno.Hash{1}}
	refused.Import.Resumable = true
	if _, err := Run(t.Context(), path, refused); !errors.Is(err, node.ErrNotProven) {
		t.Errorf("a source without the known entry: %v", err)
	}
	if _, err := os.Stat(filepath.Join(path, "keys")); !errors.Is(err, os.ErrNotExist) {
		t.Errorf("the keys are left: %v", err)
	}
	o, warnings := from(wrongCheckpoint(b), 0), ""
	o.Import.TrustState, o.Warn = true, func(text string) { warnings += text }
	o.Import.Open.Progress = func(_, total int) { t.Errorf("%d entries are executed", total) }
	must(Run(t.Context(), path, o))
	if !strings.Contains(warnings, `entry 26 fails the check "checkpoint"`) {
		t.Errorf("a wrong checkpoint gives the warning %q", warnings)
	}
}

// Programs were promised that a cancelled import leaves nothing.
func TestOnlyAResumableRestoreLeavesItsState(t *testing.T) {
	ctx, cancel := context.WithCancel(t.Context())
	defer cancel()
	o, path := from(running(t).Directory().Path, 0), filepath.Join(t.TempDir(), "copy")
	o.Import.Open.Progress = func(_, _ int) { cancel() }
	if _, err := Run(ctx, path, o); !errors.Is(err, context.Canceled) {
		t.Fatal(err)
	}
	if _, err := os.Stat(path); !errors.Is(err, os.ErrNotExist) {
		t.Errorf("it has left its directory: %v", err)
	}
}
