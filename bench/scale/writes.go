package main

import (
	"fmt"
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

var shapes = []shape{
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
		"references", "a reference per transfer",
		workload{Accounts: 100_000, Keys: batchClients, Callers: batchClients, References: true},
		400_000, false,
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

// writer is a shape, at the scale of the run, with its open ledger.
type writer struct {
	shape
	*worker
	dir    string
	before float64 // bytes on disk
}

func measureWrites(s *settings, r *results) error {
	var writers []*writer
	for _, shape := range shapes {
		if !s.match.MatchString(shape.id) || shape.id == baselineID && s.baseline == "" {
			continue
		}
		w, err := s.startWriter(shape, r)
		if err != nil {
			return err
		}
		defer w.kill()
		writers = append(writers, w)
	}
	for round := range s.rounds {
		for _, w := range inTurns(writers, round) {
			turns := []func() error{func() error { return w.round(s, r, round) }}
			if w.tigerBeetle && s.tigerBeetle != "" {
				turns = append(turns, func() error { return s.runTigerBeetle(w.shape, r) })
			}
			for _, turn := range inTurns(turns, round) {
				if err := turn(); err != nil {
					return fmt.Errorf("%s: %w", w.id, err)
				}
			}
		}
	}
	for _, w := range writers {
		if _, err := w.close(); err != nil {
			return err
		}
		after, err := ledgerBytes(w.dir)
		if err != nil {
			return err
		}
		r.add(w.id+"/disk", (after-w.before)/float64(s.rounds*w.transfers))
	}
	return nil
}

func (s *settings) startWriter(shape shape, r *results) (w *writer, err error) {
	shape.Accounts, shape.transfers = s.scaled(shape.Accounts), s.scaled(shape.transfers)
	shape.Callers = s.scaled(shape.Callers)
	shape.Keys = min(shape.Keys, shape.Callers)
	w = &writer{shape: shape, dir: filepath.Join(s.data, "writes-"+shape.id)}
	program := ""
	if shape.id == baselineID {
		if program, r.Versions["baseline"], err = s.buildBaseline(); err != nil {
			return nil, err
		}
		w.dir += "-" + r.Versions["baseline"]
	}
	err = once(w.dir, func() error { return s.create(program, w.dir, w.workload) })
	if err != nil {
		return nil, err
	}
	if w.before, err = ledgerBytes(w.dir); err != nil {
		return nil, err
	}
	w.worker, err = s.open(program, w.dir)
	return w, err
}

func (w *writer) round(s *settings, r *results, round int) error {
	got, err := w.ask(request{
		Do: "load", Workload: w.workload, Transfers: w.transfers, Quiet: s.quiet,
		Profile: s.profile(w.id, round),
	})
	if err == nil {
		r.addLoad(w.id, w.transfers, got)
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
