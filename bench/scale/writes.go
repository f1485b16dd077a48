package main

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"

	"juno/internal/bench/stats"
)

// shape is a workload with a name, at full scale.
type shape struct {
	id string
	workload
	transfers   int  // in one round
	tigerBeetle bool // TigerBeetle runs it too
}

// paymentsPerRound is long enough for both stores to compact.
const paymentsPerRound = 1_500_000

// Shapes with largeAccounts get only largeRounds, since TigerBeetle creates them anew in each.
const largeAccounts, largeRounds = 5_000_000, 2

// payments are the shapes of the headline: journal entries.
var payments = []shape{
	{"100k-none", posts(100_000, noReferences), paymentsPerRound, false},
	{"100k-random", posts(100_000, randomReferences), paymentsPerRound, true},
	{"100k-ordered", posts(100_000, orderedReferences), paymentsPerRound, true},
	{"1m-random", posts(1_000_000, randomReferences), paymentsPerRound, true},
	{"1m-ordered", posts(1_000_000, orderedReferences), paymentsPerRound, true},
	{"5m-random", posts(largeAccounts, randomReferences), paymentsPerRound, true},
	{"5m-ordered", posts(largeAccounts, orderedReferences), paymentsPerRound, true},
}

// measurePayments drops a shape that fails, and goes on with the others.
func (s *settings) measurePayments() error {
	var errs []error
	failed := map[string]bool{}
	for round := range s.rounds {
		for _, shape := range inTurns(payments, round) {
			done := failed[shape.id] || shape.Accounts == largeAccounts && round >= largeRounds
			if done || !s.match.MatchString(shape.id) {
				continue
			}
			if err := s.runShape(shape, round); err != nil {
				errs, failed[shape.id] = append(errs, fmt.Errorf("%s: %w", shape.id, err)), true
			}
			if interrupted.Err() != nil {
				return errors.Join(append(errs, context.Cause(interrupted))...)
			}
		}
	}
	return errors.Join(errs...)
}

func (s *settings) runShape(shape shape, round int) error {
	shape.Accounts, shape.transfers = s.scaled(shape.Accounts), s.scaled(shape.transfers)
	turns := []func() error{func() error { return s.runJuno(shape, round) }}
	if shape.tigerBeetle && s.tigerBeetle != "" {
		turns = append(turns, func() error { return s.runTigerBeetle(shape) })
	}
	for _, turn := range inTurns(turns, round) {
		if err := turn(); err != nil {
			return err
		}
	}
	return nil
}

// copyFunded makes a closed ledger that has only the accounts of a workload. Millions of them take
// long to create, so it copies the ledger.
func (s *settings) copyFunded(l workload, dir string) error {
	funded := filepath.Join(s.data, fmt.Sprint("funded-", l.Accounts))
	if err := once(funded, func() error { return s.create(funded, l) }); err != nil {
		return err
	}
	return copyLedger(funded, dir)
}

// copyLedger waits for the disk, which would otherwise write the copy during a measurement.
func copyLedger(from, to string) error {
	if err := os.RemoveAll(to); err != nil {
		return err
	}
	_, err := output("", "cp", "-a", from, to)
	if err == nil {
		_, err = output("", "sync", "--file-system", to)
	}
	return err
}

// runJuno runs one round on a new ledger, so that its history is as long as TigerBeetle's.
func (s *settings) runJuno(shape shape, round int) error {
	dir := filepath.Join(s.data, "writes")
	defer os.RemoveAll(dir)
	if err := s.copyFunded(shape.workload, dir); err != nil {
		return err
	}
	before, err := ledgerBytes(dir)
	if err != nil {
		return err
	}
	w, err := s.open(dir)
	if err != nil {
		return err
	}
	defer w.kill()
	if err := s.load(w, shape, round); err != nil {
		return err
	}
	if _, err := w.close(); err != nil {
		return err
	}
	after, err := ledgerBytes(dir)
	s.results.Add("juno/"+shape.id+"/disk", "bytes each", (after-before)/float64(shape.transfers))
	return err
}

// load commits the transfers of a shape, and records what they took.
func (s *settings) load(w *worker, shape shape, round int) error {
	got, err := w.ask(request{
		Do: "load", Workload: shape.workload, Transfers: shape.transfers, Quiet: s.quiet,
		Profile: s.profile(shape.id, round),
	})
	if err != nil {
		return err
	}
	name, n := "juno/"+shape.id, float64(shape.transfers)
	s.results.Add(name, "payments/s", n/got.Wall).Note = stats.Figure(n) + " payments"
	s.results.Add(name+"/acknowledged", "payments/s", n/got.Acknowledged)
	s.results.Add(name+"/cpu", "µs each", got.CPU*1e6/n)
	s.results.Add(name+"/memory", "MiB", got.Anonymous)
	say("%s: %.1f µs of CPU each, %.0f/s (%.0f/s until acknowledged), %.0f MiB", shape.id,
		got.CPU*1e6/n, n/got.Wall, n/got.Acknowledged, got.Anonymous)
	return nil
}
