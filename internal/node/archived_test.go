package node

import (
	"fmt"
	"math/rand/v2"
	"path/filepath"
	"sync"
	"testing"

	"juno"
	"juno/cluster"
	"juno/cluster/consensus"
	"juno/datadir"
	"juno/internal/archive"
	"juno/internal/archive/objects"
	"juno/internal/sys/vfs"
	"juno/internal/test/testcluster"
	"juno/internal/test/testenv"
)

func keepUnarchived(name string) (string, bool) { return "archived", name == "JUNO_LOG_KEPT" }

// Whatever the note of an archive says, a node drops no entry that is not in it: an old note, one
// of another history, of entries that are yet to come, of an archive that begins later, or garbage.
func TestOnlyArchivedIsDropped(t *testing.T) {
	testenv.Slow(t)
	path := filepath.Join(t.TempDir(), "books")
	o := datadir.Options{Open: true, CheckpointEvery: 50}
	dir, err := datadir.Create(path, o)
	if err != nil {
		t.Fatal(err)
	}
	l, err := Open(path, Options{SegmentBytes: 4 << 10, Lookup: keepUnarchived})
	if err != nil {
		t.Fatal(err)
	}
	defer l.Close()
	must(t, l, "operator", "CreateAccount a", "CreateAccount b", "AdjustAccount a 1000000%1")
	random, archived := rand.New(rand.NewPCG(15, 1)), juno.Index(0)
	at := func(index juno.Index) juno.Pos {
		pos, err := l.Position(index)
		if err != nil {
			t.Fatal(err)
		}
		return pos
	}
	some := func(from, to juno.Index) juno.Index {
		return from + juno.Index(random.Uint64N(uint64(to-from)))
	}
	seen, dropped := []juno.Pos{at(1)}, 0
	for range 80 {
		before := l.Dropped()
		must(t, l, "operator", pay(50+random.IntN(100))...)
		tip := l.Head().Index
		seen = append(seen, at(tip))
		note := datadir.Archived{After: before, To: seen[max(0, len(seen)-1-random.IntN(3))]}
		switch random.IntN(5) {
		case 0:
			note.To.Hash[random.IntN(32)]++
		case 1:
			note.To.Index = some(tip, 2*tip)
		case 2:
			note.After = tip
		case 3:
			name, garbage := filepath.Join(path, "archived"), make([]byte, random.IntN(200))
			if err := vfs.WriteFile(vfs.OS{}, name, garbage); err != nil {
				t.Fatal(err)
			}
			continue
		default:
			archived = max(archived, note.To.Index)
		}
		if err := dir.SetArchived(note); err != nil {
			t.Fatal(err)
		}
		if now := l.Dropped(); now > archived {
			t.Fatalf("entries up to %d are archived, and up to %d dropped", archived, now)
		} else if now > before {
			dropped++
		}
	}
	if dropped < 3 {
		t.Errorf("entries were dropped %d times only: nothing to be seen here", dropped)
	}
}

// Where nothing is archived yet, nothing is wrong.
func TestNoArchiveYet(t *testing.T) {
	path := filepath.Join(t.TempDir(), "books")
	dir, err := datadir.Create(path, datadir.Options{Open: true, CheckpointEvery: 50})
	if err != nil {
		t.Fatal(err)
	}
	var mu sync.Mutex
	var warnings []string
	l, err := Open(path, Options{Lookup: keepUnarchived, Warn: func(text string) {
		mu.Lock()
		defer mu.Unlock()
		warnings = append(warnings, text)
	}})
	if err != nil {
		t.Fatal(err)
	}
	must(t, l, "operator", "CreateAccount a", "CreateAccount b", "AdjustAccount a 1000000%1")
	must(t, l, "operator", pay(200)...)
	if err := dir.SetArchived(datadir.Archived{}); err != nil {
		t.Fatal(err)
	}
	must(t, l, "operator", pay(200)...)
	if l.Dropped() > 0 {
		t.Errorf("entries up to %d are dropped", l.Dropped())
	}
	if err := l.Close(); err != nil {
		t.Fatal(err)
	}
	if len(warnings) > 0 {
		t.Errorf("%d warnings: %s", len(warnings), warnings[0])
	}
}

// A node that is so far behind that it needs the state of the others deletes its log only if its
// archive gives that back. No archiver has run beside it.
func TestLogIsArchivedBeforeItIsReplaced(t *testing.T) {
	testenv.Slow(t)
	for _, archived := range []bool{false, true} {
		testcluster.Subtest(t, fmt.Sprint(archived), func(t *testing.T) {
			testReplacedLog(t, archived)
		})
	}
}

func archiveInDirectory(t *testing.T, l *Ledger, path string) {
	t.Helper()
	store, err := objects.Open(path, vfs.OS{})
	if err == nil {
		_, err = archive.Update(t.Context(), &archive.Options{Ledger: l, ID: l.cluster, To: store})
	}
	if err != nil {
		t.Fatal(err)
	}
}

func archivedIn(vault string) func(string) (string, bool) {
	return func(name string) (string, bool) {
		value := map[string]string{"JUNO_LOG_KEPT": "archived", "JUNO_ARCHIVE": vault}[name]
		return value, value != ""
	}
}

func testReplacedLog(t *testing.T, archived bool) {
	w := &town{t: t, limits: consensus.DefaultLimits(), drops: true}
	w.limits.CacheEntriesMax = 16
	w.build(4, datadir.Options{CheckpointEvery: 100})
	w.submit(1, 100, juno.Single)
	const sleeper = 4
	w.submitUntil("certified", func(l *Ledger) bool {
		certified, err := l.Certified(w.context())
		return err == nil && certified >= 100
	})
	last := w.Nodes[sleeper-1].log.wal().LastIndex()
	w.Stop(sleeper)
	for range 10 {
		w.submit(2, 200, juno.Single)
	}
	w.dropped(last + 1)
	path, vault := w.Paths[sleeper-1], t.TempDir()
	if archived {
		archiveInDirectory(t, openReader(t, path), vault)
	}
	l, err := Open(path, Options{
		Transport: w.lines.Connect, Limits: &w.limits, SegmentBytes: 16 << 10,
		Lookup: archivedIn(vault),
	})
	if err != nil {
		t.Fatal(err)
	}
	w.Nodes[sleeper-1] = l
	w.await(sleeper, "a fetched state", func(s *cluster.Status) bool {
		return s.Applied.Index >= 2000
	})
	retained := l.retainedLogs()
	if (len(retained) == 0) != archived {
		t.Fatalf("retained %v", retained)
	}
	if !archived && openReader(t, retained[0].path).Head().Index < 100 {
		t.Errorf("%v lacks entries", retained)
	}
	if h := l.historyReport(); h.From <= last || h.Rebuild == "" || h.Archive != vault {
		t.Errorf("report %+v", h)
	}
}
