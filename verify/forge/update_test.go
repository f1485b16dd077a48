package forge

import (
	"bytes"
	"math/rand/v2"
	"os"
	"path/filepath"
	"slices"
	"testing"

	"juno"
	"juno/internal/node"
	"juno/internal/test/testenv"
	"juno/snapshot"
	"juno/verify"
	"juno/verify/files"
)

// earlier is a receiver that hands on a history as it was when it ended with an entry.
type earlier struct {
	snapshot.Receiver
	last juno.Index
}

func (e earlier) Epoch(end *juno.EpochChange) error {
	if end.Entry.Index > e.last {
		return nil
	}
	return e.Receiver.Epoch(end)
}

func (e earlier) Entries(all []juno.Entry) error {
	all = slices.DeleteFunc(all, func(entry juno.Entry) bool { return entry.Index > e.last })
	if len(all) == 0 {
		return nil
	}
	return e.Receiver.Entries(all)
}

func (e earlier) Record(r juno.Record) error {
	if r.Index > e.last {
		return nil
	}
	return e.Receiver.Record(r)
}

// headOf returns the last entry in the log of a copy; zero if there is no copy.
func headOf(t *testing.T, path string) juno.Pos {
	if _, err := os.Stat(filepath.Join(path, "genesis")); err != nil {
		return juno.Pos{}
	}
	v, err := files.Directory(t.Context(), path, files.Options{
		Pinned: verify.Unpinned, HashOnly: true,
	})
	must(t, err)
	return v.Held
}

// A copy is updated from two earlier ends of an export, and then from all of it. The worlds change
// their keys and members, and three of four exports are forged.
func TestUpdatesAcceptWhatVerificationAccepts(t *testing.T) {
	testenv.Slow(t)
	scratch := scratchDir(t)
	path := filepath.Join(scratch, "copy")
	var accepted, refused, acrossEpochs int
	for n := range testenv.Size[uint64](t, 40, 160) {
		seed := seedOf(n)
		f := newForger(seed, anExport)
		if n%8 >= 2 {
			f.forge()
		}
		if f.p.base != nil { // an import writes its file again
			_ = f.p.base.materialize(scratch)
		}
		export, pinned := f.p.exportFile(), f.options.Pinned
		update := func(last juno.Index) (node.ImportInfo, error) {
			before := headOf(t, path)
			o := node.ImportOptions{Update: true, Pinned: pinned}
			read := func(to snapshot.Receiver) error {
				if last > 0 {
					to = earlier{to, last}
				}
				return snapshot.Import(t.Context(), bytes.NewReader(export), to, nil)
			}
			info, err := node.ImportFrom(t.Context(), path, o, read)
			if after := headOf(t, path); err != nil && after != before {
				t.Errorf("seed %d: the copy went from %s to %s: %v", seed, before, after, err)
			}
			ends := len(f.p.w.endsUpTo(info.Tip.Index)) - len(f.p.w.endsUpTo(info.Kept))
			if err == nil && info.Kept > 0 && ends > 0 {
				acrossEpochs++
			}
			return info, err
		}
		must(t, os.RemoveAll(path))
		for _, last := range f.p.earlierEnds(seed) {
			_, _ = update(last) // the end may be inside an atomic batch, or after the forgery
		}
		info, err := update(0)
		whole := judgeExport(export, files.Options{Pinned: pinned})
		if (err == nil) != whole.verified {
			t.Errorf("seed %d: the update after entry %d gives %v\n\tthe whole is %s\n\t%s", seed,
				info.Kept, err, whole, f)
		}
		if info.Kept == 0 {
			continue
		}
		if err != nil {
			refused++
			continue
		}
		accepted++
		o := files.Options{Pinned: verify.Unpinned, CompareState: true}
		got := verdictOutcome(files.Directory(t.Context(), path, o))
		if !got.verified || got.head != whole.head {
			t.Errorf("seed %d: the copy is %s, the export %s", seed, got, whole)
		}
	}
	if min(accepted, refused, acrossEpochs) < 3 {
		t.Errorf("%d accepted, %d across epochs, %d refused", accepted, acrossEpochs, refused)
	}
}

// earlierEnds draws up to two entries that have a certificate, ascending.
func (p *pieces) earlierEnds(seed uint64) (all []juno.Index) {
	for _, r := range p.records {
		if r.kind == juno.RecordProof {
			all = append(all, r.index)
		}
	}
	rand.New(rand.NewPCG(seed, 0)).Shuffle(len(all), func(i, j int) {
		all[i], all[j] = all[j], all[i]
	})
	return slices.Sorted(slices.Values(all[:min(2, len(all))]))
}
