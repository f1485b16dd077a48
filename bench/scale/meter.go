package main

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"runtime/pprof"
	"syscall"
	"time"

	"juno/internal/bench/stats"
)

const (
	// sampleEvery is the time between two readings of memory, and of CPU time while draining.
	sampleEvery = 20 * time.Millisecond
	// An idle node, which may be scrubbing, uses at most one in idleShare of a core.
	idleShare = 5
	// drainMax is how long background work may go on after a request.
	drainMax = 5 * time.Minute
)

// metered measures the work of a request in this process.
func metered(q request, work func() error) (r reply, err error) {
	if q.Profile != "" {
		stop, err := startProfile(q.Profile)
		if err != nil {
			return r, err
		}
		defer stop()
	}
	if q.Do == "load" {
		peak := watchMemory()
		defer func() { r.Anonymous = peak() }()
	}
	start, before := time.Now(), cpuTime()
	if err := work(); err != nil {
		return r, err
	}
	r.Acknowledged = time.Since(start).Seconds()
	end, err := drain(q.Quiet)
	r.Wall, r.CPU = end.Sub(start).Seconds(), (cpuTime() - before).Seconds()
	return r, err
}

// drain waits until the process has been idle for some time, and returns when that began.
func drain(quiet time.Duration) (time.Time, error) {
	since, before := time.Now(), cpuTime()
	for deadline := since.Add(drainMax); time.Since(since) < quiet; {
		time.Sleep(sampleEvery)
		if now := cpuTime(); now-before > quiet/idleShare {
			since, before = time.Now(), now
		}
		if since.After(deadline) {
			return since, errors.New("the node does not become idle")
		}
	}
	return since, nil
}

func cpuTime() time.Duration {
	var u syscall.Rusage
	_ = syscall.Getrusage(syscall.RUSAGE_SELF, &u) // fails only for invalid arguments
	return time.Duration(u.Utime.Nano() + u.Stime.Nano())
}

// watchMemory samples resident anonymous memory until its result is called, which returns the peak
// in MiB.
func watchMemory() func() float64 {
	stop, result := make(chan struct{}), make(chan float64)
	go func() {
		peak := 0.0
		for {
			var kib float64
			_, _ = fmt.Sscan(stats.Field("/proc/self/status", "RssAnon"), &kib) // 0: unknown
			peak = max(peak, kib/1024)
			select {
			case <-stop:
				result <- peak
				return
			case <-time.After(sampleEvery):
			}
		}
	}()
	return func() float64 {
		close(stop)
		return <-result
	}
}

func startProfile(path string) (stop func(), err error) {
	if err := os.MkdirAll(filepath.Dir(path), 0o755); err != nil {
		return nil, err
	}
	file, err := os.Create(path)
	if err != nil {
		return nil, err
	}
	return func() {
		pprof.StopCPUProfile()
		file.Close()
		if heap, err := os.Create(path + ".heap"); err == nil {
			_ = pprof.WriteHeapProfile(heap) // only a diagnosis
			heap.Close()
		}
	}, pprof.StartCPUProfile(file)
}
