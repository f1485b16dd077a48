// Command report runs the benchmarks of Juno and its peers, and writes
// docs/reference/BENCHMARKS.md.
//
//	make bench TIGERBEETLE=PATH       all parts of the page
//	make bench PARTS=payments,comet   these parts; the page keeps the results of the others
//	make bench PARTS=none             only the page, from the results that are kept
//	make bench BENCHFLAGS=-trial      tiny sizes, to check the benchmarks themselves
//
// The parts run one after the other, and want an otherwise idle Linux machine. Their samples are
// kept beside the page. Logs and profiles go to bin/bench. The goals, and the comparisons with
// the latest release, go to standard output.
package main

import (
	"cmp"
	"context"
	"errors"
	"flag"
	"fmt"
	"io"
	"os"
	"os/exec"
	"os/signal"
	"path/filepath"
	"slices"
	"strings"
	"syscall"
	"time"

	"juno/internal/bench/stats"
)

// settings are the flags.
type settings struct {
	juno, tigerBeetle string
	duckDB, baseline  string
	aged              int
	booksDir          string
	page, files, dir  string
	trial             bool
	seed              uint
}

func main() {
	var s settings
	only := flag.String("only", "", "the parts to measure, of "+
		strings.Join(names(parts), ",")+"; default: all")
	flag.StringVar(&s.juno, "juno", "bin/juno", "the juno binary")
	flag.StringVar(&s.tigerBeetle, "tigerbeetle", "", "a TigerBeetle binary to compare with")
	flag.StringVar(&s.duckDB, "duckdb", "", "DuckDB's command line program, to compare with")
	flag.StringVar(&s.baseline, "baseline", "", "the latest release's juno, to compare with")
	flag.IntVar(&s.aged, "aged", 1_000_000, "payments of the books of the part history")
	flag.StringVar(&s.booksDir, "books", "", "an absolute path that keeps the generated books")
	flag.StringVar(&s.dir, "dir", "", "where ledgers are made; default: where temporary files are")
	flag.BoolVar(&s.trial, "trial", false, "run at tiny sizes, and write only to bin/bench/trial")
	flag.UintVar(&s.seed, "seed", uint(time.Now().Unix()), "seed of the generated queries")
	flag.Parse()
	wanted, err := choose(*only)
	if err != nil || flag.NArg() > 0 {
		say("%v", cmp.Or(err, errors.New("want no arguments")))
		flag.Usage()
		os.Exit(2)
	}
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	err = s.run(ctx, wanted)
	if stop(); err != nil {
		say("%v", err)
		os.Exit(1)
	}
}

func say(format string, args ...any) { fmt.Fprintf(os.Stderr, "report: "+format+"\n", args...) }

func names(of []part) (all []string) {
	for _, p := range of {
		all = append(all, p.Name)
	}
	return all
}

// choose returns the parts in a list of names.
func choose(list string) (wanted []part, _ error) {
	switch list {
	case "":
		return parts, nil
	case "none":
		return nil, nil
	}
	for name := range strings.SplitSeq(list, ",") {
		i := slices.Index(names(parts), name)
		if i < 0 {
			return nil, fmt.Errorf("there is no part %q", name)
		}
		wanted = append(wanted, parts[i])
	}
	return wanted, nil
}

// run prepares the directories, and measures.
func (s settings) run(ctx context.Context, wanted []part) (err error) {
	// Paths and commands are relative to the root of the repository.
	if err := os.Chdir("../.."); err != nil {
		return err
	}
	s.page, s.files = "docs/reference/BENCHMARKS.md", "bin/bench"
	if s.trial {
		s.page, s.files = "bin/bench/trial/BENCHMARKS.md", "bin/bench/trial"
	}
	if s.dir, err = os.MkdirTemp(s.dir, "bench"); err != nil {
		return err
	}
	defer os.RemoveAll(s.dir)
	if stats.ThisMachine(s.dir).Files == "tmpfs" && !s.trial && len(wanted) > 0 {
		return fmt.Errorf("%s is in memory, where a sync costs nothing: choose a disk with "+
			"BENCHFLAGS=-dir=DIR", filepath.Dir(s.dir))
	}
	for _, path := range []*string{&s.juno, &s.files, &s.dir} {
		if *path, err = filepath.Abs(*path); err != nil {
			return err
		}
	}
	// PostgreSQL may run as another user.
	if err := errors.Join(os.MkdirAll(s.files, 0o755), os.Chmod(s.dir, 0o755)); err != nil {
		return err
	}
	return s.measure(ctx, os.Stdout, wanted)
}

// measure writes the page after each part, and goes on after one that fails. At the end it prints
// the goals.
func (s settings) measure(ctx context.Context, out io.Writer, wanted []part) (failed error) {
	page, err := readPage(s.page)
	if err != nil {
		return err
	}
	defer printGoals(out, page)
	if len(wanted) == 0 {
		return page.write(s.page)
	}
	// The machine is described only once, because the load average of a later part would show the
	// previous part.
	start := record{Commit: commit(), Machine: stats.ThisMachine(s.dir), Trial: s.trial}
	books := new(sharedBooks)
	for _, p := range wanted {
		j := &job{settings: s, record: start, books: books}
		err := j.measure(ctx, p)
		if ctx.Err() != nil { // the page keeps what the part has measured before
			return errors.Join(failed, context.Cause(ctx))
		}
		say("%s took %.1f minutes", p.Name, j.Minutes)
		if err != nil {
			j.Failed, failed = true, errors.Join(failed, fmt.Errorf("%s: %w", p.Name, err))
		}
		page[p.Name] = j.record
		failed = errors.Join(failed, page.write(s.page))
	}
	return failed
}

// commit names the code that is measured. The page that a run writes does not count as a change.
func commit() string {
	name, err := exec.Command("git", "rev-parse", "--short", "HEAD").Output()
	if err != nil {
		return "unknown"
	}
	text := strings.TrimSpace(string(name))
	if exec.Command("git", "diff", "--quiet", "HEAD", "--", "*.go", "*.s").Run() != nil {
		text += " with changes"
	}
	return text
}
