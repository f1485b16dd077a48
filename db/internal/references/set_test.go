package references

import (
	"bytes"
	"cmp"
	"crypto/sha256"
	"errors"
	"fmt"
	"math"
	"math/rand/v2"
	"slices"
	"sync"
	"testing"

	"juno"
	"juno/internal/sys/vfs"
	"juno/internal/test/testenv"
)

const dir = "/state"

var smallLayout = Layout{
	BlockBytes: 64, PartitionKeys: 12, BufferBytes: 600, FilterBytes: 3 * filterBytes,
}

// model is a log of changes, and which of them a set was given.
type model struct {
	t       testing.TB
	rng     *rand.Rand
	history byte     // tells the positions of different logs apart
	log     []Record // ascending by entry
	added   int
}

// newModel draws keys that share prefixes, differ late, and come again.
func newModel(t testing.TB, seed uint64, entries int) *model {
	m := &model{t: t, rng: rand.New(rand.NewPCG(seed, 64))}
	for index := range juno.Index(entries) {
		first := len(m.log)
		for range m.rng.IntN(4) {
			r := Record{m.key(), fmt.Append(nil, "value ", len(m.log)), index + 1}
			if m.rng.IntN(40) == 0 {
				r.Value = bytes.Repeat(r.Value, 30)
			}
			if !slices.ContainsFunc(m.log[first:], func(o Record) bool {
				return bytes.Equal(o.Key, r.Key)
			}) {
				m.log = append(m.log, r)
			}
		}
	}
	return m
}

func (m *model) key() []byte {
	prefixes := []string{"n", "ninvoice-2031-", "ninvoice-2032-", "n\xff", "n\x00\x00"}
	if m.rng.IntN(8) == 0 {
		return []byte("nbusy")
	}
	return fmt.Append(nil, prefixes[m.rng.IntN(len(prefixes))], m.rng.IntN(1<<m.rng.IntN(12)))
}

func (m *model) pos(index juno.Index) (juno.Pos, error) {
	return juno.Pos{Index: index, Hash: sha256.Sum256(fmt.Append(nil, m.history, " ", index))}, nil
}

func (m *model) options(fsys vfs.FS) *Options {
	return &Options{
		Layout: smallLayout, FS: fsys, Dir: dir, Pos: m.pos,
		CheckDir:   func() error { return nil },
		SpareBytes: func() int64 { return math.MaxInt64 },
		Failed:     func(err error) { m.t.Errorf("failed: %v", err) },
	}
}

func newDisk(t testing.TB) *vfs.Mem {
	disk := vfs.NewMem()
	must(t, vfs.MkdirAllSync(disk, dir))
	return disk
}

