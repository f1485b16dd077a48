package client_test

import (
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"juno/internal/test/testenv"
)

// TestNoDatabase: a program that uses a ledger over the network does not contain one.
func TestNoDatabase(t *testing.T) {
	out, err := exec.Command("go", "list", "-deps", "juno/client").Output()
	if err != nil {
		t.Fatalf("go list -deps juno/client: %v", err)
	}
	packages := strings.Fields(string(out))
	if len(packages) < 20 {
		t.Fatalf("go list names %d packages, want those of the standard library too", len(packages))
	}
	for _, p := range packages {
		for _, tree := range []string{
			"juno/internal/node", "juno/db", "juno/snapshot", "juno/shell",
			"juno/cluster/consensus", "github.com/dgraph-io/badger", "modernc.org",
			"go.etcd.io/bbolt",
		} {
			if p == tree || strings.HasPrefix(p, tree+"/") {
				t.Errorf("package client depends on %s", p)
			}
		}
	}
}

// programBytesMax is room for growth above the 9 MB of the smallest program that uses package
// client; one that contains the database has 18 MB and more.
const programBytesMax = 10 << 20

// TestProgramIsSmall builds the smallest program that uses package client.
func TestProgramIsSmall(t *testing.T) {
	testenv.Slow(t)
	name := filepath.Join(t.TempDir(), "program")
	out, err := exec.Command("go", "build", "-ldflags", "-s -w", "-o", name,
		"./testdata/program").CombinedOutput()
	if err != nil {
		t.Fatalf("go build: %v\n%s", err, out)
	}
	info, err := os.Stat(name)
	if err != nil {
		t.Fatal(err)
	}
	if info.Size() > programBytesMax {
		t.Errorf("a program that uses package client has %d bytes, want at most %d", info.Size(),
			programBytesMax)
	}
}
