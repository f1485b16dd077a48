package serve

import (
	"bytes"
	"context"
	"fmt"
	"log/slog"
	"os"
	"os/signal"
	"slices"
	"sync"
	"syscall"
	"time"
)

// pollEvery is how often watched files are read. A change takes effect when two reads in a row
// agree, so that a half-written file is not applied.
const pollEvery = 500 * time.Millisecond

// unsettledMax is after how many differing reads in a row a change takes effect anyway. Otherwise a
// script that keeps adding tokens would delay a revocation for as long as it runs.
const unsettledMax = 4

// watched is the files of one setting. They are compared by content, and opened by name each time,
// so it does not matter whether they are rewritten, renamed or behind a symbolic link that changes.
type watched struct {
	what  string // names the setting in the log, such as "tokens"
	paths []string
	// apply parses the contents, and puts what is valid into effect.
	apply func(contents [][]byte) error
	// onUnreadable, unless nil, is called in place of apply if a file cannot be read.
	onUnreadable func()
	// afterFailure tells the log what is in effect after a failed reload.
	afterFailure string
	// onCheck, unless nil, is called after every check.
	onCheck func(*slog.Logger)

	// piped has the contents of the files that can be read only once, as in --tokens <(…).
	piped map[string][]byte
	// handled is the last reading that was applied, or reported as invalid.
	handled reading
	// previous is the reading of the last check.
	previous reading
	// unsettled counts the checks in a row that have found a change, and have not handled it.
	unsettled int
	failed    bool // the reading in handled was invalid
}

// reading is the contents of files at one time, or why they could not be read.
type reading struct {
	contents [][]byte
	err      error
}

func (r reading) equal(other reading) bool {
	return fmt.Sprint(r.err) == fmt.Sprint(other.err) &&
		slices.EqualFunc(r.contents, other.contents, bytes.Equal)
}

// load reads and applies the files at startup.
func (w *watched) load() (err error) {
	w.piped = make(map[string][]byte)
	for _, path := range w.paths {
		if _, read := w.piped[path]; !read && special(path) {
			if w.piped[path], err = os.ReadFile(path); err != nil {
				return err
			}
		}
	}
	if w.handled = w.read(); w.handled.err != nil {
		return w.handled.err
	}
	return w.apply(w.handled.contents)
}

func (w *watched) read() (r reading) {
	for _, path := range w.paths {
		data, err := w.readFile(path)
		if err != nil {
			return reading{err: err}
		}
		r.contents = append(r.contents, data)
	}
	return r
}

func (w *watched) readFile(path string) ([]byte, error) {
	if data, ok := w.piped[path]; ok {
		return data, nil
	}
	if special(path) { // opening a pipe could block for ever
		return nil, fmt.Errorf("%s is not a regular file", path)
	}
	return os.ReadFile(path)
}

// special reports whether a path exists and is not a regular file, such as a pipe.
func special(path string) bool {
	info, err := os.Stat(path)
	return err == nil && !info.Mode().IsRegular()
}

// check applies the files if they have changed and settled, which means that the previous check has
// read the same contents. If forced is set, it applies them in any case.
func (w *watched) check(log *slog.Logger, forced bool) {
	if w.onCheck != nil {
		defer w.onCheck(log)
	}
	now := w.read()
	settled := now.equal(w.previous)
	w.previous = now
	if !forced && now.equal(w.handled) {
		w.unsettled = 0
		return
	}
	w.unsettled++
	if !forced && !settled && w.unsettled < unsettledMax {
		return
	}
	w.handled, w.unsettled = now, 0
	err := now.err
	if err == nil {
		err = w.apply(now.contents)
	} else if w.onUnreadable != nil {
		w.onUnreadable()
	}
	if w.failed = err != nil; w.failed {
		log.Error("cannot reload the "+w.what+"; "+w.afterFailure,
			"event", "reload_failed", "file", w.paths[0], "why", err.Error())
		return
	}
	log.Info("reloaded the "+w.what, "event", "reloaded", "file", w.paths[0])
}

// checkNow applies the files at once if they have changed, for a caller that knows them to be
// whole.
func (w *watched) checkNow(log *slog.Logger) {
	if !w.read().equal(w.handled) {
		w.check(log, true)
	}
}

// watch checks files regularly and at each signal, until stop is called.
func watch(all []*watched, signals <-chan os.Signal, log *slog.Logger) (stop func()) {
	if len(all) == 0 {
		return func() {}
	}
	return poll(signals, func(forced bool) { checkAll(all, log, forced) })
}

func checkAll(all []*watched, log *slog.Logger, forced bool) {
	for _, w := range all {
		w.check(log, forced)
	}
}

// poll calls check regularly until stop is called. At each signal it calls check with forced set.
func poll(signals <-chan os.Signal, check func(forced bool)) (stop func()) {
	ctx, cancel := context.WithCancel(context.Background())
	var running sync.WaitGroup
	running.Go(func() {
		tick := time.NewTicker(pollEvery)
		defer tick.Stop()
		for {
			select {
			case <-tick.C:
				check(false)
			case <-signals:
				check(true)
			case <-ctx.Done():
				return
			}
		}
	})
	return func() {
		cancel()
		running.Wait()
	}
}

// Hangups returns the SIGHUPs of the process, for Options.Reload. From now on none ends the
// process, not even during startup or shutdown.
func Hangups() <-chan os.Signal {
	signals := make(chan os.Signal, 1)
	signal.Notify(signals, syscall.SIGHUP)
	return signals
}
