package client

import (
	"context"
	"errors"
	"math/rand/v2"
	"time"

	"juno"
)

// whileBusy repeats a read that nodes refuse as overloaded, for about two seconds. It does not use
// up a longer deadline, because a gateway has to pass lasting overload on to its callers.
func whileBusy(ctx context.Context, read func() (*Rows, error)) (*Rows, error) {
	for shift := 0; ; shift++ {
		rows, err := read()
		if !errors.Is(err, juno.ErrBusy) || shift > busyShiftMax {
			return rows, err
		}
		pause := busyPause << shift
		select {
		case <-time.After(pause + rand.N(pause)):
		case <-ctx.Done():
			return nil, errors.Join(err, ctx.Err())
		}
	}
}
