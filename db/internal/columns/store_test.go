package columns

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"math"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"

	"juno"
	"juno/db/effects"
	"juno/internal/access/budget"
	"juno/internal/command/journal"
	"juno/internal/sys/vfs"
)

const allColumns Set = 1<<Count - 1

// testLog has entries with every kind of row. From the entry fork on, they depend on variant.
type testLog struct {
	first, end, fork juno.Index
	variant          byte
	read             atomic.Int64
	statement        func(*Statement, juno.Index) // if not nil, makes each entry instead
}

func (l *testLog) Bounds() (first, end juno.Index) { return l.first, l.end }

func (l *testLog) variantAt(index juno.Index) byte {
	if index < l.fork {
		return 0
	}
	return l.variant
}

func (l *testLog) Pos(index juno.Index) (juno.Pos, error) {
	if index+1 < l.first || index >= l.end {
		return juno.Pos{}, errors.New("no such entry")
	}
	hash := juno.Hash{byte(index), byte(index >> 8), l.variantAt(index)}
	return juno.Pos{Index: index, Hash: hash}, nil
}

func (l *testLog) Follow(ctx context.Context, b *Builder, to juno.Index) error {
	return l.Read(ctx, b, to)
}

func (l *testLog) Read(_ context.Context, b *Builder, to juno.Index) error {
	var s Statement
	for b.Next() < min(to, b.Limit()) {
		if _, err := l.Pos(b.Next()); err != nil || b.Next() < l.first {
			return errors.New("no such entry")
		}
		if l.statement != nil {
			l.statement(&s, b.Next())
		} else {
			l.read.Add(1)
			s = mixedStatement(int(b.Next()), l.variantAt(b.Next()))
		}
		if s.PostingCount() > 0 {
			b.Add(s.Time, s.Actor, &s.Entry)
		}
		b.Advance(b.Next() + 1)
	}
	return nil
}

// Statement is what Builder.Add takes.
type Statement struct {
	Time  juno.Millis
	Actor string
	effects.Entry
}

func mixedStatement(i int, variant byte) Statement {
	amount, _ := juno.NewRatio(int64(i), []int64{1, 100, 3}[i%3])
	a, b := fmt.Sprint("a", i/2, variant), fmt.Sprint("b", i%5)
	s := Statement{
		Time: juno.Millis(i) * 40_000_000, Actor: "alice", Entry: effects.Entry{
			Memo:     fmt.Sprint("m", i/2),
			Payments: []effects.Payment{{Source: a, Target: b, Currency: "USD", Amount: amount}},
		},
	}
	switch i % 7 {
	case 0:
		return Statement{}
	case 1:
		s.Payments[0].Label = "label"
		s.Tags, s.Reverses, s.Captures = []journal.Tag{{Key: "k", Value: "v"}}, "paid", "held"
	case 2:
		s.Reference, s.Date, s.Place = "ref", 2024_02_29, 1
		s.Lines = []effects.Line{{}, {Op: 1, Payment: effects.NoPayment}}
		s.Lines[0].Posting = journal.Posting{Account: b, Currency: "USD", Amount: amount}
		s.Lines[1].Posting = journal.Posting{
			Account: a, Debit: true, Currency: "EUR", Amount: amount,
		}
	}
	return s
}

func newTestStore(fsys vfs.FS, log *testLog, entries int) *Store {
	return NewStore(Options{
		FS: fsys, Dir: "/", Log: log, BlockEntries: entries, Writable: func() error { return nil },
	})
}

func built(t testing.TB, fsys vfs.FS, log *testLog, entries int) *Store {
	t.Helper()
	s := newTestStore(fsys, log, entries)
	if err := s.Build(t.Context(), log.end); err != nil {
		t.Fatal(err)
	}
	return s
}

// appendRows appends the rows of a batch as texts.
func appendRows(rows []string, b *Batch, names func(Column) Dictionary) []string {
	for i := range b.Rows {
		var row []any
		if b.Amounts.Units != nil {
			row = append(row, b.Amounts.At(i))
		}
		for c := range Count {
			switch {
			case len(b.Ints[c]) > 0:
				row = append(row, b.Ints[c][i])
			case len(b.Codes[c]) > 0:
				row = append(row, names(c).Text(b.Codes[c][i]))
			case len(b.Texts[c].Starts) > 0:
				row = append(row, string(b.Texts[c].At(i)))
			}
		}
		rows = append(rows, fmt.Sprintln(row...))
	}
	return rows
}

