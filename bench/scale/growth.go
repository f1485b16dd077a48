package main

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
)

const (
	growthAccounts = 100_000
	// A ledger grows by stretches of this many transfers.
	stretchTransfers = 2_000_000
	stretches        = 10
	// sumStretches is the length of the history at which sum(balance) is measured.
	sumStretches = 5
	// memoryStretches, the last ones, are compared with the first.
	memoryStretches = 3
	// crashTransfers are committed right before a node is killed.
	crashTransfers = 100_000
)

// aged is a ledger of some age: fresh, short or long.
type aged struct{ id, dir string }

// growth is one ledger that grows, and the copies that are made on the way.
type growth struct {
	*settings
	results            *results
	load               workload
	fresh, short, long aged
}

func measureGrowth(s *settings, r *results) error {
	at := func(id string) aged { return aged{id, filepath.Join(s.data, "growth-"+id)} }
	g := growth{s, r, batches(s.scaled(growthAccounts)), at("fresh"), at("short"), at("long")}
	if err := errors.Join(os.RemoveAll(g.fresh.dir), os.RemoveAll(g.short.dir),
		os.RemoveAll(g.long.dir)); err != nil {
		return err
	}
	if err := s.create("", g.fresh.dir, g.load); err != nil {
		return err
	}
	if err := g.grow(g.fresh, g.short, 0, 1); err != nil {
		return err
	}
	if err := g.grow(g.short, g.long, 1, stretches); err != nil {
		return err
	}
	peaks := r.Series["stretch/memory"]
	r.Series["short/memory"] = slices.Repeat(peaks[:1], memoryStretches)
	r.Series["long/memory"] = peaks[stretches-memoryStretches:]
	for round := range s.rounds {
		for _, ledger := range inTurns([]aged{g.short, g.long}, round) {
			if err := g.restart(ledger, round); err != nil {
				return err
			}
		}
	}
	return nil
}

// grow copies a ledger, and takes the copy from one number of stretches to another in one process.
func (g growth) grow(original, ledger aged, from, to int) error {
	if _, err := output("", "cp", "-a", original.dir, ledger.dir); err != nil {
		return err
	}
	w, err := g.open("", ledger.dir)
	if err != nil {
		return err
	}
	defer w.kill()
	transfers := g.scaled(stretchTransfers)
	for stretch := from; stretch < to; stretch++ {
		got, err := w.ask(request{
			Do: "load", Workload: g.load, Transfers: transfers, Quiet: g.quiet,
			Profile: g.profile("stretch", stretch),
		})
		if err != nil {
			return err
		}
		g.results.addLoad("stretch", transfers, got)
		if stretch+1 == sumStretches {
			if err := g.sumBalances(w); err != nil {
				return err
			}
		}
	}
	if _, err := w.close(); err != nil {
		return err
	}
	before, errBefore := ledgerBytes(g.fresh.dir)
	after, err := ledgerBytes(ledger.dir)
	g.results.add(ledger.id+"/disk", (after-before)/float64(to*transfers))
	return errors.Join(errBefore, err)
}

// sumBalances reads all balances of the grown ledger and of the fresh one in turns. Their sum is 0.
func (g growth) sumBalances(grown *worker) error {
	fresh, err := g.open("", g.fresh.dir)
	if err != nil {
		return err
	}
	defer fresh.kill()
	systems := []system{{"fresh", junoDatabase{fresh}}, {"grown", junoDatabase{grown}}}
	q := query{id: "sum", columns: "a", sql: "SELECT sum(balance) FROM accounts"}
	if err := g.compare(q, systems, g.results); err != nil {
		return err
	}
	_, err = fresh.close()
	return err
}

// restart times a start after a clean shutdown, and one after SIGKILL right behind a load.
func (g growth) restart(ledger aged, round int) error {
	start := func(how string) (*worker, error) {
		w, got, err := startWorker("", request{
			Do: "restart", Dir: ledger.dir, Profile: g.profile(ledger.id+"-"+how, round),
		})
		if err != nil {
			return nil, fmt.Errorf("%s start: %w", how, err)
		}
		g.results.add(ledger.id+"/"+how, got.Wall)
		say("%s: %s start in %.3f s", ledger.id, how, got.Wall)
		return w, nil
	}
	w, err := start("clean")
	if err != nil {
		return err
	}
	_, err = w.ask(request{Do: "load", Workload: g.load, Transfers: g.scaled(crashTransfers)})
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
