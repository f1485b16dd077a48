package client

import (
	"context"
	"errors"
	"testing"
	"testing/synctest"

	"juno"
)

func TestBusyReadIsRepeated(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		cancelled, cancel := context.WithCancel(t.Context())
		cancel()
		for _, c := range []struct {
			ctx             context.Context
			err, want       error
			failures, reads int
		}{
			{t.Context(), juno.ErrBusy, nil, 7, 8},
			{t.Context(), juno.ErrBusy, juno.ErrBusy, 8, 8},
			{t.Context(), juno.ErrMissing, juno.ErrMissing, 8, 1},
			{cancelled, juno.ErrBusy, context.Canceled, 8, 1},
		} {
			reads := 0
			_, err := whileBusy(c.ctx, func() (*Rows, error) {
				reads++
				if reads > c.failures {
					return &Rows{}, nil
				}
				return nil, disagreement([]said{{link: &link{}, err: c.err}})
			})
			if !errors.Is(err, c.want) || reads != c.reads {
				t.Errorf("%d times %v: %v after %d reads", c.failures, c.err, err, reads)
			}
		}
	})
}
