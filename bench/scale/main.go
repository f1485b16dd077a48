// Command scale measures one node with many accounts and a long history. It prints one JSON array
// of results, for bench/report. It needs Linux.
//
//	go -C bench/scale run -mod=mod . -part payments -match '^1m-random$' -cpuprofile /tmp/p
//
// Every ledger runs in a worker, a process of its own, whose CPU time and memory are therefore
// the ledger's and its client's alone.
package main

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"io"
	"os"
	"os/signal"
	"path/filepath"
	"regexp"
	"slices"
	"time"

	"juno/internal/bench/stats"
)

// settings are the flags, and what has been measured with them.
type settings struct {
	match       *regexp.Regexp
	data        string
	profiles    string
	tigerBeetle string
	scale       int
	rounds      int
	quiet       time.Duration

	results stats.Results
}

// parts are the sets of measurements that can run alone.
var parts = map[string]func(*settings) error{
	"payments": (*settings).measurePayments,
	"growth":   (*settings).measureGrowth,
}

// interrupted ends at Ctrl-C.
var interrupted = context.Background()

func main() {
	run := func() error { return runFlags(os.Args[1:], os.Stdout) }
	if os.Getenv(workerVariable) != "" {
		run = serve
	} else {
		// Ctrl-C ends the workers, so the run fails and removes its files.
		// A second one ends it at once.
		var stop func()
		interrupted, stop = signal.NotifyContext(context.Background(), os.Interrupt)
		context.AfterFunc(interrupted, stop)
	}
	if err := run(); err != nil {
		say("%v", err)
		os.Exit(1)
	}
}

func say(format string, args ...any) { fmt.Fprintf(os.Stderr, "scale: "+format+"\n", args...) }

// runFlags prints the results even after an error, since they may have taken long.
func runFlags(args []string, out io.Writer) (err error) {
	var s settings
	f := flag.NewFlagSet("scale", flag.ExitOnError)
	name := f.String("part", "payments", "what to measure: payments or growth")
	match := f.String("match", "", "only the workloads whose id matches this regexp")
	f.StringVar(&s.data, "data", "", "keep the ledgers with only their accounts here, and reuse them")
	f.StringVar(&s.profiles, "cpuprofile", "", "write Juno's CPU and heap profiles here")
	f.StringVar(&s.tigerBeetle, "tigerbeetle", "", "a TigerBeetle binary to compare with")
	f.IntVar(&s.scale, "scale", 1, "divide the numbers of accounts and payments by this")
	f.IntVar(&s.rounds, "rounds", 3, "rounds of every measurement")
	f.DurationVar(&s.quiet, "quiet", 200*time.Millisecond,
		"how long a node must be idle for its background work to count as finished")
	if err := f.Parse(args); err != nil {
		return err
	}
	if f.NArg() > 0 || s.scale < 1 || s.rounds < 1 {
		return errors.New("want no arguments, and a positive -scale and -rounds")
	}
	if s.match, err = regexp.Compile(*match); err != nil {
		return err
	}
	measure, ok := parts[*name]
	if !ok {
		return fmt.Errorf("there is no part %q", *name)
	}
	if s.data == "" {
		if s.data, err = os.MkdirTemp("", "juno-scale"); err != nil {
			return err
		}
		defer os.RemoveAll(s.data)
	}
	s.data, err = filepath.Abs(filepath.Join(s.data, fmt.Sprint("scale-", s.scale)))
	if err != nil {
		return err
	}
	if err := os.MkdirAll(s.data, 0o755); err != nil {
		return err
	}
	err = measure(&s)
	return errors.Join(err, stats.Write(out, s.results))
}

// scaled returns a count at the scale of this run. Two is the least that a transfer needs.
func (s *settings) scaled(n int) int { return max(n/s.scale, 2) }

// profile returns the file for a CPU profile, or "" if none is wanted.
func (s *settings) profile(id string, round int) string {
	if s.profiles == "" {
		return ""
	}
	return filepath.Join(s.profiles, fmt.Sprintf("%s.%d.prof", id, round+1))
}

// inTurns returns the order of a round: every other round runs backwards.
func inTurns[T any](items []T, round int) []T {
	items = slices.Clone(items)
	if round%2 == 1 {
		slices.Reverse(items)
	}
	return items
}
