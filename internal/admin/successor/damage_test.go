package successor

import (
	"bytes"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"juno"
	"juno/datadir"
	"juno/internal/archive"
	"juno/internal/archive/objects"
	"juno/internal/node"
	"juno/internal/recovery/salvage"
	"juno/internal/sys/vfs"
	"juno/internal/test/testcluster"
	"juno/internal/test/testenv"
	"juno/wal"
)

// flipEntry flips a bit in an entry of a stopped node.
func (w *world) flipEntry(node string, e juno.Entry) {
	w.t.Helper()
	for _, path := range must(filepath.Glob(filepath.Join(node, "log", "*.wal"))) {
		if at := bytes.Index(must(os.ReadFile(path)), e.Payload); at >= 0 {
			w.check(vfs.FlipBit(vfs.OS{}, path, 8*int64(at)))
			return
		}
	}
	w.t.Fatalf("%s lacks entry %d", node, e.Index)
}

// combined opens a source with others beside it, and returns the warnings too.
func (w *world) combined(path string, others ...string) (*Source, string) {
	w.t.Helper()
	var warnings strings.Builder
	warn := func(text string) { fmt.Fprintln(&warnings, text) }
	s, err := OpenSource(w.ctx, w.genesis(), path, warn, others...)
	w.check(err)
	must(Best(w.ctx, []*Source{s}))
	return s, warnings.String()
}

// archive adds to an archive what a stopped node has.
func (w *world) archive(member, to string) {
	l := must(node.OpenReader(member, node.Options{}))
	defer l.Close()
	store := must(objects.Open(to, vfs.OS{}))
	must(archive.Update(w.ctx, &archive.Options{Ledger: l, ID: w.genesis().ID(), To: store}))
}

func TestDamagedSourcesAreCombined(t *testing.T) {
	testenv.Slow(t)
	testcluster.Run(t, testDamagedSourcesAreCombined)
}

func testDamagedSourcesAreCombined(t *testing.T) {
	w := newWorld(t, 0, "")
	w.StartAll()
	w.submit(w.home, "CreateAccount cash")
	var paid []juno.Index
	for round := range 3 {
		if round > 0 { // a start after the last round could commit an entry that is not archived
			w.StartAll()
		}
		for range 4 {
			paid = append(paid, w.pay(1))
		}
		w.Settle()
		w.StopAll()
		w.archive(w.Paths[0], w.path("vault"))
	}
	whole, archived := w.source(w.genesis(), w.Paths[0]), w.source(w.genesis(), w.path("vault"))
	log := must(salvage.OpenLog(must(datadir.Open(w.Paths[0]))))
	var hit []juno.Entry
	for n := range w.Paths {
		hit = append(hit, must(log.Entry(paid[2+n])))
	}
	w.check(log.Close())
	for n, node := range w.Paths {
		w.flipEntry(node, hit[n])
	}

	s, warnings := w.combined(w.Paths[0])
	if want := fmt.Sprintf("no source has entry %d\n", hit[0].Index); s.Pos.Index >= hit[0].Index ||
		!strings.Contains(warnings, want) {
		t.Errorf("alone it reaches %v, with the warnings %q", s.Pos, warnings)
	}
	s, warnings = w.combined(w.Paths[0], w.Paths...)
	if want := fmt.Sprintf("(entry %d)", hit[0].Index); s.Pos != whole.Pos ||
		!strings.Contains(warnings, want) || strings.Contains(warnings, "no source has") {
		t.Errorf("combined it reaches %v, want %v, with %q", s.Pos, whole.Pos, warnings)
	}

	// The middle of the archive is damaged, and each directory lacks one of its entries.
	parts := must(filepath.Glob(w.path("vault/*/*.juno")))
	w.check(os.Truncate(parts[1], 100))
	cut, warnings := w.combined(w.path("vault"))
	if cut.Pos.Index >= paid[4] || !strings.Contains(warnings, "no source has an intact") {
		t.Errorf("the archive alone reaches %v, with the warnings %q", cut.Pos, warnings)
	}
	// The other nodes may have outlived the first, and have a certificate only for a later entry.
	spliced, _ := w.combined(w.path("vault"), w.Paths[2:]...)
	if spliced.Pos != archived.Pos && spliced.Pos.Index <= archived.Pos.Index {
		t.Errorf("the archive with directories reaches %v, want %v", spliced.Pos, archived.Pos)
	}

	// A backup has no TIP, and this one lacks its last 300 bytes.
	w.check(os.RemoveAll(filepath.Join(w.Paths[1], "log", "TIP")))
	segments := must(filepath.Glob(filepath.Join(w.Paths[1], "log", "*.wal")))
	last := segments[len(segments)-1]
	w.check(os.Truncate(last, must(os.Stat(last)).Size()-300))
	if got, warnings := w.combined(w.Paths[1], w.Paths...); got.Pos.Index < paid[8] ||
		!strings.Contains(warnings, "has lost the end of its log") {
		t.Errorf("it reaches %v, with the warnings %q", got.Pos, warnings)
	}

	w.fillFrom(w.Paths[2], w.path("vault"), w.Paths[3])
}

