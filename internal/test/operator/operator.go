// Package operator tests a ledger through a random sequence of an operator's events: copies,
// failovers, halts and lost files. It uses the subcommands of the manual, and runs the remedies
// that they print. [Draw] makes a sequence from a seed, and [Live] runs it. Read operator.go first.
//
// The expected results come from a model that shares no code with the product. The model is the
// list of acknowledged payments, how many of them each copy and the archive must have, and whether
// the ledger is halted. Nodes and subcommands run in the test's process and in virtual time, so a
// test never waits for a timeout.
package operator

import (
	"fmt"
	"math/rand/v2"
	"os"
	"path/filepath"
	"slices"
	"testing"

	"juno/internal/cli"
	"juno/internal/node"
	"juno/internal/node/server"
	"juno/internal/test/testcluster"
)

// Topology is how a ledger runs: embedded in a program, or as a cluster of one or four nodes.
type Topology int

// The topologies, as bits of a set.
const (
	Embedded Topology = 1 << iota
	OneNode
	FourNodes

	single   = Embedded | OneNode
	clusters = OneNode | FourNodes
	anywhere = single | FourNodes
)

// Segments and checkpoints are small, so that a hundred entries make a node drop some.
const segmentBytes, checkpointEvery = 4 << 10, 30

type event struct {
	name   string
	where  Topology
	happen func(*life)
}

var events = []event{
	{"pay", anywhere, (*life).pay},
	{"age", anywhere, (*life).age},
	{"restart", anywhere, (*life).restart},
	{"copy", single, func(l *life) { l.makeCopy() }},
	{"rehearse", anywhere, (*life).rehearse},
	{"failover", single, (*life).failOver},
	{"failback", single, (*life).failBack},
	{"told", single, func(l *life) { l.tell(oneOf(l.Rand, messengers...)) }},
	{"stale-fork", Embedded, (*life).forkStaleBackup},
	{"drill", single, (*life).drill},
	{"forked-failback", Embedded, (*life).failBackForked},
	{"failing-takeover", single, (*life).failingTakeover},
	{"failing-scrub", single, (*life).failingScrub},
	{"unwritable-notes", Embedded, (*life).blockNotes},
	{"stale-reader", single, (*life).readBesideDrop},
	{"old-receipt", Embedded, (*life).checkOldReceipt},
	{"first-write", Embedded, (*life).firstWrite},
	{"lost-rotation", single, (*life).loseRotation},
	{"old-import", single, (*life).importOld},
	{"retirement", Embedded, (*life).retire},
	{"lost-file", anywhere, (*life).loseFile},
	{"lost-before-drop", Embedded, (*life).loseBeforeDrop},
	{"cut-file", Embedded, (*life).cutFile},
	{"unmount", anywhere, (*life).unmount},
	{"given-up", Embedded, (*life).giveUp},
	{"halt", clusters, (*life).halt},
	{"lost-log", OneNode, (*life).loseLog},
	{"forged-halt", clusters, (*life).forgeHalt},
	{"lost-voter", FourNodes, (*life).loseVoter},
	{"promote", single, (*life).promoteCopy},
	{"promote-back", single, (*life).promoteBack},
	{"promote-unnamed", single, (*life).promoteUnnamed},
	{"fenced-returns", single, (*life).returnFenced},
	{"forged-record", single, (*life).forgeRecord},
	{"services", single, (*life).switchOverServices},
	{"served-copy", single, (*life).serveCopy},
	{"new-archive", single, (*life).leaveArchive},
	{"forked-cluster", FourNodes, (*life).forkCluster},
	{"refill", single, (*life).refillFromBackup},
	{"move", single, (*life).move},
	{"damaged-promotion", Embedded, (*life).promoteBesideDamage},
	{"keys-ahead", single, (*life).promoteBehindKeys},
	{"test-copy", Embedded, (*life).archiveTestCopy},
	{"duplicate", Embedded, (*life).archiveDuplicate},
	{"old-key", Embedded, (*life).promoteWithOldKey},
	{"source-ahead", single, (*life).promoteBehindSource},
	{"kept-fork", Embedded, (*life).keepForked},
	{"alternation", Embedded, (*life).alternate},
	{"lost-first-file", 0, (*life).loseFirstFile},
	{"every-told", 0, (*life).tellByAll},
	{"told-running", 0, (*life).tellRunning},
	{"every-failing-takeover", 0, (*life).everyFailingTakeover},
	{"every-outage-takeover", 0, (*life).everyOutageTakeover},
	{"every-failing-write", 0, (*life).everyFailingWrite},
}

// life is a ledger beside its model.
type life struct {
	*testing.T
	*rand.Rand
	program  *cli.Program
	topology Topology

	root, vault string
	home        string // the clients' directory of a cluster
	settings    string
	nodes       []*instance
	names       int // how many paths and references are taken

	model
}

// model is what the ledger, its copies and its archive must have.
type model struct {
	paid     []string // the references, in order
	archived int      // how many of them the archive has
	copies   []replica
	halted   bool
	// served has the directories that a service has archived with --archive, and their clones.
	// Their rounds refuse an archive that lacks the end of the previous round.
	served []string
}

type instance struct {
	*node.Ledger // nil while it is stopped
	path         string
	close        func() error
}

