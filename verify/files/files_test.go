package files_test

import (
	"archive/tar"
	"cmp"
	"compress/gzip"
	"context"
	"errors"
	"io"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"juno"
	"juno/datadir"
	"juno/snapshot"
	"juno/verify"
	"juno/verify/files"
)

// anyLedger verifies files whichever ledger they are of.
var anyLedger = files.Options{Pinned: verify.Unpinned}

// unpack unpacks an archive of package verify's testdata, and returns the folder.
func unpack(t *testing.T, name string) string {
	t.Helper()
	f, err := os.Open(filepath.Join("..", "testdata", filepath.FromSlash(name)+".tar.gz"))
	if err != nil {
		t.Fatal(err)
	}
	defer f.Close()
	z, err := gzip.NewReader(f)
	if err != nil {
		t.Fatal(err)
	}
	top, r := t.TempDir(), tar.NewReader(z)
	for {
		h, err := r.Next()
		if errors.Is(err, io.EOF) {
			return top
		}
		if err == nil && h.Typeflag != tar.TypeDir {
			var b []byte
			if b, err = io.ReadAll(r); err == nil {
				path := filepath.Join(top, filepath.FromSlash(h.Name))
				err = errors.Join(os.MkdirAll(filepath.Dir(path), 0o700),
					os.WriteFile(path, b, 0o600))
			}
		}
		if err != nil {
			t.Fatal(err)
		}
	}
}

// TestDirectory verifies sound directories: of one voter, of a node of a cluster, and of one that
// has dropped the beginning of its log, from each beginning of what is asked for.
func TestDirectory(t *testing.T) {
	for _, c := range []struct{ archive, path string }{
		{"5d3b088/alone", "books"}, {"5d3b088/cluster", "node2"}, {"5d3b088/certified", "node3"},
	} {
		path := filepath.Join(unpack(t, c.archive), c.path)
		all, err := files.Directory(t.Context(), path, anyLedger)
		if err != nil || !all.Verified() || all.Pinned || all.Head() == (juno.Pos{}) {
			t.Fatalf("%s: %+v, %v", c.path, all, err)
		}
		if strings.Contains(all.Summary(), "state/") {
			t.Errorf("%s has no computed tables: %s", c.path, all.Summary())
		}
		if err := os.Mkdir(filepath.Join(path, "state"), 0o700); err != nil {
			t.Fatal(err)
		}
		first, last := all.Start.Index+1, all.Held.Index
		for name, o := range map[string]files.Options{
			"pinned":        {Pinned: all.Ledger},
			"hash only":     {HashOnly: true},
			"no signatures": {SkipSignatures: true},
			"no replay":     {SkipReplay: true},
			"the newest":    {From: last},
			"all":           {From: first, To: last + 1},
		} {
			o.Pinned = cmp.Or(o.Pinned, verify.Unpinned)
			v, err := files.Directory(t.Context(), path, o)
			if err != nil || !v.Verified() || v.Head() != all.Head() ||
				v.Pinned != (o.Pinned == all.Ledger) ||
				!strings.Contains(v.Summary(), "not checked: ") ||
				!strings.Contains(v.Summary(), "state/, the tables computed from the log") {
				t.Errorf("%s, %s: %+v, %v; want %s", c.path, name, v, err, all.Head())
			}
		}
		for name, o := range map[string]files.Options{
			"behind the end": {From: last + 1}, "before the first": {To: first},
			"an empty range": {From: last, To: last}, "an inverted range": {From: last, To: first},
			"nothing of the hashes": {From: last + 1, HashOnly: true},
		} {
			o.Pinned = all.Ledger
			if v, err := files.Directory(t.Context(), path, o); !errors.Is(err, files.ErrRange) {
				t.Errorf("%s, %s: %+v, %v; want ErrRange", c.path, name, v, err)
			}
		}
		other := files.Options{Pinned: juno.ClusterID{1}}
		if v, err := files.Directory(t.Context(), path, other); !errors.Is(err, verify.ErrPin) {
			t.Errorf("%s, another ledger: %+v, %v; want ErrPin", c.path, v, err)
		}
	}
}

