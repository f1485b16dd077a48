package main

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"syscall"
	"time"

	"juno/internal/bench/stats"
)

// job is one run of a part.
type job struct {
	settings
	record
	ctx   context.Context
	temp  string // for the files of this part alone
	log   *os.File
	books *sharedBooks
}

const (
	// A part may take overtime times its estimate, plus the time compiling. A part that hangs must
	// not hold up the others.
	overtime  = 4
	compiling = 10 * time.Minute
	// grace is how long an interrupted program may take to end.
	grace = 30 * time.Second
)

func (j *job) measure(ctx context.Context, p part) error {
	log, err := os.Create(filepath.Join(j.files, p.Name+".log"))
	if err != nil {
		return err
	}
	defer log.Close()
	say("%s: about %v minutes; its log is %s", p.Name, p.Minutes, log.Name())
	j.log, j.temp = log, filepath.Join(j.dir, p.Name)
	if err := os.Mkdir(j.temp, 0o755); err != nil {
		return err
	}
	defer os.RemoveAll(j.temp)
	start, limit := time.Now(), time.Duration(p.Minutes*overtime*float64(time.Minute))+compiling
	var cancel func()
	j.ctx, cancel = context.WithTimeout(ctx, limit)
	defer cancel()
	err = p.measure(j)
	j.Minutes = time.Since(start).Minutes()
	return errors.Join(err, j.ctx.Err())
}

// output runs a command, with further flags in a trial, and returns what it prints. Words in
// capitals stand for what differs between machines.
func (j *job) output(command, trial string) ([]byte, error) {
	if j.trial {
		command = strings.TrimSpace(command + " " + trial)
	}
	if !slices.Contains(j.Commands, command) {
		j.Commands = append(j.Commands, command)
	}
	fmt.Fprintln(j.log, "report:", command)
	paths := strings.NewReplacer("JUNO", j.juno, "TIGERBEETLE", j.tigerBeetle, "OUT", j.out(),
		"TEMP", j.temp, "BOOKS", cmp.Or(j.booksDir, filepath.Join(j.dir, "books")),
		"FILES", j.files, "DUCKDB", j.duckDB, "BASELINE", j.baseline)
	words := strings.Fields(command)
	for i := range words {
		words[i] = paths.Replace(words[i])
	}
	var out bytes.Buffer
	cmd := exec.CommandContext(j.ctx, words[0], words[1:]...)
	cmd.Env = append(os.Environ(), "TMPDIR="+j.temp)
	cmd.Stdout, cmd.Stderr = io.MultiWriter(&out, j.log), j.log
	// The go command passes no signal on, so the whole group gets it.
	cmd.SysProcAttr, cmd.WaitDelay = &syscall.SysProcAttr{Setpgid: true}, grace
	cmd.Cancel = func() error { return syscall.Kill(-cmd.Process.Pid, syscall.SIGINT) }
	if err := cmd.Run(); err != nil {
		return out.Bytes(), fmt.Errorf("%s: %w", command, err)
	}
	return out.Bytes(), nil
}

func (j *job) out() string { return filepath.Join(j.temp, "out") }

// read is output, but returns the file OUT of a command that names it. A test that lacks another
// program is skipped, and then writes none.
func (j *job) read(command, trial string) ([]byte, error) {
	text, err := j.output(command, trial)
	if !strings.Contains(command, "OUT") {
		return text, err
	}
	defer os.Remove(j.out())
	text, errRead := os.ReadFile(j.out())
	return text, errors.Join(err, errRead)
}

// collect adds the results of a command, even if it fails.
func (j *job) collect(command, trial string) error {
	text, err := j.read(command, trial)
	if err != nil && len(text) == 0 {
		return err
	}
	results, errRead := stats.Read(bytes.NewReader(text))
	for _, r := range results {
		if r.Failure != "" {
			err = errors.Join(err, fmt.Errorf("%s: %s", key(r), r.Failure))
			continue
		}
		j.add(r)
	}
	return errors.Join(err, errRead)
}

// addMetrics adds a sample for each metric that the Go benchmark with a name has printed, as in
// "juno/AtomicWait/wait-s".
func (r *record) addMetrics(name, printed string) error {
	missing := fmt.Errorf("the benchmark %s printed no result", name)
	for line := range strings.Lines(printed) {
		if !strings.HasPrefix(line, "Benchmark"+name) {
			continue
		}
		words := strings.Fields(line) // the name, the iterations, and pairs of value and unit
		for i := 2; i+1 < len(words); i += 2 {
			value, err := strconv.ParseFloat(words[i], 64)
			if err != nil {
				return fmt.Errorf("%s: %w", words[0], err)
			}
			r.Results.Add("juno/"+name+"/"+words[i+1], words[i+1], value)
			missing = nil
		}
	}
	return missing
}

// add appends a result, or adds its samples to the same result of an earlier turn. The latencies
// are then the weighted means of the turns.
func (r *record) add(next stats.Result) {
	i := slices.IndexFunc(r.Results, func(o stats.Result) bool { return key(o) == key(next) })
	if i < 0 {
		r.Results = append(r.Results, next)
		return
	}
	o := &r.Results[i]
	o.Samples = append(o.Samples, next.Samples...)
	share := float64(len(next.Samples)) / float64(len(o.Samples))
	o.P50, o.P99 = o.P50+share*(next.P50-o.P50), o.P99+share*(next.P99-o.P99)
}