func must(t testing.TB, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

// open opens a set at a mark, and goes on with the changes after that.
func (m *model) open(o *Options, mark juno.Pos) *Set {
	m.t.Helper()
	s, err := Open(o, mark)
	must(m.t, err)
	m.t.Cleanup(s.Close)
	for m.added = 0; m.added < len(m.log) && m.log[m.added].Index <= mark.Index; {
		m.added++
	}
	return s
}

// add adds about n more changes, up to the end of an entry.
func (m *model) add(s *Set, n int) error {
	from := m.added
	m.added = min(from+n, len(m.log))
	for m.added < len(m.log) && m.log[m.added].Index == m.log[m.added-1].Index {
		m.added++
	}
	last, _ := m.pos(m.head())
	return s.Add(m.log[from:m.added], last)
}

func save(s *Set) (juno.Pos, error) {
	mark, wait, err := s.Save()
	if err == nil {
		err = wait()
	}
	return mark, err
}

// fill adds all changes with some sync points, waits for the merges, and returns the last mark.
func (m *model) fill(s *Set) (mark juno.Pos) {
	for m.added < len(m.log) {
		err := m.add(s, 1+m.rng.IntN(30))
		if err == nil && (m.added == len(m.log) || m.rng.IntN(3) == 0) {
			mark, err = save(s)
		}
		must(m.t, err)
		s.AwaitIdle()
	}
	return mark
}

func (m *model) head() juno.Index {
	if m.added == 0 {
		return 0
	}
	return m.log[m.added-1].Index
}

// changes returns the changes up to an entry of the keys with a prefix from a key on, in order.
func (m *model) changes(prefix, from []byte, at juno.Index) (all []Record) {
	for _, r := range m.log {
		if r.Index <= at && bytes.HasPrefix(r.Key, prefix) && bytes.Compare(r.Key, from) >= 0 {
			all = append(all, r)
		}
	}
	slices.SortFunc(all, func(a, b Record) int {
		return cmp.Or(bytes.Compare(a.Key, b.Key), cmp.Compare(b.Index, a.Index))
	})
	return all
}

func (m *model) state(prefix, from []byte, at juno.Index) []Record {
	return slices.CompactFunc(m.changes(prefix, from, at),
		func(a, b Record) bool { return bytes.Equal(a.Key, b.Key) })
}

func (m *model) latest(key []byte, at juno.Index) (found Record) {
	for _, r := range m.log {
		if r.Index <= at && bytes.Equal(r.Key, key) {
			found = r
		}
	}
	return found
}

func sameRecord(a, b Record) bool {
	return bytes.Equal(a.Key, b.Key) && bytes.Equal(a.Value, b.Value) && a.Index == b.Index
}

func collect(c *Cursor) (all []Record, err error) {
	for {
		r, err := c.Next()
		if r == nil {
			return all, err
		}
		all = append(all, Record{bytes.Clone(r.Key), bytes.Clone(r.Value), r.Index})
	}
}

var errWrong = errors.New("wrong result")

// ask makes one lookup and some scans at an entry, and compares them with the model.
func (m *model) ask(s *Set, key []byte, at juno.Index, rng *rand.Rand) error {
	got, err := s.Latest(key, at)
	if want := m.latest(key, at); err == nil && !sameRecord(got, want) {
		return fmt.Errorf("%w: %q at %d is %v, want %v", errWrong, key, at, got, want)
	}
	prefix := key[:rng.IntN(len(key)+1)]
	c := s.State(prefix, at)
	defer c.Close()
	for i, from := range [][]byte{nil, key, key[:len(key)-1]} {
		if i > 0 {
			c.Seek(from)
		}
		all, errScan := collect(c)
		if want := m.state(prefix, from, at); errScan == nil &&
			!slices.EqualFunc(all, want, sameRecord) {
			return fmt.Errorf("%w: prefix %q from %q at %d has %d keys, want %d", errWrong, prefix,
				from, at, len(all), len(want))
		}
		err = cmp.Or(err, errScan)
	}
	return err
}

// compare checks every change that was added, and some questions.
func (m *model) compare(s *Set) {
	m.t.Helper()
	c := s.Changes(nil)
	all, err := collect(c)
	c.Close()
	all = slices.DeleteFunc(all, func(r Record) bool { return r.Index > m.head() })
	want := m.changes(nil, nil, m.head())
	if err != nil || !slices.EqualFunc(all, want, sameRecord) {
		m.t.Fatalf("%d changes, want %d: %v", len(all), len(want), err)
	}
	for range 5 {
		must(m.t, m.ask(s, m.key(), juno.Index(m.rng.Uint64N(uint64(m.head())+1)), m.rng))
	}
}

// A restart begins at any earlier mark, as the restart of a copy does, and takes other steps from
// there.
func TestModel(t *testing.T) {
	testenv.Slow(t)
	for seed := range uint64(12) {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			m := newModel(t, seed, 300)
			o := m.options(newDisk(t))
			s, marks := m.open(o, juno.Pos{}), []juno.Pos{{}}
			for m.added < len(m.log) {
				must(t, m.add(s, 1+m.rng.IntN(20)))
				switch m.rng.IntN(8) {
				case 0, 1, 2:
					mark, err := save(s)
					if must(t, err); mark.Index != m.head() {
						t.Fatalf("the mark is %s, want entry %d", mark, m.head())
					}
					marks = append(marks, mark)
				case 3:
					s.Close()
					marks = marks[:max(1, len(marks)-m.rng.IntN(3))]
					s = m.open(o, marks[len(marks)-1])
				}
				m.compare(s)
			}
		})
	}
}

func TestReadersBesideWriter(t *testing.T) {
	m := newModel(t, 1, 600)
	s := m.open(m.options(newDisk(t)), juno.Pos{})
	heads := make(chan juno.Index)
	var readers sync.WaitGroup
	for i := range uint64(3) {
		readers.Go(func() {
			rng := rand.New(rand.NewPCG(i, 0))
			for head := range heads {
				if err := m.ask(s, m.log[rng.IntN(len(m.log))].Key, head, rng); err != nil {
					t.Error(err)
				}
			}
		})
	}
	for m.added < len(m.log) {
		if err := m.add(s, 5); err != nil {
			t.Error(err)
		}
		heads <- m.head()
	}
	close(heads)
	readers.Wait()
}

