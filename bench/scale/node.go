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
	"juno/internal/node"
)

// garbagePercent is the setting of Go's collector in the juno command.
const garbagePercent = 50

// subject is the ledger that a worker process has open.
type subject struct {
	ledger *node.Ledger
}

var operations = map[string]func(*subject, request) error{
	"create":  (*subject).create,
	"open":    (*subject).open,
	"restart": (*subject).restart,
	"load":    (*subject).load,
	"close":   func(n *subject, _ request) error { return n.ledger.Close() },
}

// serve answers requests until standard input ends.
func serve() error {
	if os.Getenv("GOGC") == "" {
		debug.SetGCPercent(garbagePercent)
	}
	in, out := json.NewDecoder(os.Stdin), json.NewEncoder(os.Stdout)
	var n subject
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
		if err := out.Encode(r); err != nil {
			return err
		}
	}
}

func clientName(key int) string { return fmt.Sprint("c", key) }

func (n *subject) open(q request) (err error) {
	n.ledger, err = node.Open(q.Dir, node.Options{
		Warn: func(text string) { say("warning: %s", text) },
	})
	return err
}

// restart opens the ledger and commits one transfer, so that work put off until then counts.
func (n *subject) restart(q request) error {
	if err := n.open(q); err != nil {
		return err
	}
	return n.submitAs(clientName(0), juno.Single, transfer{0, 1, 1, 0}.command())
}

// initialize makes and opens a ledger with a currency and no accounts.
func (n *subject) initialize(q request) error {
	o := datadir.Options{Clients: []string{"operator"}, Open: true}
	for key := range batchClients {
		o.Clients = append(o.Clients, clientName(key))
	}
	if _, err := datadir.Create(q.Dir, o); err != nil {
		return err
	}
	if err := n.open(q); err != nil {
		return err
	}
	return n.submitAs("operator", juno.Single, "CreateCurrency USD 2")
}

// create makes a ledger and funds its accounts.
func (n *subject) create(q request) error {
	if err := n.initialize(q); err != nil {
		return err
	}
	for first := 0; first < q.Workload.Accounts; first += batchSize {
		var texts []string
		for a := first; a < min(first+batchSize, q.Workload.Accounts); a++ {
			texts = append(texts, transfer{source: -1, target: a, cents: openingCents}.command())
		}
		if err := n.submitAs("operator", juno.Batch, texts...); err != nil {
			return err
		}
	}
	return nil
}

// load commits exactly q.Transfers transfers.
func (n *subject) load(q request) (err error) {
	w := q.Workload
	clients := make([]*node.Client, batchClients)
	for key := range clients {
		if clients[key], err = n.ledger.Client(clientName(key)); err != nil {
			return err
		}
	}
	seed, errs := uint64(n.ledger.Head().Index), make([]error, batchClients)
	var callers sync.WaitGroup
	for c := range batchClients {
		callers.Go(func() {
			r, ids := rand.New(rand.NewPCG(uint64(c), seed)), &uuids{}
			share := (q.Transfers + c) / batchClients
			for left := share; left > 0 && errs[c] == nil; left -= batchSize {
				texts := make([]string, min(left, batchSize))
				for i := range texts {
					texts[i] = w.command(r, ids)
				}
				errs[c] = submit(clients[c], juno.Batch, texts)
			}
		})
	}
	callers.Wait()
	return errors.Join(errs...)
}

func (n *subject) submitAs(name string, mode juno.Mode, texts ...string) error {
	client, err := n.ledger.Client(name)
	if err != nil {
		return err
	}
	return submit(client, mode, texts)
}

// submit fails unless every command is applied, and for the first time.
func submit(client *node.Client, mode juno.Mode, texts []string) error {
	outcomes, err := client.SubmitEach(context.Background(), texts, mode, nil)
	if err != nil {
		return err
	}
	for i := range outcomes {
		o := &outcomes[i]
		if o.Err != nil {
			return o.Err
		}
		if o.Result.Status != juno.StatusOK || o.Replayed {
			return fmt.Errorf("%s: not applied: %s", texts[i], o.Result.Message)
		}
	}
	return nil
}
