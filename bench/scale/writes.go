package main

import (
	"fmt"
	"os"
	"path/filepath"
)

// shape is a workload with a name, at full scale.
type shape struct {
	id, text string
	workload
	transfers   int  // in one round
	tigerBeetle bool // TigerBeetle runs it too
}

// baselineID is the shape that the commit of -baseline runs.
const baselineID = "1k-baseline"

// paymentSizes are the numbers of accounts of the headline, each with its goal for time-ordered ids.
var paymentSizes = []struct {
	id          string
	accounts    int
	orderedGoal float64
}{{"100k", 100_000, 0.8}, {"1m", 1_000_000, 1}, {"5m", 5_000_000, 1}}

// paymentsPerRound is long enough for several snapshots, and for both stores to compact.
const paymentsPerRound = 3_000_000

// verifiedID is the shape whose ledger is verified.
const verifiedID = "100k-random"

// payments are the shapes of the headline: journal entries.
var payments = func() (all []shape) {
	for _, size := range paymentSizes {
		add := func(id, text string, kind references) {
			w := batches(size.accounts)
			w.Post, w.References = true, kind
			all = append(all, shape{size.id + id, text, w, paymentsPerRound, kind != noReferences})
		}
		add("-random", "random reference", randomReferences)
		add("-ordered", "time-ordered reference", orderedReferences)
		add("-none", "no reference", noReferences)
	}
	return all
}()

// transfers are the shapes of plain transfers.
var transfers = []shape{
	{baselineID, "uniform, at the baseline commit", batches(1000), 1_000_000, false},
	{"1k", "uniform", batches(1000), 1_000_000, true},
	{"1m", "uniform", batches(1_000_000), 1_400_000, true},
	{"100k", "uniform", batches(100_000), 1_000_000, true},
	{
		"skewed", "skewed",
		workload{Accounts: 100_000, Keys: batchClients, Callers: batchClients, Skewed: true},
		600_000, true,
	},
	{
		"one-key", "single commands of 1,000 callers, one key",
		workload{Accounts: 100_000, Keys: 1, Callers: 1000, Single: true},
		100_000, false,
	},
	{
		"many-keys", "single commands of 1,000 callers, 1,000 keys",
		workload{Accounts: 100_000, Keys: 1000, Callers: 1000, Single: true},
		100_000, false,
	},
}

func measurePayments(s *settings, r *results) error { return s.measureShapes(payments, r) }
func measureWrites(s *settings, r *results) error   { return s.measureShapes(transfers, r) }

func (s *settings) measureShapes(shapes []shape, r *results) error {
	for round := range s.rounds {
		for _, shape := range inTurns(shapes, round) {
			if !s.match.MatchString(shape.id) || shape.id == baselineID && s.baseline == "" {
				continue
			}
			shape.Accounts, shape.transfers = s.scaled(shape.Accounts), s.scaled(shape.transfers)
			shape.Callers = s.scaled(shape.Callers)
			shape.Keys = min(shape.Keys, shape.Callers)
			turns := []func() error{func() error { return s.runJuno(shape, r, round) }}
			if shape.tigerBeetle && s.tigerBeetle != "" {
				turns = append(turns, func() error { return s.runTigerBeetle(shape, r) })
			}
			for _, turn := range inTurns(turns, round) {
				if err := turn(); err != nil {
					return fmt.Errorf("%s: %w", shape.id, err)
				}
			}
		}
	}
	return nil
}

// runJuno runs one round on a new ledger, which therefore has the history of TigerBeetle's.
func (s *settings) runJuno(shape shape, r *results, round int) (err error) {
	program, dir := "", filepath.Join(s.data, "writes")
	if shape.id == baselineID {
		if program, r.Versions["baseline"], err = s.buildBaseline(); err != nil {
			return err
		}
	}
	if err := os.RemoveAll(dir); err != nil {
		return err
	}
	defer os.RemoveAll(dir)
	if err := s.create(program, dir, shape.workload); err != nil {
		return err
	}
	before, err := ledgerBytes(dir)
	if err != nil {
		return err
	}
	w, err := s.open(program, dir)
	if err != nil {
		return err
	}
	defer w.kill()
	got, err := w.ask(request{
		Do: "load", Workload: shape.workload, Transfers: shape.transfers, Quiet: s.quiet,
		Profile: s.profile(shape.id, round),
	})
	if err != nil {
		return err
	}
	r.addLoad(shape.id, shape.transfers, got)
	if _, err := w.close(); err != nil {
		return err
	}
	after, err := ledgerBytes(dir)
	r.add(shape.id+"/disk", (after-before)/float64(shape.transfers))
	if err == nil && shape.id == verifiedID && s.juno != "" {
		err = s.timeVerify(dir, r, round)
	}
	return err
}

// addLoad records a load. Times are in µs per transfer, so that their mean is that of all rounds.
func (r *results) addLoad(id string, transfers int, got reply) {
	each := 1e6 / float64(transfers)
	r.add(id+"/cpu", got.CPU*each)
	r.add(id+"/wall", got.Wall*each)
	r.add(id+"/acknowledged", got.Acknowledged*each)
	r.add(id+"/memory", got.Anonymous)
	say("%s: %.1f µs of CPU per transfer, %.0f/s (%.0f/s until acknowledged), %.0f MiB", id,
		got.CPU*each, float64(transfers)/got.Wall, float64(transfers)/got.Acknowledged,
		got.Anonymous)
}
