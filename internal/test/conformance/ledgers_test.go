package conformance

import (
	"bytes"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"sync"
	"testing"

	"juno"
	"juno/internal/test/oldrules"
	"juno/internal/test/testcluster"
	"juno/internal/test/testcluster/servers"
	"juno/internal/test/testenv"
)

// signer is the client of all front ends, an operator.
const signer = "alice"

// seed is what every ledger begins with.
var seed = []string{"-c", "CreateCurrency USD 2", "-c", `Open "bank" kind asset floor none`}

func check(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

// run runs a subcommand that must succeed.
func run(t *testing.T, args ...string) {
	t.Helper()
	out, err := exec.CommandContext(t.Context(), testenv.Juno(t), args...).CombinedOutput()
	if err != nil {
		t.Fatalf("juno %q: %v\n%s", args, err, out)
	}
}

// start runs a gateway until the test ends or stop is called.
func start(t *testing.T, args ...string) (stop func()) {
	t.Helper()
	p := testcluster.Serve(t, exec.Command(testenv.Juno(t), args...), "")
	stop = sync.OnceFunc(func() {
		if err := p.Stop(); err != nil {
			t.Error(err)
		}
	})
	t.Cleanup(stop)
	return stop
}

// newLedger returns the directory of an embedded ledger.
func newLedger(t *testing.T) string { return newLedgerUnder(t, juno.RulesVersion()) }

// newLedgerUnder is newLedger for a given rules version.
func newLedgerUnder(t *testing.T, rules uint8) string {
	dir := filepath.Join(t.TempDir(), "books")
	run(t, "init", dir, "--clients", signer)
	check(t, oldrules.Set(dir, rules))
	run(t, append([]string{"shell", dir}, seed...)...)
	return dir
}

// The payments before and after the snapshot that a partial ledger begins with.
var (
	before = []string{
		"-c", `Open "a"`, "-c", `Post ref "old" debit "bank" 100 USD, credit "a" 100 USD`,
		"-c", `Open "idle" floor none`, "-c", `Open "rest"`,
		"-c", `Post debit "idle" 1 USD, credit "rest" 1 USD`,
	}
	after = []string{"-c", `Post ref "new" debit "bank" 5 USD, credit "a" 5 USD`}
)

// newPartialLedger returns the directory of an embedded ledger that begins with a snapshot.
func newPartialLedger(t *testing.T) string {
	whole, dir := newLedger(t), filepath.Join(t.TempDir(), "part")
	run(t, append([]string{"shell", whole}, before...)...)
	run(t, "snapshot", "export", whole, dir+".juno")
	run(t, "snapshot", "import", dir+".juno", dir, "--keys", whole)
	run(t, "promote", dir, "--accept-loss")
	run(t, append([]string{"shell", dir}, after...)...)
	return dir
}

// newCluster starts four nodes, and returns the directory of their clients.
func newCluster(t *testing.T, flags ...string) (dir string, c *servers.Processes) {
	return newClusterUnder(t, juno.RulesVersion(), flags...)
}

// newClusterUnder is newCluster for a given rules version.
func newClusterUnder(
	t *testing.T, rules uint8, flags ...string,
) (dir string, c *servers.Processes) {
	dir = filepath.Join(t.TempDir(), "town")
	run(t, append([]string{
		"init", dir, "--nodes", "4", "--clients", signer, "--listen", testcluster.Address(t, 4),
		"--protect-clients=false", // as in the embedded ledger, whose answers must be the same
	}, flags...)...)
	check(t, oldrules.Set(dir, rules))
	nodes, err := filepath.Glob(filepath.Join(dir, "node?"))
	check(t, err)
	c = servers.NewProcesses(t, dir, nodes, func(_ juno.NodeID, path string) *exec.Cmd {
		return exec.Command(testenv.Juno(t), "server", path)
	})
	c.StartAll()
	run(t, append([]string{"shell", "--connect", dir}, seed...)...)
	return dir, c
}

// newPartialCluster is newCluster with nodes that all begin with a snapshot.
func newPartialCluster(t *testing.T) string {
	const every = 32
	dir, c := newCluster(t, "--checkpoint-every", fmt.Sprint(every))
	args := append([]string{"shell", "--connect", dir}, before...)
	for i := range every {
		args = append(args, "-c", fmt.Sprintf(`Open "filler%d"`, i))
	}
	run(t, args...)
	for _, node := range c.Paths { // an export has the whole log until a quorum signs a state
		tries := 0
		check(t, testcluster.Poll(t.Context(), func() error {
			out, _ := exec.CommandContext(t.Context(), testenv.Juno(t), "snapshot", "export", node,
				filepath.Join(t.TempDir(), "trial.juno")).CombinedOutput()
			if bytes.Contains(out, []byte("holds the state at")) {
				return nil
			}
			tries++
			if tries%20 == 0 { // a node that has missed one checkpoint gets the next
				reads := slices.Repeat([]string{"-c", "ObserveAccount bank"}, every)
				run(t, append([]string{"shell", "--connect", dir}, reads...)...)
			}
			return fmt.Errorf("%s exports no state: %s", node, out)
		}))
	}
	c.Settle()
	c.StopAll()
	for i, node := range c.Paths {
		c.Paths[i] = node + "-part"
		run(t, "snapshot", "export", node, node+".juno")
		run(t, "snapshot", "import", node+".juno", c.Paths[i], "--keys", node, "--accept-loss")
		// All voters have stopped at one entry, so no forgotten vote can matter.
		if err := os.Remove(filepath.Join(c.Paths[i], "COPY")); err != nil {
			t.Fatal(err)
		}
	}
	c.StartAll()
	run(t, append([]string{"shell", "--connect", dir}, after...)...)
	return dir
}

// embeddedFronts returns the front ends of embedded ledgers. One process at a time may write to a
// directory, so each has a copy.
func embeddedFronts(t *testing.T, create func(*testing.T) string) map[string]front {
	original := create(t)
	fronts := gatewayFronts(t, copyOf(t, original))
	fronts["go"] = newEmbeddedFront(t, copyOf(t, original))
	fronts["shell"] = shellFront{testenv.Juno(t), original}
	return fronts
}

func copyOf(t *testing.T, dir string) string {
	to := filepath.Join(t.TempDir(), "copy")
	if out, err := exec.Command("cp", "-Rp", dir, to).CombinedOutput(); err != nil {
		t.Fatalf("cp: %v\n%s", err, out)
	}
	return to
}

func clusterFronts(t *testing.T, dir string) map[string]front {
	fronts := gatewayFronts(t, "--connect", dir)
	fronts["go"] = newClusterFront(t, dir)
	fronts["shell"] = shellFront{testenv.Juno(t), "--connect", dir}
	return fronts
}

// gatewayFronts starts a gateway, and returns its two front ends.
func gatewayFronts(t *testing.T, ledger ...string) map[string]front {
	web, pg := testcluster.Address(t, 1), testcluster.Address(t, 1)
	start(t,
		append([]string{"gateway", "--listen", web, "--pg", pg, "--sign-as", signer}, ledger...)...)
	return map[string]front{"http": httpFront("http://" + web), "postgres": postgresFront(pg)}
}
