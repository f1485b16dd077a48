package cometbft

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	abci "github.com/cometbft/cometbft/abci/types"

	"juno"
	"juno/cluster"
	"juno/datadir"
	"juno/internal/node"
	"juno/verify"
	"juno/verify/files"
)

// republic is a ledger of four voters on Juno's own consensus.
type republic struct {
	t      *testing.T
	home   *datadir.Directory
	places []datadir.Place
	nodes  []*node.Ledger
}

func newRepublic(t *testing.T) *republic {
	t.Helper()
	base := t.TempDir()
	r := &republic{t: t}
	for i := range 4 {
		r.places = append(r.places, datadir.Place{
			Path:    filepath.Join(base, fmt.Sprint(i+1)),
			Address: fmt.Sprintf("127.0.0.1:%d", 7101+i),
			Clients: []string{fmt.Sprint("client", i+1)},
		})
	}
	home := filepath.Join(base, "home")
	o := datadir.Options{Home: home, Open: true, Clients: []string{"bank"}, Admins: []string{"ann"}}
	_, err := datadir.CreateCluster(r.places, o)
	if err == nil {
		r.home, err = datadir.Open(home)
	}
	if err != nil {
		t.Fatal(err)
	}
	r.open()
	return r
}

// open starts all nodes.
func (r *republic) open() {
	r.t.Helper()
	lines := cluster.NewSwitch()
	r.nodes = nil
	for _, p := range r.places {
		l, err := node.Open(p.Path, node.Options{Transport: lines.Connect})
		if err != nil {
			r.t.Fatal(err)
		}
		r.t.Cleanup(func() { _ = l.Close() })
		r.nodes = append(r.nodes, l)
	}
}

// say has the first node's client submit commands.
func (r *republic) say(texts ...string) {
	r.t.Helper()
	c, err := r.nodes[0].Client("client1")
	if err != nil {
		r.t.Fatal(err)
	}
	outcomes, err := c.SubmitEach(r.t.Context(), texts, juno.Single, nil)
	for _, o := range outcomes {
		err = errors.Join(err, o.Err)
	}
	if err != nil {
		r.t.Fatal(err)
	}
}

// mode returns an order that administrators have signed.
func (r *republic) mode(halted bool, nonce uint64) *juno.ModeChange {
	r.t.Helper()
	key, err := r.home.AdminKey("ann")
	if err != nil {
		r.t.Fatal(err)
	}
	change := &juno.ModeChange{Halted: halted, Nonce: nonce, Reason: "test"}
	change.Approve(key, r.home.Genesis.ID())
	return change
}

// halt halts the ledger, and waits until all nodes are at the same entry.
func (r *republic) halt(nonce uint64) {
	r.t.Helper()
	if err := r.nodes[1].Halt(r.mode(true, nonce)); err != nil {
		r.t.Fatal(err)
	}
	for range 2 { // the first time shows where the last one is
		last := juno.Index(0)
		for _, l := range r.nodes {
			last = max(last, l.Status().Last.Index)
		}
		for _, l := range r.nodes {
			if err := l.Watch(r.t.Context(), func(s *cluster.Status) bool {
				return s.Halted && s.Committed.Index >= last
			}); err != nil {
				r.t.Fatal(err)
			}
		}
	}
}

// close ends all nodes, the leader last: or else the others get another one, and that an entry.
func (r *republic) close() {
	r.t.Helper()
	lead := r.nodes[0].Status().Leader - 1
	for i, l := range r.nodes {
		if juno.NodeID(i) == lead {
			defer func() {
				if err := l.Close(); err != nil {
					r.t.Fatal(err)
				}
			}()
		} else if err := l.Close(); err != nil {
			r.t.Fatal(err)
		}
	}
}

// leave has every node leave for CometBFT, and returns where they stood.
func (r *republic) leave() *Origin {
	r.t.Helper()
	var first *Origin
	for _, p := range r.places {
		o, err := r.origin(p.Path)
		if err != nil {
			r.t.Fatal(err)
		}
		if first == nil {
			first = o
		}
		if o.ID() != first.ID() {
			r.t.Fatalf("%s leaves at %+v, the first at %+v", p.Path, o, first)
		}
		home := filepath.Join(p.Path, HomeName)
		if _, err := CreatePeer(home, p.Address); err != nil {
			r.t.Fatal(err)
		}
		dir, err := datadir.Open(p.Path)
		if err := errors.Join(err, o.Write(home), dir.SetEngine(Name)); err != nil {
			r.t.Fatal(err)
		}
	}
	return first
}

