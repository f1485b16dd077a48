package main

import (
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"time"

	"juno/bench/measure"
)

// workerVariable in the environment makes this program a worker.
const workerVariable = "SCALE_WORKER"

// request is one line of a worker's standard input.
type request struct {
	Do        string // a key of operations
	Dir       string
	Workload  workload
	Transfers int
	Quiet     time.Duration // wait for background work: see drain
	Profile   string
}

// reply is one line of a worker's standard output. Times are in seconds.
type reply struct {
	CPU, Wall    float64 // with the background work, if it was waited for
	Acknowledged float64 // the wall time without it
	Anonymous    float64 // the peak of resident anonymous memory, in MiB
}

// worker is a process with one ledger. It ends when its standard input does, or at an error.
type worker struct {
	process *exec.Cmd
	in      io.WriteCloser
	out     *json.Decoder
}

// startWorker starts this program as a worker, and gives it its first request.
func startWorker(first request) (w *worker, r reply, err error) {
	program, err := os.Executable()
	if err != nil {
		return nil, r, err
	}
	w = &worker{process: exec.Command(program)}
	w.process.Env, w.process.Stderr = append(os.Environ(), workerVariable+"=1"), os.Stderr
	if w.in, err = w.process.StdinPipe(); err != nil {
		return nil, r, err
	}
	out, err := w.process.StdoutPipe()
	if err != nil {
		return nil, r, err
	}
	w.out = json.NewDecoder(out)
	if err := w.process.Start(); err != nil {
		return nil, r, err
	}
	if r, err = w.ask(first); err != nil {
		w.kill()
		return nil, r, err
	}
	return w, r, nil
}

func (w *worker) ask(q request) (r reply, err error) {
	if err = json.NewEncoder(w.in).Encode(q); err == nil {
		err = w.out.Decode(&r)
	}
	if err != nil {
		return r, fmt.Errorf("the worker failed to %s: %w", q.Do, err)
	}
	return r, nil
}

// close closes the ledger and ends the worker.
func (w *worker) close() (reply, error) {
	defer w.kill()
	return w.ask(request{Do: "close"})
}

// kill ends the worker with SIGKILL. Its errors only say that the worker has ended.
func (w *worker) kill() {
	_ = w.process.Process.Kill()
	_ = w.process.Wait()
}

// open starts a worker on a ledger, and waits until it is idle.
func (s *settings) open(dir string) (*worker, error) {
	w, _, err := startWorker(request{Do: "open", Dir: dir, Quiet: s.quiet})
	return w, err
}

// create makes a closed ledger with the accounts of a workload.
func (s *settings) create(dir string, l workload) error {
	w, _, err := startWorker(request{Do: "create", Dir: dir, Workload: l, Quiet: s.quiet})
	if err == nil {
		_, err = w.close()
	}
	return err
}

// once fills a path unless an earlier run has finished doing so.
func once(path string, fill func() error) error {
	done := path + ".done"
	if _, err := os.Stat(done); !errors.Is(err, fs.ErrNotExist) {
		if _, err := os.Stat(path); !errors.Is(err, fs.ErrNotExist) {
			return err
		}
	}
	if err := errors.Join(os.RemoveAll(done), os.RemoveAll(path)); err != nil {
		return err
	}
	start := time.Now()
	if err := fill(); err != nil {
		return err
	}
	say("%s: loaded in %.1f s", filepath.Base(path), time.Since(start).Seconds())
	return os.WriteFile(done, nil, 0o644)
}

// ledgerBytes returns what a closed ledger takes on disk, without its snapshots.
func ledgerBytes(dir string) (float64, error) {
	all, err := measure.DirBytes(dir)
	snapshots, errSnapshots := measure.DirBytes(filepath.Join(dir, "snapshots"))
	if errors.Is(errSnapshots, fs.ErrNotExist) {
		errSnapshots = nil
	}
	return float64(all - snapshots), errors.Join(err, errSnapshots)
}