// fillFrom removes a segment of a node, and repairs its log from sources, with its proofs.
func (w *world) fillFrom(node string, paths ...string) {
	// Which entries have a certificate differs from node to node, so only a copy surely has them.
	copied := w.path("copy")
	w.check(os.CopyFS(copied, os.DirFS(node)))
	dir := must(datadir.Open(node))
	w.check(os.Remove(filepath.Join(dir.LogPath(), "00000001.wal")))
	log := must(wal.Open(wal.Options{FS: vfs.OS{}, Dir: dir.LogPath(), Tolerant: true}))
	var sources []*salvage.Source
	for _, path := range append(paths, copied) {
		s := must(salvage.Open(w.ctx, path, dir.Genesis.ID(), func(string) {}))
		sources = append(sources, s)
	}
	w.check(salvage.Fill(w.ctx, dir, log, sources))
	must(log.Repair())
	other := must(salvage.OpenLog(must(datadir.Open(copied))))
	defer other.Close()
	got, want := must(log.Find(juno.RecordProof, 1)), must(other.Find(juno.RecordProof, 1))
	if len(log.Damage()) > 0 || got.Index > want.Index {
		w.t.Errorf("left: %v; first proof at %d, want %d", log.Damage(), got.Index, want.Index)
	}
	w.check(log.Close())
	must(wal.Verify(wal.VerifyOptions{FS: vfs.OS{}, Dir: dir.LogPath()}))
}

// Two damaged entries divide a log into three spans. Only the middle one has a snapshot, so it is
// used, and the source must say that it gives up the entries after it.
func TestEntriesAfterTheUsedSpanAreReportedAsDamaged(t *testing.T) {
	testenv.Slow(t)
	testcluster.Run(t, func(t *testing.T) {
		w := newWorld(t, 32, "")
		w.StartAll()
		w.submit(w.home, "CreateAccount cash")
		early := w.pay(1)
		w.pay(32)
		w.Settle()
		w.StopAll() // A node that stops completes its snapshot.
		w.StartAll()
		late := w.pay(1)
		last := w.pay(2)
		w.Settle()
		w.StopAll()

		log := must(salvage.OpenLog(must(datadir.Open(w.Paths[0]))))
		hit := []juno.Entry{must(log.Entry(early)), must(log.Entry(late))}
		w.check(log.Close())
		for _, e := range hit {
			w.flipEntry(w.Paths[0], e)
		}

		s, warnings := w.combined(w.Paths[0])
		if s.Start <= early || s.Pos.Index >= late {
			t.Fatalf("it uses the entries after %d up to %v, with %q", s.Start, s.Pos, warnings)
		}
		if s.Damaged < last || !strings.Contains(warnings, "may have been acknowledged") {
			t.Errorf("damaged up to entry %d, want %d, with %q", s.Damaged, last, warnings)
		}
	})
}
