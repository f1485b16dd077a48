//go:build linux

package chaos

import (
	"context"
	"fmt"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"juno"
	"juno/client"
	"juno/internal/test/testcluster"
)

const (
	writer = "writer" // a client that writes much

	missedBytes    = 200 << 20 // of commands that a node misses
	missedText     = 60 << 10  // of one command
	missedBatch    = 24
	missedWriters  = 3
	missedPatience = 3 * time.Minute // for the writers
)

// miss keeps a node away while a client writes hundreds of megabytes, and wants it to catch up
// while the others serve clients.
func (x *nemesis) miss(ctx context.Context, n *instance) {
	if err := n.kill(); err != nil {
		x.fail(err)
		return
	}
	began := time.Now()
	err := x.fatten(ctx, missedBytes)
	wrote := time.Since(began)
	x.restart(n)
	if err != nil {
		x.fail(err)
		return
	}
	began = time.Now()
	if err := x.caughtUp(ctx, n); err != nil {
		x.fail(err)
		return
	}
	x.done(faultMiss, fmt.Sprintf("%s for %d MB (written in %.0f s, caught up in %.0f s)", n.id,
		missedBytes>>20, wrote.Seconds(), time.Since(began).Seconds()))
}

// fatten has a client write commands of so many bytes.
func (x *nemesis) fatten(ctx context.Context, bytes int64) error {
	ctx, cancel := context.WithTimeout(ctx, missedPatience)
	defer cancel()
	c, err := client.Connect(ctx, x.town.home, client.Options{Name: writer})
	if err != nil {
		return err
	}
	defer c.Close()
	look := payment{read: true}.text()
	texts := make([]string, missedBatch)
	for i := range texts {
		texts[i] = look + strings.Repeat(" ", missedText-len(look))
	}
	var group sync.WaitGroup
	var written atomic.Int64
	for range missedWriters {
		group.Go(func() {
			for ctx.Err() == nil && written.Load() < bytes {
				outcomes, err := c.SubmitEach(ctx, texts, juno.Batch, nil)
				for i := range outcomes {
					if err == nil && outcomes[i].Err == nil {
						written.Add(missedText)
					}
				}
			}
		})
	}
	group.Wait()
	if written.Load() < bytes {
		return fmt.Errorf("after %v only %d of %d bytes are written", missedPatience,
			written.Load(), bytes)
	}
	return nil
}

// caughtUp waits until a node is where the others are.
func (x *nemesis) caughtUp(ctx context.Context, n *instance) error {
	return testcluster.Poll(ctx, func() error {
		within, cancel := context.WithTimeout(ctx, 2*time.Second)
		defer cancel()
		head, at := juno.Index(0), juno.Index(0)
		for _, s := range x.ask.Status(within) {
			head = max(head, s.Report.Committed)
			if s.Node.ID == n.id {
				at = s.Report.Executed
			}
		}
		if at == 0 || at+nearHead < head {
			return fmt.Errorf("%s is at %d of %d", n.id, at, head)
		}
		return nil
	})
}
