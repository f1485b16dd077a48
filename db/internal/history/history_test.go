package history

import (
	"bytes"
	"cmp"
	"encoding/hex"
	"errors"
	"fmt"
	"maps"
	"math/rand"
	"slices"
	"strings"
	"sync"
	"testing"

	"juno"
)

var (
	errDamaged = errors.New("damaged")
	errCrash   = errors.New("crash")
	tiny       = Layout{PageBytes: 80, BlockPages: 2, SealChanges: 12, BufferBytes: 3000}
)

type stored struct {
	value []byte
	at    juno.Index
}

// memory is a Store that loses a random part of the unsynced records in a crash.
type memory struct {
	t        testing.TB
	mu       sync.RWMutex
	records  map[string]stored
	unsynced []string
	left     int // operations before the crash, if positive
	gets     int
}

func newMemory(t testing.TB) *memory { return &memory{t: t, records: map[string]stored{}} }

func (m *memory) Get(key []byte, at juno.Index) ([]byte, error) {
	m.mu.Lock()
	defer m.mu.Unlock()
	if m.gets++; m.records[string(key)].at > at {
		return nil, nil
	}
	return bytes.Clone(m.records[string(key)].value), nil
}

func (m *memory) Scan(start []byte, at juno.Index, yield func(key, value []byte) bool) error {
	for _, key := range slices.Sorted(maps.Keys(m.records)) {
		r := m.records[key]
		wanted := key[0] == start[0] && key >= string(start) && r.at <= at
		if wanted && !yield([]byte(key), r.value) {
			break
		}
	}
	return nil
}

func (m *memory) Put(key, value []byte, at juno.Index) error {
	m.mu.Lock()
	defer m.mu.Unlock()
	if m.left--; m.left == 0 {
		return errCrash
	}
	if old, ok := m.records[string(key)]; !ok {
		m.records[string(key)], m.unsynced = stored{value, at}, append(m.unsynced, string(key))
	} else if !bytes.Equal(old.value, value) || old.at != at {
		m.t.Errorf("record %x was %x, and becomes %x", key, old.value, value)
	}
	return nil
}

func (m *memory) Sync() error {
	if m.left--; m.left == 0 {
		return errCrash
	}
	m.unsynced = nil
	return nil
}

func (m *memory) Damaged(err error) error { return errors.Join(errDamaged, err) }

func (m *memory) crash(rng *rand.Rand) {
	for _, key := range m.unsynced {
		if rng.Intn(2) == 0 {
			delete(m.records, key)
		}
	}
	m.unsynced, m.left = nil, 0
}

// log holds the changes of each entry; the changes of the first entry are the base.
type log [][]Change

func (l log) keys() []string {
	all := map[string]bool{}
	for _, c := range slices.Concat(l...) {
		all[string(c.Key)] = true
	}
	return slices.Sorted(maps.Keys(all))
}

func (l log) sorted(from, upto juno.Index) []Change {
	all := slices.DeleteFunc(slices.Concat(l...), func(c Change) bool {
		return c.Index < from || c.Index > upto
	})
	slices.SortFunc(all, func(a, b Change) int {
		return cmp.Or(bytes.Compare(a.Key, b.Key), cmp.Compare(a.Index, b.Index))
	})
	return all
}

func (l log) state(prefix, start string, at juno.Index) []Change {
	newest := map[string]Change{}
	for _, changes := range l {
		for _, c := range changes {
			if c.Index <= at && bytes.HasPrefix(c.Key, []byte(prefix)) && string(c.Key) >= start {
				newest[string(c.Key)] = c
			}
		}
	}
	return slices.SortedFunc(maps.Values(newest), func(a, b Change) int {
		return bytes.Compare(a.Key, b.Key)
	})
}

// randomLog has a busy key, keys that are prefixes of others, and accounts that rest for long.
func randomLog(rng *rand.Rand, base juno.Index, entries int) log {
	l, accounts := make(log, entries+1), 1+rng.Intn(40)
	for i := range l {
		n := rng.Intn(4)
		if rng.Intn(50) == 0 {
			n = 60
		}
		seen := map[string]bool{}
		for range n {
			account := (rng.Intn(accounts) * rng.Intn(2)) + i/60%3*rng.Intn(2)*accounts
			key := fmt.Sprintf("bsome:long:prefix%d\x00%s", account, "USDT"[:3+rng.Intn(2)])
			if !seen[key] {
				value := fmt.Appendf(nil, "%d", rng.Intn(1e6))
				l[i] = append(l[i], Change{[]byte(key), base + juno.Index(i), value})
			}
			seen[key] = true
		}
	}
	return l
}

