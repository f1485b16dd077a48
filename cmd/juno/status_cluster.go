package main

import (
	"context"
	"time"

	"juno/internal/admin/diagnosis"
	"juno/internal/cli"
	"juno/internal/serve/backend"
)

// statusPoll is the interval at which --wait asks the nodes again.
const statusPoll = 200 * time.Millisecond

// statusOfCluster prints the status of all nodes, and returns the exit code of the worst problem.
// While a node lags or cannot reach a responding peer, or any problem is worse than a warning, it
// first polls the nodes for up to the duration wait.
func statusOfCluster(
	ctx context.Context, c cli.Console, path, name, format string, wait time.Duration,
) error {
	show, known := statusFormats[format]
	if !known {
		return cli.Usagef("--format %.40q: want table, csv or json for a cluster", format)
	}
	k, err := connect(ctx, c, path, name)
	if err != nil {
		return err
	}
	defer k.Close()
	// The error is ignored, because the report names each node that does not respond.
	_ = k.AwaitWithin(ctx, backend.StatusWithin)
	began := time.Now()
	look := func() *diagnosis.Cluster {
		nodes, alarmAge := k.DistantNodes(ctx), diagnosis.AlarmAgeMax
		// With --wait, the question is whether the cluster has recovered, so earlier alarms do not
		// count.
		if wait > 0 {
			alarmAge = min(alarmAge, time.Since(began))
		}
		return diagnosis.New(k.Cluster(), k.Members(), nodes, alarmAge)
	}
	s := look()
	waiting, cancel := context.WithTimeout(ctx, wait)
	defer cancel()
	// final is what the cluster had committed at the first look. Lag is measured against it,
	// because a busy cluster keeps committing.
	for final := s.Committed(); s.Transient(final) && waiting.Err() == nil; {
		select {
		case <-waiting.Done():
		case <-time.After(statusPoll):
			s = look()
		}
	}
	if err := show(c, s); err != nil {
		return err
	}
	return cli.Exit(int(s.Code()))
}
