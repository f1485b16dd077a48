package main

import (
	"fmt"
	"os"
	"path/filepath"

	"juno/bench/measure"
)

// store is a peer that holds accounts and transfers in a directory. Every method that changes
// something returns only when the change is durable.
type store interface {
	// fund creates the accounts with their opening balances in a new directory.
	fund() error
	// transfer moves one unit and keeps a record of it; it is safe for concurrent use.
	transfer(measure.Pair) error
	// batch moves one unit for each pair in one transaction, and keeps a record of each.
	batch([]measure.Pair) error
	// check adds up all balances and counts the records of transfers.
	check() (sum int64, transfers int, err error)
	// close leaves everything on disk in its smallest ordinary form.
	close() error
}

// peer is one way to open one store.
type peer struct {
	name   string
	module string // its version goes into the note
	note   string
	// open opens a directory that may be new, for the load to come.
	open func(dir string, l load) (store, error)
}

var peers = []peer{
	{
		name: "immudb", module: "github.com/codenotary/immudb", open: openImmudb,
		note: "embedded/store, its default options and read-write transactions",
	},
	{
		name: "immudb-tuned", module: "github.com/codenotary/immudb", open: openImmudbTuned,
		note: "embedded/store, accounts locked by the application, write-only transactions, " +
			"values in the transaction log, sync at once (after 0.5 ms with several clients)",
	},
}

// The loads that every peer is put under.
var (
	transferClients = []int{1, 64}
	batchClients    = []int{1, 16}
)

// batchTransfers is how many transfers one transaction of a batch holds. Two balances and a
// record each, that is below the 1024 entries that immudb allows in one transaction.
const batchTransfers = 300

// measurePeer puts one peer under every load, each in a directory of its own.
func measurePeer(p peer, plan measure.Plan, parent string) ([]measure.Result, error) {
	var results []measure.Result
	for _, clients := range transferClients {
		l := load{peer: p, plan: plan, clients: clients, measure: "transfer"}
		measured, err := l.run(parent)
		if err != nil {
			return nil, fmt.Errorf("transfer, %d clients: %w", clients, err)
		}
		results = append(results, measured)
	}
	for _, clients := range batchClients {
		l := load{peer: p, plan: plan, clients: clients, measure: "batch", batch: batchTransfers}
		measured, err := l.run(parent)
		if err != nil {
			return nil, fmt.Errorf("batch, %d clients: %w", clients, err)
		}
		results = append(results, measured)
	}
	return results, nil
}

// load is one peer under one load.
type load struct {
	peer    peer
	plan    measure.Plan
	clients int
	measure string
	batch   int // transfers in one transaction; 0 for one
}

// run funds a ledger, measures it, closes and reopens it, and checks the books.
func (l load) run(parent string) (measure.Result, error) {
	dir, err := os.MkdirTemp(parent, l.peer.name)
	if err != nil {
		return measure.Result{}, err
	}
	defer os.RemoveAll(dir)
	if err := l.fund(dir); err != nil {
		return measure.Result{}, fmt.Errorf("fund: %w", err)
	}
	result, transfers, err := l.drive(dir)
	if err != nil {
		return measure.Result{}, err
	}
	return result, l.examine(dir, transfers)
}

// fund makes the accounts.
func (l load) fund(dir string) error {
	s, err := l.peer.open(filepath.Join(dir, "ledger"), l)
	if err != nil {
		return err
	}
	if err := s.fund(); err != nil {
		return err
	}
	return s.close()
}

// drive runs the closed loop and returns how many transfers were acknowledged, also in warm-up.
func (l load) drive(dir string) (measure.Result, int, error) {
	s, err := l.peer.open(filepath.Join(dir, "ledger"), l)
	if err != nil {
		return measure.Result{}, 0, err
	}
	acknowledged := make([]int, l.clients)
	op := func(client int, pairs *measure.Pairs) (int, error) {
		if l.batch == 0 {
			acknowledged[client]++
			return 1, s.transfer(pairs.Next())
		}
		batch := make([]measure.Pair, l.batch)
		for i := range batch {
			batch[i] = pairs.Next()
		}
		acknowledged[client] += l.batch
		return l.batch, s.batch(batch)
	}
	result, err := l.plan.Loop(l.clients, op)
	if err != nil {
		return measure.Result{}, 0, err
	}
	result.Name, result.Unit = l.peer.name+"/"+l.measure, "transfers/s"
	result.Note = measure.Version(l.peer.module) + ", " + l.peer.note
	if l.batch > 0 {
		result.Note += fmt.Sprintf(", %d transfers in a transaction", l.batch)
	}
	total := 0
	for _, n := range acknowledged {
		total += n
	}
	return result, total, s.close()
}

// examine reopens the ledger and checks its books.
func (l load) examine(dir string, transfers int) error {
	s, err := l.peer.open(filepath.Join(dir, "ledger"), l)
	if err != nil {
		return fmt.Errorf("open again: %w", err)
	}
	defer s.close()
	sum, records, err := s.check()
	if err != nil {
		return fmt.Errorf("check: %w", err)
	}
	if want := int64(measure.Accounts * measure.Opening); sum != want || records != transfers {
		return fmt.Errorf("check: %d units and %d records after a restart, want %d and %d",
			sum, records, want, transfers)
	}
	return nil
}
