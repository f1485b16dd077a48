package references

import (
	"bytes"
	"encoding/hex"
	"errors"
	"io"
	"math"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"juno"
	"juno/internal/sys/vfs"
	"juno/internal/test/testenv"
)

func readFile(t testing.TB, fsys vfs.FS, path string) []byte {
	f, err := fsys.Open(path)
	must(t, err)
	defer f.Close()
	b, err := io.ReadAll(io.NewSectionReader(f, 0, math.MaxInt32))
	must(t, err)
	return b
}

// filled returns a disk with several runs, and their paths.
func (m *model) filled() (disk *vfs.Mem, mark juno.Pos, paths []string) {
	disk = newDisk(m.t)
	o := m.options(disk)
	o.SpareBytes = func() int64 { return 0 }
	must(m.t, m.run(o, func(saved juno.Pos) { mark = saved }))
	names, err := disk.List(dir)
	if must(m.t, err); len(names) < 3 {
		m.t.Fatalf("only the runs %v", names)
	}
	for _, name := range names {
		paths = append(paths, filepath.Join(dir, name))
	}
	return disk, mark, paths
}

func scrub(s *Set) (read int64, err error) {
	p := Place{Upto: math.MaxUint64}
	for n := int64(1); n > 0 && err == nil; read += n {
		n, err = s.Scrub(&p)
	}
	return read, err
}

func TestOpenFindsLostAndForeignFiles(t *testing.T) {
	m, twin := newModel(t, 6, 40), newModel(t, 6, 40)
	twin.history++
	sound, mark, paths := m.filled()
	other, _, _ := twin.filled()
	for i, path := range paths {
		whole := readFile(t, sound, path)
		for name, content := range map[string][]byte{
			"missing": nil, "empty": {}, "cut short": whole[:len(whole)-1],
			"longer":             append(slices.Clone(whole), 0),
			"its neighbour":      readFile(t, sound, paths[(i+1)%len(paths)]),
			"of another history": readFile(t, other, path),
		} {
			disk := sound.Clone()
			if must(t, disk.Remove(path)); content != nil {
				must(t, vfs.WriteFile(disk, path, content))
			}
			before, _ := disk.List(dir)
			_, err := Open(m.options(disk), mark)
			if !errors.Is(err, ErrCorrupt) || !strings.Contains(err.Error(), path[:len(dir)+22]) {
				t.Errorf("%s is %s: got %v", path, name, err)
			}
			if after, _ := disk.List(dir); !slices.Equal(before, after) {
				t.Errorf("%s is %s: files were removed", path, name)
			}
		}
	}
	rebased := m.options(sound)
	rebased.Base++
	if _, err := Open(rebased, mark); !errors.Is(err, ErrCorrupt) {
		t.Errorf("the runs of a store with another base: %v", err)
	}
	if _, err := Open(m.options(other), mark); !errors.Is(err, ErrCorrupt) {
		t.Errorf("all runs of another history: %v", err)
	}
	inside, _ := m.pos(m.log[0].Index)
	if _, err := Open(m.options(other), inside); !errors.Is(err, ErrCorrupt) {
		t.Errorf("a run of another history that reaches beyond the mark: %v", err)
	}
}

// Whichever byte changes under an open set, no read is wrong, and a scrub finds it.
func TestEveryByteIsVerified(t *testing.T) {
	testenv.Slow(t)
	m := newModel(t, 7, 20)
	disk, mark, paths := m.filled()
	o := m.options(disk)
	o.FilterBytes = 0
	s := m.open(o, mark)
	size, _ := s.Stored()
	if read, err := scrub(s); err != nil || read != size {
		t.Fatalf("a scrub reads %d of %d bytes: %v", read, size, err)
	}
	for bit := int64(0); bit < 8*s.runs[1].size; bit += 9 {
		must(t, vfs.FlipBit(disk, paths[1], bit))
		for _, r := range m.log {
			if got, err := s.Latest(r.Key, r.Index); !errors.Is(err, ErrCorrupt) &&
				(err != nil || !sameRecord(got, r)) {
				t.Fatalf("bit %d: got %v, %v, want %v", bit, got, err, r)
			}
		}
		if _, err := scrub(s); !errors.Is(err, ErrCorrupt) ||
			!strings.Contains(err.Error(), paths[1]) {
			t.Fatalf("bit %d: a scrub gives %v", bit, err)
		}
		again, err := Open(o, mark)
		if err == nil {
			err = again.Check(t.Context())
			again.Close()
		}
		if !errors.Is(err, ErrCorrupt) {
			t.Fatalf("bit %d: opening and checking give %v", bit, err)
		}
		must(t, vfs.FlipBit(disk, paths[1], bit))
	}
	must(t, disk.Remove(paths[2]))
	if _, err := scrub(s); !errors.Is(err, ErrCorrupt) {
		t.Errorf("a file that was removed while it is open: a scrub gives %v", err)
	}
}

func TestMergeFindsDamage(t *testing.T) {
	m := newModel(t, 7, 40)
	disk, mark, paths := m.filled()
	must(t, vfs.FlipBit(disk, paths[1], 20))
	o := m.options(disk)
	var failed error
	o.Failed = func(err error) { failed = err }
	s := m.open(o, mark)
	s.startMerges()
	s.AwaitIdle()
	if names, _ := disk.List(dir); !errors.Is(failed, ErrCorrupt) || len(names) != len(paths) {
		t.Errorf("%d of %d files are left: %v", len(names), len(paths), failed)
	}
}

