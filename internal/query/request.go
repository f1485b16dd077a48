// Package query encodes and decodes the options of a SQL query, and defines the errors and notes
// that all front ends share. Read request.go first.
//
// Options travel inside a juno.Query, so they pass through the interfaces that take one. The nodes'
// signatures cover those that are sent to a cluster, which are all but FromLog and Transit.
// Settings are a prefix of the text: SET STATEMENT dialect = 'postgres', timezone = 'Asia/Tokyo'
// FOR SELECT …. The other options are the last arguments, under names that no parameter can have.
// Code that does not know an option refuses it, as a syntax error or in juno.CheckArgs, and
// therefore never gives the statement another meaning.
//
// One such option is [Writes]: the uncommitted commands of a transaction, which the query reads as
// if they were committed. Each of them is a step. A trial executes steps on a node without logging
// anything, and returns a [Report] on their results instead of the rows of a statement. A state key
// (package statekey) names a piece of the state that a step reads or writes.
//
// In the descriptions of encodings, a number in parentheses is a size in bytes.
package query

import (
	"errors"
	"slices"

	"juno"
	"juno/internal/access/scope"
)

// Request is a query with its options decoded. Errors of its methods are *juno.QueryError.
type Request struct {
	// Query has all settings in the prefix of its text, and only the arguments of parameters.
	juno.Query
	// Writes, if not nil, are read as if they were committed right after the entry At.
	Writes *Writes
	// Report, if not nil, is returned instead of the statement's rows. It needs Writes.
	Report *Report
	// FromLog makes the statement read the log rather than the column blocks that are derived from
	// it. It is for callers that check something that was made from those blocks. The protocol of a
	// cluster does not carry it.
	FromLog bool
	// Transit asks for transfers and postings as release 0.3.0 showed them, to verify its
	// datasets. If several accounts pay several others, each of them then pays to or from the
	// account sys:transit. Transit implies FromLog, and the protocol does not carry it either.
	Transit bool

	settings Settings
	start    int // the offset of the statement in Text
	shift    int // start minus the statement's offset in the caller's text
}

const (
	fromLogArg = "juno.from_log"
	transitArg = "juno.transit"
)

// Decode checks a query and reads its options. The prefix takes precedence over the fields Dialect
// and TimeZone.
func Decode(q juno.Query) (r Request, err error) {
	fields := Settings{Dialect: q.Dialect, TimeZone: q.TimeZone}
	if fields.Dialect == juno.DialectJuno { // the default needs no prefix
		fields.Dialect = ""
	}
	r.Query = q
	r.Dialect, r.TimeZone = "", ""
	if err := r.cutWrites(); err != nil {
		return r, err
	}
	r.Args, _, r.Transit = cutArg(r.Args, transitArg)
	r.Args, _, r.FromLog = cutArg(r.Args, fromLogArg)
	if err := juno.CheckArgs(r.Args); err != nil {
		return r, err
	}
	if r.settings, r.start, err = Cut(q.Text); err != nil {
		return r, err
	}
	r.Default(fields)
	return r, r.settings.Check()
}

// Encode is the inverse of Decode. It does not change the array of r.Args.
func (r Request) Encode() juno.Query {
	q := r.Query
	if r.FromLog {
		q.Args = appendArg(q.Args, fromLogArg, nil)
	}
	if r.Transit {
		q.Args = appendArg(q.Args, transitArg, nil)
	}
	if w := r.Writes; w != nil && (len(w.All()) > 0 || r.Report != nil) {
		q.Args = appendArg(q.Args, WritesArg, w.encode(r.Report))
	}
	return q
}

func appendArg(args []juno.Arg, name string, value []byte) []juno.Arg {
	return append(slices.Clip(args), juno.Named(name, juno.Value{Kind: juno.Blob, Blob: value}))
}

// cutArg removes the last argument if it is a blob of that name.
func cutArg(args []juno.Arg, name string) (rest []juno.Arg, value []byte, found bool) {
	last := len(args) - 1
	if last < 0 || args[last].Name != name || args[last].Value.Kind != juno.Blob {
		return args, nil, false
	}
	return args[:last:last], args[last].Value.Blob, true
}

// Settings returns the settings in the prefix.
func (r *Request) Settings() Settings { return r.settings }

// Statement returns the text after the prefix.
func (r *Request) Statement() string { return r.Text[r.start:] }

// Shift returns how many bytes the statement has moved since it was decoded.
func (r *Request) Shift() int { return r.shift }

// Set replaces the prefix by the canonical one of s.
func (r *Request) Set(s Settings) {
	prefix := s.Prefix()
	r.Text, r.shift = prefix+r.Statement(), r.shift+len(prefix)-r.start
	r.settings, r.start = s, len(prefix)
}

// Default copies from s the settings that the request does not have.
func (r *Request) Default(s Settings) {
	if s != (Settings{}) {
		r.Set(r.settings.Over(s))
	}
}

// Scope returns the scope that the settings name, which limits the accounts that the statement
// may read.
func (r *Request) Scope() (scope.Scope, error) {
	limit, err := scope.Decode(r.settings.Scope)
	if err != nil {
		return scope.Nothing(), invalid(-1, "%v", err)
	}
	return limit, nil
}

// Narrow restricts the request to the intersection of limit and the scope in its settings.
func (r *Request) Narrow(limit scope.Scope) error {
	if !limit.Limited() {
		return nil
	}
	own, err := r.Scope()
	s := r.settings
	s.Scope = own.Intersect(limit).Encode()
	r.Set(s)
	return err
}

// Locate adjusts the offset of a query error so that it refers to the caller's original text, whose
// prefix may have had another length.
func (r *Request) Locate(err error) error {
	q, ok := errors.AsType[*juno.QueryError](err)
	if !ok || r.shift == 0 || q.Offset < 0 {
		return err
	}
	moved := *q
	moved.Offset = max(q.Offset-r.shift, -1)
	return &moved
}
