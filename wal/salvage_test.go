package wal

import (
	"errors"
	"slices"
	"testing"

	"juno"
	"juno/internal/sys/vfs"
)

// TestSalvage damages a log at every byte, one at a time. Whoever reads it gets the damage, and
// before that the entries as they were, up to the batch that is damaged.
func TestSalvage(t *testing.T) {
	mem, l, m := smallLog(t)
	must(t, l.Close())
	want := map[juno.Index][]juno.Hash{} // all that was ever there, what was cut back, too
	for _, s := range l.view.Load().segments {
		f, err := mem.Open(s.path)
		must(t, err)
		b, err := readWhole(f)
		must(t, err)
		p, err := newParser(b, visitor{entry: func(e *juno.Entry, h juno.Hash) error {
			want[e.Index] = append(want[e.Index], h)
			return nil
		}})
		must(t, err)
		must(t, errors.Join(p.segment(), f.Close()))
	}
	shown := 0
	must(t, Salvage(VerifyOptions{
		FS: mem, Dir: testDir, Cluster: testCluster, Visit: func(entries []juno.Chained) error {
			shown += len(entries)
			return nil
		},
	}))
	if n := int(m.tip().Index - m.start.Index); shown < n {
		t.Fatalf("%d entries of a sound log, want all %d", shown, n)
	}
	segments := l.view.Load().segments
	last := 0
	for n, s := range segments {
		end := s.bytes
		if n == len(segments)-1 {
			end = l.view.Load().end
		}
		for at := range end {
			must(t, vfs.FlipBit(mem, s.path, at*8))
			seen := 0
			err := Salvage(VerifyOptions{
				FS: mem, Dir: testDir, Cluster: testCluster,
				Visit: func(entries []juno.Chained) error {
					for _, e := range entries {
						if !slices.Contains(want[e.Index], e.Hash) {
							t.Errorf("segment %d, byte %d: there was no such entry %d", n, at,
								e.Index)
						}
					}
					seen += len(entries)
					return nil
				},
			})
			if !errors.Is(err, ErrCorrupt) && !errors.Is(err, ErrVersion) &&
				!errors.Is(err, ErrCluster) {
				t.Fatalf("segment %d, byte %d: %v, want the damage", n, at, err)
			}
			if seen < last-3 {
				t.Errorf("segment %d, byte %d: %d entries, and %d with damage before", n, at, seen,
					last)
			}
			last = seen
			must(t, vfs.FlipBit(mem, s.path, at*8))
		}
	}
	if last < shown-3 {
		t.Errorf("%d entries before damage at the end, want almost all of %d", last, shown)
	}
}

func TestSalvageWithoutVisit(t *testing.T) {
	mem, l, _ := smallLog(t)
	must(t, l.Close())
	o := VerifyOptions{FS: mem, Dir: testDir, Cluster: testCluster}
	must(t, Salvage(o))
	path := l.view.Load().segments[0].path
	must(t, vfs.FlipBit(mem, path, 8*(segmentHeaderBytes+1)))
	if err := Salvage(o); !errors.Is(err, ErrCorrupt) {
		t.Errorf("a damaged log: %v, want ErrCorrupt", err)
	}
}
