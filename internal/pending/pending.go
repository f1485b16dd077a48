// Package pending attaches the uncommitted writes of a SQL transaction to a query.
//
// The writes travel as the last argument of the query, under a name that no parameter can have. So
// they pass through every interface that takes a juno.Query, and are part of the question that
// voters sign. Code that does not know this package fails in juno.CheckArgs, and therefore never
// answers without them.
package pending

import (
	"fmt"
	"slices"
	"strings"

	"juno"
)

// ArgName is the name of the argument. Its value is a blob: the client (length, bytes), and the
// text of the command.
const ArgName = "juno.pending"

// BytesMax bounds the value of the argument. It does not count against juno.ArgsBytesMax, nor the
// argument against juno.ArgsMax.
const BytesMax = 2 + clientBytesMax + juno.CommandTextBytesMax

// clientBytesMax is above the longest name of a client.
const clientBytesMax = 255

// Writes is a command that is not committed, and the client that would sign it.
type Writes struct{ Client, Command string }

// Attach returns q reading the state at q.At plus the effects of command, as if client had signed
// it. It replaces what was attached before; an empty command attaches nothing. q.Args must be
// complete, and is not changed.
func Attach(q juno.Query, client, command string) juno.Query {
	if attached(q.Args) {
		q.Args = q.Args[:len(q.Args)-1]
	}
	if command != "" {
		value := juno.Value{Kind: juno.Blob, Blob: append(juno.AppendText(nil, client), command...)}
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
	d := juno.NewDecoder(q.Args[last].Value.Blob)
	w := &Writes{Client: strings.Clone(d.Text(clientBytesMax))}
	w.Command = string(q.Args[last].Value.Blob[len(q.Args[last].Value.Blob)-d.Rest():])
	switch {
	case d.Err() != nil || w.Client == "" || w.Command == "":
		return q, nil, refuse("the writes of the transaction need a client and a command")
	case len(w.Command) > juno.CommandTextBytesMax:
		return q, nil, refuse("the writes of the transaction take %d bytes, at most %d",
			len(w.Command), juno.CommandTextBytesMax)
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

func refuse(format string, args ...any) error {
	return &juno.QueryError{Message: fmt.Sprintf(format, args...), Offset: -1}
}
