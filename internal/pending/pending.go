// Package pending attaches the uncommitted writes of a SQL transaction to a query.
//
// The writes travel as the last argument of the query, under a name that no parameter can have. So
// they pass through every interface that takes a juno.Query, and are part of the question that
// voters sign. Code that does not know this package fails in juno.CheckArgs, and therefore never
// answers without them.
package pending

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"unicode/utf8"

	"juno"
)

// ArgName is the name of the argument. Its value is a blob: the time (8), the client (length,
// bytes), and the text of the command.
const ArgName = "juno.pending"

// BytesMax bounds the value of the argument. It does not count against juno.ArgsBytesMax, nor the
// argument against juno.ArgsMax.
const BytesMax = 8 + 2 + juno.NameBytesMax + juno.CommandTextBytesMax

// Writes is a command that is not committed, and the client that would sign it.
type Writes struct {
	Client, Command string
	// Time is the commit time that the command is executed with, if it is later than that of the
	// entry before. It decides default dates, so a transaction passes the time at which it began.
	Time juno.Millis
}

// Attach returns q reading the state at q.At plus the effects of command, as if client had signed
// it. It replaces what was attached before; an empty command attaches nothing. q.Args must be
// complete, and is not changed.
func Attach(q juno.Query, client, command string) juno.Query {
	return Writes{Client: client, Command: command}.Attach(q)
}

// Attach is the function Attach with a time.
func (w Writes) Attach(q juno.Query) juno.Query {
	if attached(q.Args) {
		q.Args = q.Args[:len(q.Args)-1]
	}
	if w.Command != "" {
		b := append(juno.AppendText(juno.AppendU64(nil, uint64(w.Time)), w.Client), w.Command...)
		value := juno.Value{Kind: juno.Blob, Blob: b}
		q.Args = append(slices.Clip(q.Args), juno.Named(ArgName, value))
	}
	return q
}

// Detach is the inverse of Attach. The writes are nil if none are attached. The error is a
// *juno.QueryError.
func Detach(q juno.Query) (juno.Query, *Writes, error) {
	if !attached(q.Args) {
		return q, nil, nil
	}
	last := len(q.Args) - 1
	b := q.Args[last].Value.Blob
	d := juno.NewDecoder(b)
	w := &Writes{Time: juno.Millis(d.U64()), Client: strings.Clone(d.Text(juno.NameBytesMax))}
	w.Command = string(b[len(b)-d.Rest():])
	switch {
	case d.Err() != nil || w.Client == "" || w.Command == "":
		return q, nil, invalid("need a client and a command")
	case len(w.Command) > juno.CommandTextBytesMax:
		return q, nil, invalid("take %d bytes, at most %d", len(w.Command),
			juno.CommandTextBytesMax)
	case !utf8.ValidString(w.Command):
		return q, nil, invalid("are not UTF-8")
	case juno.CheckArgs(juno.Args(juno.TimeValue(w.Time))) != nil:
		return q, nil, invalid("have a time outside the years 0 to 9999")
	}
	q.Args = q.Args[:last:last]
	return q, w, nil
}

// CheckArgs is juno.CheckArgs for arguments that may have writes attached.
func CheckArgs(args []juno.Arg) error {
	q, _, err := Detach(juno.Query{Args: args})
	if err != nil {
		return err
	}
	return juno.CheckArgs(q.Args)
}

func attached(args []juno.Arg) bool {
	n := len(args)
	return n > 0 && args[n-1].Name == ArgName && args[n-1].Value.Kind == juno.Blob
}

const subject = "the writes of the transaction "

func invalid(format string, args ...any) error {
	return &juno.QueryError{Message: subject + fmt.Sprintf(format, args...), Offset: -1}
}

// refusalPrefix begins the message of Refusal: of a query's error only texts cross the network.
const refusalPrefix = subject + "are refused: "

// Refusal returns the error of a query whose writes the ledger refuses, a *juno.QueryError.
func Refusal(code juno.Code, message string) error {
	return &juno.QueryError{Message: refusalPrefix + string(code) + ": " + message, Offset: -1}
}

// Refused is the inverse of Refusal. It reports false for any other error.
func Refused(err error) (code juno.Code, message string, ok bool) {
	q, ok := errors.AsType[*juno.QueryError](err)
	if !ok {
		return "", "", false
	}
	rest, ok := strings.CutPrefix(q.Message, refusalPrefix)
	if !ok {
		return "", "", false
	}
	text, message, _ := strings.Cut(rest, ": ")
	return juno.Code(text), message, true
}
