package main

import (
	"bytes"
	"fmt"
	"path/filepath"
	"testing"

	"juno"
	"juno/datadir"
	"juno/db/state"
	"juno/internal/cli"
	"juno/internal/sys/vfs"
	"juno/snapshot"
	"juno/verify/files"
	"juno/wal"
)

// TestStateOfALiar gives away the directory of a node whose log does not begin with entry 1, with
// one more snapshot: it is older than those that a quorum has certified, and everybody has a
// billion there. The directory verifies from the oldest certified one on, and a ledger that is
// opened begins there, too.
func TestStateOfALiar(t *testing.T) {
	dir := filepath.Join(unpackOld(t, "certified"), "node3")
	addLie(t, dir)
	wantOld(t, cli.ExitOK, "signed only by node3", "verify", dir)
	code, out, says := runOld("shell", dir, "--read", "local", "--format", "csv", "-c",
		"SELECT name, balance FROM accounts WHERE name IN ('001', '003') ORDER BY name")
	if want := "name,balance\n001,480\n003,1\n"; code != cli.ExitOK || plainLines(out) != want {
		t.Errorf("exit code %d, %s\ngot %q, want %q", code, says, out, want)
	}
}

// addLie makes a snapshot of the first entry of a log, out of the oldest one.
func addLie(t *testing.T, path string) {
	t.Helper()
	d, err := datadir.Open(path)
	if err != nil {
		t.Fatal(err)
	}
	key, err := d.NodeKey()
	if err != nil {
		t.Fatal(err)
	}
	log, err := wal.OpenReader(vfs.OS{}, d.LogPath(), d.Genesis.ID())
	if err != nil {
		t.Fatal(err)
	}
	defer log.Close()
	all, err := snapshot.List(d.SnapshotsPath(), nil)
	if err != nil || len(all) == 0 {
		t.Fatalf("%d snapshots, %v", len(all), err)
	}
	s, err := snapshot.Open(t.Context(), all[0], nil)
	if err != nil {
		t.Fatal(err)
	}
	defer s.Close()
	m := *s.Manifest
	m.Pos, m.Node, m.Certificate, m.Checkpoint = log.Start(), 3, nil, nil
	var hash state.SetHash
	var elements []snapshot.Element
	put := func(key, value []byte) {
		hash.Add(key, value)
		elements = append(elements, snapshot.Element{
			Key: bytes.Clone(key), Value: bytes.Clone(value),
		})
	}
	for e, err := range s.Elements() {
		if err != nil {
			t.Fatal(err)
		}
		switch state.KindOf(e.Key) {
		case state.KindBalance:
			e.Value = state.AppendBalance(nil, state.Balance{
				Amount: juno.NewAmount(1e9), Changes: 1,
			})
		case state.KindProgress:
			p, err := state.ParseProgress(e.Value)
			if err != nil {
				t.Fatal(err)
			}
			p.Index = m.Pos.Index
			e.Value = state.AppendProgress(nil, &p)
		}
		put(e.Key, e.Value)
	}
	m.StateHash = hash.Hash()
	sign := func(body []byte) (juno.KeyID, juno.Signature) {
		e := juno.Seal(key, m.Cluster, juno.KindSnapshot, body)
		return e.Key, e.Signature
	}
	each := func(yield func(snapshot.Element, error) bool) {
		for _, e := range elements {
			if !yield(e, nil) {
				return
			}
		}
	}
	if _, err := snapshot.Create(t.Context(), d.SnapshotsPath(), m, each, sign); err != nil {
		t.Fatal(err)
	}
}

// TestKnownEntry wants the history to go through an entry that the caller knows: it does, it is
// another one, or it was cut off before.
func TestKnownEntry(t *testing.T) {
	dir := filepath.Join(unpackOld(t, "certified"), "node3")
	v, err := files.Directory(t.Context(), dir, files.Options{})
	if err != nil || !v.Verified() {
		t.Fatalf("%v, %v", v, err)
	}
	head := v.Head()
	other := head
	other.Hash[0] ^= 1
	export := filepath.Join(t.TempDir(), "books.juno")
	wantOld(t, cli.ExitOK, "", "snapshot", "export", dir, export)
	for _, path := range []string{dir, export} {
		for _, flag := range []string{"--hash-only=false", "--hash-only"} {
			knowing := func(at juno.Pos) []string {
				known := fmt.Sprintf("--known=%d/%s", at.Index, at.Hash)
				return []string{"verify", path, flag, "--ledger", v.Ledger.String(), known}
			}
			wantOld(t, cli.ExitOK, "known", knowing(head)...)
			wantOld(t, cli.ExitVerify, "known", knowing(other)...)
			cut := juno.Pos{Index: head.Index + 1000, Hash: head.Hash}
			wantOld(t, cli.ExitVerify, "known", knowing(cut)...)
		}
	}
	to := filepath.Join(t.TempDir(), "copy")
	wantOld(t, cli.ExitVerify, "known", "snapshot", "import", export, to, "--known",
		fmt.Sprintf("%d/%s", other.Index, other.Hash))
	wantOld(t, cli.ExitUsage, "--known", "verify", dir, "--known", head.String())
}
