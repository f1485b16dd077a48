package store

import (
	"bytes"
	"errors"
	"fmt"
	"math/rand/v2"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/dgraph-io/badger/v4/y"

	"juno"
	"juno/internal/test/testenv"
)

const (
	smallTableBytes = 128 << 10
	numberedKeys    = 3000
)

func numberedKey(i int) []byte { return fmt.Appendf(nil, "g%05d", i) }

func numberedValue(i int) []byte {
	return append(fmt.Appendf(nil, "value %05d", i), make([]byte, 200)...)
}

func mustOpenStore(t *testing.T, dir string) *Store {
	t.Helper()
	s, err := Open(dir, smallTableBytes, nil, nil)
	if err != nil {
		t.Fatal(err)
	}
	return s
}

// numberedRecords returns the numbered keys in an order in which the tables overlap.
func numberedRecords(version uint64) (records []Record) {
	for i := range numberedKeys {
		n := i * 7 % numberedKeys
		records = append(records, Record{numberedKey(n), numberedValue(n), version})
	}
	return records
}

func writeNumbered(t *testing.T, s *Store, version uint64) {
	t.Helper()
	if err := s.Write(numberedRecords(version)); err != nil {
		t.Fatal(err)
	}
}

// numberedStore returns the directory of a store that is too large to be verified while opening.
func numberedStore(t *testing.T) string {
	dir := t.TempDir()
	s := mustOpenStore(t, dir)
	writeNumbered(t, s, 1)
	if err := s.Close(); err != nil {
		t.Fatal(err)
	}
	return dir
}

// damageValue flips a bit of a numbered value, and returns the table that has it.
func damageValue(t *testing.T, dir string, i int) string {
	t.Helper()
	tables, _ := filepath.Glob(filepath.Join(dir, "*"+tableSuffix))
	for _, name := range tables {
		b := readFile(t, name)
		if at := bytes.Index(b, numberedValue(i)); at >= 0 {
			f, err := os.OpenFile(name, os.O_WRONLY, 0) // in place: it may be mapped
			if err == nil {
				_, err = f.WriteAt([]byte{b[at] ^ 1}, int64(at))
			}
			if err = errors.Join(err, f.Close()); err != nil {
				t.Fatal(err)
			}
			return name
		}
	}
	t.Fatalf("no table has value %d", i)
	return ""
}

// damagedStore opens a store with a damaged value: from before, or from after it was verified.
func damagedStore(t *testing.T, dir string, i int, whileOpen bool) (s *Store, table string) {
	t.Helper()
	if !whileOpen {
		table = damageValue(t, dir, i)
		return mustOpenStore(t, dir), table
	}
	s = mustOpenStore(t, dir)
	if err := s.Check(); err != nil {
		t.Fatal(err)
	}
	return s, damageValue(t, dir, i)
}

func wantDamagedStore(t *testing.T, dir string) {
	t.Helper()
	if _, err := Open(dir, smallTableBytes, nil, nil); !errors.Is(err, ErrDamaged) {
		t.Errorf("opening: got %v, want ErrDamaged", err)
	}
}

func TestDamagedBlockIsNeverRead(t *testing.T) {
	sound := numberedStore(t)
	reads := map[string]func(s *Store, i int) error{
		"get": func(s *Store, i int) error {
			_, _, err := s.Get(numberedKey(i), 1)
			return err
		},
		"scan": func(s *Store, i int) error {
			all := func(_, _ []byte, _ juno.Index) bool { return true }
			return s.Scan(numberedKey(i)[:4], 0, all)
		},
		"versions": func(s *Store, i int) error {
			_, err := s.Versions(nil, numberedKey(i), 0, 1, nil)
			return err
		},
		"changes": func(s *Store, i int) error {
			c := s.NewChanges(numberedKey(i)[:5])
			defer c.Close()
			c.Next()
			return c.Err
		},
	}
	for i, name := range slices.Repeat([]string{"get", "scan", "versions", "changes"}, 3) {
		dir, n := t.TempDir(), 1000+i*83
		copyFiles(t, sound, dir)
		s, _ := damagedStore(t, dir, n, i%3 == 0)
		if got, _, err := s.Get(numberedKey(2500), 1); !bytes.Equal(got, numberedValue(2500)) {
			t.Errorf("a sound block: got %.20q, %v", got, err)
		}
		if err := reads[name](s, n); !errors.Is(err, ErrDamaged) {
			t.Errorf("%s of key %d: got %v, want ErrDamaged", name, n, err)
		}
		if err := s.Close(); err != nil {
			t.Error(err)
		}
		wantDamagedStore(t, dir)
	}
}

