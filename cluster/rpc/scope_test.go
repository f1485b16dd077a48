package rpc

import (
	"context"
	"sync/atomic"
	"testing"
	"testing/synctest"

	"juno"
	"juno/internal/access/scope"
)

// limiting is a ledger that limits its clients from some moment on.
type limiting struct {
	ledger
	limited atomic.Bool
}

func (l *limiting) AsReader(ctx context.Context, _ juno.PublicKey) (context.Context, error) {
	if l.limited.Load() {
		ctx = scope.With(ctx, scope.Nothing())
	}
	return ctx, nil
}

func TestAStreamEndsWhenItsScopeChanges(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		l := &limiting{ledger: ledger{rows: &endless{}}}
		s := NewServer(ServerConfig{Ledger: l})
		defer s.Close()
		k := newTalk(t, s, 9, 1)
		number := k.send(&Query{Text: "SELECT"}, 0)
		if got := k.take(); len(got) != CreditFirst {
			t.Fatalf("%d frames, want %d", len(got), CreditFirst)
		}
		l.limited.Store(true)
		k.send(&Credit{Of: number, Frames: 2}, 0)
		got := k.take()
		if e, ok := got[0].(*Error); len(got) != 1 || !ok || e.Code != CodeBusy {
			t.Errorf("after the change: %d responses, the first a %T", len(got), got[0])
		}
	})
}
