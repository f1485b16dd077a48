package settings

import (
	"juno"
	"juno/internal/scope"
)

// Limit returns the scope that the settings name. The error is a *juno.QueryError.
func (s Settings) Limit() (scope.Scope, error) {
	limit, err := scope.Decode(s.Scope)
	if err != nil {
		return scope.Nothing(), invalid(-1, "%v", err)
	}
	return limit, nil
}

// Narrow is Fold that also writes a scope into the prefix, within the one that is there.
func Narrow(q juno.Query, limit scope.Scope) (_ juno.Query, shift int, err error) {
	if q, shift, err = Fold(q); err != nil || !limit.Limited() {
		return q, shift, err
	}
	s, start, err := Cut(q.Text)
	if err != nil {
		return q, 0, Unshift(err, shift)
	}
	own, err := s.Limit()
	s.Scope = own.Intersect(limit).Encode()
	prefix := s.Prefix()
	q.Text = prefix + q.Text[start:]
	return q, shift + len(prefix) - start, err
}
