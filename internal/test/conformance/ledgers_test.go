package conformance

import (
	"bytes"
	"context"
	"fmt"
	"os/exec"
	"path/filepath"
	"slices"
	"sync"
	"testing"

	"juno"
	"juno/internal/sys/launch"
	"juno/internal/sys/ports"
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

// start runs a node or a gateway until the test ends or stop is called.
func start(t *testing.T, args ...string) (stop func()) {
	t.Helper()
	p, err := launch.Start(exec.Command(testenv.Juno(t), args...), "")
	check(t, err)
	stop = sync.OnceFunc(func() {
		if err := p.Stop(); err != nil {
			t.Error(err)
		}
	})
	t.Cleanup(stop)
	check(t, p.Ready())
	return stop
}

func freeAddress(t *testing.T, n int) string {
	t.Helper()
	address, err := ports.Free(n)
	check(t, err)
	return address
}

// newLedger returns the directory of an embedded ledger.
func newLedger(t *testing.T) string { return newLedgerUnder(t, juno.RulesVersion()) }

// newLedgerUnder is newLedger for a given rules version.
func newLedgerUnder(t *testing.T, rules uint8) string {
	dir := filepath.Join(t.TempDir(), "books")
	run(t, "init", dir, "--clients", signer, "--rules", fmt.Sprint(rules))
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
	run(t, append([]string{"shell", dir}, after...)...)
	return dir
}

// newCluster starts four nodes, and returns the directory of their clients.
func newCluster(t *testing.T, flags ...string) (dir string, stops []func()) {
	dir = filepath.Join(t.TempDir(), "town")
	run(t, append([]string{
		"init", dir, "--nodes", "4", "--clients", signer, "--listen", freeAddress(t, 4),
	}, flags...)...)
	for _, node := range nodesOf(dir) {
		stops = append(stops, start(t, "server", node))
	}
	run(t, append([]string{"shell", "--connect", dir}, seed...)...)
	return dir, stops
}

func nodesOf(dir string) (all []string) {
	for i := range 4 {
		all = append(all, filepath.Join(dir, fmt.Sprint("node", i+1)))
	}
	return all
}

// newPartialCluster is newCluster with nodes that all begin with a snapshot.
func newPartialCluster(t *testing.T) string {
	const every = 32
	dir, stops := newCluster(t, "--checkpoint-every", fmt.Sprint(every))
	args := append([]string{"shell", "--connect", dir}, before...)
	for i := range every {
		args = append(args, "-c", fmt.Sprintf(`Open "filler%d"`, i))
	}
	run(t, args...)
	ctx, cancel := context.WithTimeout(t.Context(), patience)
	defer cancel()
	for _, node := range nodesOf(dir) { // an export has the whole log until a quorum signs a state
		for try := 1; ; try++ {
			out, _ := exec.CommandContext(ctx, testenv.Juno(t), "snapshot", "export", node,
				filepath.Join(t.TempDir(), "trial.juno")).CombinedOutput()
			if bytes.Contains(out, []byte("holds the state at")) {
				break
			}
			check(t, ctx.Err())
			if try%20 == 0 { // a node that has missed one checkpoint gets the next
				t.Logf("%s after %d exports: %s", node, try, out)
				reads := slices.Repeat([]string{"-c", "ObserveAccount bank"}, every)
				run(t, append([]string{"shell", "--connect", dir}, reads...)...)
			}
		}
	}
	for _, stop := range stops {
		stop()
	}
	for _, node := range nodesOf(dir) {
		run(t, "snapshot", "export", node, node+".juno")
		run(t, "snapshot", "import", node+".juno", node+"-part", "--keys", node)
		start(t, "server", node+"-part")
	}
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
	web, pg := freeAddress(t, 1), freeAddress(t, 1)
	start(t,
		append([]string{"gateway", "--listen", web, "--pg", pg, "--sign-as", signer}, ledger...)...)
	return map[string]front{"http": httpFront("http://" + web), "postgres": postgresFront(pg)}
}
