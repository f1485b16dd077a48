package main

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"math/rand/v2"
	"os"
	"runtime/debug"
	"sync"

	"juno"
	"juno/datadir"
	"juno/embedded"
)

// garbagePercent is the setting of Go's collector in the juno command.
const garbagePercent = 50

// node is the inside of a worker.
type node struct {
	ledger *embedded.Ledger
	clock  func() juno.Millis // nil: the machine's
	rows   [][]string         // for the next reply
}

var operations = map[string]func(*node, request) error{
	"create":  (*node).create,
	"history": (*node).history,
	"open":    (*node).open,
	"restart": (*node).restart,
	"load":    (*node).load,
	"query":   (*node).query,
	"close":   func(n *node, _ request) error { return n.ledger.Close() },
}

// serve answers requests until standard input ends.
func serve() error {
	if os.Getenv("GOGC") == "" {
		debug.SetGCPercent(garbagePercent)
	}
	in, out := json.NewDecoder(os.Stdin), json.NewEncoder(os.Stdout)
	var n node
	for {
		var q request
		if err := in.Decode(&q); errors.Is(err, io.EOF) {
			return nil
		} else if err != nil {
			return err
		}
		r, err := metered(q, func() error { return operations[q.Do](&n, q) })
		if err != nil {
			return err
		}
		r.Rows, n.rows = n.rows, nil
		if err := out.Encode(r); err != nil {
			return err
		}
	}
}

func clientName(key int) string { return fmt.Sprint("c", key) }

func (n *node) open(q request) (err error) {
	n.ledger, err = embedded.Open(q.Dir, embedded.Options{
		Clock: n.clock, Warn: func(text string) { say("warning: %s", text) },
	})
	return err
}

// restart opens the ledger and commits one transfer, so that work put off until then counts.
func (n *node) restart(q request) error {
	if err := n.open(q); err != nil {
		return err
	}
	_, err := n.submitAs(clientName(0), juno.Single, transfer{0, 1, 1, 0}.command())
	return err
}

// initialize makes and opens a ledger with a currency and no accounts.
func (n *node) initialize(q request) error {
	o := datadir.Options{Clients: []string{"operator"}, Open: true}
	for key := range q.Workload.Keys {
		o.Clients = append(o.Clients, clientName(key))
	}
	if n.clock != nil {
		o.Created = n.clock()
	}
	if _, err := datadir.Create(q.Dir, o); err != nil {
		return err
	}
	if err := n.open(q); err != nil {
		return err
	}
	_, err := n.submitAs("operator", juno.Single, "CreateCurrency USD 2")
	return err
}

// create makes a ledger and funds its accounts.
func (n *node) create(q request) error {
	if err := n.initialize(q); err != nil {
		return err
	}
	return n.fund(q.Workload, func(string, transfer, *juno.Outcome) {})
}

// recorder is told of every transfer that a client has committed.
type recorder func(client string, t transfer, o *juno.Outcome)

func (n *node) fund(w workload, record recorder) error {
	for first := 0; first < w.Accounts; first += batchSize {
		var batch []transfer
		for a := first; a < min(first+batchSize, w.Accounts); a++ {
			batch = append(batch, transfer{source: -1, target: a, cents: openingCents})
		}
		if err := n.commit("operator", batch, record); err != nil {
			return err
		}
	}
	return nil
}

func (n *node) commit(client string, batch []transfer, record recorder) error {
	texts := make([]string, len(batch))
	for i, t := range batch {
		texts[i] = t.command()
	}
	outcomes, err := n.submitAs(client, juno.Batch, texts...)
	for i := range outcomes {
		record(client, batch[i], &outcomes[i])
	}
	return err
}

// load commits exactly q.Transfers transfers.
func (n *node) load(q request) (err error) {
	w := q.Workload
	clients := make([]*embedded.Client, w.Keys)
	for key := range clients {
		if clients[key], err = n.ledger.Client(clientName(key)); err != nil {
			return err
		}
	}
	mode, size := juno.Batch, batchSize
	if w.Single {
		mode, size = juno.Single, 1
	}
	seed, errs := uint64(n.ledger.Head().Index), make([]error, w.Callers)
	var callers sync.WaitGroup
	for c := range w.Callers {
		callers.Go(func() {
			r, ids := rand.New(rand.NewPCG(uint64(c), seed)), &uuids{}
			for left := (q.Transfers + c) / w.Callers; left > 0 && errs[c] == nil; left -= size {
				texts := make([]string, min(left, size))
				for i := range texts {
					texts[i] = w.command(r, ids)
				}
				_, errs[c] = submit(clients[c%w.Keys], mode, texts)
			}
		})
	}
	callers.Wait()
	return errors.Join(errs...)
}

func (n *node) submitAs(name string, mode juno.Mode, texts ...string) ([]juno.Outcome, error) {
	client, err := n.ledger.Client(name)
	if err != nil {
		return nil, err
	}
	return submit(client, mode, texts)
}

// submit fails unless every command is applied, and for the first time.
func submit(client *embedded.Client, mode juno.Mode, texts []string) ([]juno.Outcome, error) {
	outcomes, err := client.Submit(context.Background(), texts, mode, nil)
	if err != nil {
		return nil, err
	}
	for i := range outcomes {
		o := &outcomes[i]
		if o.Err != nil {
			return nil, o.Err
		}
		if o.Result.Status != juno.StatusOK || o.Replayed {
			return nil, fmt.Errorf("%s: not applied: %s", texts[i], o.Result.Message)
		}
	}
	return outcomes, nil
}

// query reads all rows of a query.
func (n *node) query(q request) error {
	rows, err := n.ledger.Query(context.Background(), juno.Query{Text: q.Query})
	if err != nil {
		return err
	}
	defer rows.Close()
	for row, ok := rows.Next(); ok; row, ok = rows.Next() {
		if q.Rows {
			texts := make([]string, len(row))
			for i, value := range row {
				texts[i] = value.Plain()
			}
			n.rows = append(n.rows, texts)
		}
	}
	return rows.Err()
}
