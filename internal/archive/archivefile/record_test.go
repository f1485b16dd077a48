package archivefile

import (
	"bytes"
	"crypto/sha256"
	"errors"
	"fmt"
	"slices"
	"testing"

	"juno"
	"juno/internal/archive/objects"
	"juno/internal/directory/lineage"
	"juno/internal/sys/vfs"
	"juno/snapshot"
)

var nodeKey = juno.NewPrivateKey([juno.SeedBytes]byte{1})

func signedRecord(t testing.TB, number, id uint64) *Record {
	t.Helper()
	r := &Record{
		Number: number, Writers: lineage.Writers{{First: 5, ID: id, Resumed: true}},
		Ancestors: []Ancestor{{Last: juno.Pos{Index: 4, Hash: juno.Hash{4}}}},
		Genesis: &juno.Genesis{Created: 1, Config: juno.EpochConfig{
			Voters: []juno.Member{{ID: 1, Public: nodeKey.Public()}}, FirstLeader: 1,
			CheckpointEvery: 100,
		}},
	}
	if err := r.Sign(nodeKey); err != nil {
		t.Fatal(err)
	}
	return r
}

func TestRecordBytes(t *testing.T) {
	r := signedRecord(t, 1, 0xc0ffee)
	b, id := r.Bytes(), r.Genesis.ID()
	const head = "\x01" + "\x00\x00\x00\x00\x00\x00\x00\x01" + "\x1a5-0000000000c0ffee-resumed" +
		"\x01" + "\x00" + "\x00\x00\x00\x00\x00\x00\x00\x04\x04"
	const sum = "4d69b1559e1756709eacde2a006af8b3874dbf983446e6e9ce0d51cbe4de819c"
	if got := fmt.Sprintf("%x", sha256.Sum256(b)); !bytes.HasPrefix(b, []byte(head)) || got != sum {
		t.Errorf("the record has the hash %s, want %s: %x", got, sum, b)
	}
	if got, want := r.Name(), id.String()+"/promotion-1-5-0000000000c0ffee-resumed"; got != want {
		t.Errorf("got the name %s, want %s", got, want)
	}
	if _, err := VerifyRecord(b, juno.ClusterID{7}); err == nil {
		t.Error("the record counts for another ledger")
	}
	for i := range b {
		changed := slices.Clone(b)
		changed[i] ^= 1
		if _, err := VerifyRecord(changed, id); err == nil {
			t.Errorf("a change of byte %d is not noticed", i)
		}
	}
	if r.Sign(juno.NewPrivateKey([juno.SeedBytes]byte{2})) == nil {
		t.Error("another key has signed the record")
	}
}

func FuzzRecord(f *testing.F) {
	f.Add(signedRecord(f, 1, 1).Bytes())
	f.Fuzz(func(t *testing.T, b []byte) {
		r, err := parseRecord(b)
		if err != nil {
			return
		}
		if !bytes.Equal(r.Bytes(), b) {
			t.Errorf("%x is encoded again as %x", b, r.Bytes())
		}
		_ = r.verify(r.Genesis.ID()) // it must not panic
	})
}

func TestWinner(t *testing.T) {
	low, high, later := signedRecord(t, 9, 1), signedRecord(t, 9, 2), signedRecord(t, 10, 1)
	id := low.Genesis.ID()
	for name, c := range map[string]struct {
		stored           []*Record
		forged           *Record
		remembered, want *Record
		fault            bool
	}{
		"no record":           {},
		"the higher id":       {stored: []*Record{low, high}, want: high},
		"the higher number":   {stored: []*Record{high, later}, want: later},
		"a lost record":       {stored: []*Record{low}, remembered: later, want: later},
		"an older memory":     {stored: []*Record{later}, remembered: low, want: later},
		"a forgery that wins": {stored: []*Record{low}, forged: later, want: low, fault: true},
		"a forgery below":     {stored: []*Record{later}, forged: low, want: later},
	} {
		at, _ := objects.Open("/vault", vfs.NewMem())
		var err error
		for _, r := range c.stored {
			err = errors.Join(err, Put(t.Context(), at, r.Name(), r.Bytes()))
		}
		if c.forged != nil { // the signed bytes of one promotion under the name of another
			err = errors.Join(err, Put(t.Context(), at, c.forged.Name(), high.Bytes()))
		}
		got, errWinner := Winner(t.Context(), at, id, c.remembered)
		if err = errors.Join(err, errWinner); err != nil {
			t.Fatal(err)
		}
		want := &Timeline{Record: c.want}
		if got.rank() != want.rank() || errors.Is(got.Fault, snapshot.ErrCorrupt) != c.fault {
			t.Errorf("%s: got %v with the fault %v, want %v", name, got.rank(), got.Fault,
				want.rank())
		}
	}
}

func TestListingShowsOneTimeline(t *testing.T) {
	r := signedRecord(t, 1, 1)
	id, timeline := r.Genesis.ID(), &Timeline{Record: r, ledger: r.Genesis.ID()}
	resumed := lineage.Writer{First: 7, ID: 7, Resumed: true}
	abandoned := lineage.Writer{First: 6, ID: 6, Resumed: true}
	shown := []Part{New(id, 1, 3, false), New(id, 3, 5, false), timeline.NewPart(5, 9, false)}
	at, _ := objects.Open("/vault", vfs.NewMem())
	err := timeline.Announce(t.Context(), at)
	for _, name := range []string{
		shown[0].Name, shown[1].Name, shown[2].Name, New(id, 3, 7, false).Name,
		New(id, 5, 7, false).Name, abandoned.ObjectName(id), abandoned.FenceName(id),
		timeline.Locate(resumed.ObjectName(id)), id.String() + "/halt-1",
	} {
		err = errors.Join(err, Mark(t.Context(), at, name, name))
	}
	l, errList := List(t.Context(), at, id, 0)
	if err = errors.Join(err, errList); err != nil || !slices.Equal(l.Parts, shown) {
		t.Fatalf("got %v, %v; want %v", l.Parts, err, shown)
	}
	if got := lineage.InArchive(id, l.Markers); !slices.Equal(got, append(r.Writers, resumed)) {
		t.Errorf("got the writers %v", got)
	}
	halted := slices.Contains(l.Markers, id.String()+"/halt-1")
	if !halted || slices.Contains(l.Markers, abandoned.FenceName(id)) {
		t.Errorf("got the markers %v", l.Markers)
	}
	all, err := Ledgers(t.Context(), at)
	if err != nil || !slices.Equal(all, []juno.ClusterID{id}) {
		t.Errorf("got the ledgers %v, %v", all, err)
	}
}