func TestCompactionKeepsDamagedTable(t *testing.T) {
	for _, whileOpen := range []bool{false, true} {
		dir := numberedStore(t)
		s, table := damagedStore(t, dir, 1500, whileOpen)
		checkCompactionKeeps(t, s, table)
	}
}

func checkCompactionKeeps(t *testing.T, s *Store, table string) {
	for version := uint64(2); s.badger.Levels()[0].NumTables < LevelZeroTables; version++ {
		if s.log.err() != nil {
			break
		}
		_ = s.send([]Record{{numberedKey(0), make([]byte, smallTableBytes/10), version}}, nil)
	}
	for tick := time.Tick(compactionCheckInterval); s.log.err() == nil; <-tick {
		if s.badger.Levels()[0].NumTables >= LevelZeroTables {
			continue
		}
		if _, _, err := s.Get(numberedKey(0), 1); !errors.Is(err, ErrDamaged) {
			t.Fatalf("a read has used what was compacted from the damaged table: %v", err)
		}
	}
	if _, err := os.Stat(table); err != nil || !errors.Is(s.log.err(), ErrDamaged) {
		t.Errorf("the table: %v; the store: %v, want ErrDamaged", err, s.log.err())
	}
	if err := s.Close(); err != nil {
		t.Error(err)
	}
	wantDamagedStore(t, s.dir)
}

// A process that ends before it has verified everything may have ended because of the damage. A
// copy is opened only once.
func TestNextStartVerifiesEverything(t *testing.T) {
	dir, killed, copied := numberedStore(t), t.TempDir(), filepath.Join(t.TempDir(), "copy")
	damageValue(t, dir, 1500)
	s := mustOpenStore(t, dir)
	copyFiles(t, dir, killed)
	if err := errors.Join(s.Close(), Copy(dir, copied)); err != nil {
		t.Fatal(err)
	}
	wantDamagedStore(t, killed)
	wantDamagedStore(t, copied)
}

func TestTablesWithoutTheirListAreDamage(t *testing.T) {
	dir := numberedStore(t)
	if err := os.Remove(filepath.Join(dir, ManifestName)); err != nil {
		t.Fatal(err)
	}
	wantDamagedStore(t, dir)
}

func TestVerifiedStoreStartsLazilyAgain(t *testing.T) {
	dir, killed := numberedStore(t), t.TempDir()
	s := mustOpenStore(t, dir)
	s.VerifyInBackground()
	s.verifier.background.Wait()
	copyFiles(t, dir, killed)
	again := mustOpenStore(t, killed)
	if !s.verifier.done.Load() || again.verifier.done.Load() {
		t.Error("want the first verified, and the second not")
	}
	if err := errors.Join(s.Close(), again.Close()); err != nil {
		t.Error(err)
	}
}

func TestEveryReadIsVerified(t *testing.T) {
	names, _ := filepath.Glob("*.go")
	var readers []string
	for _, name := range names {
		if !strings.HasSuffix(name, "_test.go") &&
			bytes.Contains(readFile(t, name), []byte(".NewTransactionAt(")) {
			readers = append(readers, name)
		}
	}
	if !slices.Equal(readers, []string{"read.go"}) {
		t.Errorf("%v begin transactions, want Store.begin to", readers)
	}
}

// Every start looks for old records, and may meet a damaged block there.
func TestOldRecordsMayLieInADamagedBlock(t *testing.T) {
	s, _ := damagedStore(t, numberedStore(t), 1500, false)
	if held, err := s.Holds(numberedKey(1500)[:1]), s.Close(); !held || err != nil {
		t.Errorf("got %t, %v", held, err)
	}
}

// Applications embed Juno, and may use badger themselves.
func TestGlobalsOfBadgerAreUntouched(t *testing.T) {
	s, _ := damagedStore(t, numberedStore(t), 1500, true)
	_, _, err := s.Get(numberedKey(1500), 1)
	if err = errors.Join(err, s.Close()); !errors.Is(err, ErrDamaged) {
		t.Errorf("got %v, want ErrDamaged", err)
	}
	if got := fmt.Sprintf("%T %[1]v", y.ErrChecksumMismatch); got !=
		"*errors.errorString checksum mismatch" {
		t.Errorf("badger's error is %s", got)
	}
	assigned := regexp.MustCompile(`(?m)(^|[^.\w])(badger|fb|options|pb|table|y)\.[A-Z]\w* = `)
	names, _ := filepath.Glob("*.go")
	for _, name := range names {
		if found := assigned.Find(readFile(t, name)); found != nil {
			t.Errorf("%s has %q", name, found)
		}
	}
}