func build(m *memory, l log, base, last juno.Index) error {
	b := NewBuilder(m, tiny, base, last, 10, 20)
	for _, c := range l.sorted(0, last) {
		if err := b.Add(c); err != nil {
			return err
		}
	}
	return b.Finish()
}

func mustOpen(t testing.TB, m *memory, base, at juno.Index) *History {
	t.Helper()
	h, err := Open(m, tiny, base, at)
	if err != nil {
		t.Fatal(err)
	}
	return h
}

func read(c *Cursor) (all []Change, err error) {
	for {
		next, err := c.Next()
		if next == nil {
			return all, err
		}
		all = append(all, Change{bytes.Clone(next.Key), next.Index, next.Value})
	}
}

func readTimeline(line *Timeline) (all []Change, err error) {
	for {
		c, err := line.Next()
		if c.Value == nil {
			return all, err
		}
		all = append(all, c)
	}
}

// checkReads compares random reads of every kind with the log.
func checkReads(t testing.TB, rng *rand.Rand, h *History, l log, base, head juno.Index) {
	t.Helper()
	same := func(what string, want []Change) func([]Change, error) {
		return func(got []Change, err error) {
			if err != nil || !slices.EqualFunc(got, want, func(a, b Change) bool {
				return bytes.Equal(a.Key, b.Key) && a.Index == b.Index &&
					bytes.Equal(a.Value, b.Value)
			}) {
				t.Errorf("%s: %v\n got %v\nwant %v", what, err, got, want)
			}
		}
	}
	keys := append(l.keys(), "babsent\x00USD")
	key, start := keys[rng.Intn(len(keys))], keys[rng.Intn(len(keys))]
	at := base + juno.Index(rng.Intn(int(head-base)+1))
	from := base + 1 + juno.Index(rng.Intn(int(at-base)+1))
	for _, prefix := range []string{"", key[:rng.Intn(len(key))], key[:len(key)-3]} {
		start := start[:rng.Intn(2)*len(start)]
		same("state", l.state(prefix, start, at))(read(h.State([]byte(prefix), []byte(start), at)))
	}
	same("changes", l.sorted(from, at))(read(h.Changes(from, at)))
	other := func(c Change) bool { return string(c.Key) != key }
	c, err := h.Latest([]byte(key), at)
	same("latest", slices.DeleteFunc(l.state("", "", at), other))(
		slices.DeleteFunc([]Change{c}, func(c Change) bool { return c.Value == nil }), err)
	want := slices.DeleteFunc(l.sorted(from, at), other)
	same("timeline", want)(readTimeline(h.Timeline([]byte(key), from, at+1, false)))
	slices.Reverse(want)
	same("reversed", want)(readTimeline(h.Timeline([]byte(key), from, at+1, true)))
}

// A history is built up to some entry, and then written, saved, crashed and reopened at random.
func TestReadsAgreeWithTheLog(t *testing.T) {
	for seed := int64(0); seed < 10 && !t.Failed(); seed++ {
		rng, m := rand.New(rand.NewSource(seed)), newMemory(t)
		base := juno.Index(rng.Intn(2) * 1000)
		l := randomLog(rng, base, 300)
		head := base + juno.Index(rng.Intn(2)*rng.Intn(200))
		for m.left = 1 + rng.Intn(100); build(m, l, base, head) != nil; {
			m.crash(rng)
			if exists, _ := Exists(m, base); exists {
				break
			}
		}
		m.left = 0
		h, point := mustOpen(t, m, base, head), head
		var image func() error // goes on beside later changes and segments
		for ; int(head-base)+1 < len(l); head++ {
			if seed%2 == 1 {
				h.layout.SmallImage = 1
			}
			if image != nil && rng.Intn(10) == 0 {
				if m.left = rng.Intn(60); image() != nil {
					m.crash(rng)
					h, head = mustOpen(t, m, base, point), point
				}
				m.left, image = 0, nil
			}
			if rng.Intn(20) == 0 {
				checkReads(t, rng, h, l, base, head)
			}
			if head > point && (h.Full() || rng.Intn(8) == 0) {
				m.left = rng.Intn(60)
				save := h.Save(head)
				checkReads(t, rng, h, l, base, head)
				if err := save(); err == nil && rng.Intn(4) > 0 {
					if point = head; image == nil {
						image = h.LargeImage(m)
					}
				} else if err != nil || rng.Intn(2) == 0 {
					m.crash(rng)
					h, head, image = mustOpen(t, m, base, point), point, nil
				}
				m.left = 0
			}
			h.Add(updates(l[head-base+1]))
		}
		if err := h.Check(t.Context()); err != nil || len(h.layers.Load().images) < 3 {
			t.Fatalf("seed %d: %v, or no images were tested", seed, err)
		}
	}
}

