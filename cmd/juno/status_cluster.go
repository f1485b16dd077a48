package main

import (
	"context"
	"time"

	"juno/internal/cli"
	"juno/internal/health/diagnosis"
	"juno/internal/serve/backend"
)

// statusPoll is how soon nodes are asked again that were not well.
const statusPoll = 200 * time.Millisecond

// statusOfCluster prints how all nodes are, and ends with the code of the worst problem. For a time
// it waits until there is none but such as do not pass by themselves.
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
	// Who does not answer is said below, of each node by itself.
	_ = k.AwaitWithin(ctx, backend.StatusWithin)
	began := time.Now()
	look := func() *diagnosis.Cluster {
		nodes, alarmAge := k.DistantNodes(ctx), diagnosis.AlarmAgeMax
		if wait > 0 { // the caller asks whether the cluster has recovered, not what happened before
			alarmAge = min(alarmAge, time.Since(began))
		}
		return diagnosis.New(k.Cluster(), k.Members(), nodes, alarmAge)
	}
	s := look()
	waiting, cancel := context.WithTimeout(ctx, wait)
	defer cancel()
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
