package db

import (
	"bytes"
	"cmp"
	"context"

	"juno"
	"juno/db/sql"
	"juno/internal/journal"
	"juno/internal/scope"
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
	err := l.store.scan([]byte(journal.ScopePrefix), at, func(k, value []byte, _ juno.Index) bool {
		failed = l.noticeScope(k, value)
		return failed == nil
	})
	if failed != nil {
		return l.store.damaged(failed)
	}
	return err
}

// scopeSettings returns a row of the table settings for each client that has had a scope.
func (v *view) scopeSettings() (rows []sql.SettingRow, err error) {
	var failed error
	prefix := []byte(journal.ScopePrefix)
	err = v.l.store.scan(prefix, v.at, func(key, value []byte, set juno.Index) bool {
		var s scope.Scope
		if s, failed = journal.ParseScope(value); failed != nil {
			failed = v.l.store.damaged(failed)
			return false
		}
		row := sql.SettingRow{
			Name: "scope/" + string(key[len(prefix):]), Value: cmp.Or(s.Encode(), "none"),
		}
		if set > v.l.base {
			row.SetIndex = set
		}
		rows = append(rows, row)
		return true
	})
	return rows, cmp.Or(err, failed)
}
