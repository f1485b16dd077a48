package db

import (
	"bytes"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"juno"
	"juno/db/internal/store"
	"juno/db/sql"
	"juno/db/state"
	"juno/internal/test/testenv"
)

func (w *writer) hopper(text string) {
	w.request++
	c := juno.Command{
		Key: w.client.Public().ID(), Request: w.request, Language: juno.LanguageHopper, Text: text,
	}
	w.log.append(w.entry(juno.EntryCommand, c.Payload()))
}

// TestOverwrittenRowsAreSpilled overwrites rows across crashes, and reads every version back.
func TestOverwrittenRowsAreSpilled(t *testing.T) {
	testenv.Long(t)
	w, dice := newWriter(), rand.New(rand.NewPCG(1, 2))
	o := w.options(t.TempDir())
	l := mustOpen(t, o)
	w.admin("EnableContracts")
	w.hopper(`(module m always (defrecord R (v Text)) (deftable t R)
		(defpub set! ((k Text) (v Text)) Unit (put! t k (new R (v v)))))`)
	const rounds = 4
	for round := range rounds {
		for i := range 150 {
			w.hopper(fmt.Sprintf(`(m.set! "%c" "%d-%d%s")`, 'a'+dice.IntN(2), round, i,
				strings.Repeat("x", dice.IntN(8000))))
		}
		if err := l.Replay(t.Context(), w.log.LastIndex(), nil); err != nil {
			t.Fatal(err)
		}
		if round == 0 {
			if _, err := l.Checkpoint(t.Context()); err != nil {
				t.Fatal(err)
			}
		}
		if err := l.Flush(t.Context()); err != nil {
			t.Fatal(err)
		}
		if round == 1 {
			crash(t, t, l, &o)
			l = mustOpen(t, o)
		}
	}
	m := newModel(t, w.genesis, false)
	prefix := state.AppendRowPrefix(nil, "m", "t")
	key := append(slices.Clone(prefix), 'a')
	var want []store.Change
	for _, e := range w.log.entries {
		before := m.elements[string(key)]
		m.apply(t, e)
		if now := m.elements[string(key)]; !bytes.Equal(now, before) {
			want = slices.Insert(want, 0, store.Change{Index: e.Index, Value: now})
		}
		got, changed, err := l.store.Element(key, e.Index)
		if len(want) > 0 && (!bytes.Equal(got, want[0].Value) || changed != want[0].Index) {
			t.Fatalf("at %d: %.20q of entry %d, %v; want %.20q", e.Index, got, changed, err,
				want[0].Value)
		}
		err = l.store.Scan(prefix, e.Index, func(key, value []byte, _ juno.Index) bool {
			if !bytes.Equal(value, m.elements[string(key)]) {
				t.Fatalf("scan at %d: %q is %.20q", e.Index, key, value)
			}
			return true
		})
		if err != nil {
			t.Fatal(err)
		}
	}
	for _, part := range [][]store.Change{want, want[7 : len(want)/2], want[:1]} {
		got, err := l.store.Versions(nil, key, part[len(part)-1].Index, part[0].Index+1, nil)
		if err != nil || !slices.EqualFunc(got, part, func(a, b store.Change) bool {
			return a.Index == b.Index && bytes.Equal(a.Value, b.Value)
		}) {
			t.Errorf("%d versions, %v; want %d", len(got), err, len(part))
		}
	}
	if got, err := l.store.VersionBytes(key); err != nil || got > 3*store.SpillBytes {
		t.Errorf("%d bytes of history lie under the row's own key, %v", got, err)
	}
	// The replay spills other changes than this store, which has crashed.
	compare := func() juno.Finding {
		f, err := CompareWithReplay(t.Context(), o.Dir, t.TempDir(), w.log.LastIndex(),
			func() (Options, error) { return o, nil })
		if err != nil {
			t.Fatal(err)
		}
		return f
	}
	if _, err := l.Checkpoint(t.Context()); err != nil {
		t.Fatal(err)
	}
	if f := compare(); !f.OK {
		t.Errorf("the store differs from the replay: %+v", f)
	}
	at := want[1].Index
	forged := store.RecordAt(store.AppendSpillKey(nil, key, at), want[0].Value, at)
	if err := l.store.Write([]store.Record{forged}); err != nil {
		t.Fatal(err)
	}
	if f := compare(); f.OK {
		t.Error("a forged spilled change passes the comparison")
	}
}

// TestModulesListsSpilledVersions upgrades a module until its versions are spilled.
func TestModulesListsSpilledVersions(t *testing.T) {
	const versions = 12
	w := newWriter()
	l := mustOpen(t, w.options(t.TempDir()))
	defer l.Close()
	engine, err := sql.New(l, sql.Options{})
	if err != nil {
		t.Fatal(err)
	}
	defer engine.Close()
	w.admin("EnableContracts")
	doc := strings.Repeat("x", 2*store.SpillBytes/versions)
	var want []string
	for version := 1; version <= versions; version++ {
		w.hopper(fmt.Sprintf(`(module m always (doc "%s") (defpub f () Int %d))`, doc, version))
		want = append(want, fmt.Sprintf("%d|%d", version, version/versions))
	}
	mustApply(t, l, w.log.entries...)
	got := query(t, engine, "SELECT version, current FROM modules")
	if !slices.Equal(got, want) {
		t.Errorf("versions and whether they are current: %q, want %q", got, want)
	}
}
