package catalog

import (
	"context"
	"errors"
	"strings"
	"time"
)

// Every driver asks the catalog when it connects, so that a few slow queries must not keep the
// connections. Each is tried for a short time first. One that takes longer begins again once there
// is room among the slow ones, which never have all connections.

const (
	slowMax = connectionsMax / 2
	// quickTime is how long a query is tried. Those of tools take some milliseconds.
	quickTime = 250 * time.Millisecond
)

// errNotQuick ends the try of a query.
var errNotQuick = errors.New("the query is not quick")

// answer computes a whole answer.
func (c *Catalog) answer(ctx context.Context, s *Session, q Query) (*answer, error) {
	if !strings.Contains(q.Text, "pg_sleep(") {
		if a, err := c.run(ctx, s, q, quickTime); !errors.Is(err, errNotQuick) {
			return a, err
		}
	}
	select {
	case c.slow <- struct{}{}:
		defer func() { <-c.slow }()
		return c.run(ctx, s, q, c.queryTime)
	case <-ctx.Done():
		return nil, context.Cause(ctx)
	}
}

// run computes an answer if that takes no longer than most, which does not count the wait for a
// connection.
func (c *Catalog) run(
	ctx context.Context, s *Session, q Query, most time.Duration,
) (*answer, error) {
	conn, err := c.take(ctx, s)
	if err != nil {
		return nil, err
	}
	within, cancel := context.WithTimeoutCause(ctx, most, errNotQuick)
	defer cancel()
	end := conn.limit(within, int64(len(c.image))+queryBytesMax)
	a, err := conn.read(within, q)
	err = conn.memoryError(err)
	end()
	c.give(conn, err != nil)
	if err != nil && ctx.Err() == nil && errors.Is(context.Cause(within), errNotQuick) {
		return nil, errNotQuick
	}
	return a, err
}
