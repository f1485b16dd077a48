package bench

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"juno"
	"juno/internal/cli"
)

// plan has the sizes and durations of a benchmark run.
type plan struct {
	samples    int           // runs of each measure
	warmup     time.Duration // the time before each run, which is not counted
	length     time.Duration // the duration of a run
	entries    int           // the entries of the large ledger
	accounts   int           // the accounts of the ledger whose memory is measured
	references int           // the references in the ledger before "journal" measures again
	nodes      string        // the sizes of the clusters
	over       string        // transports that each size is measured with; empty: the default
	// inFlight lists numbers of clients. Apart from the soak, "cluster" then measures only closed
	// loops with that many clients. If it is empty, all measures are taken.
	inFlight string
	kills    int           // how many leaders are killed
	soak     time.Duration // how long a cluster is kept under load for its memory; 0: not at all
	profiles string        // directory for CPU profiles of nodes; empty: none
	within   time.Duration // the time limit for all parts of "cluster" except the soak
}

// bench is one run of juno bench.
type bench struct {
	cli.Console
	ctx     context.Context
	version string // the version of this program
	plan    plan
	dir     string // the directory of this run, which is removed at its end
	large   string // the large ledger; empty: not made yet
	results []result
	// transport is the transport of clusters. If it is empty, juno init selects it.
	transport juno.Transport
}

// part is a benchmark that an argument of juno bench selects.
type part struct {
	name string
	run  func(*bench) error
}

// parts are in the order of "all": memory comes first, while the process is small.
var parts = []part{
	{"memory", (*bench).memory},
	{"many", (*bench).many},
	{"batch", (*bench).batch},
	{"size", (*bench).size},
	{"restart", (*bench).restart},
	{"query", (*bench).query},
	{"verify", (*bench).verify},
	{"crypto", (*bench).crypto},
}

// others lists the parts that "all" leaves out: programs and journal compare kinds of commands, and
// the rest start processes.
var others = []part{
	{"programs", (*bench).programs},
	{"journal", (*bench).journal},
	{"gateway", (*bench).gateway},
	{"writes", (*bench).gatewayWrites},
	{"reads", (*bench).nodeReads},
	{"overload", (*bench).overload},
	{"cluster", (*bench).cluster},
	{"alone", (*bench).alone},
	{"rest", (*bench).rest},
}

// Verb returns the subcommand juno bench. version is the version of the program.
func Verb(version string) cli.Verb {
	return cli.Verb{
		Name:    "bench",
		Summary: "run benchmarks on this machine",
		Args:    "MEASURE",
		Help: `  juno bench many              durable, individually signed commands
  juno bench all --json        everything, as one JSON array
  juno bench verify --ledger DIR   on a ledger kept by an earlier run
  juno bench cluster --nodes 4 --kills 5   clusters of juno server processes
  juno bench many --with ./juno-before     alternate with another build, and print the ratios

MEASURE is one of these. The measure "all" runs the first eight. Some measures share one large
ledger, which has as many entries as --entries says.

  memory     resident memory while a ledger with many accounts is written and read
  many       commands that each have their own signature
  batch      commands that share a signature
  size       bytes on disk
  restart    the time from opening the large ledger to its first result
  query      queries on the large ledger
  verify     offline verification of the large ledger
  crypto     signing and verifying, without a ledger
  programs   contracts, compared with built-in commands
  journal    the command Post, compared with the command transfer
  gateway    a gateway that serves the large ledger
  writes     writes through juno gateway --connect, compared with the Go client
  reads      reads at a node that a quorum confirms, compared with local ones
  overload   a cluster's gateway that is offered ten times the batches that it can serve
  cluster    clusters of juno server processes under load
  alone      one command at a time, in a cluster of 4 nodes
  rest       an idle cluster of 20 nodes

Clusters also report resource usage per command or per second. System calls are counted on Linux,
when run as root. Ledgers are created in TMPDIR, with real disk syncs, and removed afterwards. If
JUNO_CPUPROFILE is set, any subcommand writes its CPU profile to that file.
`,
		Setup: func(set *flag.FlagSet) cli.Action { return setup(set, version) },
	}
}

