package db

import (
	"bufio"
	"errors"
	"fmt"
	"io"
	"math/rand"
	"os"
	"os/exec"
	"slices"
	"testing"

	"juno"
	"juno/db/internal/history"
	"juno/db/internal/store"
	"juno/db/state"
	"juno/internal/test/testenv"
)

// oldLog has a balance with several buckets, and others that change rarely.
func oldLog() *writer {
	w, rng := newWriter(), rand.New(rand.NewSource(3))
	for i := range 2*store.BucketChanges + 300 {
		w.transfer("hub", fmt.Sprintf("a%d", rng.Intn(1+i/40)), i%9+1)
	}
	return w
}

// oldRecords returns the records that a store of version 2 has of a balance, with runs of random
// lengths. Some runs are cut short and written again, as after a crash.
func oldRecords(key []byte, changes []store.Change, rng *rand.Rand) (all []store.Record) {
	for i := 0; i < len(changes); {
		number := store.ChangesOf(changes[i].Value)
		bucket, under, n := (number-1)/store.BucketChanges, key, 1
		if bucket > 0 && (number-1)%store.BucketChanges > 0 && i > 0 {
			under = store.AppendBucketKey(nil, key, bucket)
		}
		if bucket == 0 || len(under) > len(key) {
			n = min(1+rng.Intn(9), len(changes)-i, int((bucket+1)*store.BucketChanges-number+1))
		}
		r := store.RecordAt(under, changes[i].Value, changes[i].Index)
		if n > 1 {
			r.Value = []byte{store.RunTag}
			for j, c := range changes[i : i+n] {
				gap := c.Index - changes[i+max(j-1, 0)].Index
				r.Value = juno.AppendBytes(juno.AppendUvarint(r.Value, uint64(gap)), c.Value)
			}
		}
		if all = append(all, r); rng.Intn(5) == 0 {
			n = 1 + rng.Intn(n)
		}
		i += n
	}
	return all
}

// makeOld turns a ledger into a closed store of version 2, changing the records of the balances if
// edit is not nil.
func makeOld(t *testing.T, l *Ledger, edit func([]store.Record) []store.Record) {
	t.Helper()
	if err := l.Flush(t.Context()); err != nil {
		t.Fatal(err)
	}
	var records []store.Record
	rng := rand.New(rand.NewSource(4))
	err := l.store.Scan([]byte{'b'}, l.Applied(), func(key, _ []byte, _ juno.Index) bool {
		var changes []store.Change
		if value, at, _ := l.store.Element(key, l.base); value != nil {
			changes = append(changes, store.Change{Index: at, Value: value})
		}
		h, _ := l.store.NewHistory(key, l.base+1, l.Applied()+1, false)
		for c, ok, _ := h.Next(); ok; c, ok, _ = h.Next() {
			changes = append(changes, c)
		}
		records = append(records, oldRecords(slices.Clone(key), changes, rng)...)
		return true
	})
	if edit != nil {
		records = edit(records)
	}
	id, errID := l.store.Identity()
	if err = errors.Join(err, errID, l.Close()); err != nil {
		t.Fatal(err)
	}
	s, err := store.Open(l.options.Dir, l.options.memTableBytes, nil, nil)
	if err != nil {
		t.Fatal(err)
	}
	id.Version = 2
	err = errors.Join(
		s.DropPrefixes(store.KeyIdentity, []byte{history.SpaceLinks}, []byte{history.SpacePages},
			[]byte{history.SpaceUnsealed}),
		s.Write(append(records,
			store.RecordAt(store.KeyIdentity, store.AppendIdentity(nil, id), 0))), s.Close())
	if err != nil {
		t.Fatal(err)
	}
}

// checkMigrated opens a store, and compares every balance at every entry with the model.
func checkMigrated(t *testing.T, o Options, m *model, base juno.Index) {
	t.Helper()
	l := mustOpen(t, o)
	if id, err := l.store.Identity(); err != nil || id.Version != store.IdentityVersionFenced ||
		l.store.Holds([]byte{'b'}) || l.store.Holds([]byte{store.SpaceBucket}) {
		t.Fatalf("identity %+v, %v, or old records are left", id, err)
	}
	for at := base; at <= l.Applied(); at++ {
		for key, value := range m.balances[at] {
			if at == base || at%97 == 0 || m.balances[at-1][key] != value {
				checkBalance(t, l, m, []byte(key), at)
			}
		}
	}
	if err := errors.Join(l.Check(t.Context()), l.Close()); err != nil {
		t.Fatal(err)
	}
}

func oldOptions(w *writer, dir string) Options {
	o := w.options(dir)
	o.PointEvery = 100 // the length of the converted segments
	return o
}