// filled returns a history of a log, which is saved every few entries.
func filled(t testing.TB, m *memory, l log, every int) *History {
	if err := build(m, l, 0, 0); err != nil {
		t.Fatal(err)
	}
	h := mustOpen(t, m, 0, 0)
	for i := 1; i < len(l); i++ {
		if h.Add(updates(l[i])); i%every == 0 {
			if err := h.Save(juno.Index(i))(); err != nil {
				t.Fatal(err)
			}
		}
	}
	return h
}

func TestSaveLeavesLargeImagesOut(t *testing.T) {
	m := newMemory(t)
	l := randomLog(rand.New(rand.NewSource(1)), 0, 300)
	if err := build(m, l, 0, 0); err != nil {
		t.Fatal(err)
	}
	h := mustOpen(t, m, 0, 0)
	h.layout.SmallImage = 1
	h.Add(updates(slices.Concat(l[1:]...)))
	last := juno.Index(len(l) - 1)
	if err := h.Save(last)(); err != nil || h.layers.Load().imageAt(last).last != 0 {
		t.Fatalf("Save has written an image, or failed: %v", err)
	}
	if err := h.LargeImage(m)(); err != nil || h.LargeImage(m) != nil ||
		mustOpen(t, m, 0, last).layers.Load().imageAt(last).last != last {
		t.Errorf("the image is missing or still due: %v", err)
	}
}

// The buffer has more keys than a scan looks at one by one, and a key with more than one chunk.
func TestReadersBesideTheWriter(t *testing.T) {
	rng, l := rand.New(rand.NewSource(1)), make(log, 1500)
	for i := 1; i < len(l); i++ {
		for _, key := range []string{"bhub", fmt.Sprint("bsome:long:prefix", rng.Intn(5000))} {
			l[i] = append(l[i], Change{[]byte(key + "\x00USD"), juno.Index(i), []byte{byte(i)}})
		}
	}
	h := filled(t, newMemory(t), l[:1], 1)
	h.layout.BufferBytes = 1 << 20
	var group sync.WaitGroup
	for i := 1; i < len(l); i++ {
		if h.Add(updates(l[i])); i%100 == 0 {
			rng := rand.New(rand.NewSource(int64(i)))
			group.Go(func() { checkReads(t, rng, h, l, 0, juno.Index(i)) })
		}
		if i == 1300 {
			save := h.Save(juno.Index(i))
			group.Go(func() { _ = save() })
		}
	}
	group.Wait()
}

// Reading the present, and the changes of an account that rests, costs the same after any history.
func TestReadsDoNotGrowWithHistory(t *testing.T) {
	gets := func(entries int) (present, resting int) {
		l, m := make(log, entries+1), newMemory(t)
		for i := 1; i <= entries; i++ {
			l[i] = []Change{{fmt.Appendf(nil, "b%d\x00X", i%10), juno.Index(i), []byte("value")}}
		}
		l[1][0].Key, l[entries][0].Key = []byte("brest\x00X"), []byte("brest\x00X")
		filled(t, m, l, 20)
		h := mustOpen(t, m, 0, juno.Index(entries))
		m.gets = 0
		if all, err := read(h.State(nil, nil, juno.Index(entries))); err != nil || len(all) != 11 {
			t.Fatal(len(all), err)
		}
		present, m.gets = m.gets, 0
		for _, descending := range []bool{false, true} {
			line := h.Timeline([]byte("brest\x00X"), 1, juno.Index(entries+1), descending)
			if all, err := readTimeline(line); err != nil || len(all) != 2 {
				t.Fatal(len(all), err)
			}
		}
		return present, m.gets
	}
	short, shortResting := gets(200)
	long, longResting := gets(10_000)
	if long > 3*short || longResting > 3*shortResting {
		t.Errorf("%d and %d reads become %d and %d", short, shortResting, long, longResting)
	}
}

func TestStateSkipsTheChangesOfABusyKey(t *testing.T) {
	const entries = 3000
	l, m := make(log, entries+1), newMemory(t)
	for i := range l {
		l[i] = []Change{{[]byte("bhub\x00X"), juno.Index(i), []byte("value")}}
	}
	h := filled(t, m, l, entries)
	m.gets = 0
	all, err := read(h.State(nil, nil, entries/2))
	if err != nil || len(all) != 1 || all[0].Index != entries/2 || m.gets > 12 {
		t.Errorf("%v, %v, after %d reads", all, err, m.gets)
	}
}

