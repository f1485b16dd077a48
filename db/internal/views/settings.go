package views

import (
	"cmp"
	"strconv"

	"juno"
	"juno/db/sql"
	"juno/internal/access/scope"
	"juno/internal/command/journal"
)

// quotaSettings returns the rows of the table settings for the clients that have had a quota: a
// limit on the bytes that they store, or on the commands in one of their batches.
func (v *View) quotaSettings() (rows []sql.SettingRow, err error) {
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

func (v *View) eachQuota(prefix string, yield func(client string, q journal.Quota)) error {
	var failed error
	err := v.l.store.Scan([]byte(prefix), v.at, func(key, value []byte, _ juno.Index) bool {
		var q journal.Quota
		if q, failed = journal.ParseQuota(value); failed != nil {
			failed = v.l.store.Damaged(failed)
			return false
		}
		yield(string(key[len(prefix):]), q)
		return true
	})
	return cmp.Or(err, failed)
}

// scopeSettings returns a row of the table settings for each client that has had a scope.
func (v *View) scopeSettings() (rows []sql.SettingRow, err error) {
	var failed error
	prefix := []byte(journal.ScopePrefix)
	err = v.l.store.Scan(prefix, v.at, func(key, value []byte, set juno.Index) bool {
		var s scope.Scope
		if s, failed = journal.ParseScope(value); failed != nil {
			failed = v.l.store.Damaged(failed)
			return false
		}
		row := sql.SettingRow{
			Name: "scope/" + string(key[len(prefix):]), Value: cmp.Or(s.Encode(), "none"),
			SetIndex: v.held(set),
		}
		rows = append(rows, row)
		return true
	})
	return rows, cmp.Or(err, failed)
}

// held returns changed, the index of an element's last change, or 0 if that is not after the base.
// The store records all elements of a snapshot at the snapshot's index, so their true index is
// unknown.
func (v *View) held(changed juno.Index) juno.Index {
	if changed <= v.l.base {
		return 0
	}
	return changed
}
