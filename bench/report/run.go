package main

import (
	"context"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
	"strings"
	"time"

	"juno/internal/bench/stats"
)

// measureNode runs Juno, then the peers.
func (s settings) measureNode(dir string, page *Page) error {
	if err := s.measureJuno(dir, page, "all"); err != nil {
		return err
	}
	if err := s.measureOneCore(dir, page); err != nil {
		return err
	}
	return page.measure(dir, noDeadline, "go", "-C", "bench", "run", "./peers", "-samples",
		strconv.Itoa(s.samples), "-length", s.length.String())
}

// measureJuno runs one measure of Juno.
func (s settings) measureJuno(dir string, page *Page, word string) error {
	args := []string{
		"bench", word, "--json", "--samples", strconv.Itoa(s.samples), "--length", s.length.String(),
	}
	if s.trial {
		args = append(args, "--entries", "50000", "--accounts", "2000")
	}
	return page.measure(dir, noDeadline, s.juno, args...)
}

// oneCore ends the names of measures that had one core.
const oneCore = "-one-core"

// measureOneCore measures once more what should take half the time with two cores. Without taskset
// of util-linux it does nothing.
func (s settings) measureOneCore(dir string, page *Page) error {
	taskset, err := exec.LookPath("taskset")
	if err != nil {
		return nil
	}
	for _, word := range []string{"many", "batch"} {
		before := len(page.Results)
		err := page.measure(dir, noDeadline, taskset, "-c", "0", s.juno, "bench", word, "--json",
			"--samples", strconv.Itoa(s.samples), "--length", s.length.String())
		if err != nil {
			return err
		}
		for i := range page.Results[before:] {
			page.Results[before+i].Name += oneCore
		}
	}
	return nil
}

// measure runs a program and adds the results that it prints.
func (p *Page) measure(dir string, within time.Duration, program string, args ...string) error {
	text, err := p.run(dir, within, program, args...)
	if err != nil {
		return err
	}
	results, err := stats.Read(strings.NewReader(text))
	if err != nil {
		return fmt.Errorf("%s: %w", program, err)
	}
	p.Results = append(p.Results, results...)
	return nil
}

// run is output, and notes the command for the page.
func (p *Page) run(
	dir string, within time.Duration, program string, args ...string,
) (string, error) {
	words := []string{filepath.Base(program)}
	for _, word := range args {
		if filepath.IsAbs(word) { // which is of this machine
			word = filepath.Base(word)
		}
		words = append(words, word)
	}
	command := strings.Join(words, " ")
	fmt.Fprintln(os.Stderr, "report:", command)
	start := time.Now()
	text, err := output(dir, within, program, args...)
	p.Runs = append(p.Runs, Run{Command: command, Took: time.Since(start)})
	return text, err
}

// noDeadline is longer than anything takes.
const noDeadline = 24 * time.Hour

// output runs a program whose temporary files go below dir and returns what it prints. It is
// killed when its time is over.
func output(dir string, within time.Duration, program string, args ...string) (string, error) {
	ctx, cancel := context.WithTimeout(context.Background(), within)
	defer cancel()
	cmd := exec.CommandContext(ctx, program, args...)
	cmd.Env = append(os.Environ(), "TMPDIR="+dir)
	cmd.Stderr = os.Stderr
	cmd.WaitDelay = time.Second // for children that hold its output open
	out, err := cmd.Output()
	if ctx.Err() != nil {
		err = fmt.Errorf("killed after %v", within)
	}
	if err != nil {
		return "", fmt.Errorf("%s: %w %s", strings.Join(cmd.Args, " "), err, out)
	}
	return strings.TrimSpace(string(out)), nil
}