// Any record of a table that is lost, or has another bit, is found.
func TestCheckFindsEveryWrongRecord(t *testing.T) {
	rng, m := rand.New(rand.NewSource(2)), newMemory(t)
	l := randomLog(rng, 0, 60)
	filled(t, m, l, 20)
	for _, key := range slices.Sorted(maps.Keys(m.records)) {
		kept := m.records[key]
		flipped := bytes.Clone(kept.value)
		flipped[rng.Intn(len(flipped))] ^= 1 << rng.Intn(8)
		for _, value := range [][]byte{flipped, nil} {
			if key[0] != SpacePages {
				continue
			}
			m.records[key] = stored{value, kept.at}
			h := mustOpen(t, m, 0, 60)
			err := h.Check(t.Context())
			// A table that is consistent with itself shows other changes than the log.
			base, _ := read(h.State(nil, nil, 0))
			changes, _ := read(h.Changes(1, 60))
			if !errors.Is(err, errDamaged) &&
				fmt.Sprint(base, changes) == fmt.Sprint(l.sorted(0, 0), l.sorted(1, 60)) {
				t.Errorf("record %x as %x: %v", key, value, err)
			}
		}
		m.records[key] = kept
	}
	delete(m.records, string(span{1, 20}.appendKey(nil, SpaceLinks)))
	if _, err := Open(m, tiny, 0, 60); !errors.Is(err, errDamaged) {
		t.Errorf("a lost segment: %v", err)
	}
}

func TestIndexCacheIsBounded(t *testing.T) {
	m := newMemory(t)
	h := filled(t, m, randomLog(rand.New(rand.NewSource(3)), 0, 200), 20)
	if h.indexes.bytes != 0 {
		t.Errorf("writing left %d bytes of old indexes", h.indexes.bytes)
	}
	h.indexes.bytesMax = 2000
	if err := h.Check(t.Context()); err != nil || h.indexes.bytes > 2000 || h.indexes.bytes == 0 {
		t.Errorf("%d bytes, %v", h.indexes.bytes, err)
	}
}

// These bytes are on disks.
func TestGoldenBytes(t *testing.T) {
	m := newMemory(t)
	l := log{
		{{[]byte("bA\x00X"), 0, []byte{1}}},
		{{[]byte("bA\x00X"), 1, []byte{2}}, {[]byte("bB\x00X"), 1, []byte{3}}},
		{{[]byte("bA\x00X"), 2, []byte{4}}},
		{{[]byte("bB\x00X"), 3, []byte{5}}},
	}
	if err := build(m, l, 0, 2); err != nil {
		t.Fatal(err)
	}
	h := mustOpen(t, m, 0, 2)
	if h.Add(updates(l[3])); h.Save(3)() != nil {
		t.Fatal("not saved")
	}
	var got strings.Builder
	for _, key := range slices.Sorted(maps.Keys(m.records)) {
		fmt.Fprintf(&got, "\n%c %x %s", key[0], key[1:], hex.EncodeToString(m.records[key].value))
	}
	const want = `
@ 000000000000000000000000000000000000000000 01046241005800
@ 000000000000000000000000000000000000000100 01046241005800
@ 000000000000000000000000000000000000000101 00046241005803000101
@ 000000000000000200000000000000000000000000 01046241005802
@ 000000000000000200000000000000000000000100 01046241005802
@ 000000000000000200000000000000000000000101 00046241005803020104010342005803010103
@ 000000000000000200000000000000010000000000 01046241005801
@ 000000000000000200000000000000010000000100 0104624100580101120a1002201000
@ 000000000000000200000000000000010000000101 00046241005806000102010104010342005803000103
O 00000000000000000000000000000000 01
O 00000000000000020000000000000000 02
O 00000000000000020000000000000001 03
U 000000000000000300000000 04624200580105`
	if got.String() != want {
		t.Errorf("got %s", &got)
	}
}

// FuzzRecords reads a history in which one record has any bytes.
func FuzzRecords(f *testing.F) {
	m := newMemory(f)
	l := randomLog(rand.New(rand.NewSource(4)), 0, 42)
	filled(f, m, l, 2)
	keys := slices.Sorted(maps.Keys(m.records))
	for i := 0; i < len(keys); i += 3 {
		f.Add(uint(i), m.records[keys[i]].value)
	}
	f.Fuzz(func(t *testing.T, n uint, value []byte) {
		key := keys[n%uint(len(keys))]
		kept := m.records[key]
		defer func() { m.records[key] = kept }()
		m.records[key] = stored{value, kept.at}
		h, err := Open(m, tiny, 0, 42)
		if err == nil {
			for _, key := range l.keys() {
				_, _ = h.Latest([]byte(key), 21)
				_, _ = readTimeline(h.Timeline([]byte(key), 1, 43, n%2 == 0))
			}
			err = h.Check(t.Context())
		}
		if err != nil && !errors.Is(err, errDamaged) {
			t.Error(err)
		}
	})
}

func updates(changes []Change) (all []Update) {
	for _, c := range changes {
		all = append(all, Update{Change: c})
	}
	return all
}