// rowsOf returns the rows of both tables before an entry, nil if the store makes no scan.
func rowsOf(t testing.TB, s *Store, to juno.Index) (rows []string) {
	t.Helper()
	for _, table := range []Table{Transfers, Postings, Journal} {
		scan, err := s.Scan(t.Context(), table, 1, to, math.MaxInt)
		if scan == nil {
			if err != nil {
				t.Error(err)
			}
			return nil
		}
		r := scan.NewReader()
		for i := range scan.Blocks() {
			b, err := r.Read(i, allColumns)
			if err != nil {
				t.Error(err)
				return nil
			}
			rows = appendRows(rows, b, scan.Dictionary)
		}
		r.Close()
		scan.Close()
	}
	return rows
}

// wanted returns the rows of a log as one block in memory has them.
func wanted(t testing.TB, log *testLog) []string {
	return rowsOf(t, newTestStore(vfs.NewMem(), log, BlockEntriesMax), log.end)
}

func filesOf(t testing.TB, fsys vfs.FS) map[string]string {
	t.Helper()
	names, err := fsys.List("/")
	files := map[string]string{}
	for _, name := range names {
		b, errRead := vfs.ReadFile(fsys, "/"+name, 1<<30)
		files["/"+name], err = string(b), errors.Join(err, errRead)
	}
	if err != nil {
		t.Fatal(err)
	}
	return files
}

func TestRestartReadsOnlyTheOpenBlock(t *testing.T) {
	fsys, log := vfs.NewMem(), &testLog{first: 1, end: 2*segmentBlocks + 6}
	want := wanted(t, log)
	built(t, fsys, log, 2)
	log.read.Store(0)
	s := built(t, fsys, log, 2)
	if s.names != nil || log.read.Load() != 0 || len(filesOf(t, fsys)) != 3 {
		t.Errorf("a start read the dictionaries or %d entries", log.read.Load())
	}
	for range 2 {
		if got := rowsOf(t, s, log.end); !slices.Equal(got, want) || log.read.Load() != 1 {
			t.Errorf("%d rows of %d; %d entries were read", len(got), len(want), log.read.Load())
		}
	}
}

// After any damage the rows are right, and the files are as before once they have been read.
func TestDamageIsRepaired(t *testing.T) {
	fsys, log := vfs.NewMem(), &testLog{first: 1, end: 15}
	built(t, fsys, log, 7) // so each block has stored postings, and all of it is read
	want, files := wanted(t, log), filesOf(t, fsys)
	check := func(what string, damage func(*vfs.Mem) error, whileOpen bool) {
		t.Helper()
		disk := fsys.Clone()
		s := newTestStore(disk, log, 7)
		if whileOpen {
			rowsOf(t, s, log.end)
		}
		if err := damage(disk); err != nil {
			t.Fatal(err)
		}
		if err := newTestStore(disk, log, 7).Verify(t.Context()); err != nil {
			t.Errorf("%s: %v", what, err)
		}
		if !slices.Equal(rowsOf(t, s, log.end), want) {
			t.Fatalf("%s: wrong rows", what)
		}
		rowsOf(t, newTestStore(disk, log, 7), log.end)
		if !maps.Equal(filesOf(t, disk), files) {
			t.Fatalf("%s: not repaired", what)
		}
	}
	for name, content := range files {
		for _, whileOpen := range []bool{false, true} {
			check("no "+name, func(m *vfs.Mem) error { return m.Remove(name) }, whileOpen)
		}
		for at := int64(0); at < int64(len(content)); at += 9 {
			what := fmt.Sprint(name, " at ", at)
			flip := func(m *vfs.Mem) error { return vfs.FlipBit(m, name, 8*at+at%8) }
			check(what, flip, at%2 == 0)
			check(what+", cut", func(m *vfs.Mem) error {
				f, err := m.OpenReadWrite(name)
				if err != nil {
					return err
				}
				return errors.Join(f.Truncate(at), f.Close())
			}, at%2 == 1)
		}
	}
}

