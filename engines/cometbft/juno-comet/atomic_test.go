package main

import (
	"context"
	"flag"
	"fmt"
	"testing"
	"time"

	"juno"
)

var rows = flag.Int("rows", 5000, "payments of each batch of TestAtomicBatch")

// TestAtomicBatch has four validators apply an atomic batch, and three of them refuse another. The
// fourth catches up, and all have the payments of the first only.
func TestAtomicBatch(t *testing.T) {
	w := newTown(t)
	w.call(t.Context(), w.client, 1, "CreateAccount sink")
	texts := make([]string, *rows)
	for i := range texts {
		texts[i] = fmt.Sprintf("%-140s", fmt.Sprintf("transfer(source%d->sink, 1%%1)", i%100))
	}
	w.submitAtomic(texts, juno.StatusOK)
	w.acked[0] = len(texts)

	w.kill(0)
	texts[len(texts)-1] = "ObserveAccount nobody"
	w.submitAtomic(texts, juno.StatusRefused)
	w.start(0)
	w.compare()
}

// submitAtomic sends an atomic batch, and wants one status for all its commands.
func (w *town) submitAtomic(texts []string, want juno.Status) {
	w.t.Helper()
	ctx, cancel := context.WithTimeout(w.t.Context(), within)
	defer cancel()
	began := time.Now()
	outcomes, err := w.client.SubmitEach(ctx, texts, juno.Atomic, nil)
	if err != nil {
		w.fail(err.Error())
	}
	for i, o := range outcomes {
		if o.Err != nil || o.Result.Status != want {
			w.fail(fmt.Sprintf("command %d: %+v, want %s", i, o, want))
		}
	}
	w.t.Logf("%d commands %s in %.1f s", len(texts), want, time.Since(began).Seconds())
}
