package bench

import (
	"errors"
	"os"
	"path/filepath"
	"time"
)

// pause waits, unless the run ends.
func (b *bench) pause(length time.Duration) error {
	select {
	case <-time.After(length):
		return nil
	case <-b.ctx.Done():
		return b.ctx.Err()
	}
}

// lean runs f with a cluster over each transport that is measured.
func (b *bench) lean(name string, size int, f func(*processes) *gauge) error {
	transports, err := clusterTransports(b.plan.over)
	if err != nil {
		return err
	}
	if b.plan.profiles != "" {
		if err := os.MkdirAll(b.plan.profiles, 0o755); err != nil {
			return err
		}
	}
	for _, b.transport = range transports {
		profiles := ""
		if b.plan.profiles != "" {
			profiles = filepath.Join(b.plan.profiles, name+string(b.transport)+"-")
		}
		c, err := b.startCluster(b.path(name+string(b.transport)), size, profiles)
		if err != nil {
			return err
		}
		g := f(c)
		if b.transport != "" {
			g.Name += "-" + string(b.transport)
		}
		if err := errors.Join(b.rounds(g), c.stop(), os.RemoveAll(c.dir)); err != nil {
			return err
		}
	}
	return nil
}

// alone measures what one command alone takes: one client sends its next one when its last one is
// acknowledged.
func (b *bench) alone() error {
	return b.lean("alone", mainNodes, func(c *processes) *gauge {
		return b.inFlight(c, "alone", 1)
	})
}

// settleTime is how long a cluster that was just started is left alone: its nodes find out that
// there is nothing to do.
const settleTime = 3 * time.Second

// rest measures what a cluster takes that has nothing to do.
func (b *bench) rest() error {
	return b.lean("rest", clusterNodesMax, func(c *processes) *gauge {
		g := &gauge{noCPU: true, cluster: c, result: result{
			Name: "juno/rest", Unit: "cores", Nodes: c.size, Note: "resource usage is per second",
		}}
		g.sample = func(g *gauge) (float64, error) {
			if err := b.pause(settleTime); err != nil {
				return 0, err
			}
			before := g.used[nodesCPU]
			seconds, err := g.meter(b.ctx, func() (float64, error) {
				start := time.Now()
				err := b.pause(b.plan.length)
				return time.Since(start).Seconds(), err
			})
			g.units += seconds
			return (g.used[nodesCPU] - before) / 1e6 / seconds, err
		}
		return g
	})
}
