package compat

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"juno/datadir"
	"juno/internal/test/testenv"
)

// verifies requires that path verifies as the given ledger and, if given, replays to the state.
func verifies(t *testing.T, path, ledger, state string) {
	t.Helper()
	if out := current(t).run(t, "verify", path, "--ledger", ledger); !strings.Contains(out, state) {
		t.Errorf("%s does not replay to the state hash %s:\n%s", path, state, out)
	}
}

// pinTo returns the flag that requires the ledger of a directory. Every release has it.
func pinTo(t *testing.T, dir string) string {
	t.Helper()
	d, err := datadir.Open(dir)
	check(t, err)
	return "--ledger=" + d.Genesis.ID().String()
}

// acceptsWrites requires that a release's ledger remembers old requests and executes new ones.
func acceptsWrites(t *testing.T, r release, at ...string) {
	t.Helper()
	submit := func(text string, flags ...string) row {
		t.Helper()
		return current(t).shell(t, slices.Concat(at, flags), text)[0][0]
	}
	o := submit("CreateAccount carol", "--as", "carol", "--request", "1001")
	if fmt.Sprint(o["replayed"]) != "1" {
		t.Errorf("an old request was executed again: %v", o)
	}
	submit("transfer(alice->bob, 1 USD)", "--as", "alice")
	if r.facts(t).Contracts {
		submit(`(hold.capture! "open" 2 (as-owner "bob"))`, "--as", "bob")
	}
}

func TestSingleNode(t *testing.T) {
	eachRelease(t, func(t *testing.T, r release) {
		dir, want := r.unpack(t, "single"), r.facts(t).Single
		verifies(t, dir, want.Ledger, want.State)
		manifests, _ := filepath.Glob(filepath.Join(dir, "snapshots", "*.manifest"))
		if len(manifests) == 0 {
			t.Fatal("the fixture has no snapshot")
		}
		current(t).run(t, "snapshot", "verify", manifests[0], pinTo(t, dir))
		acceptsWrites(t, r, dir)
		verifies(t, dir, want.Ledger, "")
	})
}

// The state that a release stored, and the state rebuilt from its log, give the release's rows.
func TestRows(t *testing.T) {
	eachRelease(t, func(t *testing.T, r release) {
		for _, f := range rowFiles {
			if !r.has(f.name) {
				continue
			}
			dir, want := filepath.Join(r.unpack(t, f.fixture), f.inside), r.expected(t, f.name)
			t.Run(f.name+"/stored", func(t *testing.T) { sameRows(t, alone(dir), want) })
			check(t, os.RemoveAll(filepath.Join(dir, "state")))
			t.Run(f.name+"/replayed", func(t *testing.T) { sameRows(t, alone(dir), want) })
		}
	})
}

func TestArchive(t *testing.T) {
	eachRelease(t, func(t *testing.T, r release) {
		if !r.has("archive.tar.gz") {
			t.Skip("the release has no archives")
		}
		archive, dir := r.unpack(t, "archive"), filepath.Join(t.TempDir(), "restored")
		keys := r.unpack(t, "single")
		current(t).run(t, "restore", archive, dir, "--keys", keys)
		sameRows(t, []string{dir}, r.expected(t, "expected.json"))
		promote := []string{"promote", dir, "--archive", archive, "--accept-loss"}
		// The later releases have recorded the path that the archive had before it was unpacked.
		if _, err := os.Stat(filepath.Join(keys, "archive.coverage")); err == nil {
			remedy := []string{"archive", dir, "--to", r.origin(t) + "/archive", "--detach"}
			current(t).refuses(t, "juno "+strings.Join(remedy, " "), promote...)
			current(t).run(t, remedy...)
		}
		current(t).run(t, promote...)
		acceptsWrites(t, r, dir)
		current(t).run(t, "archive", dir, "--to", archive)
		verifies(t, archive, r.facts(t).Single.Ledger, "")
	})
}

func TestDataset(t *testing.T) {
	eachRelease(t, func(t *testing.T, r release) {
		if !r.has("dataset.tar.gz") {
			t.Skip("the release has no datasets")
		}
		dataset, dir := r.unpack(t, "dataset"), r.unpack(t, "single")
		current(t).run(t, "verify", dataset, "--against", dir, pinTo(t, dir))
		acceptsWrites(t, r, dir)
		current(t).run(t, "dataset", dir, "--to", dataset)
		current(t).run(t, "verify", dataset, "--against", dir, pinTo(t, dir))
	})
}

func TestReceipts(t *testing.T) {
	eachRelease(t, func(t *testing.T, r release) {
		verifies(t, r.file("receipt.json"), r.facts(t).Single.Ledger, "")
		verifies(t, r.file("cluster-receipt.json"), r.facts(t).Cluster.Ledger, "")
	})
}

// presentQueries is how many queries at the start of expected.json need no history.
const presentQueries = 2

func TestExports(t *testing.T) {
	eachRelease(t, func(t *testing.T, r release) {
		f := r.facts(t)
		ledgers := map[string]string{"": f.Single.Ledger, "cluster-": f.Cluster.Ledger}
		for prefix, ledger := range ledgers {
			all := r.expected(t, prefix+"expected.json")
			for name, want := range map[string][]query{"whole": all, "tail": all[:presentQueries]} {
				t.Run(prefix+name, func(t *testing.T) {
					export := r.file(prefix + name + ".juno")
					dir := filepath.Join(t.TempDir(), "imported")
					if r == "5d3b088" && prefix+name == "cluster-tail" {
						importUnproven(t, export, dir)
					} else {
						verifies(t, export, ledger, "")
						current(t).run(t, "snapshot", "import", export, dir)
					}
					sameRows(t, []string{dir}, want)
				})
			}
		}
	})
}

// importUnproven imports an export whose state has no checkpoint certificate.
func importUnproven(t *testing.T, export, dir string) {
	t.Helper()
	if got := current(t).try(t, "snapshot", "import", export, dir); got.code != 3 {
		t.Fatalf("import of an unproven state: exit code %d, want 3: %v", got.code, got.err)
	}
	current(t).run(t, "snapshot", "import", "--trust-state", export, dir)
}

func TestCluster(t *testing.T) {
	testenv.Long(t)
	eachRelease(t, func(t *testing.T, r release) {
		c, want := r.cluster(t), r.facts(t).Cluster
		verifies(t, c.node(1), want.Ledger, want.State)
		for _, n := range fixtureNodes[1:] {
			verifies(t, c.node(n), want.Ledger, "")
		}
		c.start(t, current(t), fixtureNodes...)
		status := decodeAll[row](t, c.status(t, current(t)))[0]
		if fmt.Sprint(status["epoch"]) != "4" {
			t.Errorf("epoch %v, want 4", status["epoch"])
		}
		sameRows(t, c.as("bank"), r.expected(t, "cluster-expected.json"))
		acceptsWrites(t, r, "--connect", c.dir)
		current(t).run(t, "upgrade", "--connect", c.dir)
		current(t).shell(t, c.as("bank"), openAndPost...)
		c.stop(t, fixtureNodes...)
		verifies(t, c.node(2), want.Ledger, "")
	})
}
