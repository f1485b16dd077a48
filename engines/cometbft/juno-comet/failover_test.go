package main

import (
	"bytes"
	"context"
	"flag"
	"fmt"
	"io"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"juno"
	"juno/datadir"
	"juno/engines/cometbft"
	"juno/internal/cli"
	"juno/internal/test/testcluster"
	"juno/internal/test/testcluster/servers"
	"juno/internal/test/testenv"
)

// The default allows for a busy machine. Package servers checks the 30 seconds in virtual time.
var failoverWithin = flag.Duration("failover", within, "how soon clients must leave an unfit node")

// unfitness is a way to make one node unfit while the other three commit.
type unfitness struct {
	name string
	// prepare runs before the cluster starts, and may be nil.
	prepare func(*scene)
	cause   func(*scene)
	// heals is true if the node is ready again too soon for the test to see that it was not.
	heals bool
}

var unfitnesses = []unfitness{
	{name: "removed", cause: func(s *scene) {
		s.juno("node", "remove", s.dir, s.unfitNumber(), "--yes")
	}},
	{name: "replaced", cause: func(s *scene) {
		s.juno("node", "recover", s.dir, filepath.Join(s.t.TempDir(), "new"), s.unfitNumber())
	}},
	{name: "cut off", cause: func(s *scene) { s.cut(int(s.unfit) - 1) }},
	{name: "quarantined", prepare: (*scene).miscompile, cause: func(s *scene) {
		s.refusePayment()
	}},
	{name: "rebuilding", cause: (*scene).damageState, heals: true},
	{name: "fenced", prepare: (*scene).archiveAnotherHistory, cause: (*scene).adoptArchive},
	{name: "out of disk", cause: (*scene).failWrites},
}

// Property 28 with real processes and real clients. Applications that were running when their first
// node became unfit, and those that start afterwards, pay exactly once and skip no entry.
// Those that only read see the newest entries.
func TestClientsLeaveAnUnfitNode(t *testing.T) {
	testenv.Long(t)
	testenv.Need(t, "python3", "node", "psql", "prlimit")
	for _, engine := range []string{datadir.OwnEngine, cometbft.Name} {
		for i, way := range unfitnesses {
			t.Run(engine+"/"+way.name, func(t *testing.T) {
				t.Parallel()
				// Four successive seeds make each node unfit in each way.
				s := newScene(t, engine, juno.NodeID(1+(*seed+uint64(i))%validators))
				s.test(way)
			})
		}
	}
}

// scene is a cluster whose nodes have an HTTP and a PostgreSQL port, and sign as one client.
type scene struct {
	*town
	unfit, healthy juno.NodeID
	postgres       map[juno.NodeID]string
	// programs and settings have the program and further environment variables of each node.
	programs     map[juno.NodeID]string
	settings     map[juno.NodeID][]string
	applications []*application
}

func newScene(t *testing.T, engine string, unfit juno.NodeID) *scene {
	w, first := createTown(t, validators, townClients()...)
	w.gateways = map[juno.NodeID]string{}
	s := &scene{
		town: w, unfit: unfit, healthy: unfit%validators + 1, postgres: map[juno.NodeID]string{},
		programs: map[juno.NodeID]string{}, settings: map[juno.NodeID][]string{},
	}
	program, subcommand := testenv.Juno(t), "server"
	if engine == cometbft.Name {
		program, subcommand = os.Args[0], "start"
		w.check(initNodes(cli.Console{Out: io.Discard}, w.dir, validators))
	}
	key, err := os.ReadFile(filepath.Join(w.dir, "keys", "bank.key"))
	w.check(err)
	for i := range validators {
		id := juno.NodeID(i + 1)
		w.gateways[id], s.postgres[id] = testcluster.Address(t, 1), testcluster.Address(t, 1)
		s.programs[id] = program
		w.check(os.WriteFile(filepath.Join(w.path(i), "keys", "bank.key"), key, 0o600))
		if engine == cometbft.Name {
			w.wire(i, first)
		} else {
			s.wireOwnEngine(i, first)
		}
	}
	w.adjust = func(id juno.NodeID, c *exec.Cmd) {
		c.Path, c.Args[1] = s.programs[id], subcommand
		c.Args = append(c.Args, "--pg", s.postgres[id], "--sign-as", "bank")
		c.Env = append(c.Env, s.settings[id]...)
	}
	return s
}

