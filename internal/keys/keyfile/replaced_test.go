package keyfile

import (
	"path/filepath"
	"testing"

	"juno"
	"juno/internal/sys/vfs"
)

func TestReplacedKeyIsKeptUnderItsOwner(t *testing.T) {
	fsys, path, key := vfs.OS{}, filepath.Join(t.TempDir(), "ann.key"), generateKey()
	if err := Write(fsys, path, key); err != nil {
		t.Fatal(err)
	}
	if err := Keep(fsys, path, key.Public()); err != nil || len(Replaced(fsys, path)) != 0 {
		t.Fatalf("a key that replaces itself was kept: %v", err)
	}
	if err := Keep(fsys, path, juno.PublicKey{}); err != nil {
		t.Fatal(err)
	}
	all := Replaced(fsys, path)
	if len(all) != 1 || all[0].Public != key.Public() {
		t.Fatalf("%d replaced keys, want the one that was kept", len(all))
	}
	if got := owner(all[0].Path); got != "ann" {
		t.Errorf("the passphrase is looked up for %q, want ann", got)
	}
	if info, err := fsys.Stat(all[0].Path); err != nil || info.Shared {
		t.Errorf("others can read the replaced key: %v", err)
	}
}
