package db

import (
	"fmt"
	"math/rand"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"juno"
	"juno/db/internal/history"
	"juno/db/internal/store"
	"juno/db/internal/views"
	"juno/db/state"
	"juno/internal/test/testenv"
)

// comparedLog returns a log with busy balances, refusals and every index, applied in batches.
func comparedLog(t *testing.T) (*writer, Options, *Ledger) {
	w, rng := newWriter(), rand.New(rand.NewSource(18))
	w.someEntries(100, rng.Intn)
	w.admin("CreateAccount payer")
	w.admin("CreateAccount payee")
	w.admin("AdjustAccount payer 100000%%1")
	for range 1300 {
		w.transfer("payer", "payee", 1)
	}
	o := w.options(t.TempDir())
	o.PointEvery, o.memTableBytes = 400, 1<<20
	l := mustOpen(t, o)
	for rest := w.log.entries; len(rest) > 0; {
		n := min(len(rest), 1+rng.Intn(300))
		mustApply(t, l, rest[:n]...)
		if err := l.Flush(t.Context()); err != nil {
			t.Fatal(err)
		}
		rest = rest[n:]
	}
	return w, o, l
}

func compared(t *testing.T, o Options) juno.Finding {
	t.Helper()
	f, err := CompareWithReplay(t.Context(), o.Dir, t.TempDir(), o.Log.LastIndex(),
		func() (Options, error) { return o, nil })
	if err != nil {
		t.Fatal(err)
	}
	return f
}

// forgedCopy returns the options of a copy of a closed store, with one more record.
func forgedCopy(t *testing.T, o Options, r store.Record) (Options, *store.Store) {
	t.Helper()
	to := filepath.Join(t.TempDir(), "state")
	if err := CopyTables(o.Dir, to); err != nil {
		t.Fatal(err)
	}
	s, err := store.Open(to, o.memTableBytes, nil, nil)
	if err == nil {
		err = s.Write([]store.Record{r})
	}
	if err != nil {
		t.Fatal(err)
	}
	o.Dir = to
	return o, s
}

// Whatever queries read, a changed or added record of it is found.
func TestCompareWithReplay(t *testing.T) {
	testenv.Slow(t)
	w, o, l := comparedLog(t)
	for range 2 { // the second one is too small to be sealed
		mustApply(t, l, w.transfer("payer", "payee", 1))
		if _, err := l.Checkpoint(t.Context()); err != nil {
			t.Fatal(err)
		}
	}
	last := w.log.LastIndex()
	if f := compared(t, o); !f.OK || f.From != 1 || f.To != last+1 || f.Items < 2000 {
		t.Fatalf("an open store: %+v", f)
	}
	forgeries := map[string]store.Record{
		"an added tag": store.RecordAt(juno.AppendU64(views.AppendTagValuePrefix(nil, "k", "v"),
			0), []byte{7}, 255),
		"an added date": store.RecordAt(juno.AppendU64([]byte{store.SpaceDate}, 0),
			[]byte{7, 1, 0}, 255),
		"a refusal":      store.RecordAt(store.AppendResultKey(nil, last), []byte{1}, last),
		"a later record": store.RecordAt(store.AppendResultKey(nil, last+1), []byte{1}, last+1),
	}
	var message store.Record
	all := l.store.NewChanges(nil)
	for all.Next() { // the oldest change of each space remains
		if space := all.Key[0]; !slices.Contains([]byte{store.SpaceIndexed, store.SpaceReach},
			space) {
			value := slices.Clone(all.Value)
			value[len(value)-1] ^= 1
			if space == store.SpaceResult {
				value = store.AppendResult(nil,
					&juno.Result{Status: juno.StatusOK, Value: "forged"})
				if r := store.ReadResult(juno.NewDecoder(all.Value)); r.Status != juno.StatusOK {
					r.Message = "as an earlier release said"
					message = store.RecordAt(all.Key, store.AppendResult(nil, &r), all.Index)
				}
			}
			forgeries["space "+string(space)] = store.RecordAt(all.Key, value, all.Index)
		}
	}
	all.Close()
	for _, space := range []byte{history.SpaceLinks, history.SpacePages, history.SpaceUnsealed} {
		n := 0
		err := l.store.Scan([]byte{space}, last, func(key, value []byte, at juno.Index) bool {
			value = slices.Clone(value)
			value[len(value)-1] ^= 1
			name := "space " + string(space)
			if n++; space == history.SpacePages { // a root, an index block and a page
				name += fmt.Sprint(min(key[len(key)-2], 1), min(key[len(key)-1], 1))
			}
			forgeries[name] = store.RecordAt(slices.Clone(key), value, at)
			return true
		})
		if err != nil || n == 0 {
			t.Fatalf("%d records under %c, %v", n, space, err)
		}
	}
	if err := l.Close(); err != nil || all.Err != nil || len(forgeries) < 15 {
		t.Fatal(err, all.Err, len(forgeries))
	}
	if f := compared(t, o); !f.OK {
		t.Fatalf("a closed store: %+v", f)
	}
	older, s := forgedCopy(t, o, message)
	if err := s.Close(); err != nil {
		t.Fatal(err)
	}
	if f := compared(t, older); !f.OK || !strings.Contains(f.Detail, "messages of 1 refusals") {
		t.Errorf("a refusal in other words: %+v", f)
	}
	for name, r := range forgeries {
		forged, s := forgedCopy(t, o, r)
		if name == "space a" && compared(t, forged).OK {
			t.Errorf("%s, in a memtable file: not found", name)
		}
		if err := s.Close(); err != nil {
			t.Fatal(err)
		}
		if compared(t, forged).OK {
			t.Errorf("%s: not found", name)
		}
		if err := os.RemoveAll(forged.Dir); err != nil {
			t.Fatal(err)
		}
	}
}

// A store has more history than a log whose beginning was dropped.
func TestCompareAfterDroppedEntries(t *testing.T) {
	w, o, l := comparedLog(t)
	point, err := l.Checkpoint(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	var elements []state.Element
	for e, err := range l.Elements(point.Pos.Index) {
		if err != nil {
			t.Fatal(err)
		}
		elements = append(elements, state.Element{
			Key: slices.Clone(e.Key), Value: slices.Clone(e.Value),
		})
	}
	for range 2 * store.TimeBlock {
		mustApply(t, l, w.transfer("payer", "payee", 2))
	}
	if err := l.Close(); err != nil {
		t.Fatal(err)
	}
	cut := point.Pos.Index
	o.Log = w.log.suffix(cut - 10)
	o.Base = func() (*Base, error) {
		return &Base{point.Pos, point.StateHash, func(yield func(state.Element, error) bool) {
			for i := 0; i < len(elements) && yield(elements[i], nil); i++ {
				continue
			}
		}}, nil
	}
	if f := compared(t, o); !f.OK || f.From != store.BlockStart(store.BlockOf(cut)+1) {
		t.Fatalf("%+v; the snapshot is of entry %d", f, cut)
	}
	for name, r := range map[string]store.Record{
		"an element of the snapshot": store.RecordAt(elements[0].Key, []byte{1}, cut),
		"an old version of a result": store.RecordAt(store.AppendResultKey(nil, cut+5), []byte{1},
			3),
	} {
		forged, s := forgedCopy(t, o, r)
		if err := s.Close(); err != nil || compared(t, forged).OK {
			t.Errorf("%s: not found, %v", name, err)
		}
	}
}
