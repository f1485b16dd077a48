package main

import (
	"context"
	"fmt"
	"slices"

	"juno"
	"juno/shell"
)

// moduleVersion is one deployment of a module.
type moduleVersion struct {
	number int64
	index  juno.Index
	hash   string
	// client is the client that deployed it, or "" if the ledger does not retain that entry.
	client string
	// operator reports whether the client was an operator at that entry. In a ledger that was
	// created with --open, every client counts as one.
	operator bool
}

const moduleHistoryQuery = `SELECT m.version, m.deployed_index, m.hash, coalesce(m.deployed_by, ''),
	CASE WHEN EXISTS (SELECT 1 FROM settings WHERE name = 'open' AND value = 'true')
		OR EXISTS (SELECT 1 FROM keys k WHERE k.subject = m.deployed_by AND k.role = 'operator'
			AND k.valid_from_index <= m.deployed_index
			AND (k.valid_to_index IS NULL OR k.valid_to_index > m.deployed_index))
	THEN 1 ELSE 0 END
	FROM modules m WHERE m.name = ? ORDER BY m.version`

// moduleHistory returns the versions of a module, oldest first.
func moduleHistory(ctx context.Context, l shell.Ledger, name string) ([]moduleVersion, error) {
	return mapRows(ctx, l, moduleHistoryQuery, name, func(row []juno.Value) moduleVersion {
		return moduleVersion{
			number: row[0].Integer, index: juno.Index(row[1].Integer), hash: row[2].Text,
			client: row[3].Text, operator: row[4].Integer == 1,
		}
	})
}

// foreignVersion describes the first version that neither the client nor an operator is known to
// have deployed, or returns "".
func foreignVersion(versions []moduleVersion, client string) string {
	i := slices.IndexFunc(versions, func(v moduleVersion) bool {
		return !v.operator && (v.client == "" || v.client != client)
	})
	if i < 0 {
		return ""
	}
	v := versions[i]
	if v.client == "" {
		return fmt.Sprintf("the ledger does not retain the entry that shows who deployed "+
			"version %d", v.number)
	}
	return fmt.Sprintf("version %d was deployed by %s, who is no operator, in entry %d", v.number,
		juno.Clean(v.client), v.index)
}