func (r *republic) origin(path string) (*Origin, error) {
	dir, err := datadir.Open(path)
	if err != nil {
		return nil, err
	}
	return ReadOrigin(r.t.Context(), dir, nil)
}

// TestMove: a ledger goes on by CometBFT where Juno's own consensus ended. Its history stays, old
// receipts stay true, and it is halted until administrators resume it.
func TestMove(t *testing.T) {
	r := newRepublic(t)
	r.say("CreateAccount a", "CreateAccount b", "AdjustAccount a 1000%1")
	for range 20 {
		r.say("transfer(a->b, 1%1)")
	}
	old, err := r.nodes[0].Receipt(t.Context(), 10)
	if err != nil {
		t.Fatal(err)
	}
	r.halt(7)
	r.close()
	from := r.leave()
	a := &assembly{t: t, lines: cluster.NewSwitch(), home: r.home}
	for _, p := range r.places {
		a.nodes = append(a.nodes, a.drive(p.Path))
	}
	one := a.nodes[0]
	if got := stateHash(t, one.Ledger); got != from.State || one.Head().Pos != from.Last {
		t.Fatalf("it goes on at %s with state %s, want %s with %s", one.Head().Pos, got, from.Last,
			from.State)
	}
	if !one.Status().Halted {
		t.Error("it is not halted any more")
	}
	order := func(m *juno.ModeChange) []byte {
		return appendTransaction(nil, []juno.Entry{{Type: juno.EntryMode, Payload: m.Payload()}})
	}
	command := a.command("CreateAccount c")
	for name, tx := range map[string][]byte{
		"a command": command, "the order that halted it": order(r.mode(true, 7)),
	} {
		c, err := one.node.CheckTx(t.Context(), &abci.RequestCheckTx{Tx: tx})
		if err != nil || c.Code == 0 {
			t.Errorf("%s is taken while the ledger is halted: %v, %v", name, c, err)
		}
	}
	resume, payment := order(r.mode(false, 8)), a.command("transfer(a->b, 1%1)")
	for _, d := range a.nodes {
		d.decide(from.Time+1000, resume)
		d.decide(from.Time+2000, command, payment)
	}
	for _, d := range a.nodes {
		a.awaitProven(d, d.node.tip.Index)
	}
	for _, d := range a.nodes {
		text := fmt.Sprintf("%d: %s", len(a.nodes), d.path)
		r, err := d.Receipt(t.Context(), 10)
		if err != nil {
			t.Fatal(text, err)
		}
		for _, r := range []*juno.Receipt{old, r} {
			if _, err := verify.ReceiptAnyResult(r, from.Ledger); err != nil {
				t.Errorf("%s: the receipt of entry 10: %v", text, err)
			}
		}
		for at, want := range map[juno.Index]string{from.Last.Index: "20", d.Head().Index: "21"} {
			if got, err := d.Balance(t.Context(), "b", "XXX", at); err != nil ||
				got.String() != want {
				t.Errorf("%s: b holds %s as of %d, want %s; %v", text, got, at, want, err)
			}
		}
		if err := d.Close(); err != nil {
			t.Fatal(err)
		}
		v, err := files.Directory(t.Context(), d.path, files.Options{Pinned: from.Ledger})
		if err != nil || !v.Verified() || v.Unproven() > 0 {
			t.Errorf("%s: %v, %v", text, v, err)
		}
	}
}

// TestMoveTooEarly: a ledger does not leave before it has ended, and none that is damaged.
func TestMoveTooEarly(t *testing.T) {
	other := newRepublic(t)
	other.say("CreateAccount a")
	other.close()
	if _, err := other.origin(other.places[0].Path); !errors.Is(err, ErrNotEnded) {
		t.Errorf("without a halt: %v, want %v", err, ErrNotEnded)
	}
	r := newRepublic(t)
	r.say("CreateAccount a")
	r.halt(1)
	r.close()
	older := filepath.Join(t.TempDir(), "older")
	if err := os.CopyFS(older, os.DirFS(r.places[1].Path)); err != nil {
		t.Fatal(err)
	}
	r.open()
	if _, err := r.nodes[0].Propose(t.Context(), juno.EntryMode,
		r.mode(false, 2).Payload()); err != nil {
		t.Fatal(err)
	}
	r.say("CreateAccount b")
	r.halt(3)
	r.close()
	for name, from := range map[string]string{
		"the end of the log is missing": older,
		"the log is of another ledger":  other.places[1].Path,
	} {
		path := filepath.Join(t.TempDir(), "changed")
		log := filepath.Join(path, "log")
		if err := errors.Join(os.CopyFS(path, os.DirFS(r.places[1].Path)),
			os.RemoveAll(log), os.CopyFS(log, os.DirFS(filepath.Join(from, "log")))); err != nil {
			t.Fatal(err)
		}
		if o, err := r.origin(path); err == nil {
			t.Errorf("%s: it leaves at %+v", name, o)
		} else {
			t.Logf("%s: %v", name, err)
		}
	}
	// Whoever removes all traces of the end gets a node that the others do not speak to.
	sound, err := r.origin(r.places[0].Path)
	if err != nil {
		t.Fatal(err)
	}
	o, err := r.origin(older)
	if err != nil || o.ID() == sound.ID() {
		t.Errorf("an older copy leaves at %+v, %v, the others at %+v", o, err, sound)
	}
}

