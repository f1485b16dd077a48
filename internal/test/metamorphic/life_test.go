package metamorphic

import (
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"juno"
	"juno/datadir"
	"juno/db/executor"
	"juno/internal/sys/ports"
	"juno/internal/test/testenv"
	"juno/verify"
)

// TestLife takes a cluster through the events of its years. After each, copies are taken under load
// and given to every reader.
func TestLife(t *testing.T) {
	testenv.Long(t)
	t.Parallel()
	for name, life := range map[string]func(*world){
		"moved": (*world).moveByExport, "grown": (*world).growAndRotate,
		"recovered": (*world).recoverShortened,
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			c := reference(testenv.Juno(t), juno.RulesVersion())
			if failed := inWorld(t.Context(), c, life); failed != nil {
				t.Fatal(failed)
			}
		})
	}
}

// foundAlone starts the first of four nodes as the only voter.
func (w *world) foundAlone(retention string) *instance {
	w.home = w.newPath("books")
	for range 4 {
		w.nodes = append(w.nodes,
			&instance{path: w.newPath("node"), retention: retention, address: must(ports.Free(1))})
	}
	n := w.nodes[0]
	must(datadir.CreateCluster([]datadir.Place{{Path: n.path, Address: n.address}}, datadir.Options{
		Home: w.home, Clients: clients, Admins: []string{"admin"}, CheckpointEvery: checkpointEvery,
	}))
	w.configure(n)
	w.start(n)
	check(w.submit(operator, []string{
		"CreateCurrency USD 2", `Open "cash" floor none`,
		`Open "fees"`,
	}, juno.Batch))
	return n
}

func (w *world) addObserver(n *instance) {
	w.juno("node", "add", w.home, n.path, "--address", n.address)
	w.configure(n)
	w.start(n)
	w.catchUp()
}

func (w *world) moveByExport() {
	n, file, moved := w.foundAlone("all"), w.newPath("export"), w.newPath("moved")
	w.whileStopped(n, func() {
		w.juno("snapshot", "export", n.path, file)
		w.juno("snapshot", "import", file, moved, "--keys", n.path)
		w.juno("promote", moved, "--accept-loss")
		n.path = moved
	})
	w.checkReaders(n, n.Dropped())
	before := n.Head().Index
	w.addObserver(w.nodes[1])
	w.checkReaders(w.nodes[1], n.Dropped())
	early := w.newPath("before-admission")
	w.juno("restore", w.nodes[1].path, early, "--to", fmt.Sprint(before))
	w.juno("verify", early, "--unpinned")
}

func (w *world) growAndRotate() {
	fillLog(w, w.foundAlone("all"))
	for i, n := range w.nodes[1:] {
		w.addObserver(n)
		if i == 0 {
			w.checkReaders(n, 0)
		}
		w.juno("node", "promote", w.home, fmt.Sprint(i+2))
	}
	for _, n := range w.nodes[:2] {
		w.juno("node", "rotate", n.path, w.target())
		w.catchUp()
	}
	fillLog(w, nil)
	w.juno("shell", w.home, "--as", operator, "-c", noEffect) // the clients' directory by itself
	w.checkReaders(w.nodes[1], 0)
}

func (w *world) recoverShortened() {
	n := w.foundAlone("archived")
	await("a shortened log", func() bool {
		fillLog(w, n)
		return n.Dropped() > 0
	})
	w.checkReaders(n, 0)
	old, predecessor := n.path, n.Directory().Genesis.ID().String()
	check(w.disconnect())
	w.stop(n)
	key, genesis, whole := w.newPath("key"), w.newPath("genesis"), w.newPath("whole")
	w.juno("key", "generate", key, "--name", "new", "--role", "node", "--address", n.address)
	w.juno("recover", "approve", w.home, genesis, "--from", old, "--member", key+".pub")
	ledger := "--ledger=" + must(juno.ParseGenesis(must(os.ReadFile(genesis)))).ID().String()
	w.juno("recover", "adopt", w.home, genesis, ledger)
	n.path = w.newPath("successor")
	w.juno("join", n.path, genesis, ledger, "--key", key)
	check(os.CopyFS(whole, os.DirFS(n.path)))
	w.configure(n)
	w.juno("recover", "seed", n.path, old)
	w.start(n)
	w.checkReaders(n, 0)

	w.juno("recover", "seed", whole, old, w.archivePath())
	if got := w.extentOf(whole); got.start != 0 || got.checkpoints == 0 {
		oneReader.failf("a node that is seeded with the archive has %+v", got)
	}
	w.whileStopped(n, func() { check(os.RemoveAll(filepath.Join(w.archivePath(), predecessor))) })
	status, _ := w.execute(w.program, "status", w.target(), "--as", operator)
	if !strings.Contains(string(status), "put the folder "+predecessor) {
		oneReader.failf("the status does not name the missing predecessor:\n%s", status)
	}
}