// wireOwnEngine is town.wire for Juno's own consensus.
func (s *scene) wireOwnEngine(i int, first string) {
	var addresses []string
	for j := range validators {
		if i == j {
			continue
		}
		target, err := cometbft.NextPort(first, j)
		s.check(err)
		line, err := newWire(i, j, target)
		s.check(err)
		s.t.Cleanup(func() { _ = line.listener.Close() })
		s.wires = append(s.wires, line)
		addresses = append(addresses, fmt.Sprintf("node%d=%s", j+1, line.listener.Addr()))
	}
	s.settings[juno.NodeID(i+1)] = []string{"JUNO_ADDRESSES=" + strings.Join(addresses, ",")}
}

func (s *scene) test(way unfitness) {
	if way.prepare != nil {
		way.prepare(s)
	}
	s.startCluster()
	s.openAccounts()
	s.startApplications("_early")
	s.payAndFollow(within)

	way.cause(s)
	began := time.Now()
	s.payAndFollow(*failoverWithin)
	s.t.Logf("all applications have gone on after %.1f s", time.Since(began).Seconds())
	if !way.heals {
		testcluster.Await(s.t, "the node to be unfit", func() bool { return !s.ready(s.unfit) })
	}
	s.startApplications("_late")
	s.payAndFollow(*failoverWithin)
	s.readNewest()

	// A write that has waited at the node reaches the others now, and must not be paid again.
	s.mend(int(s.unfit) - 1)
	s.payAndFollow(within)
	for _, a := range s.applications {
		got := s.juno("shell", "--connect", s.dir, "--format", "csv", "-c",
			fmt.Sprintf("SELECT count(*) AS n FROM transfers WHERE target = '%s'", a.name))
		if want := fmt.Sprint(a.paid); !slices.Contains(strings.Fields(got), want) {
			s.t.Errorf("%s has made %s payments, and the ledger has %q", a.name, want, got)
		}
	}
}

func (s *scene) startCluster() {
	for i := range validators {
		s.start(i)
	}
	for id := range s.gateways {
		testcluster.Await(s.t, "the nodes to be ready", func() bool { return s.ready(id) })
	}
	s.client = s.connect("worker1")
}

func (s *scene) openAccounts() {
	s.shell("CreateCurrency USD 2", `Open "cash" floor none`, `Open "empty" floor 0`)
}

func (s *scene) ready(id juno.NodeID) bool {
	response, err := http.Get("http://" + s.gateways[id] + "/readyz")
	if err != nil {
		return false
	}
	defer response.Body.Close()
	return response.StatusCode == http.StatusOK
}

func (s *scene) shell(commands ...string) {
	words := []string{"shell", "--connect", s.dir, "--as", "worker2"}
	for _, text := range commands {
		words = append(words, "-c", text)
	}
	s.juno(words...)
}

// payAndFollow has every application make a payment, and waits until all feeds have those.
func (s *scene) payAndFollow(limit time.Duration) {
	s.t.Helper()
	ctx, cancel := context.WithTimeout(s.t.Context(), limit)
	defer cancel()
	var paying sync.WaitGroup
	for _, a := range s.applications {
		if a.pay == nil {
			continue
		}
		a.paid++
		paying.Go(func() {
			if err := a.pay(ctx, fmt.Sprint(a.name, "-", a.paid)); err != nil {
				s.t.Errorf("payment %d of %s: %v", a.paid, a.name, err)
			}
		})
	}
	paying.Wait()
	head, err := s.client.Newest(ctx)
	s.check(err)
	s.check(testcluster.Poll(ctx, func() error {
		for _, a := range s.applications {
			if a.followed != nil && a.followed.Load() < uint64(head.Index) {
				return fmt.Errorf("%s has %d of %d entries", a.name, a.followed.Load(), head.Index)
			}
		}
		return nil
	}))
}