// TestBothGoOn: a log that Juno's own consensus has continued after the ledger moved is not taken
// for the ledger's.
func TestBothGoOn(t *testing.T) {
	r := newRepublic(t)
	r.say("CreateAccount a")
	r.halt(1)
	r.close()
	secret := &republic{t: t, home: r.home} // with copies of all keys
	for i, p := range r.places {
		p.Path = filepath.Join(t.TempDir(), fmt.Sprint(i+1))
		if err := os.CopyFS(p.Path, os.DirFS(r.places[i].Path)); err != nil {
			t.Fatal(err)
		}
		secret.places = append(secret.places, p)
	}
	r.leave()
	secret.open()
	if _, err := secret.nodes[0].Propose(t.Context(), juno.EntryMode,
		r.mode(false, 2).Payload()); err != nil {
		t.Fatal(err)
	}
	secret.say("CreateAccount b")
	secret.close()
	for _, name := range []string{"log", "state", "held"} {
		path, from := r.places[0].Path, secret.places[0].Path
		err := os.RemoveAll(filepath.Join(path, name))
		if err == nil {
			err = os.Rename(filepath.Join(from, name), filepath.Join(path, name))
		}
		if err != nil {
			t.Fatal(err)
		}
	}
	dir, err := datadir.Open(r.places[0].Path)
	if err != nil {
		t.Fatal(err)
	}
	engine := Engine(filepath.Join(dir.Path, HomeName), dir.Genesis, nil)
	l, err := node.Open(dir.Path, node.Options{Engine: engine})
	if err == nil {
		_ = l.Close()
	}
	if err == nil || !strings.Contains(err.Error(), "went on after entry") {
		t.Errorf("it opens with %v", err)
	}
}

// TestCrashInFirstBlock: a node that fails in the first block of a ledger that has moved, after
// CometBFT has stored the block, starts again and goes on with it.
func TestCrashInFirstBlock(t *testing.T) {
	path, _ := newPairWith(t, datadir.Options{Clients: []string{"bank"}, Admins: []string{"ann"}})
	r := &republic{t: t, places: []datadir.Place{{Path: path, Address: "127.0.0.1:7101"}}}
	var err error
	if r.home, err = datadir.Open(path); err != nil {
		t.Fatal(err)
	}
	l, err := node.Open(path, node.Options{})
	if err != nil {
		t.Fatal(err)
	}
	if err := errors.Join(l.Halt(r.mode(true, 1)), l.Close()); err != nil {
		t.Fatal(err)
	}
	from := r.leave()
	errDisk := errors.New("no space left on the disk")
	l, n := runAlone(t, path, func(o *node.EngineOptions) {
		o.StateHash = func(context.Context) (juno.Pos, juno.Hash, error) {
			return juno.Pos{}, juno.Hash{}, errDisk
		}
	})
	<-n.Failed()
	if err := l.Close(); !errors.Is(err, errDisk) {
		t.Fatalf("it ends with %v, want %v", err, errDisk)
	}
	l, n = runAlone(t, path, nil)
	if err := n.Halt(r.mode(false, 2)); err != nil {
		t.Fatal(err)
	}
	if err := n.Watch(t.Context(), func(s *cluster.Status) bool { return !s.Halted }); err != nil {
		t.Fatal(err)
	}
	if l.Head().Index != from.Last.Index+1 || l.Status().Term <= from.Term {
		t.Errorf("it is at %s in term %s, want the entry after %s and term %s", l.Head().Pos,
			l.Status().Term, from.Last, from.Term)
	}
}
