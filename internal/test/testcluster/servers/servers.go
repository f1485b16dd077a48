// Package servers runs the nodes of a testcluster.Cluster as juno server does: in the test's
// process, or as processes of their own.
//
// Its tests put whole nodes through generated partitions, takeovers and outages in virtual time.
// The variable RAPID_SEED is their first seed, and the flag -seeds says how many run.
package servers

import (
	"context"
	"log/slog"
	"testing"

	"juno"
	"juno/datadir"
	"juno/internal/node/server"
	"juno/internal/test/testcluster"
)

// Cluster is a cluster in the test's process.
type Cluster = testcluster.Cluster[server.Server]

// Option changes the options of a node, each time that it starts.
type Option func(juno.NodeID, *server.Options)

// Segments sets the size of the log's files, so that a short log can drop some.
func Segments(bytes int64) Option {
	return func(_ juno.NodeID, o *server.Options) { o.SegmentBytes = bytes }
}

// Start creates a ledger, and starts its nodes.
func Start(t testing.TB, voters int, o datadir.Options, options ...Option) *Cluster {
	t.Helper()
	c := New(t, testcluster.Create(t, voters, o), options...)
	c.StartAll()
	return c
}

// New returns the stopped nodes of some directories. They write their events to the test's log.
func New(t testing.TB, paths []string, options ...Option) *Cluster {
	log := slog.New(slog.NewTextHandler(t.Output(), nil))
	return testcluster.New(t, paths, testcluster.Driver[server.Server]{
		Start: func(id juno.NodeID, path string) (*server.Server, error) {
			o := server.Options{Log: log.With("at", id.String())}
			for _, change := range options {
				change(id, &o)
			}
			return server.Open(path, o)
		},
		Stop: (*server.Server).Close,
		Progress: func(ctx context.Context, s *server.Server) (testcluster.Progress, error) {
			return testcluster.ProgressOf(ctx, s.Ledger)
		},
	})
}
