package postgres

import (
	"juno"
	"juno/db/sql"
)

// rules returns the rules version at the entry of juno.as_of, or else at the newest entry. If the
// ledger cannot be read, it returns the newest version; the query itself then reports the error.
func (s *session) rules() uint8 {
	version, err := s.server.rules.At(s.context(), s.ledger().Query, s.settings.asOf)
	if err != nil {
		return juno.RulesVersion()
	}
	return version
}

// describeByRules is like Ledger.Describe, but uses the rules version that the query was parsed
// for, if its columns depend on one. That may be an older version than the ledger's, because of
// juno.as_of, and Ledger.Describe cannot be given a log index.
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
