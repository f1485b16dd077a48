package main

import (
	"fmt"
	"os"
	"path/filepath"
)

const (
	growthAccounts = 100_000
	// A ledger grows in growthSteps steps of stepPayments payments.
	stepPayments = 2_000_000
	growthSteps  = 10
	// crashPayments are committed right before a node is killed.
	crashPayments = 100_000
	// growthMiB is the node's memory_bytes.
	growthMiB = 512
)

// measureGrowth grows a ledger by one step, and a copy of it by all steps. It then restarts the two
// alternately.
func (s *settings) measureGrowth() error {
	step := shape{
		id: "stretch", workload: posts(s.scaled(growthAccounts), randomReferences),
		transfers: s.scaled(stepPayments),
	}
	short, long := filepath.Join(s.data, "short"), filepath.Join(s.data, "long")
	if err := s.copyFunded(step.workload, short); err != nil {
		return err
	}
	setting := fmt.Appendf(nil, "memory_bytes = %d\n", growthMiB<<20)
	if err := os.WriteFile(filepath.Join(short, "juno.conf"), setting, 0o600); err != nil {
		return err
	}
	if err := s.grow(short, step, 0, 1); err != nil {
		return err
	}
	if err := copyLedger(short, long); err != nil {
		return err
	}
	if err := s.grow(long, step, 1, growthSteps); err != nil {
		return err
	}
	for round := range s.rounds {
		for _, dir := range inTurns([]string{short, long}, round) {
			if err := s.restart(dir, step.workload, round); err != nil {
				return err
			}
		}
	}
	return nil
}

// grow runs the steps [from, to) on a ledger, in one process.
func (s *settings) grow(dir string, step shape, from, to int) error {
	w, err := s.open(dir)
	if err != nil {
		return err
	}
	defer w.kill()
	for n := from; n < to; n++ {
		if err := s.load(w, step, n); err != nil {
			return err
		}
		s.results.Add("juno/setting", "MiB", growthMiB)
	}
	_, err = w.close()
	return err
}

// restart times a start after a clean shutdown, and one after a SIGKILL that directly follows a
// load.
func (s *settings) restart(dir string, l workload, round int) error {
	start := func(how string) (*worker, error) {
		id := filepath.Base(dir) + "-" + how
		w, got, err := startWorker(request{Do: "restart", Dir: dir, Profile: s.profile(id, round)})
		if err != nil {
			return nil, fmt.Errorf("%s start: %w", id, err)
		}
		s.results.Add("juno/"+id, "s", got.Wall)
		say("%s start in %.3f s", id, got.Wall)
		return w, nil
	}
	w, err := start("clean")
	if err != nil {
		return err
	}
	_, err = w.ask(request{Do: "load", Workload: l, Transfers: s.scaled(crashPayments)})
	w.kill()
	if err != nil {
		return err
	}
	if w, err = start("crash"); err != nil {
		return err
	}
	_, err = w.close()
	return err
}
