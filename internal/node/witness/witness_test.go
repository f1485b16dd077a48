package witness

import (
	"errors"
	"fmt"
	"log/slog"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"

	"juno"
	"juno/internal/sys/vfs"
	"juno/verify"
)

const cosignedTime = juno.Millis(1_767_225_600_000)

func seedOf(name string) (seed [juno.SeedBytes]byte) {
	h := juno.CommandID([]byte(name))
	return h
}

func keyOf(name string) juno.PrivateKey { return juno.NewPrivateKey(seedOf(name)) }

// town is a ledger with witnesses that listen.
type town struct {
	t      *testing.T
	id     juno.ClusterID
	places []Place
	disks  []*vfs.Mem
	opened []*Witness
}

func newTown(t *testing.T, witnesses int) *town {
	w := &town{t: t, id: juno.ClusterID{9}}
	for i := range witnesses {
		disk := vfs.NewMem()
		key, err := Create(disk, "w", fmt.Sprintf("w%d.example", i+1), verify.NoteByWitness,
			seedOf(fmt.Sprint("w", i)))
		if err != nil {
			t.Fatal(err)
		}
		if err := AddLog(disk, "w", w.logKey("node")); err != nil {
			t.Fatal(err)
		}
		w.places, w.disks = append(w.places, Place{Key: key}), append(w.disks, disk)
		w.opened = append(w.opened, nil)
		w.start(i, disk)
	}
	return w
}

func (w *town) logKey(node string) *verify.NoteKey {
	k, err := KeyOf(w.id, keyOf(node).Public())
	if err != nil {
		w.t.Fatal(err)
	}
	return k
}

// start has a witness listen with what is on a disk.
func (w *town) start(i int, disk *vfs.Mem) {
	if w.opened[i] != nil {
		if err := w.opened[i].Close(); err != nil {
			w.t.Fatal(err)
		}
	}
	opened, err := Open(disk, "w", func() juno.Millis { return cosignedTime })
	if err != nil {
		w.t.Fatal(err)
	}
	s := httptest.NewServer(opened.Handler(slog.New(slog.DiscardHandler)))
	w.t.Cleanup(s.Close)
	w.disks[i], w.opened[i], w.places[i].URL = disk, opened, s.URL
}

// ledger returns a ledger with a disk of its own.
func (w *town) ledger(c *chain) *Ledger { return NewLedger(vfs.NewMem(), "seen", w.id, c) }

// ask has witnesses asked, and returns their answers.
func (w *town) ask(l *Ledger, size juno.Index) []Answer {
	w.t.Helper()
	all, err := l.Ask(w.t.Context(), w.places, keyOf("node"), size)
	if err != nil {
		w.t.Fatal(err)
	}
	return all
}

// proves reports whether so many witnesses are proven to have seen an entry of a chain.
func (w *town) proves(l *Ledger, c *chain, index juno.Index, least int) error {
	w.t.Helper()
	p, err := l.Proof(index)
	if err != nil {
		w.t.Fatal(err)
	}
	if p == nil {
		return verify.ErrWitnesses
	}
	wanted := verify.Witnesses{Least: least}
	for _, at := range w.places {
		wanted.Keys = append(wanted.Keys, at.Key)
	}
	tree, err := wanted.Tree(p.Checkpoint, w.id)
	if err != nil {
		return err
	}
	return tree.Holds(juno.Pos{Index: index, Hash: c.hashes[index-1]}, p.Path)
}

func TestAsk(t *testing.T) {
	w, c := newTown(t, 2), chainOf("", 900, 0)
	l := w.ledger(c)
	for _, size := range []juno.Index{1, 1, 2, 255, 256, 700, 900} {
		for _, a := range w.ask(l, size) {
			if a.Err != nil || a.Size != size || a.Forgot != 0 {
				t.Fatalf("%d entries: %+v", size, a)
			}
		}
		for _, index := range []juno.Index{1, (size + 1) / 2, size} {
			if err := w.proves(l, c, index, 2); err != nil {
				t.Fatalf("entry %d of %d: %v", index, size, err)
			}
		}
	}
	// Another directory of the same ledger, which knows nothing of its witnesses.
	for _, a := range w.ask(w.ledger(c), 900) {
		if a.Err != nil || a.Size != 900 {
			t.Fatalf("another node: %+v", a)
		}
	}
}

