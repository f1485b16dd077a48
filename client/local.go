package client

import (
	"context"
	"fmt"
	"slices"
	"time"

	"juno/cluster/rpc"
)

const (
	// busyAnswerMax is how long a responsive node may take for the first row before another node is
	// asked too. A statement may take minutes, and running it on all nodes would only slow them
	// down. But the client must not wait for ever for a node that never answers.
	busyAnswerMax = time.Minute
	// silentAfter is the time without a frame after which a node counts as silent. A working node
	// answers every hello.
	silentAfter = 3 * helloEvery
)

// queryLocal returns the rows of one node. It also asks another node if the first one lags, is
// silent, fails for a reason other than the query, or takes very long. The first answer wins.
func (c *Client) queryLocal(ctx context.Context, q rpc.Query) (*Rows, error) {
	return c.long.run(ctx, c.quorumDistance(), func(beginning context.Context) (*Rows, error) {
		return c.firstAnswer(ctx, beginning, q)
	})
}

// firstAnswer does the work of queryLocal. It waits for the first frame while beginning lasts; the
// rows remain readable while ctx lasts.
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
	defer cancel() // stop waiting for the other nodes
	look := time.NewTicker(helloEvery)
	defer look.Stop()
	// asked counts the nodes that were asked, and ended those that have responded or failed. since
	// is when the last one was asked.
	asked, ended, since := 0, 0, time.Now()
	// spare says that a probe has found a faster node, which is now nodes[asked].
	spares, spare := c.spares(beginning, nodes, 1, &q), false
	last := fmt.Errorf("%w: no node at all", ErrNoQuorum)
	for ended < len(nodes) {
		switch {
		// No node is left to ask. Keep waiting as long as any node shows signs of life.
		case asked == len(nodes):
			if time.Since(since) >= firstAnswerMax && !slices.ContainsFunc(nodes, c.hears) {
				return nil, last
			}
		// Ask the next node if a faster one was found, if the query is a probe, which goes to all
		// nodes, if all nodes so far have failed, or if the last one takes too long.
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
			// Another node would refuse a faulty query too.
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

// takesLong reports whether a node that was asked at the given time is so late that another node
// should be asked too.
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
