// Command report runs the benchmarks of Juno and its peers, and writes docs/BENCHMARKS.md.
//
//	make bench                        all parts
//	make bench PARTS=payments,comet   these parts; the page keeps the sections of the others
//	make bench BENCHFLAGS=-trial      tiny sizes, to check the benchmarks themselves
//
// The parts run one after the other, with their ledgers on the same file system, and want an
// otherwise idle machine. The samples are kept beside the page, with the ending .json.
package main

import (
	"cmp"
	"errors"
	"flag"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"juno/internal/bench/stats"
)

// settings are the flags.
type settings struct {
	juno, page, dir string
	trial           bool

	tigerBeetle, baseline string

	samples int
	length  time.Duration
	nodes   string
	kills   int
	soak    time.Duration
}

func main() {
	var s settings
	var names []string
	for _, p := range parts {
		names = append(names, p.name)
	}
	only := flag.String("only", "", "the parts to measure; default: "+strings.Join(names, ","))
	flag.StringVar(&s.juno, "juno", "bin/juno", "the juno binary")
	flag.StringVar(&s.page, "out", "",
		"the page to write; default: BENCHMARKS.md in docs, or of a trial in bin")
	flag.StringVar(&s.dir, "dir", "", "where ledgers are made; default: where temporary files are")
	flag.BoolVar(&s.trial, "trial", false, "run at tiny sizes; the figures mean nothing")
	flag.StringVar(&s.tigerBeetle, "tigerbeetle", "", "a TigerBeetle binary to compare with")
	flag.StringVar(&s.baseline, "baseline", "", "a commit of Juno to compare plain transfers with")
	flag.StringVar(&s.nodes, "nodes", "1,4,8,12,16,20", "sizes of Juno's clusters")
	flag.IntVar(&s.kills, "kills", 20, "leaders of Juno's cluster that are killed")
	flag.DurationVar(&s.soak, "soak", 10*time.Minute,
		"how long Juno's cluster is kept under load for its memory")
	flag.Parse()
	wanted := names
	if *only != "" {
		wanted = strings.Split(*only, ",")
	}
	unknown := func(name string) bool { return !slices.Contains(names, name) }
	if flag.NArg() > 0 || slices.ContainsFunc(wanted, unknown) {
		flag.Usage()
		os.Exit(2)
	}
	if s.trial {
		s.nodes, s.kills, s.soak = "4", 1, 0
		s.page = cmp.Or(s.page, "bin/BENCHMARKS.md")
	}
	s.page = cmp.Or(s.page, "docs/BENCHMARKS.md")
	if err := s.run(wanted); err != nil {
		fmt.Fprintln(os.Stderr, "report:", err)
		os.Exit(1)
	}
}

// run measures some parts. It writes the page after each, and goes on after one that fails.
func (s settings) run(wanted []string) (failed error) {
	// Paths and commands are those of the repository.
	if err := os.Chdir("../.."); err != nil {
		return err
	}
	var err error
	if s.juno, err = filepath.Abs(s.juno); err != nil {
		return err
	}
	page, err := readPage(s.page)
	if err != nil {
		return err
	}
	for _, p := range parts {
		if !slices.Contains(wanted, p.name) {
			continue
		}
		section, err := s.measurePart(p)
		if err != nil {
			failed = errors.Join(failed, fmt.Errorf("%s: %w", p.name, err))
			continue
		}
		page[p.name] = section
		if err := page.write(s.page); err != nil {
			return err
		}
	}
	return failed
}

// measurePart returns the section of a part, which ends with where and how it was measured.
func (s settings) measurePart(p part) (section, error) {
	dir, err := os.MkdirTemp(s.dir, "bench")
	if err != nil {
		return section{}, err
	}
	defer os.RemoveAll(dir)
	if err := os.Chmod(dir, 0o755); err != nil { // PostgreSQL may run as another user
		return section{}, err
	}
	s.samples, s.length = p.samples, p.length
	if s.trial {
		s.samples, s.length = 1, 200*time.Millisecond
	}
	machine, measured := stats.ThisMachine(dir), &Page{Samples: s.samples}
	out, err := p.measure(s, dir, measured)
	if err != nil {
		return section{}, err
	}
	text := strings.TrimSpace(strings.ReplaceAll("\n"+out.text, "\n## ", "\n### "))
	if s.trial {
		text = "**A trial at tiny sizes: the figures mean nothing.**\n\n" + text
	}
	text += fmt.Sprintf("\n\n`make bench PARTS=%s` measured this at commit %s:\n\n%s", p.name,
		commit(dir), machine)
	for _, run := range measured.Runs {
		text += fmt.Sprintf("- `%s`: %s\n", run.Command, run.Took.Round(time.Second))
	}
	out.text = text
	return out, nil
}

// commit names the code that is measured. The page that a run writes does not count as a change.
func commit(dir string) string {
	name, err := output(dir, noDeadline, "git", "rev-parse", "--short", "HEAD")
	if err != nil {
		return "unknown"
	}
	_, err = output(dir, noDeadline, "git", "diff", "--quiet", "HEAD", "--", "*.go", "*.s")
	if err != nil {
		return name + " with changes"
	}
	return name
}
