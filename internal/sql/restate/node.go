package restate

import (
	"errors"
	"slices"
	"strings"

	"juno"
	"juno/internal/query"
	"juno/internal/sql/parse"
	"juno/internal/sql/types"
)

// Node is a kind of node, by the features that it lacks. A greater kind lacks everything that a
// smaller one does.
type Node uint8

// The kinds of nodes.
const (
	Current Node = iota
	// WithoutClock is release 0.3.0, which has settings but does not accept the caller's clock.
	WithoutClock
	// WithoutSettings is releases 0.1.0 and 0.2.0, which accept no settings.
	WithoutSettings
)

// Refuser returns the kind of node that an error comes from, if the node has refused the prefix of
// a query. Errors of the lexer that release 0.2.0 may give instead count as such a refusal,
// whichever node reports them. For any other error it returns Current.
func Refuser(err error) Node {
	switch {
	case query.RefusesClock(err):
		return WithoutClock
	case query.RefusesPrefix(err):
		return WithoutSettings
	}
	return Current
}

// ForNode returns a request that has the meaning of q on a node of the given kind, which is not
// Current. The error is a *juno.QueryError.
func ForNode(q query.Request, node Node) (_ query.Request, err error) {
	defer parse.Catch(&err)
	text := q.Text
	clock, err := q.CutClock()
	if err != nil {
		return q, err
	}
	s, err := parse.Parse(text, nil)
	if err != nil {
		return q, err
	}
	// with holds the settings that the node will get, and start is where the statement begins after
	// its prefix.
	with, start := q.Settings(), len(text)-len(q.Statement())
	q.Args = slices.Clone(q.Args)
	if node == WithoutSettings {
		if s, err = withoutSettings(s, q.Args); err != nil {
			return q, tooOld(err)
		}
		start = s.Start
	}
	e := &editor{Statement: s, args: q.Args, node: node, clock: clock}
	if clock != (query.Clock{}) {
		if err := e.fixClock(); err != nil {
			return q, tooOld(err)
		}
	}
	if node == WithoutSettings {
		e.declare(strings.Split(with.Parameters, ","))
		with = query.Settings{}
	}
	q.Text = strings.TrimSuffix(q.Text, q.Statement()) + e.text(start)
	q.Set(with)
	return q, nil
}

// withoutSettings returns a statement in the dialect juno, or why its settings cannot be left out.
func withoutSettings(s *parse.Statement, args []juno.Arg) (_ *parse.Statement, err error) {
	defer parse.Catch(&err)
	if s.Settings.Scope != "" {
		refuse(-1, "a query within a scope")
	}
	checkZone(s, args)
	// The statement is in the dialect juno already.
	if s.Profile.SQLiteTokens {
		checkCasts(s)
		return s, nil
	}
	t, err := translate(s, WithoutSettings)
	if err != nil {
		return nil, err
	}
	return parse.Parse(t.Text, nil)
}

// checkCasts refuses casts to times in the dialect juno. SQLite knows no such types and casts to a
// number instead, which keeps only the year.
func checkCasts(s *parse.Statement) {
	(&parse.Walker{Expr: func(x *parse.Expr) bool {
		if x.Op == parse.OpCast && isTimeType(x.Type.Name) {
			refuse(x.Start, "a cast to "+x.Type.Name)
		}
		return true
	}}).WalkQuery(s.Query)
}

const upgradeHint = "upgrade the nodes"

// tooOld adds to a refusal that it is due to the release of the nodes, because the manual lists the
// refused form as supported.
func tooOld(err error) error {
	q, ok := errors.AsType[*juno.QueryError](err)
	if !ok {
		return err
	}
	return &juno.QueryError{
		Message: q.Message + " by nodes of an earlier release", Hint: upgradeHint,
		Offset: q.Offset, Code: types.FeatureNotSupported,
	}
}
