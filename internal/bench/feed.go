package bench

import (
	"bufio"
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"os"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"juno"
	"juno/internal/sys/ports"
)

// feedFollowers is how many callers follow the log at once.
const feedFollowers = 10

// followers measures batches on one node, with and without many callers that follow its log. A run
// is complete only when all followers have received its last batch.
func (b *bench) followers() error {
	address, err := ports.Free(1)
	if err != nil {
		return err
	}
	c, err := b.startCluster(b.path("followed"), 1, "", "--gateway", address)
	if err != nil {
		return err
	}
	d := &gatewayProcess{ctx: b.ctx, url: "http://" + address}
	texts := slices.Repeat([]string{clusterTransfer}, clusterBurst)
	feed := func(count int) *gauge {
		g := &gauge{noCPU: true, result: result{
			Name: "juno/feed", Unit: "commands/s", Clients: count,
			Note: "bursts of 8000 in batches on one node; clients are change feed consumers " +
				"over HTTP, and the last burst ends when all have received it",
		}}
		g.sample = func(g *gauge) (float64, error) {
			f, err := d.follow(count)
			if err != nil {
				return 0, err
			}
			if _, err = c.bursts(b.ctx, g, texts, juno.Batch, b.plan.warmup, false); err != nil {
				return 0, errors.Join(err, f.stop())
			}
			begun := time.Now()
			rate, err := c.bursts(b.ctx, g, texts, juno.Batch, b.plan.length, true)
			took := time.Since(begun)
			if err == nil {
				err = f.await(d)
			}
			return rate * took.Seconds() / time.Since(begun).Seconds(), errors.Join(err, f.stop())
		}
		return g
	}
	err = b.rounds(feed(0), feed(feedFollowers))
	return errors.Join(err, c.stop(), os.RemoveAll(c.dir))
}

// following are callers that read the log as it grows.
type following struct {
	ctx   context.Context // ends with the first that cannot go on
	end   context.CancelCauseFunc
	seen  []atomic.Uint64 // the newest entry that each has
	ended sync.WaitGroup
}

// follow lets callers follow the log from its newest entry on.
func (d *gatewayProcess) follow(count int) (*following, error) {
	f := &following{seen: make([]atomic.Uint64, count)}
	f.ctx, f.end = context.WithCancelCause(d.ctx)
	head, err := d.head()
	if err != nil {
		return nil, err
	}
	for i := range count {
		f.ended.Go(func() {
			f.end(d.read(f.ctx, uint64(head)+1, &f.seen[i]))
		})
	}
	return f, nil
}

// head returns the newest entry.
func (d *gatewayProcess) head() (juno.Index, error) {
	answer, err := http.Get(d.url + "/v1/head") //nolint:noctx // it answers at once
	if err != nil {
		return 0, err
	}
	defer answer.Body.Close()
	var head struct{ Index juno.Index }
	return head.Index, json.NewDecoder(answer.Body).Decode(&head)
}

// read follows the log from an entry on, and notes how far it is.
func (d *gatewayProcess) read(ctx context.Context, from uint64, seen *atomic.Uint64) error {
	request, err := http.NewRequestWithContext(ctx, http.MethodGet,
		fmt.Sprintf("%s/v1/entries?follow=1&from=%d", d.url, from), nil)
	if err != nil {
		return err
	}
	answer, err := http.DefaultClient.Do(request)
	if err != nil {
		return err
	}
	defer answer.Body.Close()
	if answer.StatusCode != http.StatusOK {
		return errors.New(answer.Status)
	}
	lines := bufio.NewReaderSize(answer.Body, 64<<10)
	for next := from; ; {
		line, err := lines.ReadSlice('\n')
		if errors.Is(err, bufio.ErrBufferFull) {
			continue // the rest of a long line
		}
		if err != nil {
			return err
		}
		if len(bytes.TrimSpace(line)) > 0 { // an empty line is a heartbeat
			seen.Store(next)
			next++
		}
	}
}

// await waits until all callers have the newest entry.
func (f *following) await(d *gatewayProcess) error {
	head, err := d.head()
	if err != nil {
		return err
	}
	look := time.NewTicker(time.Millisecond)
	defer look.Stop()
	for i := range f.seen {
		for f.seen[i].Load() < uint64(head) {
			select {
			case <-look.C:
			case <-f.ctx.Done():
				return context.Cause(f.ctx)
			}
		}
	}
	return nil
}

// stop ends the following, and returns why a caller ended before.
func (f *following) stop() error {
	f.end(nil)
	f.ended.Wait()
	if err := context.Cause(f.ctx); !errors.Is(err, context.Canceled) {
		return fmt.Errorf("follow the log: %w", err)
	}
	return nil
}