// TestDirectoryWithoutItsBeginning takes snapshots from a directory whose log begins after one.
func TestDirectoryWithoutItsBeginning(t *testing.T) {
	path := filepath.Join(unpack(t, "5d3b088/certified"), "node3")
	options := anyLedger
	judge := func() *verify.Verdict {
		t.Helper()
		v, err := files.Directory(t.Context(), path, options)
		if err != nil {
			t.Fatal(err)
		}
		return v
	}
	whole := judge()
	if whole.Base == nil || whole.Base.Pos().Index != 1100 || whole.Start.Index >= 1100 {
		t.Fatalf("it begins behind %s, with the state %+v", whole.Start, whole.Base)
	}
	if want := "entries before 1101 but for"; !strings.Contains(whole.Summary(), want) {
		t.Errorf("summary %q, want %q", whole.Summary(), want)
	}
	remove := func(pattern string) {
		t.Helper()
		all, err := filepath.Glob(filepath.Join(path, "snapshots", pattern))
		if err != nil || len(all) == 0 {
			t.Fatalf("%s: %v, %v", pattern, all, err)
		}
		for _, name := range all {
			if err := os.Remove(name); err != nil {
				t.Fatal(err)
			}
		}
	}
	remove("*1100.*")
	if v := judge(); !v.Verified() || v.Base.Pos().Index != 1200 || v.Head() != whole.Head() {
		t.Errorf("without the oldest snapshot: %s", v.Summary())
	}
	options.HashOnly = true
	if v := judge(); !v.Verified() {
		t.Errorf("its hashes: %s", v.Summary())
	}
	remove("*")
	for _, options.HashOnly = range []bool{false, true} {
		if v := judge(); v.Verified() || v.Missing == nil || v.Base != nil {
			t.Errorf("without snapshots, hash only %t: %s", options.HashOnly, v.Summary())
		}
	}
}

// TestSnapshot verifies snapshots by themselves.
func TestSnapshot(t *testing.T) {
	for _, c := range []struct {
		archive, path string
		verified      bool
	}{
		{"5d3b088/alone", "books/snapshots/00000000000000000021.manifest", true},
		{"5d3b088/alone", "books/snapshots/00000000000000000021.state", true},
		{"5d3b088/certified", "node3/snapshots/00000000000000001100.manifest", true},
		{"5d3b088/cluster", "loose/00000000000000000384.manifest", false},
	} {
		path := filepath.Join(unpack(t, c.archive), filepath.FromSlash(c.path))
		v, err := files.Snapshot(t.Context(), path, anyLedger)
		if err != nil || v.Verified() != c.verified {
			t.Errorf("%s: %+v, %v; want verified: %t", c.path, v, err, c.verified)
			continue
		}
		var claim *verify.ClaimError
		if !c.verified && (!errors.As(v.Missing, &claim) || claim.By != 1) {
			t.Errorf("%s: %v; want that it is node1's word", c.path, v.Missing)
		}
		absent := strings.Replace(path, "00000000000000", "00000000000009", 1)
		if _, err := files.Snapshot(t.Context(), absent, anyLedger); err == nil {
			t.Errorf("%s: it is not there", absent)
		}
	}
}

// TestExport verifies exports, whole and cut short.
func TestExport(t *testing.T) {
	top := unpack(t, "5d3b088/alone")
	for _, name := range []string{"whole.juno", "part.juno"} {
		path := filepath.Join(top, name)
		read, total := int64(0), int64(0)
		v, err := files.Export(t.Context(), path, files.Options{
			Pinned: verify.Unpinned, Progress: func(done, of int64) { read, total = done, of },
		})
		if err != nil || !v.Verified() || v.Head() != v.Held || read != total || total == 0 {
			t.Errorf("%s: %+v, %v, %d of %d bytes", name, v, err, read, total)
			continue
		}
		beyond := files.Options{Pinned: v.Ledger, From: v.Held.Index + 1}
		if _, err := files.Export(t.Context(), path, beyond); !errors.Is(err, files.ErrRange) {
			t.Errorf("%s behind its end: %v, want ErrRange", name, err)
		}
		b, err := os.ReadFile(path)
		if err != nil {
			t.Fatal(err)
		}
		for _, n := range []int{len(b) - 1, len(b) / 2, len(b) / 3, 20, 3} {
			v, err := files.ExportFrom(t.Context(), strings.NewReader(string(b[:n])),
				anyLedger)
			if err == nil && v.Verified() {
				t.Errorf("%s, %d of %d bytes: %s", name, n, len(b), v.Summary())
			}
		}
	}
	ctx, cancel := context.WithCancel(t.Context())
	cancel()
	_, err := files.Export(ctx, filepath.Join(top, "whole.juno"), anyLedger)
	if !errors.Is(err, context.Canceled) {
		t.Errorf("a canceled verification: %v", err)
	}
	if _, err := files.Directory(t.Context(), t.TempDir(), anyLedger); !errors.Is(err,
		datadir.ErrNoLedger) {
		t.Errorf("an empty directory: %v", err)
	}
}