// Draw returns the topology and the events of a seed. It draws from a few kinds, so that they
// repeat.
func Draw(seed uint64, count int) (where Topology, plan []string) {
	r := rand.New(rand.NewPCG(seed, 1))
	where = oneOf(r, Embedded, Embedded, Embedded, Embedded, OneNode, OneNode, OneNode, FourNodes)
	var habits []string
	for len(habits) < count+1 {
		if e := oneOf(r, events...); e.where&where != 0 {
			habits = append(habits, e.name)
		}
	}
	for range count {
		plan = append(plan, oneOf(r, habits...))
	}
	return where, plan
}

// Live takes a new ledger through some events, inside testcluster.Run. The test's log has the
// subcommands with their output.
func Live(t *testing.T, program *cli.Program, seed uint64, where Topology, plan []string) {
	l := &life{
		T: t, Rand: rand.New(rand.NewPCG(seed, 2)), program: program, topology: where,
		root: t.TempDir(),
	}
	defer l.stopAll()
	l.found()
	for _, name := range plan {
		l.Log("##", name)
		events[slices.IndexFunc(events, func(e event) bool { return e.name == name })].happen(l)
		l.pay()
		l.settle()
		l.wantPayments(l.anyNode().Ledger, l.paid)
	}
	l.archive()
	l.must("verify", l.vault, "--hash-only", "--unpinned").lacks("lacks")
}

func oneOf[T any](r *rand.Rand, all ...T) T { return all[r.IntN(len(all))] }

func (l *life) maybe() bool { return l.IntN(2) == 0 }

func (l *life) check(err error) {
	l.Helper()
	if err != nil {
		l.Fatal(err)
	}
}

func (l *life) newName(kind string) string {
	l.names++
	return fmt.Sprint(kind, l.names)
}

func (l *life) newPath(kind string) string { return filepath.Join(l.root, l.newName(kind)) }

func (l *life) anyNode() *instance { return oneOf(l.Rand, l.nodes...) }

// target is the argument that names the ledger to a subcommand.
func (l *life) target() string {
	if l.topology == Embedded {
		return l.nodes[0].path
	}
	return "--connect=" + l.home
}

func (l *life) found() {
	l.home, l.vault = l.newPath("books"), filepath.Join(l.root, "vault")
	l.settings = fmt.Sprintf("log_kept = archived\narchive = %s\n",
		oneOf(l.Rand, l.vault, "../vault"))
	args := []string{"init", l.home, "--clients=bank", fmt.Sprint("--checkpoint-every=",
		checkpointEvery)}
	voters := map[Topology]int{OneNode: 1, FourNodes: 4}[l.topology]
	if voters == 0 {
		l.nodes = []*instance{{path: l.home}}
	} else {
		args = append(args, "--nodes", fmt.Sprint(voters), "--listen", testcluster.Address(l, 4))
	}
	l.must(args...)
	for i := range voters {
		n := &instance{path: l.newPath("node")}
		l.check(os.Rename(filepath.Join(l.home, fmt.Sprint("node", i+1)), n.path))
		l.nodes = append(l.nodes, n)
	}
	for _, n := range l.nodes {
		l.configure(n.path, l.settings)
		l.check(l.start(n))
	}
	l.check(l.submit("CreateCurrency USD 2", `Open "cash" floor none`, `Open "shop"`, `Open "z"`))
	l.archive()
}

func (l *life) configure(path, settings string) {
	l.check(os.WriteFile(filepath.Join(path, "juno.conf"), []byte(settings), 0o600))
}

func (l *life) start(n *instance) (err error) {
	l.Log("start", filepath.Base(n.path))
	if l.topology == Embedded {
		n.Ledger, err = node.Open(n.path, node.Options{SegmentBytes: segmentBytes})
		n.close = n.Ledger.Close
		return err
	}
	s, err := server.Open(n.path, server.Options{SegmentBytes: segmentBytes})
	if err == nil {
		n.Ledger, n.close = s.Ledger, s.Close
	}
	return err
}

func (l *life) stop(n *instance) {
	if n.Ledger != nil {
		n.Ledger = nil
		l.check(n.close())
	}
}

func (l *life) startAll() {
	for _, n := range l.nodes {
		l.check(l.start(n))
	}
}

func (l *life) stopAll() {
	for _, n := range l.nodes {
		l.stop(n)
	}
}

func (l *life) whileStopped(n *instance, f func()) {
	l.stop(n)
	f()
	l.check(l.start(n))
}

func (l *life) restart() { l.whileStopped(l.anyNode(), func() {}) }

// settle waits until the log of every node proves all acknowledged entries.
func (l *life) settle() {
	_, err := testcluster.Settle(l.Context(), l.nodes, testcluster.ProgressOf)
	l.check(err)
}

func (l *life) loseVoter() {
	n := l.anyNode()
	id := fmt.Sprint(uint32(n.NodeID()))
	l.archive()
	l.whileStopped(n, func() {
		l.check(os.RemoveAll(n.path))
		l.must("node", "recover", l.home, n.path, id)
		l.configure(n.path, l.settings)
	})
	l.archive()
	l.must("status", l.target(), "--wait=2m")
}
