package db

import (
	"bytes"
	"context"

	"juno"
	"juno/internal/access/scope"
	"juno/internal/command/journal"
)

// AsReader returns a context whose reads are limited to the scope that the client of a key has
// after the newest executed entry. It reports false if no executed entry has registered the key;
// the context then reads no account, unless no client of the ledger is limited. It does not wait,
// and any goroutine may call it.
func (l *Ledger) AsReader(ctx context.Context, key juno.KeyID) (_ context.Context, known bool) {
	client, known := l.views.Signer(key)
	if known {
		s, _ := l.scopes.Load(client)
		limit, _ := s.(scope.Scope)
		return scope.With(ctx, limit), true
	}
	for range l.scopes.Range {
		return scope.With(ctx, scope.Nothing()), false
	}
	return ctx, false
}

// noticeScope keeps AsReader up to date with an element, if that is a scope.
func (l *Ledger) noticeScope(key, value []byte) error {
	client, ok := bytes.CutPrefix(key, []byte(journal.ScopePrefix))
	if !ok {
		return nil
	}
	s, err := journal.ParseScope(value)
	if s.Limited() {
		l.scopes.Store(string(client), s.For(string(client)))
	} else if err == nil {
		l.scopes.Delete(string(client))
	}
	return err
}

func (l *Ledger) loadScopes(at juno.Index) error {
	var failed error
	err := l.store.Scan([]byte(journal.ScopePrefix), at, func(k, value []byte, _ juno.Index) bool {
		failed = l.noticeScope(k, value)
		return failed == nil
	})
	if failed != nil {
		return l.store.Damaged(failed)
	}
	return err
}