func (s *scene) unfitNumber() string { return fmt.Sprint(int(s.unfit)) }

func (s *scene) unfitPath() string { return s.path(int(s.unfit) - 1) }

// miscompile gives the node a program with another error code, so that its state is wrong from the
// first refused payment on, also after a rebuild.
func (s *scene) miscompile() {
	program, err := os.ReadFile(s.programs[s.unfit])
	s.check(err)
	s.programs[s.unfit] = filepath.Join(s.t.TempDir(), "miscompiled")
	// A file that this process has open for writing may be inherited by a child that another test
	// is starting, and could then not be executed.
	write := exec.Command("install", "/dev/stdin", s.programs[s.unfit])
	write.Stdin = bytes.NewReader(bytes.ReplaceAll(program, []byte("E-FUNDS"), []byte("E-FUNDZ")))
	s.check(write.Run())
}

// refusePayment reveals a miscompiled node, and returns the index of the refused payment.
func (s *scene) refusePayment() juno.Index {
	o, _ := s.client.Call(s.t.Context(), `Post debit "empty" 5 USD, credit "cash" 5 USD`)
	if o.Result.Code != juno.CodeFunds {
		s.t.Fatalf("the payment from an empty account has the outcome %+v", o)
	}
	testcluster.Await(s.t, "the quarantine", func() bool { return !s.ready(s.unfit) })
	return o.Index
}

// damageState zeroes the tables of the running node's state, and lets a scrub find that.
func (s *scene) damageState() {
	// The state writes its tables when the node stops.
	s.Stop(s.unfit)
	s.Start(s.unfit)
	tables, _ := filepath.Glob(filepath.Join(s.unfitPath(), "state", "*.sst"))
	if len(tables) == 0 {
		s.t.Fatal("the state has no tables")
	}
	for _, path := range tables {
		f, err := os.OpenFile(path, os.O_WRONLY, 0)
		s.check(err)
		_, err = f.WriteAt(make([]byte, 64), 16)
		s.check(err, f.Close())
	}
	testcluster.Await(s.t, "the start of a scrub", func() bool {
		_, err := s.client.StartScrub(s.t.Context(), s.unfit)
		return err == nil
	})
	testcluster.Await(s.t, "the rebuild", func() bool {
		return strings.Contains(s.Nodes[s.unfit-1].Tail(), "damaged")
	})
}

func (s *scene) archivePath() string { return filepath.Join(filepath.Dir(s.dir), "vault") }

// archiveAnotherHistory runs the cluster, archives its entries, and restores the empty directories.
func (s *scene) archiveAnotherHistory() {
	empty := s.dir + ".empty"
	s.check(exec.Command("cp", "-a", s.dir, empty).Run())
	s.startCluster()
	s.shell("CreateCurrency EUR 2", `Open "lost"`)
	s.awaitAll()
	s.client.Close()
	s.juno("archive", s.unfitPath(), "--to", s.archivePath())
	servers.KillAll(s.Processes)
	s.check(os.RemoveAll(s.dir), os.Rename(empty, s.dir))
}

func (s *scene) adoptArchive() {
	s.Stop(s.unfit)
	s.settings[s.unfit] = append(s.settings[s.unfit], "JUNO_ARCHIVE="+s.archivePath())
	s.Start(s.unfit)
}

// failWrites lets no file of the running node grow, as a full disk does.
func (s *scene) failWrites() {
	pid := fmt.Sprint(s.Nodes[s.unfit-1].Pid())
	s.check(exec.Command("prlimit", "--pid", pid, "--fsize=1").Run())
}