// What another witness has signed is no answer.
func TestOtherWitness(t *testing.T) {
	w, c := newTown(t, 2), chainOf("", 9, 0)
	w.places[0].Key = w.places[1].Key
	if a := w.ask(w.ledger(c), 5); a[0].Err == nil || a[1].Err != nil {
		t.Errorf("%+v", a)
	}
}

// TestSecondHistory is a thief of the only node's key, who writes another history.
func TestSecondHistory(t *testing.T) {
	for _, fork := range []int{0, 1, 99, 100} { // 100: he goes on where the ledger was
		w := newTown(t, 1)
		honest, thief := chainOf("honest", 300, fork), chainOf("thief", 300, fork)
		if a := w.ask(w.ledger(honest), 101); a[0].Err != nil {
			t.Fatal(a[0].Err)
		}
		l := w.ledger(thief)
		for _, size := range []juno.Index{101, 102, 300} {
			if a := w.ask(l, size); !errors.Is(a[0].Err, ErrForked) {
				t.Errorf("fork after %d, %d entries: %+v", fork, size, a[0])
			}
		}
		if a := w.ask(l, 50); !errors.Is(a[0].Err, ErrAhead) {
			t.Errorf("fork after %d: an older head is cosigned", fork)
		}
		if err := w.proves(l, thief, 101, 1); !errors.Is(err, verify.ErrWitnesses) {
			t.Errorf("fork after %d: %v", fork, err)
		}
		if a := w.ask(w.ledger(honest), 300); a[0].Err != nil || a[0].Size != 300 {
			t.Errorf("fork after %d: the true ledger: %+v", fork, a[0])
		}
	}
}

// TestRestoredWitness sets the disk of one of two witnesses back. It cosigns a second history,
// which nobody believes who wants both, and the ledger notices.
func TestRestoredWitness(t *testing.T) {
	w := newTown(t, 2)
	honest, thief := chainOf("honest", 300, 100), chainOf("thief", 300, 100)
	l := w.ledger(honest)
	w.ask(l, 100)
	old := w.disks[0].Clone()
	w.ask(l, 200)

	w.start(0, old)
	if a := w.ask(l, 201); a[0].Err != nil || a[0].Forgot != 200 || a[1].Forgot != 0 {
		t.Errorf("a witness that was set back, and the true ledger: %+v", a)
	}

	// Set back again, and the thief comes first.
	again := newTown(t, 2)
	l = again.ledger(honest)
	again.ask(l, 100)
	old = again.disks[0].Clone()
	again.ask(l, 200)
	again.start(0, old)
	stolen := again.ledger(thief)
	a := again.ask(stolen, 201)
	if a[0].Err != nil || !errors.Is(a[1].Err, ErrForked) {
		t.Fatalf("the thief asks: %+v", a)
	}
	if err := again.proves(stolen, thief, 150, 2); !errors.Is(err, verify.ErrWitnesses) {
		t.Errorf("one witness is enough for two: %v", err)
	}
	if a = again.ask(l, 202); !errors.Is(a[0].Err, ErrForked) || a[1].Err != nil {
		t.Errorf("the true ledger asks after the thief: %+v", a)
	}
	if err := again.proves(l, honest, 150, 2); err != nil {
		t.Errorf("what both had cosigned before: %v", err)
	}
}

