package pinned

import (
	"errors"
	"os"
	"path/filepath"
	"testing"

	"juno/internal/sys/vfs"
)

func TestPinnedFileActsAsACopy(t *testing.T) {
	origin, err := os.Create(filepath.Join(t.TempDir(), "origin"))
	if err != nil {
		t.Fatal(err)
	}
	defer origin.Close()
	p, name := New(vfs.OS{}), filepath.Join(t.TempDir(), "copy")
	defer p.Close()
	want := func(text string, err error) {
		t.Helper()
		got, errRead := vfs.ReadFile(p, name, 100)
		if err := errors.Join(err, errRead); err != nil || string(got) != text {
			t.Fatalf("got %q, %v, want %q", got, err, text)
		}
	}
	_, err = origin.WriteString("abcdef")
	want("abcdef", errors.Join(err, p.Pin(name, origin)))
	_, err = origin.WriteString("ghi")
	want("abcdef", err)
	f, err := p.OpenReadWrite(name)
	want("abcdef", err)
	_, err = f.WriteAt([]byte("12"), 6)
	want("abcdef12", err)
	want("abcd", f.Truncate(4))
	_, err = f.WriteAt([]byte("3"), 1)
	want("a3cd", err)

	err = p.Remove(name)
	if names, _ := p.List(filepath.Dir(name)); err != nil || len(names) > 0 {
		t.Errorf("%v are left, %v", names, err)
	}
	if got, err := os.ReadFile(origin.Name()); string(got) != "abcdefghi" {
		t.Errorf("the origin has %q, %v", got, err)
	}
}