// extent is the part of a history that juno verify has checked.
type extent struct {
	start, proven, held juno.Index
	checkpoints         uint64
}

func (w *world) extentOf(args ...string) extent {
	var v verify.VerdictRecord
	check(json.Unmarshal(w.juno(append([]string{"verify", "--format=json"}, args...)...), &v))
	x := extent{start: v.Start.Index, proven: v.Proven.Index, held: v.Held.Index}
	for _, c := range v.Checks {
		if c.Check == executor.CheckCheckpoints {
			x.checkpoints += c.Items
		}
	}
	return x
}

// whilePaying calls f between the first and the last of a stream of payments.
func (w *world) whilePaying(f func()) {
	pay := func() error {
		return w.submit(operator, []string{`Post debit "cash" 1 USD, credit "fees" 1 USD`},
			juno.Single)
	}
	check(pay())
	stop, failed := make(chan struct{}), make(chan error)
	go func() {
		for err := error(nil); ; err = errors.Join(err, pay()) {
			select {
			case <-time.After(30 * time.Millisecond):
			case <-stop:
				failed <- err
				return
			}
		}
	}()
	defer func() {
		close(stop)
		check(<-failed)
	}()
	f()
}

// checkReaders requires all readers of each kind of copy to agree. The history that a node and its
// archive have begins after start.
func (w *world) checkReaders(n *instance, start juno.Index) {
	backup, export, archive := w.newPath("backup"), w.newPath("export"), w.archivePath()
	var acknowledged juno.Index
	w.whilePaying(func() {
		acknowledged = w.catchUp()
		w.juno("backup", n.path, backup)
		w.juno("snapshot", "export", n.path, export)
		w.juno("archive", n.path, "--to", archive)
	})
	voters, ledger := n.Membership().Voters, "--ledger="+n.Directory().Genesis.ID().String()
	for _, source := range []string{backup, export, archive} {
		want := w.extentOf(source, ledger)
		if source != export {
			want.start = start
		}
		if len(voters) == 1 && voters[0].ID == n.NodeID() { // it commits an entry by writing it
			want.proven = want.held
		}
		if want.proven < acknowledged {
			oneReader.failf("%s has %+v, and entry %d was acknowledged", source, want, acknowledged)
		}
		for flag, added := range map[string]juno.Index{ledger: 0, "--update": 0, "--sandbox": 1} {
			path := w.newPath("restored")
			w.juno("restore", source, path, ledger, flag)
			got := w.extentOf(path, "--unpinned")
			if got.start != want.start || got.proven != want.proven+added ||
				got.checkpoints < want.checkpoints {
				oneReader.failf("restore %s %s gives %+v, want %+v", source, flag, got, want)
			}
			if flag == ledger && got.start == 0 {
				w.juno("dataset", path, "--to", path+".data")
				w.juno("verify", path, "--against", source, ledger, "--hash-only")
			}
		}
		out := w.juno("recover", "inspect", w.home, source)
		var head juno.Index
		_, line, _ := strings.Cut(string(out), "\nhead: ")
		if _, err := fmt.Sscanf(line, "%d", &head); err != nil || head < want.proven {
			oneReader.failf("%s has %+v, and a recovery finds:\n%s", source, want, out)
		}
	}
}
