package backend

import (
	"context"
	"errors"
	"fmt"
	"sync"
	"time"

	"juno/datadir"
)

// attended runs a call that needs the holder. If the holder ends meanwhile and no other comes, this
// process takes its place until the call returns. The client then sends the same signed bytes
// again, so each command is executed once and gets its outcome. A call that returns an error must
// have sent nothing: it is repeated if the connection broke meanwhile.
func attended[T any](
	ctx context.Context, h *holder, call func(context.Context) (T, error),
) (result T, err error) {
	ctx, fail := context.WithCancelCause(ctx)
	var standing sync.WaitGroup
	defer standing.Wait()
	defer fail(nil)
	standing.Go(func() {
		if err := h.standBy(ctx); err != nil {
			fmt.Fprintf(h.options.Err, "warning: the process that held %s has ended: %v\n", h.path,
				err)
			fail(err)
		}
	})
	for {
		breaks := h.conn.Breaks()
		if err := h.awaitConnection(ctx); err != nil {
			return result, fmt.Errorf("not sent: %w", err)
		}
		if result, err = call(ctx); err == nil || ctx.Err() != nil || h.conn.Breaks() == breaks {
			return result, err
		}
	}
}

func (h *holder) awaitConnection(ctx context.Context) error {
	for end := time.Now().Add(ConnectWithin); !h.conn.Up(); {
		if !pause(ctx) {
			return context.Cause(ctx)
		}
		if time.Now().After(end) {
			return fmt.Errorf("another process holds %s now, and takes no commands: wait for it "+
				"or stop it", h.path)
		}
	}
	return nil
}

// standBy serves the directory until ctx ends, once nobody else has for restartWithin.
func (h *holder) standBy(ctx context.Context) error {
	for seen := time.Now(); pause(ctx); {
		if h.conn.Up() {
			seen = time.Now()
		}
		if time.Since(seen) < restartWithin {
			continue
		}
		ledger, err := OpenLedger(h.options, h.path)
		if errors.Is(err, datadir.ErrLocked) {
			continue
		}
		if err != nil {
			return err
		}
		stop, err := Share(ledger, func(error) {}) // the client gets the error, too
		if err == nil {
			<-ctx.Done()
			stop()
		}
		return errors.Join(err, ledger.Close())
	}
	return nil
}

// pause reports whether ctx lasts for holderPause.
func pause(ctx context.Context) bool {
	select {
	case <-time.After(holderPause):
		return true
	case <-ctx.Done():
		return false
	}
}
