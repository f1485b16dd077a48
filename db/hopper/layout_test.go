package hopper

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
)

// TestLayout: the layout of a text is its own layout, and means the same.
func TestLayout(t *testing.T) {
	files, err := filepath.Glob("script/testdata/*.hop")
	if err != nil || len(files) == 0 {
		t.Fatalf("no contracts: %v", err)
	}
	for _, file := range files {
		b, err := os.ReadFile(file)
		if err != nil {
			t.Fatal(err)
		}
		once, err := Layout(file, string(b))
		if err != nil {
			t.Fatal(err)
		}
		if again, err := Layout(file, once); err != nil || again != once {
			t.Errorf("%s: the layout of the layout is another one: %v", file, err)
		}
		before, _ := ReadScript(file, string(b))
		after, err := ReadScript(file, once)
		if err != nil || len(before) != len(after) {
			t.Fatalf("%s: %d forms became %d: %v", file, len(before), len(after), err)
		}
		for i := range before {
			if before[i].String() != after[i].String() {
				t.Errorf("%s: %s\nbecame %s", file, before[i], after[i])
			}
		}
	}
}

func TestLayoutOfForms(t *testing.T) {
	const text = `; the head
(module   m always   ; who may

 (defrecord R (a Int)
  (b Text)) (defpub f ((x   Int)
 {c Text} (m (Asset c))) Unit (let ((a-quite-long-name (some-function x x x x))
  (another-one-that-is-long (some-function x x x x))) (deposit! "somebody with a long name" m)))
(defun g! () Unit (f!) (f!)))
`
	const want = `; the head
(module m always ; who may

  (defrecord R (a Int) (b Text))
  (defpub f ((x Int) {c Text} (m (Asset c))) Unit
    (let ((a-quite-long-name (some-function x x x x))
          (another-one-that-is-long (some-function x x x x)))
      (deposit! "somebody with a long name" m)))
  (defun g! () Unit
    (f!)
    (f!)))
`
	got, err := Layout("m.hop", text)
	if err != nil || got != want {
		t.Errorf("%v\n%s\nwant\n%s", err, got, want)
	}
}

func TestLayoutOfADeepEmptyList(t *testing.T) {
	text := strings.Repeat("(a ", 60) + "()" + strings.Repeat(")", 60)
	got, err := Layout("deep.hop", text)
	if err != nil || strings.Join(strings.Fields(got), " ") != text {
		t.Errorf("got %q, %v", got, err)
	}
}
