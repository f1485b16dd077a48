package controlfile

import (
	"errors"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"testing"

	"juno/internal/sys/vfs"
)

type notes struct {
	Archive string `json:"archive,omitempty"`
	Proven  int    `json:"proven,omitempty"`
}

const (
	goldenJSON  = `{"archive":"vault","proven":9,"crc32c":"fd687b97"}`
	goldenWords = "5-ab 7-cd crc32c=353d6cc4\n"
	bytesMax    = 100
)

func isWord(word string) bool { return len(word) == 4 && word[1] == '-' }

func isDamage(err error) bool { return errors.As(err, new(*DamageError)) }

// holding returns a file system whose file /control has a text.
func holding(t testing.TB, text string) vfs.FS {
	fsys := vfs.NewMem()
	if err := vfs.WriteFile(fsys, "/control", []byte(text)); err != nil {
		t.Fatal(err)
	}
	return fsys
}

func TestGoldenBytes(t *testing.T) {
	fsys, words := vfs.NewMem(), []string{"5-ab", "7-cd"}
	for want, write := range map[string]func() error{
		goldenJSON:              func() error { return WriteJSON(fsys, "/f", notes{"vault", 9}) },
		`{"crc32c":"ba6cac67"}`: func() error { return WriteJSON(fsys, "/f", notes{}) },
		goldenWords:             func() error { return WriteWords(fsys, "/f", words) },
	} {
		if err := write(); err != nil {
			t.Fatal(err)
		}
		if got, _ := vfs.ReadFile(fsys, "/f", bytesMax); string(got) != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}

func TestReadJSON(t *testing.T) {
	later := string(jsonSyntax.seal([]byte(`{"archive":"vault","proven":9,"later":1,`)))
	for _, text := range []string{goldenJSON, later, `{"archive":"vault","proven":9}` + "\n"} {
		got, err := ReadJSON[notes](holding(t, text), "/control", bytesMax)
		if want := (notes{"vault", 9}); got != want || err != nil {
			t.Errorf("%s: got %v, %v; want %v", text, got, err, want)
		}
	}
	for _, text := range []string{
		"", "null", "{}{}", `{"proven":"9"}`, `{"qroven":9}`, "{}" + strings.Repeat(" ", bytesMax),
	} {
		if got, err := ReadJSON[notes](holding(t, text), "/control", bytesMax); !isDamage(err) {
			t.Errorf("%q: got %v, %v; want damage", text, got, err)
		}
	}
}

func TestReadWords(t *testing.T) {
	for text, damaged := range map[string]bool{
		goldenWords: false, "5-ab 7-cd\n": false, "5-ab junk! 7-cd\n": true, "5-ab 7-cd": true,
	} {
		got, err := ReadWords(holding(t, text), "/control", bytesMax, isWord)
		if !slices.Equal(got, []string{"5-ab", "7-cd"}) || isDamage(err) != damaged {
			t.Errorf("%q: got %q, %v", text, got, err)
		}
	}
}

func TestAbsentIsNotUnreadable(t *testing.T) {
	dir := t.TempDir()
	export := filepath.Join(dir, "export")
	if err := os.WriteFile(export, nil, 0o600); err != nil {
		t.Fatal(err)
	}
	for path, damaged := range map[string]bool{
		filepath.Join(dir, "absent"): false, filepath.Join(export, "absent"): false, dir: true,
	} {
		if _, err := ReadJSON[notes](vfs.OS{}, path, 1<<20); isDamage(err) != damaged {
			t.Errorf("%s: got %v", path, err)
		}
	}
}

// variants returns a text with each of its bits flipped, and cut off after each of its bytes.
func variants(text string) (all []string) {
	for bit := range 8 * len(text) {
		b := []byte(text)
		b[bit/8] ^= 1 << (bit % 8)
		all = append(all, string(b), text[:bit/8])
	}
	return all
}

func TestEveryFlippedBitAndEveryCutIsDamage(t *testing.T) {
	for _, text := range variants(goldenJSON) {
		if got, err := ReadJSON[notes](holding(t, text), "/control", bytesMax); !isDamage(err) {
			t.Errorf("%q: got %v, %v", text, got, err)
		}
	}
	for _, text := range variants(goldenWords) {
		if got, err := ReadWords(holding(t, text), "/control", bytesMax, isWord); !isDamage(err) {
			t.Errorf("%q: got %q, %v", text, got, err)
		}
	}
}

func FuzzRead(f *testing.F) {
	f.Add(goldenJSON)
	f.Add(goldenWords)
	f.Fuzz(func(t *testing.T, text string) {
		fsys := holding(t, text)
		if _, err := ReadWords(fsys, "/control", bytesMax, isWord); err != nil && !isDamage(err) {
			t.Fatal(err)
		}
		first, err := ReadJSON[notes](fsys, "/control", bytesMax)
		if err != nil && (!isDamage(err) || first != notes{}) {
			t.Fatalf("got %v, %v", first, err)
		}
		if err := WriteJSON(fsys, "/control", first); err != nil {
			t.Fatal(err)
		}
		if again, err := ReadJSON[notes](fsys, "/control", 1<<20); again != first || err != nil {
			t.Fatalf("wrote %v, and read %v, %v", first, again, err)
		}
	})
}

// A node and juno archive both write files such as the coverage, and share no lock.
func TestSeveralWritersNeverDamageAFile(t *testing.T) {
	fsys := vfs.NewMem()
	if err := fsys.MkdirAll("/ledger"); err != nil {
		t.Fatal(err)
	}
	var group sync.WaitGroup
	for range 4 {
		group.Go(func() {
			for i := range 2000 {
				err := WriteJSON(fsys, "/ledger/notes", notes{Proven: i})
				if err == nil {
					_, err = ReadJSON[notes](fsys, "/ledger/notes", 1<<10)
				}
				if err != nil {
					t.Error(err)
					return
				}
			}
		})
	}
	group.Wait()
	if names, _ := fsys.List("/ledger"); !slices.Equal(names, []string{"notes"}) {
		t.Errorf("the directory has %v", names)
	}
}