// TestPinIsRequired passes the zero hash that a caller has who has forgotten to set one.
func TestPinIsRequired(t *testing.T) {
	top, ctx := unpack(t, "5d3b088/alone"), t.Context()
	books := filepath.Join(top, "books")
	if err := os.RemoveAll(filepath.Join(books, "keys")); err != nil {
		t.Fatal(err)
	}
	manifest := filepath.Join(books, "snapshots", "00000000000000000021.manifest")
	_, errExport := files.Export(ctx, filepath.Join(top, "whole.juno"), files.Options{})
	_, errDirectory := files.Directory(ctx, books, files.Options{})
	_, errSnapshot := files.Snapshot(ctx, manifest, files.Options{})
	for i, err := range []error{errExport, errDirectory, errSnapshot} {
		if !errors.Is(err, verify.ErrNoPin) {
			t.Errorf("call %d: got %v, want %v", i+1, err, verify.ErrNoPin)
		}
	}
}

// TestFindings wants a forgery to be found by the check that is about it, at its entry.
func TestFindings(t *testing.T) {
	top := unpack(t, "forgeries")
	for _, c := range []struct {
		path, check, want string
		at                juno.Index
	}{
		{"d-tail", "records", "it holds the certificate of entry 1", 4},
		{"d-admins", "proofs", "no quorum of epoch 0 committed entry 2", 3},
		{"record-index", "records", "it holds the certificate of entry", 0},
		{"epoch-record-index", "records", "it holds the end of an epoch at", 0},
		{"chain-order", "chain", "the one before of", 0},
	} {
		v, err := files.Directory(t.Context(), filepath.Join(top, c.path), anyLedger)
		if err != nil {
			t.Errorf("%s: %v", c.path, err)
			continue
		}
		found := false
		for _, f := range v.Findings {
			found = found || !f.OK && f.Check == c.check && strings.Contains(f.Detail, c.want) &&
				(c.at == 0 || f.FirstBad == c.at)
		}
		if !found {
			t.Errorf("%s: want %s: %q at %d, got %+v", c.path, c.check, c.want, c.at, v.Findings)
		}
	}
}

// flood repeats what an export holds, each time with a lie.
type flood struct{ *files.ExportAudit }

func (f flood) Epoch(e *juno.EpochChange) error {
	lie := *e
	lie.Prev[0] ^= 1
	return f.repeat(func() error { return f.ExportAudit.Epoch(&lie) })
}

func (f flood) Record(r juno.Record) error {
	r.Index++
	return f.repeat(func() error { return f.ExportAudit.Record(r) })
}

func (flood) repeat(lie func() error) (err error) {
	for range 500 {
		err = errors.Join(err, lie())
	}
	return err
}

// TestFlood shows that an export with any number of lies in it costs the memory of a few: a small
// file can unpack to billions.
func TestFlood(t *testing.T) {
	f, err := os.Open(filepath.Join(unpack(t, "5d3b088/alone"), "whole.juno"))
	if err != nil {
		t.Fatal(err)
	}
	defer f.Close()
	a := files.NewExportAudit(anyLedger)
	v, err := a.Verdict(snapshot.Import(t.Context(), f, flood{a}, nil))
	if err != nil || v.Verified() {
		t.Fatalf("%+v, %v", v, err)
	}
	if n := len(v.Findings); n > 10 {
		t.Errorf("%d findings", n)
	}
}

// TestAssumed tells a caller who knows no entry of the ledger what a verdict rests upon.
func TestAssumed(t *testing.T) {
	path := filepath.Join(unpack(t, "5d3b088/cluster"), "node2")
	v, err := files.Directory(t.Context(), path, anyLedger)
	if err != nil || v.Assumed() != verify.Assumption || v.Record().Assumed != verify.Assumption {
		t.Errorf("assumed is %q, %v; want %q", v.Assumed(), err, verify.Assumption)
	}
	known := v.Head()
	v, err = files.Directory(t.Context(), path, files.Options{Pinned: v.Ledger, Known: known})
	if err != nil || !v.Verified() || v.Assumed() != "" {
		t.Errorf("who knows %s is told %q, %v", known, v.Assumed(), err)
	}
	known.Hash[0] ^= 1
	v, err = files.Directory(t.Context(), path, files.Options{Pinned: v.Ledger, Known: known})
	if err != nil || v.Verified() || v.Assumed() != "" {
		t.Errorf("%s is not in it, and the verdict is %s, %v", known, v.Summary(), err)
	}
}