func TestCrashesAndFailures(t *testing.T) {
	log := &testLog{first: 1, end: 19}
	want := wanted(t, log)
	disk := vfs.NewMem()
	fsys := vfs.NewFault(disk)
	fsys.Before(func(op vfs.Op) error {
		for seed := range uint64(6) {
			left := disk.CrashClone(seed)
			if seed == 0 {
				left = disk.Clone()
			}
			if !slices.Equal(rowsOf(t, newTestStore(left, log, 4), log.end), want) {
				t.Errorf("crash %d before %+v: wrong rows", seed, op)
			}
		}
		return disk.SyncDir("/")
	})
	built(t, fsys, log, 4)
	for n := 1; n <= fsys.Count(); n++ {
		failing := vfs.NewFault(vfs.NewMem())
		failing.FailAt(n)
		s := newTestStore(failing, log, 4)
		_ = s.Build(t.Context(), log.end)
		failing.FailAt(0)
		if !slices.Equal(rowsOf(t, s, log.end), want) ||
			!maps.Equal(filesOf(t, failing), filesOf(t, disk)) {
			t.Errorf("after a failure of operation %d: wrong rows or files", n)
		}
	}
	full := vfs.NewFault(vfs.NewMem())
	full.FullAfter(1200)
	s := newTestStore(full, log, 4)
	if err := s.Build(t.Context(), log.end); !errors.Is(err, vfs.ErrNoSpace) {
		t.Fatal(err)
	}
	if rowsOf(t, s, log.end) != nil || rowsOf(t, s, 5) == nil {
		t.Error("on a full disk, the blocks that exist and no others are to be scanned")
	}
	if full.FullAfter(1 << 20); !slices.Equal(rowsOf(t, s, log.end), want) {
		t.Error("wrong rows after space was freed")
	}
}

func TestBlocksOfAnotherLog(t *testing.T) {
	fsys := vfs.NewMem()
	built(t, fsys, &testLog{first: 1, end: 30}, 4)
	for _, log := range []*testLog{
		{first: 1, end: 30, variant: 1},
		{first: 1, end: 30, variant: 1, fork: 14},
		{first: 1, end: 40, variant: 1, fork: 28},
		{first: 1, end: 11},
		{first: 7, end: 30, variant: 1, fork: 3},
		{first: 50, end: 60},
	} {
		disk := fsys.Clone()
		for range 2 {
			if !slices.Equal(rowsOf(t, newTestStore(disk, log, 4), log.end), wanted(t, log)) {
				t.Errorf("%+v: wrong rows", log)
			}
		}
	}
}

func TestShortenedLog(t *testing.T) {
	fsys, log := vfs.NewMem(), &testLog{first: 1, end: 2*segmentBlocks + 12}
	s := built(t, fsys, log, 2)
	for _, c := range []struct{ first, files int }{
		{2, 3}, {2 * segmentBlocks, 3}, {2*segmentBlocks + 4, 2}, {2*segmentBlocks + 11, 1},
	} {
		log.first = juno.Index(c.first)
		for _, s := range []*Store{s, newTestStore(fsys, log, 2)} {
			if !slices.Equal(rowsOf(t, s, log.end), wanted(t, log)) ||
				s.Verify(t.Context()) != nil {
				t.Errorf("from %d: wrong rows", log.first)
			}
		}
		if files := len(filesOf(t, fsys)); files != c.files {
			t.Errorf("from %d: %d files, want %d", log.first, files, c.files)
		}
	}
}

func TestVerifyNamesDamagedFiles(t *testing.T) {
	fsys, log := vfs.NewMem(), &testLog{first: 1, end: 15}
	s := built(t, fsys, log, 7)
	if err := s.Verify(t.Context()); err != nil || s.Damaged() != nil {
		t.Fatalf("sound files: %v, %v", s.Damaged(), err)
	}
	b := s.blocks[0]
	for _, c := range []struct {
		file   string
		offset int64
	}{{b.file, 20}, {b.file, int64(b.headerBytes)}, {s.path(namesFile), 1}} {
		disk := fsys.Clone()
		if err := vfs.FlipBit(disk, c.file, 8*c.offset); err != nil {
			t.Fatal(err)
		}
		s := newTestStore(disk, log, 7)
		err := s.Verify(t.Context())
		if got := s.Damaged(); err != nil || len(got) != 1 || s.path(got[0]) != c.file {
			t.Errorf("%+v: got %v, %v", c, got, err)
		}
	}
}

func TestBlocksOfVersion1AreMadeAgain(t *testing.T) {
	fsys, log := vfs.NewMem(), &testLog{first: 1, end: 15}
	transit := func(s *Statement, _ juno.Index) {
		s.Payments = []effects.Payment{{Source: "a", Target: journal.Transit}}
	}
	stale := built(t, fsys, &testLog{first: 1, end: 15, statement: transit}, 7)
	for _, b := range stale.blocks {
		data, err := vfs.ReadFile(fsys, b.file, 1<<20)
		if err != nil {
			t.Fatal(err)
		}
		header := data[b.offset:][:b.headerBytes-4]
		copy(header, "JCB\x01")
		little.AppendUint32(header, checksum(header))
		if err := vfs.WriteFile(fsys, b.file, data); err != nil {
			t.Fatal(err)
		}
	}
	for _, s := range []*Store{newTestStore(fsys.Clone(), log, 7), built(t, fsys, log, 7)} {
		if err := s.Verify(t.Context()); err != nil || s.Damaged() != nil {
			t.Errorf("%v, damaged: %v", err, s.Damaged())
		}
	}
	if end, err := newTestStore(fsys, log, 7).End(t.Context()); end != 15 || err != nil {
		t.Errorf("the new blocks end at %d: %v", end, err)
	}
}

