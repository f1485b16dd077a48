package postgres

import (
	"strconv"

	"juno"
	"juno/db/sql"
)

// rules returns the rules version at the entry that the session reads. A ledger that cannot say it
// says why when it is queried.
func (s *session) rules() uint8 {
	if s.settings.asOf == 0 && s.server.upgraded.Load() {
		return juno.RulesVersion()
	}
	rows, err := s.ledger().Query(s.context(), juno.Query{
		Text: "SELECT value FROM settings WHERE name = 'rules_version'", At: s.settings.asOf,
	})
	if err != nil {
		return juno.RulesVersion()
	}
	defer rows.Close()
	var version uint64 // earlier releases have no such setting
	if row, ok := rows.Next(); ok {
		version, _ = strconv.ParseUint(row[0].Text, 10, 8)
	}
	if version == uint64(juno.RulesVersion()) {
		s.server.upgraded.Store(true)
	}
	return uint8(version)
}

// describeByRules is Ledger.Describe, which knows no index, under the rules version that a query
// was read for.
func (s *session) describeByRules(
	p *prepared, given []juno.ValueKind,
) ([]juno.ValueKind, []juno.Column, error) {
	if p.rules == nil {
		return s.ledger().Describe(s.context(), p.query, given)
	}
	schema, err := s.ledger().Schema(s.context())
	if err != nil {
		return nil, nil, err
	}
	return sql.DescribeFor(p.query, given, schema.Tables, *p.rules)
}