func setup(set *flag.FlagSet, version string) cli.Action {
	b := &bench{version: version}
	asJSON := set.Bool("json", false, "print one JSON array")
	profile := set.String("cpuprofile", "", "write a CPU profile of the whole run to this `file`")
	set.StringVar(&b.large, "ledger", "", "keep the large ledger in this `directory`")
	set.IntVar(&b.plan.samples, "samples", 5, "runs of each benchmark")
	set.DurationVar(&b.plan.length, "length", 2*time.Second, "duration of each run")
	set.DurationVar(&b.plan.warmup, "warmup", 500*time.Millisecond, "warm-up before each run, "+
		"not measured")
	set.IntVar(&b.plan.entries, "entries", 1_000_000, "number of entries in the large ledger")
	set.IntVar(&b.plan.accounts, "accounts", 1_000_000, "number of accounts in the memory "+
		"benchmark")
	set.IntVar(&b.plan.references, "references", 5_000_000,
		"references in the ledger before journal measures a second time")
	set.StringVar(&b.plan.over, "transport", "",
		"measure clusters over each of these, `zmq,tls` (default: that of juno init)")
	set.StringVar(&b.plan.nodes, "nodes", "1,4,8,12,16,20",
		"cluster sizes; empty to run only --soak")
	set.StringVar(&b.plan.inFlight, "in-flight", "",
		"measure clusters only with this many single commands in flight, `512,2000`")
	set.IntVar(&b.plan.kills, "kills", 20, "number of leader kills in the failover benchmark")
	set.DurationVar(&b.plan.soak, "soak", 0,
		"keep a cluster under load for this long, and measure its memory")
	set.StringVar(&b.plan.profiles, "profiles", "",
		"write CPU profiles of a cluster's nodes to this `directory`")
	set.DurationVar(&b.plan.within, "within", 10*time.Minute,
		"time limit; clusters not measured by then are reported as failed")
	with := set.String("with", "", "alternate with this `program`, another build of juno")
	pairs := set.Int("pairs", 7, "runs of each build, with --with")
	return func(ctx context.Context, c cli.Console, words []string) error {
		b.Console, b.ctx = c, ctx
		if *with != "" {
			p := pairing{bench: b, with: *with, flags: sharedFlags(set)}
			return p.compare(words[0], *pairs, *asJSON)
		}
		return b.measure(words[0], *asJSON, *profile)
	}
}

// measure takes the measures that a word names, and prints the results when all of them are there.
func (b *bench) measure(word string, asJSON bool, profile string) (err error) {
	parts, err := partsOf(word)
	if err != nil {
		return err
	}
	if least := 2 * loadAccounts; b.plan.samples < 1 || b.plan.entries < least {
		return cli.Usagef("want at least 1 sample and %d entries", least)
	}
	if b.dir, err = os.MkdirTemp("", "juno-bench-"); err != nil {
		return err
	}
	defer func() { err = errors.Join(err, os.RemoveAll(b.dir)) }()
	stop, err := cli.StartProfile(profile)
	if err != nil {
		return err
	}
	for _, part := range parts {
		if err := part.run(b); err != nil {
			return errors.Join(fmt.Errorf("%s: %w", part.name, err), stop())
		}
	}
	return errors.Join(stop(), writeResults(b.Out, b.results, asJSON))
}

func partsOf(word string) ([]part, error) {
	if word == "all" {
		return parts, nil
	}
	parts := slices.Concat(parts, others)
	i := slices.IndexFunc(parts, func(p part) bool { return p.name == word })
	if i < 0 {
		var names []string
		for _, p := range parts {
			names = append(names, p.name)
		}
		return nil, cli.Usagef("no measure %.40q; there are: %s, all", word,
			strings.Join(names, ", "))
	}
	return parts[i : i+1], nil
}

// path returns a place for a new ledger.
func (b *bench) path(name string) string { return filepath.Join(b.dir, name) }

// say reports progress. Results are printed elsewhere, when all of them are there.
func (b *bench) say(format string, args ...any) {
	fmt.Fprintf(b.Err, "bench: %s\n", fmt.Sprintf(format, args...))
}
