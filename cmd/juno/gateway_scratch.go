package main

import (
	"bufio"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"strings"
	"time"

	"juno/internal/cli"
	"juno/internal/command/journal"
	"juno/internal/node"
	"juno/internal/node/templedger"
	"juno/internal/serve"
	"juno/internal/serve/backend"
	"juno/internal/serve/service"
)

// gatewayToScratch serves a temporary ledger until standard input ends, so that the ledger cannot
// outlive the test that has started it. Only standard input can advance the ledger's clock; a
// network request cannot.
func gatewayToScratch(
	ctx context.Context, c cli.Console, clients []string, o serve.Options,
) (err error) {
	open := func(t *templedger.Control) (*node.Ledger, error) {
		return node.Open(t.Path, node.Options{Clock: t.Clock, Lookup: t.Lookup})
	}
	ledger, control, err := templedger.Start(clients, open)
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, control.Close()) }()
	defer service.Share(o.Log, ledger)()
	local := backend.NewNode(backendOptions(c), ledger, ledger.Report)
	defer local.Disconnect()
	o.GenerateToken = true
	ports, err := serve.Start(local, o)
	if err != nil {
		return err
	}
	reply := map[string]string{"url": ports.URL(), "directory": ledger.Directory().Path}
	if token := ports.Token(); token != "" {
		reply["token"] = token
	}
	if o.Postgres != "" {
		reply["postgres"] = ports.PostgresURL()
	}
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	ended := make(chan error, 2)
	go func() { ended <- ports.Wait(ctx) }()
	go func() { ended <- advanceOnInput(ctx, c, control, reply) }()
	err = <-ended
	return errors.Join(err, ports.Close())
}

// advanceOnInput advances the ledger's clock for each line of input, such as "advance 7 days". It
// prints reply as JSON with the ledger's time, once at the start and again after each line.
func advanceOnInput(
	ctx context.Context, c cli.Console, control *templedger.Control, reply map[string]string,
) error {
	lines := bufio.NewScanner(c.In)
	for {
		reply["time"] = control.Clock().String()
		if err := json.NewEncoder(c.Out).Encode(reply); err != nil {
			return err
		}
		if !lines.Scan() {
			return lines.Err()
		}
		duration, found := strings.CutPrefix(strings.TrimSpace(lines.Text()), "advance ")
		millis, err := journal.ParseDuration(duration)
		if !found || err != nil {
			return fmt.Errorf("input %.80q: want a line such as: advance 7 days", lines.Text())
		}
		if err := control.Advance(ctx, time.Duration(millis)*time.Millisecond); err != nil {
			return err
		}
	}
}
