package db

import (
	"bytes"
	"cmp"
	"strconv"

	"juno"
	"juno/db/sql"
	"juno/internal/journal"
)

// OverQuota reports whether a client had exhausted its storage quota at the newest executed entry.
// Any goroutine may call it.
func (l *Ledger) OverQuota(client string) bool {
	_, over := l.overQuota.Load(client)
	return over
}

// noticeQuota keeps OverQuota up to date with an element, if that is a quota.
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

func (l *Ledger) loadQuotas(at juno.Index) error {
	var failed error
	prefix := []byte(journal.QuotaPrefix)
	err := l.store.scan(prefix, at, func(key, value []byte, _ juno.Index) bool {
		failed = l.noticeQuota(key, value)
		return failed == nil
	})
	if failed != nil {
		return l.store.damaged(failed)
	}
	return err
}

// quotaSettings returns the rows of the table settings for the clients that have had a quota.
func (v *view) quotaSettings() (rows []sql.SettingRow, err error) {
	add := func(name, value string) {
		rows = append(rows, sql.SettingRow{Name: name, Value: value})
	}
	err = v.eachQuota(journal.QuotaPrefix, func(client string, q journal.Quota) {
		add("quota_bytes/"+client, journal.FormatLimit(q.Limit))
		add("quota_used_bytes/"+client, strconv.FormatUint(q.Used, 10))
	})
	if err != nil {
		return nil, err
	}
	err = v.eachQuota(journal.BatchQuotaPrefix, func(client string, q journal.Quota) {
		add("quota_batch_commands/"+client, journal.FormatLimit(q.Limit))
	})
	return rows, err
}

func (v *view) eachQuota(prefix string, yield func(client string, q journal.Quota)) error {
	var failed error
	err := v.l.store.scan([]byte(prefix), v.at, func(key, value []byte, _ juno.Index) bool {
		var q journal.Quota
		if q, failed = journal.ParseQuota(value); failed != nil {
			failed = v.l.store.damaged(failed)
			return false
		}
		yield(string(key[len(prefix):]), q)
		return true
	})
	return cmp.Or(err, failed)
}
