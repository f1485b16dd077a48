package witness

import (
	"crypto/sha256"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"os"
	"strings"
	"testing"

	"juno"
	"juno/internal/sys/vfs"
	"juno/verify"
)

func call(t *testing.T, method, address, body string) (int, string) {
	t.Helper()
	r, err := http.NewRequest(method, address, strings.NewReader(body))
	if err != nil {
		t.Fatal(err)
	}
	answer, err := http.DefaultClient.Do(r)
	if err != nil {
		t.Fatal(err)
	}
	defer answer.Body.Close()
	text, err := io.ReadAll(answer.Body)
	if err != nil {
		t.Fatal(err)
	}
	return answer.StatusCode, string(text)
}

// Monitors find a log's checkpoint under the hash of its origin.
func TestMonitorRoute(t *testing.T) {
	w := newTown(t, 1)
	at, origin := w.places[0].URL, verify.OriginOf(w.id)
	hash := fmt.Sprintf("%x", sha256.Sum256([]byte(origin)))
	if status, _ := call(t, "GET", at+"/"+hash+"/checkpoint", ""); status != 404 {
		t.Errorf("before any cosignature: status %d, want 404", status)
	}
	w.ask(w.ledger(chainOf("", 9, 0)), 8)
	status, text := call(t, "GET", at+"/"+hash+"/checkpoint", "")
	c, err := verify.OpenCheckpoint([]byte(text), w.logKey("node"), w.places[0].Key)
	if status != 200 || err != nil || c.Size != 8 || len(c.By) != 2 {
		t.Fatalf("status %d, %v:\n%s", status, err, text)
	}
	if _, old := call(t, "GET", at+"/checkpoint/"+origin, ""); old != text {
		t.Errorf("by its origin:\n%s", old)
	}
	for _, other := range []string{strings.ToUpper(hash), hash[2:], "..%2Fkey", "checkpoint"} {
		if status, _ := call(t, "GET", at+"/"+other+"/checkpoint", ""); status != 404 {
			t.Errorf("%s: status %d, want 404", other, status)
		}
	}
}

// The root of an empty tree is the hash of the empty string.
func TestEmptyTree(t *testing.T) {
	w := newTown(t, 1)
	for root, want := range map[juno.Hash]int{sha256.Sum256(nil): 200, {1}: 422} {
		r := request{signed: w.sign("node", verify.TreeHead{
			Origin: verify.OriginOf(w.id), Root: root,
		})}
		if got, _ := call(t, "POST", w.places[0].URL+"/add-checkpoint", r.String()); got != want {
			t.Errorf("root %s: status %d, want %d", root, got, want)
		}
	}
}

// answering replaces the first witness by a handler.
func (w *town) answering(h http.HandlerFunc) {
	s := httptest.NewServer(h)
	w.t.Cleanup(s.Close)
	w.places[0].URL = s.URL
}

// The witnesses of release ddd072e answer another root of the same size with 409.
func TestForkAtReleasedWitness(t *testing.T) {
	w := newTown(t, 1)
	w.answering(func(out http.ResponseWriter, _ *http.Request) {
		http.Error(out, "8", http.StatusConflict)
	})
	if a := w.ask(w.ledger(chainOf("", 9, 0)), 8); !errors.Is(a[0].Err, ErrForked) {
		t.Errorf("%+v", a)
	}
}

func TestAnswersHideSecrets(t *testing.T) {
	w := newTown(t, 1)
	w.answering(func(out http.ResponseWriter, r *http.Request) {
		if strings.Contains(r.URL.Path, "cut") {
			panic(http.ErrAbortHandler)
		}
		http.Error(out, r.URL.String(), http.StatusBadGateway)
	})
	at := w.places[0].URL
	for _, path := range []string{"/cut/SECRET", "/SECRET", "/%SECRET"} {
		w.places[0].URL = at + path
		a := w.ask(w.ledger(chainOf("", 9, 0)), 8)[0]
		if a.Err == nil || strings.Contains(a.String(), "SECRET") {
			t.Errorf("%s: %s", path, &a)
		}
	}
}

// addMLDSA adds a witness with an ML-DSA-44 key.
func (w *town) addMLDSA(name string) {
	disk := vfs.NewMem()
	key, err := Create(disk, "w", name, verify.NoteByWitnessMLDSA, seedOf(name))
	if err == nil {
		key, err = verify.ParseNoteKey(key.String())
	}
	if err := errors.Join(err, AddLog(disk, "w", w.logKey("node"))); err != nil {
		w.t.Fatal(err)
	}
	w.places, w.disks = append(w.places, Place{Key: key}), append(w.disks, disk)
	w.opened = append(w.opened, nil)
	w.start(len(w.places)-1, disk)
}

// Witnesses of both kinds count together, and refuse a fork alike.
func TestMLDSA(t *testing.T) {
	w, c := newTown(t, 1), chainOf("honest", 20, 3)
	w.addMLDSA("a.example")
	w.addMLDSA("b.example")
	l := w.ledger(c)
	for _, size := range []juno.Index{8, 20} {
		if answers := w.ask(l, size); w.proves(l, c, size, 3) != nil {
			t.Fatalf("%d entries: %+v", size, answers)
		}
	}
	if a := w.ask(w.ledger(chainOf("thief", 20, 3)), 20); !errors.Is(a[1].Err, ErrForked) {
		t.Errorf("another history: %+v", a[1])
	}
	twice := verify.Witnesses{Least: 2, Keys: []*verify.NoteKey{w.places[1].Key, w.places[1].Key}}
	if twice.Check() == nil {
		t.Error("one key counts twice")
	}
}

// A checkpoint has 64 KiB. A cosignature that does not fit is reported, and the others are kept.
func TestCosignaturesThatFit(t *testing.T) {
	const fit = 19
	w, c := newTown(t, 0), chainOf("", 9, 0)
	for i := range fit + 1 {
		w.addMLDSA(fmt.Sprintf("witness%02d.example", i))
	}
	l := w.ledger(c)
	if a := w.ask(l, 8); a[fit-1].Err != nil || a[fit].Err == nil || a[fit].Size != 0 {
		t.Errorf("the last two answers: %+v", a[fit-1:])
	}
	if err := w.proves(l, c, 8, fit); err != nil {
		t.Error(err)
	}
}

// testdata/mldsa.txt has a key, and a checkpoint that github.com/transparency-dev/formats v0.1.1
// has cosigned with it.
func TestMLDSAOfAnotherImplementation(t *testing.T) {
	file, err := os.ReadFile("testdata/mldsa.txt")
	if err != nil {
		t.Fatal(err)
	}
	text, signed, _ := strings.Cut(string(file), "\n")
	key, err := verify.ParseNoteKey(text)
	if err != nil {
		t.Fatal(err)
	}
	c, err := verify.OpenCheckpoint([]byte(signed), key)
	if err != nil || len(c.By) != 1 || c.Times[0] == 0 {
		t.Fatalf("%+v, %v", c, err)
	}
	for _, edit := range [][2]string{{"example.com/log", "example.com/gol"}, {"\n7\n", "\n8\n"}} {
		forged := strings.Replace(signed, edit[0], edit[1], 1)
		if _, err := verify.OpenCheckpoint([]byte(forged), key); !errors.Is(err, verify.ErrNote) {
			t.Errorf("%q: %v", edit, err)
		}
	}
	if _, err := key.Cosigned(c.Text, 0); err == nil {
		t.Error("a cosignature without a time is possible")
	}
}
