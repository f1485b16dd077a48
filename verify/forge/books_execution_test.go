package forge

import (
	"bytes"
	"errors"
	"fmt"
	"os"
	"slices"
	"testing"

	"juno"
	"juno/datadir"
	"juno/db"
	"juno/db/audit"
	"juno/db/state"
	"juno/snapshot"
	"juno/verify/files"
)

// sameFindings returns the findings of a directory with the comparison of state/, and wants all
// others to be those without it.
func sameFindings(t *testing.T, path string) []juno.Finding {
	t.Helper()
	with, err := files.Directory(t.Context(), path, files.Options{CompareState: true})
	must(t, err)
	without, err := files.Directory(t.Context(), path, files.Options{})
	must(t, err)
	others := slices.DeleteFunc(slices.Clone(with.Findings), func(f juno.Finding) bool {
		return f.Check == db.CheckTables
	})
	if !slices.Equal(others, without.Findings) {
		t.Errorf("with state/: %+v\nwithout: %+v", others, without.Findings)
	}
	return with.Findings
}

// The replay that state/ is compared with also confirms the state hashes.
func TestOneExecution(t *testing.T) {
	b := newRealBooks(t, 1)
	var texts []string
	for i := range 1000 {
		texts = append(texts, fmt.Sprintf(`Open "customer %d"`, i))
	}
	b.send("bank", texts...)
	_, err := b.Snapshot(t.Context(), nil)
	must(t, err)
	b.send("bank", `Post ref "a" debit "cash" 1 USD, credit "sales" 1 USD`)
	dir := b.Directory()
	must(t, b.Close())
	sameFindings(t, dir.Path)

	// A second execution would read the log from its beginning again.
	var read []int64
	o := files.Options{CompareState: true}
	o.Progress = func(done, _ int64) { read = append(read, done) }
	b.verified("with state/")(files.Directory(t.Context(), dir.Path, o))
	if len(read) < 2 || !slices.IsSorted(read) {
		t.Errorf("the progress is %v", read)
	}

	at := forgeSnapshot(t, dir)
	wrong := func(f juno.Finding) bool { return f.Check == audit.CheckState && f.FirstBad == at }
	if all := sameFindings(t, dir.Path); !slices.ContainsFunc(all, wrong) {
		t.Errorf("a snapshot with another state: %+v", all)
	}
}

// forgeSnapshot replaces the snapshots by one that is signed and consistent, and lacks an account.
func forgeSnapshot(t *testing.T, dir *datadir.Directory) juno.Index {
	all, err := snapshot.List(dir.SnapshotsPath(), nil)
	must(t, err)
	opened, err := snapshot.Open(t.Context(), all[0], nil)
	must(t, err)
	var kept []snapshot.Element
	var hash state.SetHash
	for e, err := range opened.Elements() {
		must(t, err)
		if !bytes.Equal(e.Key, state.AppendAccountKey(nil, "customer 7")) {
			hash.Add(e.Key, e.Value)
			kept = append(kept,
				snapshot.Element{Key: bytes.Clone(e.Key), Value: bytes.Clone(e.Value)})
		}
	}
	m := *opened.Manifest
	m.StateHash, m.Checkpoint = hash.Hash(), nil
	must(t, errors.Join(opened.Close(), os.RemoveAll(dir.SnapshotsPath())))
	key, err := dir.NodeKey()
	must(t, err)
	elements := func(yield func(snapshot.Element, error) bool) {
		for _, e := range kept {
			if !yield(e, nil) {
				return
			}
		}
	}
	_, err = snapshot.Create(t.Context(), dir.SnapshotsPath(), m, elements,
		func(body []byte) (juno.KeyID, juno.Signature) {
			e := juno.Seal(key, m.Cluster, juno.KindSnapshot, body)
			return e.Key, e.Signature
		})
	must(t, err)
	return m.Pos.Index
}

// The state is on disk, and in memory only where TMPDIR cannot be written. Both give the same
// findings, and leave no file.
func TestExecutionOnDiskAndInMemory(t *testing.T) {
	b := newRealBooks(t, 1)
	var texts []string
	for i := range 1000 {
		texts = append(texts, fmt.Sprintf(`Open "customer %d"`, i))
	}
	b.send("bank", texts...)
	path, temporary := b.Directory().Path, t.TempDir()
	must(t, b.Close())

	small := files.Options{StateBytesMax: 60_000} // it holds the genesis
	t.Setenv("TMPDIR", temporary)
	onDisk, err := files.Directory(t.Context(), path, small)
	b.verified("on disk")(onDisk, err)
	must(t, os.Remove(temporary)) // which fails unless it is empty

	if _, err := files.Directory(t.Context(), path, small); !errors.Is(err, audit.ErrMemory) {
		t.Errorf("in memory: %v, want ErrMemory", err)
	}
	inMemory, err := files.Directory(t.Context(), path, files.Options{})
	must(t, err)
	if !slices.Equal(onDisk.Findings, inMemory.Findings) {
		t.Errorf("on disk: %+v\nin memory: %+v", onDisk.Findings, inMemory.Findings)
	}
}
