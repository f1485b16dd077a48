package node

import (
	"context"
	"errors"
	"fmt"
	"iter"
	"os"
	"path/filepath"
	"sync"
	"syscall"
	"testing"

	"juno"
	"juno/datadir"
	"juno/db/audit"
	"juno/db/state"
	"juno/internal/recovery/intake"
	"juno/internal/sys/vfs"
	"juno/internal/test/testenv"
	"juno/snapshot"
	"juno/verify"
	"juno/verify/files"
)

// anyLedger verifies files whichever ledger they are of.
var anyLedger = files.Options{Pinned: verify.Unpinned}

// A carrier that names the ledger's own genesis, and was made by somebody who has none of its keys,
// must not become a ledger: a certificate of an epoch that never was proves nothing.
func TestImportRefusesCertificateOfUnknownEpoch(t *testing.T) {
	path := newLedger(t, true)
	dir, err := datadir.Open(path)
	if err != nil {
		t.Fatal(err)
	}
	forged := juno.Entry{
		Index: 1, Term: juno.TermOf(7, 0), Time: dir.Genesis.Created, Type: juno.EntryNoop,
	}
	var seed [juno.SeedBytes]byte
	seed[0] = 99
	stranger := juno.NewPrivateKey(seed)
	claim := juno.Vote{Term: forged.Term, Node: 1}
	claim.Committed = juno.Pos{Index: 1, Hash: forged.ChainHash(dir.Genesis.ID())}
	claim.Prepared, claim.Accepted = &claim.Committed, &claim.Committed
	proof := &juno.QuorumCertificate{
		Term: forged.Term, Pos: claim.Committed, Kind: juno.Commit,
		Votes: []juno.SignedVote{juno.SignVote(stranger, dir.Genesis.ID(), claim)},
	}
	carrier := filepath.Join(t.TempDir(), "forged.juno")
	f, err := os.Create(carrier)
	if err != nil {
		t.Fatal(err)
	}
	err = snapshot.Export(context.Background(), f, snapshot.Cargo{
		Genesis: dir.Genesis, Entries: only(forged),
		Records: only(juno.Record{
			Kind: juno.RecordProof, Index: 1, Bytes: juno.AppendCertificate(nil, proof),
		}),
	})
	if err != nil {
		t.Fatal(err)
	}
	if err := f.Close(); err != nil {
		t.Fatal(err)
	}
	to := filepath.Join(t.TempDir(), "taken")
	info, err := Import(context.Background(), carrier, to, ImportOptions{})
	if err == nil {
		t.Fatalf("a forged carrier was imported: %+v", info)
	}
	t.Log(err)
	if _, err := datadir.Open(to); err == nil {
		t.Error("a refused import left a ledger")
	}
}

// A ledger whose log begins after a snapshot keeps that snapshot, however few are to be kept: all
// history that it holds can be computed and verified from it, and from nothing else.
func TestTheSnapshotThatTheLogBeginsBehindIsKept(t *testing.T) {
	path := newLedger(t, true)
	l := open(t, path)
	must(t, l, "operator", "CreateAccount a", "CreateAccount b", "AdjustAccount a 1000%1")
	carrier, to := filepath.Join(t.TempDir(), "part.juno"), filepath.Join(t.TempDir(), "copy")
	info, err := l.Export(t.Context(), carrier, false)
	if err != nil {
		t.Fatal(err)
	}
	if err := l.Close(); err != nil {
		t.Fatal(err)
	}
	if _, err := Import(t.Context(), carrier, to, ImportOptions{Keys: path}); err != nil {
		t.Fatal(err)
	}
	l = open(t, resumeCopy(t, to))
	l.settings.SnapshotsKept = 1
	var after juno.Index
	for range 3 {
		after = must(t, l, "operator", "transfer(a->b, 1%1)")[0].Index
		if _, err := l.Snapshot(t.Context(), nil); err != nil {
			t.Fatal(err)
		}
	}
	if err := l.Close(); err != nil {
		t.Fatal(err)
	}
	dir, err := datadir.Open(to)
	if err != nil {
		t.Fatal(err)
	}
	if err := PruneSnapshots(dir, 1); err != nil {
		t.Fatal(err)
	}
	all, err := Snapshots(dir)
	if err != nil || len(all) != 2 || all[0].Index != info.State || all[1].Index != after {
		t.Errorf("kept %+v, %v; want those at %d and %d", all, err, info.State, after)
	}
	if v, err := files.Directory(t.Context(), to, anyLedger); err != nil || !v.Verified() {
		t.Errorf("verify: %+v, %v", v, err)
	}
	if err := os.RemoveAll(filepath.Join(to, stateName)); err != nil {
		t.Fatal(err)
	}
	l = open(t, to)
	for at, want := range map[juno.Index]string{
		info.State: "a 1000\nb 0\n", after: "a 997\nb 3\n",
	} {
		text := fmt.Sprintf("SELECT name, balance FROM accounts AS OF %d WHERE name < 'c'", at)
		if got := query(t, l, text); got != want {
			t.Errorf("as of %d: got %q, want %q", at, got, want)
		}
	}
}

