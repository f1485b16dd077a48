//go:build linux

package serve

import (
	"os/exec"
	"syscall"
	"testing"
	"time"

	"juno/internal/sys/launch"
	"juno/internal/test/testenv"
)

// archivingCost is what some payments have cost while they were archived.
type archivingCost struct {
	elapsed time.Duration // until the last payment was acknowledged
	cpu     time.Duration // of the gateway and any archiver, including the final round
}

// BenchmarkArchiveFlag compares single payments at a gateway with --archive to those beside a
// separate juno archive --follow. It reports the elapsed time and the CPU time with the flag, as
// multiples of those without. The goal is at most 1.05. A round runs every second, which is far
// more often than by default, so that a short run has many.
func BenchmarkArchiveFlag(b *testing.B) {
	var withFlag, separate archivingCost
	for b.Loop() {
		// This order cancels a steady change in the speed of the machine.
		withFlag.addRun(b, true)
		separate.addRun(b, false)
		separate.addRun(b, false)
		withFlag.addRun(b, true)
	}
	b.ReportMetric(float64(withFlag.elapsed)/float64(separate.elapsed), "of-time")
	b.ReportMetric(float64(withFlag.cpu)/float64(separate.cpu), "of-cpu")
}

// addRun pays into a new ledger, stops its processes, and adds their cost.
func (c *archivingCost) addRun(b *testing.B, withFlag bool) {
	const payments, every = 20_000, "1s"
	h, juno := newHosted(b, "b0"), testenv.Juno(b)
	gateway := []string{juno, "gateway", h.path("b0"), "--tokens", h.path("b0", "tokens")}
	if withFlag {
		gateway = append(gateway, "--archive", h.path("vault"), "--archive-every", every)
	}
	before := childrenCPU(b)
	h.run(gateway).furnish("b0")
	processes := []*launch.Process{h.gateway}
	if !withFlag {
		archiver, err := launch.Start(exec.Command(juno, "archive", h.path("b0"), "--to",
			h.path("vault"), "--follow", "--every", every), "")
		h.must(err)
		b.Cleanup(archiver.Kill)
		processes = append(processes, archiver)
	}
	c.elapsed += h.load([]string{"b0"}, payments, 1)
	for _, p := range processes {
		h.must(p.Stop())
	}
	c.cpu += childrenCPU(b) - before
}

// childrenCPU returns the CPU time of all child processes that have ended.
func childrenCPU(b *testing.B) time.Duration {
	var usage syscall.Rusage
	if err := syscall.Getrusage(syscall.RUSAGE_CHILDREN, &usage); err != nil {
		b.Fatal(err)
	}
	return time.Duration(usage.Utime.Nano() + usage.Stime.Nano())
}