// TestWitnessKeepsBeforeItAnswers stops the power after every operation on the disk.
func TestWitnessKeepsBeforeItAnswers(t *testing.T) {
	w := newTown(t, 0)
	c := chainOf("", 9, 0)
	ask := func(witness *Witness, old, size juno.Index) (string, error) {
		tree := NewTree(c)
		root, err := tree.Root(size)
		if err != nil {
			t.Fatal(err)
		}
		proof, err := tree.Growth(old, size)
		if err != nil {
			t.Fatal(err)
		}
		r := request{old: uint64(old), proof: proof, signed: w.sign("node", verify.TreeHead{
			Origin: verify.OriginOf(w.id), Size: uint64(size), Root: root,
		})}
		line, _, err := witness.Add(r.String())
		return line, err
	}
	for n := 1; ; n++ {
		disk := vfs.NewMem()
		if _, err := Create(disk, "w", "w.example", verify.NoteByWitness, seedOf("w")); err != nil {
			t.Fatal(err)
		}
		if err := AddLog(disk, "w", w.logKey("node")); err != nil {
			t.Fatal(err)
		}
		faulty := vfs.NewFault(disk)
		opened, err := Open(faulty, "w", func() juno.Millis { return cosignedTime })
		if err != nil {
			t.Fatal(err)
		}
		if _, err := ask(opened, 0, 4); err != nil {
			t.Fatal(err)
		}
		faulty.FailAt(faulty.Count() + n)
		line, err := ask(opened, 4, 7)
		if err != nil && opened.Failed() == nil {
			t.Errorf("operation %d fails, and the witness goes on: %v", n, err)
		}
		if failed := opened.Failed(); failed != nil {
			if _, err := ask(opened, 4, 7); !errors.Is(err, failed) {
				t.Errorf("operation %d has failed, and the witness answers again: %v", n, err)
			}
		}
		for seed := range uint64(20) {
			after, errOpen := Open(disk.CrashClone(seed), "w", opened.now)
			if errOpen != nil {
				t.Fatal(errOpen)
			}
			_, head, errHead := after.head(originHash(verify.OriginOf(w.id)))
			if errHead != nil || head.Size != 7 && (line != "" || head.Size != 4) {
				t.Fatalf("operation %d, seed %d: %d entries, %v; it answered %q", n, seed,
					head.Size, errHead, line)
			}
		}
		if err == nil {
			if n < 4 {
				t.Errorf("only %d operations fail", n-1)
			}
			return
		}
	}
}

// sign makes a checkpoint as a node does.
func (w *town) sign(node string, head verify.TreeHead) string {
	s := keyOf(node).Sign([]byte(head.String()))
	k, err := verify.NewNoteKey(head.Origin, verify.NoteByLog, keyOf(node).Public())
	if err != nil {
		w.t.Fatal(err)
	}
	return head.String() + "\n" + k.SignatureLine(s[:])
}

