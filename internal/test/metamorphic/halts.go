package metamorphic

import (
	"fmt"
	"math/rand/v2"
	"os"
	"path/filepath"
	"slices"
	"testing"

	"juno"
	"juno/datadir"
	"juno/internal/serve"
	"juno/internal/serve/backend"
)

// CheckHalts cuts off, replaces and restores the nodes of a halted cluster while all front ends
// pay, and compares every reported outcome with the final log. engine may be nil.
func CheckHalts(t *testing.T, program string, engine *Engine) {
	c := reference(program, juno.RulesVersion())
	c.engine, c.retention = engine, slices.Repeat(c.retention, 4)
	failed := inWorld(t.Context(), c, func(w *world) {
		w.rand = rand.New(rand.NewPCG(*firstSeed, 0))
		w.create()
		setup := []string{"CreateCurrency USD 2", `Open "fees"`}
		for _, client := range clients {
			setup = append(setup, fmt.Sprintf("Open %q owner %[1]q floor none", client))
		}
		check(w.submit(operator, setup, juno.Batch))
		w.haltDuringPayments()
		w.replaceWhileHalted()
	})
	if failed != nil {
		t.Fatalf("seed %d: %v", *firstSeed, failed)
	}
}

func (w *world) awaitHalted(halted bool) {
	for _, n := range w.running() {
		failed := catch(func() {
			await("the mode", func() bool { return n.cutOff.Load() || n.Status().Halted == halted })
		})
		if failed != nil {
			haltLasts.failf("%s is halted: %t, want %t", n.path, !halted, halted)
		}
	}
}

func (w *world) resume() {
	w.juno("resume", w.home)
	w.awaitHalted(false)
}

// wantHaltLogged requires exactly one entry of a halt with a reason.
func (w *world) wantHaltLogged(reason string) {
	query := fmt.Sprintf(`SELECT description FROM log WHERE kind = 'mode' AND description LIKE `+
		`'halt writes, by an order dated %%"%s"; approved by administrator %%'`, reason)
	if rows := w.ask(query); len(rows) != 1 {
		haltLogged.failf("the halts for the reason %q are %q, want one", reason, rows)
	}
}

// haltDuringPayments halts while a node that is cut off holds payments, and resumes before that
// node returns.
func (w *world) haltDuringPayments() {
	n, payers := oneOf(w.rand, w.nodes...), w.clusterPayers()
	own, stop := w.nodePayers(n)
	defer stop()
	var p, throughNode payments
	p.pay(payers, toldPaid)
	throughNode.pay(own, toldPaid)

	w.setCutOff(n, true)
	throughNode.begin(own, toldPaid, toldNotPaid, toldUnknown)
	p.begin(payers, toldPaid, toldNotPaid, toldUnknown)
	w.juno("freeze", w.home, "--reason", "a node is cut off")
	p.wait()
	w.resume()
	w.setCutOff(n, false)
	throughNode.wait() // a leader answers for the entries in its log only now
	w.awaitHalted(false)
	w.wantHaltLogged("a node is cut off")

	// This order does not reach that node, which therefore accepts every payment.
	w.setCutOff(n, true)
	other := w.nodes[(slices.Index(w.nodes, n)+1)%len(w.nodes)]
	check(other.Halt(w.signHalt("a node misses it")))
	w.awaitHalted(true)
	p.pay(payers, toldNotPaid, toldUnknown)
	w.resume()
	w.setCutOff(n, false)
	w.wantHaltLogged("a node misses it")
	p.check(w)
	throughNode.check(w)
}

func (w *world) setCutOff(n *instance, cut bool) {
	n.cutOff.Store(cut)
	if w.engine != nil {
		w.engine.CutOff(n.NodeID(), cut)
	}
}

// nodePayers returns the ways to pay through one node.
func (w *world) nodePayers(n *instance) (_ map[string]payer, stop func()) {
	ports, closePorts := w.nodePorts(n)
	unshare := must(backend.Share(n.Ledger, func(error) {}))
	payers := map[string]payer{"own HTTP": w.httpPayer(ports), "own SQL": w.sqlPayer(ports)}
	payers["own shell"] = w.shellPayer(n.path)
	return payers, func() {
		unshare()
		closePorts()
	}
}

// nodePorts opens a node's own HTTP and PostgreSQL ports, which sign for the operator.
func (w *world) nodePorts(n *instance) (_ *serve.Server, stop func()) {
	if !w.isCluster() {
		return w.gateway(operator), func() {}
	}
	key := filepath.Join("keys", operator+".key")
	check(os.WriteFile(filepath.Join(n.path, key), must(os.ReadFile(filepath.Join(w.home, key))),
		0o600))
	local := backend.NewNode(backend.Options{}, n.Ledger, n.Report)
	ports := must(serve.Start(local, serve.Options{
		HTTP: "127.0.0.1:0", Flags: serve.Flags{Postgres: "127.0.0.1:0", SignAs: operator},
	}))
	return ports, func() {
		check(ports.Close())
		local.Disconnect()
	}
}

func (w *world) signHalt(reason string) *juno.ModeChange {
	home := must(datadir.Open(w.home))
	order := &juno.ModeChange{Halted: true, Nonce: uint64(w.now()), Reason: reason}
	admin := w.running()[0].Membership().Admins[0].Name
	order.Approve(must(home.AdminKey(admin)), home.Genesis.ID())
	return order
}

// replaceWhileHalted leaves no node that has received the order, and no key that has signed it.
func (w *world) replaceWhileHalted() {
	p := payments{sent: 1000} // after the references that are used
	order, away := w.signHalt("all is replaced"), w.rand.IntN(len(w.nodes))
	w.whileStopped(w.nodes[away], func() { // it returns with the disk of before the halt
		check(w.running()[0].Halt(order))
		w.awaitHalted(true)
		key := w.newPath("second")
		w.juno("key", "generate", key, "--name", "second", "--role", "admin")
		w.juno("join", w.home, "--key", key)
		w.juno("admin", "add", w.home, "--member", key+".pub", "--threshold", "1")
		w.juno("admin", "remove", w.home, "admin")
	})
	w.awaitHalted(true)
	w.wantHaltLogged(order.Reason)
	for _, i := range w.rand.Perm(len(w.nodes)) {
		check(w.disconnect())
		replace(w, w.nodes[i])
		w.catchUp()
		w.awaitHalted(true)
		p.pay(map[string]payer{"shell": w.shellPayer(w.target())}, toldNotPaid, toldUnknown)
	}
	order = w.signHalt("once more")
	check(w.nodes[0].Halt(order))
	w.resume()
	w.wantHaltLogged(order.Reason)
	for _, n := range w.nodes {
		_ = n.Halt(order) // an engine may refuse it only later
	}
	p.pay(w.clusterPayers(), toldPaid)
	p.check(w)
}