// Imports and an init run into each other in one directory: one of them has made it, and it is that
// one's ledger. What was interrupted before is no hindrance.
func TestOneMakesADirectoryOfAnExport(t *testing.T) {
	testenv.Slow(t)
	path := newLedger(t, true)
	l := open(t, path)
	must(t, l, "operator", "CreateAccount a")
	carrier := filepath.Join(t.TempDir(), "books.juno")
	if _, err := l.Export(t.Context(), carrier, true); err != nil {
		t.Fatal(err)
	}
	for range 10 {
		to := filepath.Join(t.TempDir(), "taken")
		for _, left := range []string{"log", "keys"} {
			if err := os.MkdirAll(filepath.Join(to, left), 0o700); err != nil {
				t.Fatal(err)
			}
		}
		if err := os.WriteFile(filepath.Join(to, "UNFINISHED"), nil, 0o600); err != nil {
			t.Fatal(err)
		}
		var group sync.WaitGroup
		made := make(chan juno.ClusterID, 5)
		report := func(id juno.ClusterID, err error) {
			if err == nil {
				made <- id
			} else if !errors.Is(err, datadir.ErrExists) && !errors.Is(err, datadir.ErrLocked) {
				t.Error(err)
			}
		}
		for range 4 {
			group.Go(func() {
				info, err := Import(t.Context(), carrier, to, ImportOptions{Keys: path})
				report(info.Cluster, err)
			})
		}
		group.Go(func() {
			if dir, err := datadir.Create(to, datadir.Options{}); err != nil {
				report(juno.ClusterID{}, err)
			} else {
				report(dir.Genesis.ID(), nil)
			}
		})
		group.Wait()
		close(made)
		if len(made) != 1 {
			t.Fatalf("%d of them say that they made it", len(made))
		}
		taken := openReader(t, to)
		if want := <-made; taken.cluster != want {
			t.Errorf("it is %s, made was %s", taken.cluster, want)
		}
	}
}

func only[T any](v T) iter.Seq2[T, error] {
	return func(yield func(T, error) bool) { yield(v, nil) }
}

// An export whose state is larger than it may be is not imported, and nothing of it is left: a
// small file may unpack into a huge state.
func TestImportHasABudget(t *testing.T) {
	path := newLedger(t, true)
	l := open(t, path)
	must(t, l, "operator", "CreateAccount a", "CreateAccount b", "AdjustAccount a 1000%1")
	carrier, to := filepath.Join(t.TempDir(), "part.juno"), filepath.Join(t.TempDir(), "copy")
	if _, err := l.Export(t.Context(), carrier, false); err != nil {
		t.Fatal(err)
	}
	_, err := Import(t.Context(), carrier, to, ImportOptions{StateBytesMax: 100})
	if !errors.Is(err, audit.ErrMemory) {
		t.Errorf("got %v, want %v", err, audit.ErrMemory)
	}
	if all, err := os.ReadDir(to); err == nil && len(all) > 0 {
		t.Errorf("%d files are left", len(all))
	}
	if _, err := Import(t.Context(), carrier, to, ImportOptions{}); err != nil {
		t.Errorf("with the usual budget: %v", err)
	}
}

// A pipe that nobody writes to would keep an import from ever ending, also when it is told to.
func TestImportOfNoFile(t *testing.T) {
	pipe := filepath.Join(t.TempDir(), "pipe")
	if err := syscall.Mkfifo(pipe, 0o600); err != nil {
		t.Fatal(err)
	}
	for _, name := range []string{pipe, os.DevNull, t.TempDir()} {
		to := filepath.Join(t.TempDir(), "ledger")
		if _, err := Import(t.Context(), name, to, ImportOptions{}); err == nil {
			t.Errorf("%s was imported", name)
		}
	}
}

// A snapshot whose file cannot be made again would leave a directory that does not open.
func TestImportWantsTheFileThatWasSigned(t *testing.T) {
	e := snapshot.Element{Key: []byte("a"), Value: []byte("1")}
	var set state.SetHash
	set.Add(e.Key, e.Value)
	dir, err := datadir.Create(t.TempDir(), datadir.Options{})
	if err != nil {
		t.Fatal(err)
	}
	i := &importer{
		ctx: t.Context(), fsys: vfs.OS{}, path: t.TempDir(),
		Writer: intake.Writer{Audit: files.NewExportAudit(files.Options{HashOnly: true})},
	}
	err = errors.Join(i.Genesis(dir.Genesis), i.Manifest(&snapshot.Manifest{StateHash: set.Hash()}),
		i.Element(e))
	if err != nil {
		t.Fatal(err)
	}
	defer i.Dir.Abandon()
	if err := i.ManifestEnd(); !errors.Is(err, snapshot.ErrCorrupt) {
		t.Errorf("got %v, want ErrCorrupt", err)
	}
}