// TestHandler has the statuses of c2sp.org/tlog-witness.
func TestHandler(t *testing.T) {
	w, c := newTown(t, 1), chainOf("", 20, 0)
	w.ask(w.ledger(c), 8)
	origin := verify.OriginOf(w.id)
	head := func(size int) verify.TreeHead {
		return verify.TreeHead{Origin: origin, Size: uint64(size), Root: c.slowRoot(size)}
	}
	good := w.sign("node", head(12))
	proof, err := NewTree(c).Growth(8, 12)
	if err != nil {
		t.Fatal(err)
	}
	other := head(8)
	other.Root[0] ^= 1
	elsewhere := head(12)
	elsewhere.Origin = "example.com/log"
	long := strings.Repeat(strings.SplitN((&request{proof: proof}).String(), "\n", 3)[1]+"\n", 64)
	for _, x := range []struct {
		name   string
		body   string
		status int
		want   string
	}{
		{"nothing", "", 400, ""},
		{"no old size", "\n" + good, 400, ""},
		{"old size with a zero", "old 08\n\n" + good, 400, ""},
		{"no checkpoint", "old 8\n\n", 400, ""},
		{"64 hashes", "old 8\n" + long + "\n" + good, 400, ""},
		{"a hash that is none", "old 8\nabcd\n\n" + good, 400, ""},
		{"an older tree", (&request{old: 13, signed: good}).String(), 400, ""},
		{"unknown log", (&request{old: 8, signed: w.sign("node", elsewhere)}).String(), 404, ""},
		{"unknown key", (&request{old: 8, signed: w.sign("thief", head(12))}).String(), 403, ""},
		{"wrong signature", strings.Replace((&request{old: 8, proof: proof, signed: good}).String(),
			"\n12\n", "\n13\n", 1), 403, ""},
		{"another old size", (&request{old: 7, signed: good}).String(), 409, "8\n"},
		{"two heads", (&request{old: 8, signed: w.sign("node", other)}).String(), 422, ""},
		{"no proof", (&request{old: 8, signed: good}).String(), 422, ""},
		{"good", (&request{old: 8, proof: proof, signed: good}).String(), 200, "— w1.example "},
		{"the same again", (&request{old: 12, signed: good}).String(), 200, "— w1.example "},
	} {
		answer, err := http.Post(w.places[0].URL+"/add-checkpoint", "", strings.NewReader(x.body))
		if err != nil {
			t.Fatal(err)
		}
		b := make([]byte, 4096)
		n, _ := answer.Body.Read(b)
		answer.Body.Close()
		if answer.StatusCode != x.status || !strings.HasPrefix(string(b[:n]), x.want) {
			t.Errorf("%s: %d %q, want %d %q", x.name, answer.StatusCode, b[:n], x.status, x.want)
		}
		if x.status == 409 && answer.Header.Get("Content-Type") != "text/x.tlog.size" {
			t.Errorf("%s: type %q", x.name, answer.Header.Get("Content-Type"))
		}
	}
	signed, err := w.opened[0].signedHead(originHash(origin))
	if err != nil || !strings.HasPrefix(signed, origin+"\n12\n") {
		t.Errorf("the head is %q, %v", signed, err)
	}
}

func TestDamagedHead(t *testing.T) {
	w, c := newTown(t, 1), chainOf("", 20, 0)
	l := w.ledger(c)
	w.ask(l, 8)
	head := w.opened[0].headPath(originHash(verify.OriginOf(w.id)))
	if err := vfs.FlipBit(w.disks[0], head, 8*90); err != nil {
		t.Fatal(err)
	}
	if a := w.ask(l, 9); a[0].Err == nil {
		t.Error("a witness with a damaged head begins anew")
	}
	_, err := w.opened[0].signedHead(originHash(verify.OriginOf(w.id)))
	if !errors.Is(err, ErrHead) {
		t.Errorf("a damaged head: %v", err)
	}
}

func TestOneProcessOnly(t *testing.T) {
	w := newTown(t, 1)
	if _, err := Open(w.disks[0], "w", nil); err == nil {
		t.Error("two processes cosign with one key")
	}
}

// TestLongestCheckpoint: a checkpoint that is as long as one may be has no room for a cosignature.
func TestLongestCheckpoint(t *testing.T) {
	w, c := newTown(t, 1), chainOf("", 9, 0)
	origin := verify.OriginOf(w.id)
	head := verify.TreeHead{Origin: origin, Size: 8, Root: c.slowRoot(8)}
	key, err := verify.NewNoteKey(origin, verify.NoteByLog, keyOf("node").Public())
	if err != nil {
		t.Fatal(err)
	}
	long := func(extra int) string {
		text := head.String() + strings.Repeat("x", extra) + "\n"
		s := keyOf("node").Sign([]byte(text))
		return text + "\n" + key.SignatureLine(s[:])
	}
	extra := 64<<10 - len(long(0))
	if _, err := verify.OpenCheckpoint([]byte(long(extra)), key); err != nil {
		t.Fatalf("the longest checkpoint: %v", err)
	}
	r := request{signed: long(extra)}
	if _, _, err := w.opened[0].Add(r.String()); !errors.Is(err, ErrRequest) {
		t.Errorf("the longest checkpoint is cosigned: %v", err)
	}
	r.signed = long(extra / 2)
	if _, _, err := w.opened[0].Add(r.String()); err != nil {
		t.Errorf("after it a shorter one: %v", err)
	}
}