// The log has lost nearly all entries, so the history can only come from the store.
func TestMigrationKeepsHistory(t *testing.T) {
	testenv.Slow(t)
	w := oldLog()
	o := oldOptions(w, t.TempDir())
	l := mustOpen(t, o)
	m := mustProject(t, l, w)
	makeOld(t, l, nil)
	var progress [][2]int
	o.Log = w.log.suffix(w.log.LastIndex() - store.TimeBlock)
	o.Migrating = func(done, total int) { progress = append(progress, [2]int{done, total}) }
	checkMigrated(t, o, m, 0)
	n := len(m.balances[len(m.balances)-1])
	if len(progress) != n+1 || progress[0] != [2]int{0, n} || progress[n] != [2]int{n, n} {
		t.Errorf("progress of %d balances: %v", n, progress)
	}
	progress = nil
	if checkMigrated(t, o, m, 0); progress != nil {
		t.Errorf("migrated twice")
	}
}

// A store that began with a snapshot has a busy balance from the middle of a bucket on.
func TestMigrationFromASnapshot(t *testing.T) {
	const base = store.BucketChanges + 200
	w := oldLog()
	m := newModel(t, w.genesis, true)
	m.apply(t, w.log.entries[:base]...)
	var elements []state.Element
	_ = m.Scan(nil, nil, func(key, value []byte) bool {
		elements = append(elements, state.Element{Key: key, Value: value})
		return true
	})
	m.apply(t, w.log.entries[base:]...)
	pos, _ := w.log.Pos(base)
	o := oldOptions(w, t.TempDir())
	o.Log, o.Base = w.log.suffix(base), func() (*Base, error) {
		return &Base{Pos: pos, Elements: func(yield func(state.Element, error) bool) {
			for i := 0; i < len(elements) && yield(elements[i], nil); i++ {
				continue
			}
		}}, nil
	}
	l := mustOpen(t, o)
	mustApply(t, l, w.log.entries[base:]...)
	makeOld(t, l, nil)
	checkMigrated(t, o, m, base)
	if f := compared(t, o); !f.OK {
		t.Errorf("%+v", f)
	}
}

func TestMigrationRefusesAnIncompleteStore(t *testing.T) {
	for name, edit := range map[string]func([]store.Record) []store.Record{
		"a gap":       func(all []store.Record) []store.Record { return slices.Delete(all, 3, 12) },
		"no balances": func([]store.Record) []store.Record { return nil },
	} {
		w := oldLog()
		o := oldOptions(w, t.TempDir())
		l := mustOpen(t, o)
		mustApply(t, l, w.log.entries...)
		makeOld(t, l, edit)
		for range 2 {
			if _, err := Open(o); !errors.Is(err, ErrDamaged) {
				t.Fatalf("%s: got %v, want ErrDamaged", name, err)
			}
		}
	}
}

// TestMigratingProcess migrates a store, and prints a line before each write to it.
func TestMigratingProcess(t *testing.T) {
	migrateInSteps(t, func(dir string) Options { return oldOptions(oldLog(), dir) })
}

func migrateInSteps(t *testing.T, options func(dir string) Options) {
	dir := os.Getenv(killedDir)
	if dir == "" {
		t.Skip("is run by killMigration")
	}
	o, lines := options(dir), bufio.NewReader(os.Stdin)
	o.FreeBytes = func(string) (int64, error) {
		fmt.Println("writing")
		_, _ = lines.ReadString('\n')
		return store.FreeBytesMin, nil
	}
	mustOpen(t, o)
	fmt.Println("open")
	_, _ = io.ReadAll(lines)
}

// The process is killed before each of its writes, and at some time after it.
func TestMigrationSurvivesKill(t *testing.T) {
	testenv.Slow(t)
	w := oldLog()
	old := oldOptions(w, t.TempDir())
	l := mustOpen(t, old)
	m := mustProject(t, l, w)
	makeOld(t, l, nil)
	for writes, opened := 0, false; !opened; writes++ {
		o := oldOptions(w, t.TempDir())
		o.Log = w.log.suffix(w.log.LastIndex() - store.TimeBlock)
		copyFiles(t, old.Dir, o.Dir)
		opened = killMigration(t, "TestMigratingProcess", o.Dir, writes, false)
		killMigration(t, "TestMigratingProcess", o.Dir, max(1, writes-1), true)
		checkMigrated(t, o, m, 0)
		if opened && writes < 5 {
			t.Errorf("only %d writes", writes)
		}
	}
}

// killMigration lets a process do some writes, and kills it before or during the next one. It
// reports whether the store was open by then.
func killMigration(t *testing.T, process, dir string, writes int, during bool) (opened bool) {
	t.Helper()
	c := exec.Command(os.Args[0], "-test.run=^"+process+"$")
	c.Env, c.Stderr = append(os.Environ(), killedDir+"="+dir), os.Stderr
	out, errOut := c.StdoutPipe()
	in, errIn := c.StdinPipe()
	if err := errors.Join(errOut, errIn, c.Start()); err != nil {
		t.Fatal(err)
	}
	lines := bufio.NewScanner(out)
	for n := 0; n <= writes && !opened; n++ {
		if !lines.Scan() || lines.Text() != "writing" && lines.Text() != "open" {
			t.Fatalf("the process says %q", lines.Text())
		}
		if opened = lines.Text() == "open"; n < writes || during {
			fmt.Fprintln(in)
		}
	}
	if err := c.Process.Kill(); err != nil {
		t.Error(err)
	}
	_ = c.Wait() // killed
	return opened
}
