package main

import (
	"fmt"
	"os"
	"sync"
	"sync/atomic"
	"time"

	"juno/internal/cli"
	"juno/shell"
)

// phaseLinePeriod is the time between two lines of progress in a file or a pipe. It is long enough
// for a small task to stay silent in a script, also on a busy machine.
const phaseLinePeriod = 15 * time.Second

// phase shows the progress of one part of a long task: as a bar on a terminal, otherwise as lines.
type phase struct {
	bar         *shell.ProgressBar
	done, total atomic.Int64
	quit        chan struct{}
	printer     sync.WaitGroup
}

// startPhase begins showing the progress of a phase. The caller must call stop once.
func startPhase(c cli.Console, label string) *phase {
	s := &phase{bar: shell.NewProgressBar(c.Err, label), quit: make(chan struct{})}
	// A terminal has the bar, and needs no lines.
	if file, ok := c.Err.(*os.File); ok {
		if info, err := file.Stat(); err == nil && info.Mode()&os.ModeCharDevice != 0 {
			return s
		}
	}
	s.printer.Go(func() {
		tick := time.NewTicker(phaseLinePeriod)
		defer tick.Stop()
		for {
			select {
			case <-s.quit:
				return
			case <-tick.C:
			}
			if total := s.total.Load(); total > 0 {
				fmt.Fprintf(c.Err, "%s: %d of %d\n", label, s.done.Load(), total)
			} else if done := s.done.Load(); done > 0 {
				fmt.Fprintf(c.Err, "%s: %d\n", label, done)
			} else {
				fmt.Fprintln(c.Err, label)
			}
		}
	})
	return s
}

func (s *phase) report(done, total int) {
	s.bar.Report(done, total)
	s.done.Store(int64(done))
	s.total.Store(int64(total))
}

func (s *phase) stop() {
	s.bar.Stop()
	close(s.quit)
	s.printer.Wait()
}

// phases shows the progress of a task whose parts follow each other. One goroutine at a time uses
// it.
type phases struct {
	console cli.Console
	label   string
	current *phase
}

// of returns a function that reports the progress of the part with this label.
func (p *phases) of(label string) func(done, total int) {
	return func(done, total int) { p.report(label, done, total) }
}

func (p *phases) report(label string, done, total int) {
	if label != p.label {
		p.stop()
		p.label, p.current = label, startPhase(p.console, label)
	}
	p.current.report(done, total)
}

func (p *phases) stop() {
	if p.current != nil {
		p.current.stop()
	}
	p.label, p.current = "", nil
}
