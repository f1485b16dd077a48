package main

import (
	"bytes"
	"fmt"
	"net"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"juno"
	"juno/datadir"
	"juno/internal/cli"
	"juno/internal/node/server"
	"juno/internal/sys/vfs"
	"juno/internal/test/testcluster"
	"juno/verify"
	"juno/wal"
)

// TestMove: four nodes that agreed by Juno's own consensus go on by CometBFT, as operators would do
// it, and lose nothing.
func TestMove(t *testing.T) {
	w := newOwnTown(t)
	w.client = w.connect("bank")
	w.call(t.Context(), w.client, 1, "CreateAccount sink")
	for n := juno.RequestID(2); n < 30; n++ {
		w.call(t.Context(), w.client, n, "transfer(source0->sink, 1%1)")
		w.acked[0]++
	}
	old, err := w.client.Receipt(t.Context(), 10)
	if err != nil {
		t.Fatal(err)
	}
	w.mode(true, 1)
	w.awaitAll()
	w.endAll()
	said := w.run("move", "--apart", "4", w.path(0), w.path(1), w.path(2), w.path(3))
	if _, err := server.Open(w.path(0), server.Options{}); err == nil {
		t.Error("Juno's own consensus goes on, too")
	}
	w.runAs = asValidator
	w.StartAll()
	w.mode(false, 2)
	for n := juno.RequestID(30); n < 40; n++ {
		w.call(t.Context(), w.client, n, "transfer(source0->sink, 1%1)")
		w.acked[0]++
	}
	again, err := w.client.Receipt(t.Context(), 10)
	if err != nil {
		t.Fatal(err)
	}
	for _, text := range [][]byte{old, again} {
		r, err := juno.ParseReceipt(text)
		if err == nil {
			_, err = verify.ReceiptAnyResult(r, w.client.Cluster())
		}
		if err != nil {
			t.Errorf("the receipt of an entry before: %v\n%s", err, said)
		}
	}
	w.replaceAfterMove()
	// The blocks do not hold the entries of before: who loses them needs a state, which in the end
	// only those have that took it over themselves.
	for i := validators - 1; i > 0; i-- {
		begin := time.Now()
		w.kill(i)
		w.run("reset", "--state", w.path(i))
		w.start(i)
		w.awaitAll()
		t.Logf("node%d is back without files after %.1f s", i+1, time.Since(begin).Seconds())
		log, err := wal.OpenReader(vfs.OS{}, filepath.Join(w.path(i), "log"), w.client.Cluster())
		if err != nil {
			t.Fatal(err)
		}
		if log.Close(); log.Start().Index == 0 {
			t.Error("the node has the whole log, and not a state")
		}
	}
	w.compare()
}

// replaceAfterMove replaces the last node with only the public files of another, and with an
// address for validators that this machine lacks, as behind NAT. It gets the whole history.
func (w *town) replaceAfterMove() {
	const last = validators - 1
	public, config := w.t.TempDir(), filepath.Join("comet", "config")
	w.kill(last)
	w.check(os.RemoveAll(w.path(last)),
		os.CopyFS(filepath.Join(public, config), os.DirFS(filepath.Join(w.path(0), config))),
		os.Remove(filepath.Join(public, config, "node_key.json")))
	w.juno("node", "recover", w.dir, w.path(last), fmt.Sprint(validators))
	_, port, _ := net.SplitHostPort(testcluster.Address(w.t, 1))
	w.run("join", w.path(last), "--from", public, "--listen", "192.0.2.1:"+port)
	w.start(last)
	w.juno("status", "--connect", w.dir, "--wait", "2m")
	w.client = w.connect("bank")
	w.awaitAll()
	w.Stop(validators)
	w.juno("verify", w.path(last))
	got := w.juno("shell", w.path(last), "--read", "local", "--format", "csv",
		"-c", "SELECT count(*) FROM transfers")
	if !strings.Contains(got, fmt.Sprintf("\n%d\n", w.paid())) {
		w.t.Errorf("the new node counts %s, want %d transfers", got, w.paid())
	}
	w.start(last)
}

// newOwnTown starts four voters on Juno's own consensus.
func newOwnTown(t *testing.T) *town {
	t.Helper()
	w, _ := createTown(t, validators, "bank")
	w.runAs = asServer
	w.StartAll()
	return w
}

// run runs a command of the program.
func (w *town) run(words ...string) string {
	w.t.Helper()
	said := &bytes.Buffer{}
	if code := program().Run(w.t.Context(), cli.Console{Out: said, Err: said}, words); code != 0 {
		w.t.Fatalf("juno-comet %s: exit code %d: %s", strings.Join(words, " "), code, said)
	}
	return said.String()
}

// mode halts the ledger, or resumes it.
func (w *town) mode(halted bool, nonce uint64) {
	w.t.Helper()
	home, err := datadir.Open(w.dir)
	if err != nil {
		w.t.Fatal(err)
	}
	key, err := home.AdminKey("a")
	if err != nil {
		w.t.Fatal(err)
	}
	change := &juno.ModeChange{Halted: halted, Nonce: nonce, Reason: "it moves"}
	change.Approve(key, home.Genesis.ID())
	if _, err := w.client.ChangeMode(w.t.Context(), change); err != nil {
		w.fail(err.Error())
	}
}

// endAll ends all nodes, the leader last: or else the others get another one, and that an entry.
func (w *town) endAll() {
	w.t.Helper()
	var lead juno.NodeID
	for _, n := range w.client.Status(w.t.Context()) {
		if n.Err == nil {
			lead = n.Report.Leader
		}
	}
	for id := range w.Running() {
		if id != lead {
			w.Stop(id)
		}
	}
	w.StopAll()
}
