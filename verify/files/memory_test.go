package files_test

import (
	"bytes"
	"encoding/binary"
	"errors"
	"iter"
	"path/filepath"
	"runtime"
	"testing"

	"juno"
	"juno/datadir"
	"juno/db/audit"
	"juno/db/state"
	"juno/internal/sys/vfs"
	"juno/internal/test/testenv"
	"juno/snapshot"
	"juno/verify"
	"juno/verify/files"
	"juno/wal"
)

// bomb returns a small export whose state takes as many MiB as it has elements.
func bomb(t *testing.T, elements int) []byte {
	t.Helper()
	value := make([]byte, 1<<20)
	state := func(yield func(snapshot.Element, error) bool) {
		for i := range elements {
			key := binary.BigEndian.AppendUint32([]byte("a"), uint32(i))
			if !yield(snapshot.Element{Key: key, Value: value}, nil) {
				return
			}
		}
	}
	genesis := &juno.Genesis{Created: 1, Config: juno.EpochConfig{
		Voters: []juno.Member{{ID: 1, Public: voter.Public()}}, FirstLeader: 1, CheckpointEvery: 9,
	}}
	dir, manifest := t.TempDir(), snapshot.Manifest{
		Cluster: genesis.ID(), Pos: juno.Pos{Index: 7}, StateHash: hashOf(state), Node: 1,
	}
	_, err := snapshot.Create(t.Context(), dir, manifest, state,
		func(b []byte) (juno.KeyID, juno.Signature) {
			e := juno.Seal(voter, genesis.ID(), juno.KindSnapshot, b)
			return e.Key, e.Signature
		})
	if err != nil {
		t.Fatal(err)
	}
	all, err := snapshot.List(dir, nil)
	if err != nil || len(all) != 1 {
		t.Fatalf("%d snapshots, %v", len(all), err)
	}
	opened, err := snapshot.Open(t.Context(), all[0], nil)
	if err != nil {
		t.Fatal(err)
	}
	defer opened.Close()
	var b bytes.Buffer
	err = snapshot.Export(t.Context(), &b, snapshot.Cargo{
		Genesis: genesis, Snapshot: opened, Entries: none[juno.Entry], Records: none[juno.Record],
	})
	if err != nil {
		t.Fatal(err)
	}
	return b.Bytes()
}

var voter = juno.NewPrivateKey([juno.SeedBytes]byte{1})

func none[T any](func(T, error) bool) {}

func hashOf(elements iter.Seq2[snapshot.Element, error]) juno.Hash {
	var set state.SetHash
	for e := range elements {
		set.Add(e.Key, e.Value)
	}
	return set.Hash()
}

// TestBomb shows that a small file cannot make a verifier take more memory than it may.
func TestBomb(t *testing.T) {
	testenv.Long(t)
	const elements, most = 200, 16 << 20
	b := bomb(t, elements)
	if len(b) > 64<<10 {
		t.Fatalf("the bomb has %d bytes", len(b))
	}
	measure := func(o files.Options) (allocated uint64, err error) {
		o.Pinned = verify.Unpinned
		var before, after runtime.MemStats
		runtime.ReadMemStats(&before)
		_, err = files.ExportFrom(t.Context(), bytes.NewReader(b), o)
		runtime.ReadMemStats(&after)
		return after.TotalAlloc - before.TotalAlloc, err
	}
	allocated, err := measure(files.Options{StateBytesMax: most})
	if !errors.Is(err, audit.ErrMemory) {
		t.Errorf("error %v, want ErrMemory", err)
	}
	// Frames and the decompression take some as well.
	if allocated > 5*most {
		t.Errorf("%d MiB were allocated, the state may take %d", allocated>>20, most>>20)
	}
	if _, err := measure(files.Options{StateBytesMax: 2 * elements << 20}); err != nil {
		t.Errorf("with enough memory: %v", err)
	}
	o := files.Options{StateBytesMax: most, SkipReplay: true, SkipSignatures: true}
	if _, err := measure(o); err != nil {
		t.Errorf("where nothing is executed: %v", err)
	}
	o.StateKept = true
	if _, err := measure(o); !errors.Is(err, audit.ErrMemory) {
		t.Errorf("where the state is kept: error %v, want ErrMemory", err)
	}
}

// TestDirectoryMemory shows the same of directories: where the state is that of a snapshot, and
// where the entries give it.
func TestDirectoryMemory(t *testing.T) {
	for archive, name := range map[string]string{
		"5d3b088/alone": "books", "5d3b088/certified": "node3",
	} {
		path := filepath.Join(unpack(t, archive), name)
		o := files.Options{Pinned: verify.Unpinned, StateBytesMax: 10_000}
		if v, err := files.Directory(t.Context(), path, o); !errors.Is(err, audit.ErrMemory) {
			t.Errorf("%s: %+v, %v; want ErrMemory", archive, v, err)
		}
		o.SkipReplay, o.SkipSignatures = true, true
		if v, err := files.Directory(t.Context(), path, o); err != nil || !v.Verified() {
			t.Errorf("%s, where nothing is executed: %+v, %v", archive, v, err)
		}
	}
}

// A small export can repeat the end of an epoch any number of times. It is kept once.
func TestRepeatedEpochs(t *testing.T) {
	dir, err := datadir.Open(filepath.Join(unpack(t, "5d3b088/cluster"), "node2"))
	if err != nil {
		t.Fatal(err)
	}
	log, err := wal.OpenReader(vfs.OS{}, dir.LogPath(), dir.Genesis.ID())
	if err != nil {
		t.Fatal(err)
	}
	defer log.Close()
	a, ends := files.NewExportAudit(files.Options{}), 0
	if err := a.Genesis(dir.Genesis); err != nil {
		t.Fatal(err)
	}
	for record, err := range log.Records(juno.RecordEpoch, 0, 0) {
		e, errParse := juno.ParseEpochRecord(record.Bytes)
		if err != nil || errParse != nil {
			t.Fatal(err, errParse)
		}
		change := e.Change()
		if err := errors.Join(a.Epoch(&change), a.Epoch(&change)); err != nil {
			t.Fatal(err)
		}
		ends++
	}
	if got := len(a.Epochs()); ends == 0 || got != ends {
		t.Errorf("%d ends of epochs are kept, of %d", got, ends)
	}
}