func TestVerifyFindsForgeries(t *testing.T) {
	for name, forge := range map[string]func(*Statement){
		"amount":      func(s *Statement) { s.Payments[0].Amount = juno.NewAmount(4) },
		"account":     func(s *Statement) { s.Payments[0].Target = "b1" },
		"new account": func(s *Statement) { s.Payments[0].Source = "mallory" },
		"memo":        func(s *Statement) { s.Memo = "" },
		"date":        func(s *Statement) { s.Date = 1970_01_01 },
		"no row":      func(s *Statement) { s.Payments = nil },
		"posting": func(s *Statement) {
			s.Lines = []effects.Line{{Posting: journal.Posting{Account: "b0"}}}
		},
	} {
		fsys := vfs.NewMem()
		built(t, fsys, &testLog{first: 1, end: 20, statement: func(s *Statement, i juno.Index) {
			if *s = mixedStatement(int(i), 0); i == 10 {
				forge(s)
			}
		}}, 4)
		s := newTestStore(fsys, &testLog{first: 1, end: 20}, 4)
		for range 2 {
			m := &Mismatch{}
			if err := s.Verify(t.Context()); !errors.As(err, &m) || m.From > 10 || m.To <= 10 {
				t.Fatalf("%s: %v", name, err)
			}
			// Damage of one column does not excuse the others.
			b := s.blocks[(m.From-1)/4]
			if err := vfs.FlipBit(fsys, b.file, 8*(b.offset+int64(b.headerBytes))); err != nil {
				t.Fatal(err)
			}
		}
	}
}

func TestLongTextsEndBlocks(t *testing.T) {
	memo := string(make([]byte, blockTextBytesMax/4))
	log := &testLog{first: 1, end: 10, statement: func(s *Statement, i juno.Index) {
		s.Entry = effects.Entry{Memo: memo + fmt.Sprint(i), Payments: make([]effects.Payment, 100)}
	}}
	var account budget.Account
	ctx := budget.WithAccount(t.Context(), &account)
	scan, err := newTestStore(vfs.NewMem(), log, BlockEntriesMax).Scan(ctx, Postings, 1, 10, 10)
	if err != nil || scan.Blocks() != 3 {
		t.Fatalf("%+v, %v", scan, err)
	}
	for limit, fits := range map[int64]bool{blockTextBytesMax: false, 2 * blockTextBytesMax: true} {
		account.Begin(nil, limit, nil)
		r := scan.NewReader()
		if _, err := r.Read(0, allColumns); fits != (err == nil) {
			t.Errorf("within %d bytes: %v", limit, err)
		}
		r.Close()
		account.End()
	}
}

func TestScansBesideBuilding(t *testing.T) {
	log := &testLog{first: 1, end: 200}
	s := newTestStore(vfs.NewMem(), log, 8)
	var all sync.WaitGroup
	all.Go(func() { _ = s.Build(t.Context(), log.end) })
	for to := juno.Index(20); to <= log.end; to += 60 {
		all.Go(func() {
			if !slices.Equal(rowsOf(t, s, to), wanted(t, &testLog{first: 1, end: to})) {
				t.Errorf("wrong rows before %d", to)
			}
		})
	}
	all.Wait()
}

func TestScanDoesNotBuildMoreThanItMay(t *testing.T) {
	log := &testLog{first: 1, end: 100}
	scan, err := newTestStore(vfs.NewMem(), log, 4).Scan(t.Context(), Transfers, 90, 100, 50)
	if scan != nil || err != nil || log.read.Load() != 0 {
		t.Errorf("%v, %v after %d entries", scan, err, log.read.Load())
	}
}

// A panic while a block is rebuilt reaches the caller, which may have other ledgers to serve.
func TestPanicReachesTheCallerOfVerify(t *testing.T) {
	log := &testLog{first: 1, end: 15}
	s := built(t, vfs.NewMem(), log, 7)
	if err := s.Verify(t.Context()); err != nil {
		t.Fatal(err)
	}
	log.statement = func(*Statement, juno.Index) { panic("a broken invariant") }
	defer func() {
		if got := fmt.Sprint(recover()); !strings.Contains(got, "a broken invariant") {
			t.Errorf("got the panic %s", got)
		}
	}()
	_ = s.Verify(t.Context())
}