// harm flips a bit of a file, zeroes a part of it or cuts it short, in place.
func harm(t *testing.T, name, how string, at int64) {
	t.Helper()
	b := readFile(t, name)
	f, err := os.OpenFile(name, os.O_WRONLY, 0)
	if err != nil {
		t.Fatal(err)
	}
	switch how {
	case "flip":
		_, err = f.WriteAt([]byte{b[at] ^ 1<<(at%8)}, at)
	case "zero":
		_, err = f.WriteAt(make([]byte, min(512, int64(len(b))-at)), at)
	case "truncate":
		err = f.Truncate(at)
	}
	if err = errors.Join(err, f.Close()); err != nil {
		t.Fatal(err)
	}
}

// readNumbered reads every key, by lookups or by a scan, and fails at a wrong answer.
func readNumbered(t *testing.T, s *Store, scan bool, what string) error {
	t.Helper()
	i := 0
	next := func(_, value []byte, _ juno.Index) bool {
		if !bytes.Equal(value, numberedValue(i)) {
			t.Fatalf("%s: key %d has %.20q", what, i, value)
		}
		i++
		return true
	}
	if scan {
		if err := s.Scan([]byte{'g'}, 0, next); err != nil {
			return err
		}
	}
	for i < numberedKeys {
		value, _, err := s.Get(numberedKey(i), 1)
		if err != nil {
			return err
		}
		if next(nil, value, 0); scan {
			t.Fatalf("%s: the scan has ended before key %d", what, i)
		}
	}
	return nil
}

// Whatever happens to a table of an open store, in its blocks or its index, a read is right or
// fails, and a scrub names the file.
func TestDamageWhileOpen(t *testing.T) {
	testenv.Slow(t)
	sound, random := numberedStore(t), rand.New(rand.NewPCG(1, 2))
	for i := range 90 {
		dir, how := t.TempDir(), []string{"flip", "zero", "truncate"}[i%3]
		copyFiles(t, sound, dir)
		s := mustOpenStore(t, dir)
		all := s.tables.current.Load().all
		table := all[random.IntN(len(all))]
		at := table.indexAt + random.Int64N(table.size-table.indexAt-8)
		if i%5 < 2 {
			at = int64(table.uncheckedEntry(random.IntN(len(table.entrySums))).offset) +
				random.Int64N(64)
		}
		what := fmt.Sprintf("%s at byte %d of %d, index at %d", how, at, table.size, table.indexAt)
		harm(t, table.file, how, at)
		err := readNumbered(t, s, i%2 == 0, what)
		for id := uint64(1); err == nil && id <= table.id; id++ {
			_, err = s.ScrubTable(id-1, id, func(int64) error { return nil })
		}
		if !errors.Is(err, ErrDamaged) || !strings.Contains(err.Error(), table.file) {
			t.Errorf("%s: got %v, want ErrDamaged for %s", what, err, table.file)
		}
		if _, _, err := s.Get(numberedKey(0), 1); !errors.Is(err, ErrDamaged) {
			t.Errorf("%s: a later read gives %v", what, err)
		}
		if err := s.Close(); err != nil {
			t.Error(err)
		}
	}
}

// No read needs a table for a while after a flush has made it.
func TestDamageToANewTable(t *testing.T) {
	dir := t.TempDir()
	s := mustOpenStore(t, dir)
	writeNumbered(t, s, 1)
	for tick := time.Tick(compactionCheckInterval); s.FlushedTables() < 3; <-tick {
		continue
	}
	damageValue(t, dir, 700)
	if err := readNumbered(t, s, false, "a new table"); !errors.Is(err, ErrDamaged) {
		t.Errorf("got %v, want ErrDamaged", err)
	}
	if err := s.Close(); err != nil {
		t.Error(err)
	}
}

func TestVerifyingAllocatesNothing(t *testing.T) {
	s := mustOpenStore(t, numberedStore(t))
	defer s.Close()
	set, key := s.tables.current.Load(), numberedKey(1500)
	if n := testing.AllocsPerRun(20, func() { _ = set.verifyKey(key, 1) }); n > 0 {
		t.Errorf("%.0f allocations for a lookup", n)
	}
}
