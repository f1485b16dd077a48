package db

import (
	"bytes"

	"juno"
	"juno/internal/command/journal"
)

// OverQuota reports whether a client had exhausted its storage quota at the newest executed entry.
// Any goroutine may call it.
func (l *Ledger) OverQuota(client string) bool {
	_, over := l.overQuota.Load(client)
	return over
}

// noticeQuota updates the answer of OverQuota if an element is a quota, and ignores other elements.
func (l *Ledger) noticeQuota(key, value []byte) error {
	client, ok := bytes.CutPrefix(key, []byte(journal.QuotaPrefix))
	if !ok {
		return nil
	}
	q, err := journal.ParseQuota(value)
	if q.Exhausted() {
		l.overQuota.Store(string(client), nil)
	} else {
		l.overQuota.Delete(string(client))
	}
	return err
}

// loadQuotas initializes the answers of OverQuota from the state at a sync point.
func (l *Ledger) loadQuotas(at juno.Index) error {
	var failed error
	prefix := []byte(journal.QuotaPrefix)
	err := l.store.Scan(prefix, at, func(key, value []byte, _ juno.Index) bool {
		failed = l.noticeQuota(key, value)
		return failed == nil
	})
	if failed != nil {
		return l.store.Damaged(failed)
	}
	return err
}
