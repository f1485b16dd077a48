package rpc

import (
	"context"
	"strings"
	"testing"
	"testing/synctest"

	"juno"
	"juno/internal/access/budget"
)

// sharing is a ledger that reports whose budget each request draws on.
type sharing struct {
	*ledger
	clients chan *budget.Client
}

func (s sharing) Accounts(ctx context.Context, prefix string, limit int) ([]string, error) {
	s.clients <- budget.ClientOf(ctx)
	return s.ledger.Accounts(ctx, prefix, limit)
}

// TestOneBudgetPerKey: all sessions of a key draw on one budget, and another key on another.
func TestOneBudgetPerKey(t *testing.T) {
	serve(t, func(t *testing.T, s *Server, l *ledger) {
		clients := make(chan *budget.Client, 1)
		s.cfg.Ledger = sharing{l, clients}
		of := func(key byte, session uint64) *budget.Client {
			newTalk(t, s, key, session).send(&Complete{}, TimeoutMax)
			synctest.Wait()
			return <-clients
		}
		first, second, other := of(100, 1), of(100, 2), of(101, 1)
		if first == nil || first != second || first == other {
			t.Errorf("two sessions of a key have %p and %p, another key %p", first, second, other)
		}
	})
}

func TestQueryLengthBoundary(t *testing.T) {
	for _, n := range []int{QueryBytesMax, QueryBytesMax + 1} {
		d := juno.NewDecoder((&Query{Text: strings.Repeat(" ", n)}).appendTo(nil))
		if decodeQuery(d); (d.Done() == nil) != (n == QueryBytesMax) {
			t.Errorf("a query of %d bytes: %v", n, d.Done())
		}
	}
}