// written returns a run of two partitions; forge may change the writer after each record.
func written(t testing.TB, forge func(w *Writer, i int)) []byte {
	m := &model{t: t}
	o := m.options(newDisk(t))
	o.BlockBytes, o.PartitionKeys = 12, 4
	last, _ := m.pos(9)
	w := NewWriter(o, last)
	for i, key := range []string{"na", "nb", "nb", "nc", "nd"} {
		must(t, w.Add(&Record{[]byte(key), []byte{byte(i)}, juno.Index(9 - i)}))
		if forge != nil {
			forge(w, i)
		}
	}
	must(t, w.Finish())
	return readFile(t, o.FS, w.path())
}

// opened returns a set of one run with any span.
func opened(t testing.TB, file []byte) (*Set, error) {
	disk := newDisk(t)
	must(t, vfs.WriteFile(disk, dir+"/run", file))
	r, err := openRun(disk, dir+"/run")
	if err != nil {
		return nil, err
	}
	return &Set{o: *(&model{t: t}).options(disk), runs: []*run{r}}, nil
}

func TestGoldenBytes(t *testing.T) {
	const want = "" +
		"026e61090100026e62080101026e62070102026e63060103026e6208080000000c05843ffa026e630608" +
		"0000000cd327642c80000800010000080000000000001000000000000008000000000002000800000000" +
		"100004000000000000044000004000010000100000000000004000000000000100000000000000100010" +
		"00080000080000000000001000000000000000040000000080000000026e64050104026e640508000000" +
		"061d592a5a00000000000000400000000000001000000000100000000002000000000000081000000000" +
		"0000000100000000010000026e630610000000180000001ad3f79e934a319862026e6405100000000600" +
		"00000d907f866e3fd8d759010000000000000009ba1f21e38e98773765e48a5a42a7bbd5f1bc5a48055e" +
		"79cdc5801a5b020cb0670000002a4735909b793b758c"
	b := written(t, nil)
	// The filters are mostly zeros.
	if got := hex.EncodeToString(bytes.ReplaceAll(b, make([]byte, 8), nil)); got != want ||
		len(b) != 8404 {
		t.Errorf("%d bytes: %s", len(b), got)
	}
}

// Whoever writes a file can give it right checksums, and must not hide a record with them.
func TestCheckFindsForgeries(t *testing.T) {
	for want, forge := range map[string]func(w *Writer){
		"the filter hides":      func(w *Writer) { w.filter = filter{} },
		"the index names":       func(w *Writer) { w.index[2]-- },
		"out of order":          func(w *Writer) { w.blocks[w.blockStart+2]-- },
		"outside of the run":    func(w *Writer) { w.span.last.Index-- },
		"the partitions end at": func(w *Writer) { _ = w.write([]byte{0}) },
		"the root names": func(w *Writer) {
			w.endBlock()
			w.last.Index--
			_ = w.endPartition()
		},
	} {
		s, err := opened(t, written(t, func(w *Writer, i int) {
			if i == 2 {
				forge(w)
			}
		}))
		if err == nil {
			err = s.Check(t.Context())
		}
		if !errors.Is(err, ErrCorrupt) || !strings.Contains(err.Error(), want) {
			t.Errorf("got %v, want %q", err, want)
		}
	}
}

// A record is accepted only in the form that appendRecord gives it.
func FuzzRecord(f *testing.F) {
	f.Add(appendRecord(nil, &Record{[]byte("na"), []byte{1}, 300}))
	f.Add(appendRecord(nil, &Record{make([]byte, 128), make([]byte, 127), 0}))
	f.Add([]byte{1, 'n', 0x81, 0, 1, 1})
	f.Add([]byte{1, 'n', 1, 2, 1})
	f.Fuzz(func(t *testing.T, b []byte) {
		var r Record
		if rest, ok := r.cut(b); ok && (len(r.Key) == 0 || len(r.Value) == 0 ||
			!bytes.Equal(append(appendRecord(nil, &r), rest...), b)) {
			t.Errorf("%x is read as %v", b, r)
		}
	})
}

// FuzzRun makes the checksums right, or else the fuzzer would not get past them. If a run passes
// Check, lookups find all of its records.
func FuzzRun(f *testing.F) {
	block := appendRecord(appendRecord(nil, &Record{[]byte("na"), []byte{1}, 3}),
		&Record{[]byte("nb"), []byte{2}, 2})
	fence := []byte{2, 'n', 'b', 2}
	f.Add(block, fence, fence, []byte{})
	f.Add(block[:7], fence, fence[:2], written(f, nil))
	f.Fuzz(func(t *testing.T, block, index, root, raw []byte) {
		ones := bytes.Repeat([]byte{0xff}, filterBytes)
		index = juno.AppendBytes(slices.Clone(index), appendExtent(nil, block))
		value := appendExtent(juno.AppendU32(nil, uint32(len(block))), index)
		root = juno.AppendBytes(slices.Clone(root), juno.AppendU32(value, checksum(ones)))
		file := slices.Concat(block, index, ones, root)
		file = appendFooter(file, &span{last: juno.Pos{Index: 100}}, root)
		for _, file := range [][]byte{file, raw} {
			s, err := opened(t, file)
			if err != nil {
				continue
			}
			_, _ = s.Latest([]byte("nb"), 50)
			_, _ = scrub(s)
			all, err := collect(s.Changes(nil))
			for i := 0; err == nil && i < len(all); i++ {
				r := all[i]
				if got, err := s.Latest(r.Key, r.Index); err != nil || !sameRecord(got, r) {
					t.Errorf("got %v, %v, want %v", got, err, r)
				}
			}
		}
	})
}
