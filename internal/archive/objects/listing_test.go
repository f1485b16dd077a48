package objects

import (
	"context"
	"errors"
	"slices"
	"syscall"
	"testing"

	"juno/internal/sys/vfs"
)

func TestListAfter(t *testing.T) {
	for address, s := range stores(t) {
		for _, name := range []string{"a/1", "b/1", "b/2", "b/2.x", "b/3/4", "bb/5", "c"} {
			write(t, s, name, []byte("x"))
		}
		lister := s.(interface {
			ListAfter(ctx context.Context, folder, after string) ([]string, error)
		})
		for after, want := range map[string][]string{
			"b/0": {"b/1", "b/2", "b/2.x", "b/3/4"}, "b/2": {"b/2.x", "b/3/4"},
			"b/3/1": {"b/3/4"}, "b/4": nil,
		} {
			got, err := lister.ListAfter(t.Context(), "b", after)
			if err != nil || !slices.Equal(got, want) {
				t.Errorf("%s, after %s: %q, %v; want %q", address, after, got, err, want)
			}
		}
	}
}

// Programs that read a whole directory skip a file that is being written, and find none that an
// earlier release has left.
func TestTemporaryNamesAreHidden(t *testing.T) {
	disk := vfs.NewMem()
	s, err := Open("data", disk)
	if err != nil {
		t.Fatal(err)
	}
	write(t, s, "t/1.parquet.part", []byte("left"))
	w, err := s.Create(t.Context(), "t/1.parquet")
	if err != nil {
		t.Fatal(err)
	}
	defer w.Abort()
	names, err := disk.List("data/t")
	if want := []string{".1.parquet.part"}; err != nil || !slices.Equal(names, want) {
		t.Errorf("the directory has %q, %v; want %q", names, err, want)
	}
	if names, err := s.List(t.Context()); err != nil || len(names) > 0 {
		t.Errorf("the store lists %q, %v", names, err)
	}
}

// TestAFileWhoseNameIsNotDurableIsNotListed: an archiver would take it for archived.
func TestAFileWhoseNameIsNotDurableIsNotListed(t *testing.T) {
	fsys, renamed := vfs.NewFault(vfs.NewMem()), false
	fsys.Before(func(op vfs.Op) error {
		if renamed = renamed || op.Kind == vfs.OpRename; renamed && op.Kind == vfs.OpSyncDir {
			return syscall.EIO
		}
		return nil
	})
	d := &directory{fsys: fsys, path: "/archive", lock: &dirLock{}}
	w, err := d.CreateNew(t.Context(), "part")
	if err != nil {
		t.Fatal(err)
	}
	if err := w.Commit(); !errors.Is(err, syscall.EIO) {
		t.Fatalf("commit: %v", err)
	}
	if names, err := d.List(t.Context()); err != nil || len(names) > 0 {
		t.Errorf("listed %q, %v", names, err)
	}
}
