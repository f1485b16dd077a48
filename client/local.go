package client

import (
	"context"
	"fmt"
	"slices"
	"time"

	"juno/cluster/rpc"
)

const (
	// busyAnswerMax is how long a node that is heard of may take for the first row before another
	// one is asked, too. A statement may take minutes, and all nodes at it would only be slower;
	// but one that never answers must not be the only one for ever.
	busyAnswerMax = time.Minute
	// silentAfter is how long nothing is heard of a node that works: it answers a hello each time.
	silentAfter = 3 * helloEvery
)

// queryLocal takes the answer of one node. Another one is asked, too, where that lags, is
// silent, ends with an error of its own or takes very long; the first answer counts.
func (c *Client) queryLocal(ctx context.Context, q rpc.Query) (*Rows, error) {
	return c.long.run(ctx, c.quorumDistance(), func(beginning context.Context) (*Rows, error) {
		return c.firstAnswer(ctx, beginning, q)
	})
}

// firstAnswer is queryLocal, with the contexts of firstRows.
func (c *Client) firstAnswer(ctx, beginning context.Context, q rpc.Query) (*Rows, error) {
	nodes := c.all()
	c.sortForReads(nodes)
	if q.At == 0 {
		c.upToDateFirst(nodes)
	}
	type answer struct {
		rows *Rows
		err  error
	}
	answers := make(chan answer, len(nodes))
	beginning, cancel := context.WithCancel(beginning)
	defer cancel() // the others
	look := time.NewTicker(helloEvery)
	defer look.Stop()
	asked, ended, since := 0, 0, time.Now()
	spares, spare := c.spares(beginning, nodes, 1, &q), false
	last := fmt.Errorf("%w: no node at all", ErrNoQuorum)
	for ended < len(nodes) {
		switch {
		case asked == len(nodes):
			if time.Since(since) >= firstAnswerMax && !slices.ContainsFunc(nodes, c.hears) {
				return nil, last
			}
		case spare || q.Text == probeText || asked == ended || c.takesLong(nodes[asked-1], since):
			l := nodes[asked]
			c.spawn(func() {
				rows, err := c.firstRows(ctx, beginning, l, q)
				answers <- answer{rows, err}
			})
			asked, since, spare = asked+1, time.Now(), false
			continue
		}
		select {
		case a := <-answers:
			ended++
			if a.err == nil {
				left := asked - ended
				c.spawn(func() { // one of the others may have begun at the same time
					for range left {
						if a := <-answers; a.err == nil {
							_ = a.rows.Close()
						}
					}
				})
				return a.rows, nil
			}
			if last = a.err; beginning.Err() != nil || isQueryError(last) {
				return nil, last
			}
		case l := <-spares:
			spare = promote(nodes, asked, l)
		case <-look.C:
		}
	}
	return nil, last
}

// takesLong reports whether another node is to be asked beside one that was asked at that time.
func (c *Client) takesLong(l *link, asked time.Time) bool {
	if c.hears(l) {
		return time.Since(asked) >= busyAnswerMax
	}
	return time.Since(asked) >= firstAnswerMax
}

// hears reports whether a node is connected and has said something lately.
func (c *Client) hears(l *link) bool {
	c.mu.Lock()
	defer c.mu.Unlock()
	return l.problem == nil && time.Since(l.heard) <= silentAfter
}

// firstRows asks a node and waits for the first frame while beginning lasts. The rows last as long
// as ctx.
func (c *Client) firstRows(
	ctx, beginning context.Context, l *link, q rpc.Query,
) (*Rows, error) {
	s, err := c.openStream(ctx, l, q)
	if err != nil {
		return nil, err
	}
	s.ctx = beginning
	f, err := s.next()
	s.ctx = ctx
	if err == nil && f == nil {
		err = fmt.Errorf("%s: rows without columns", l.node.ID)
	}
	if err != nil {
		s.close()
		return nil, err
	}
	return &Rows{client: c, stream: s, columns: f.Columns, frames: []*rpc.Rows{f}}, nil
}