func TestSecondChangeOfAnEntryWins(t *testing.T) {
	m := newModel(t, 0, 0)
	s := m.open(m.options(newDisk(t)), juno.Pos{})
	key := []byte("n1")
	last, _ := m.pos(1)
	must(t, s.Add([]Record{{key, []byte("first"), 1}, {key, []byte("second"), 1}}, last))
	m.log, m.added = []Record{{key, []byte("second"), 1}}, 1
	m.compare(s)
	_, err := save(s)
	must(t, err)
	m.compare(s)
}

func TestAbsenceFilter(t *testing.T) {
	m := newModel(t, 3, 600)
	o := m.options(newDisk(t))
	o.FilterBytes = 64 << 20
	s := m.open(o, juno.Pos{})
	var v AbsenceFilter
	var keys [][]byte
	for _, r := range m.log {
		keys = append(keys, r.Key, append(bytes.Clone(r.Key), '?'))
	}
	ruledOut := 0
	for range 10 {
		must(t, m.add(s, 37))
		for i, excluded := range v.Exclude(s, keys, m.head()) {
			got, err := s.Latest(keys[i], m.head()) // which also reads the filters
			if err != nil || excluded && got.Value != nil {
				t.Fatalf("%q is excluded: %v, and has %v, %v", keys[i], excluded, got, err)
			}
			if excluded {
				ruledOut++
			}
		}
	}
	if ruledOut == 0 {
		t.Error("no key is excluded")
	}
}

// Runs stay few and filters within their memory, however many sync points there are.
func TestBounds(t *testing.T) {
	m := newModel(t, 2, 3000)
	s := m.open(m.options(newDisk(t)), juno.Pos{})
	m.fill(s)
	for _, r := range m.log {
		if got, err := s.Latest(r.Key, r.Index); err != nil || !sameRecord(got, r) {
			t.Fatalf("got %v, %v, want %v", got, err, r)
		}
	}
	filters := 0
	for _, r := range s.runs {
		for i := range r.filters {
			if r.filters[i].Load() != nil {
				filters++
			}
		}
	}
	names, err := s.o.FS.List(dir)
	if err != nil || len(names) != len(s.runs) || len(names) > 16 ||
		filters*filterBytes != smallLayout.FilterBytes {
		t.Errorf("%d files, %d runs, %d filters: %v", len(names), len(s.runs), filters, err)
	}
}

func TestMergesNeedRoom(t *testing.T) {
	m := newModel(t, 3, 200)
	o := m.options(newDisk(t))
	const spare = 15 * filterBytes
	o.SpareBytes = func() int64 { return spare }
	s := m.open(o, juno.Pos{})
	m.fill(s)
	m.compare(s)
	for _, r := range s.runs {
		if r.size > spare {
			t.Errorf("%s has %d bytes, and the disk had %d", r.path, r.size, spare)
		}
	}
}

func TestMergeIsGivenUp(t *testing.T) {
	m := newModel(t, 4, 200)
	o := m.options(newDisk(t))
	s := m.open(o, juno.Pos{})
	s.mergeBytesLeftMax.Store(0)
	mark := m.fill(s)
	names, err := o.FS.List(dir)
	if s.Close(); err != nil || len(names) < 10 {
		t.Fatalf("%d files, want all that were flushed: %v", len(names), err)
	}
	if _, err := s.Latest([]byte("n1"), 1); !errors.Is(err, ErrClosed) {
		t.Errorf("a read after Close: %v", err)
	}
	m.compare(m.open(o, mark))
}

func TestFilterExcludes(t *testing.T) {
	var f filter
	for i := range filterKeys {
		f.add(probeFor(fmt.Append(nil, "ninvoice-", i)))
	}
	const others = 100_000
	passed := 0
	for i := range filterKeys + others {
		if f.passes(probeFor(fmt.Append(nil, "ninvoice-", i))) {
			passed++
		} else if i < filterKeys {
			t.Fatalf("key %d is lost", i)
		}
	}
	if passed -= filterKeys; passed > others/500 {
		t.Errorf("%d of %d other keys pass", passed, others)
	}
}
