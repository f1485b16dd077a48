package query

import (
	"errors"
	"fmt"
	"strings"
	"unicode/utf8"

	"juno"
)

// WritesArg names the argument that has Writes. Its value is a blob: the time (8), the client
// (length, bytes), and the text of the command.
const WritesArg = "juno.pending"

// WritesBytesMax bounds its value. That does not count against juno.ArgsBytesMax, nor the
// argument against juno.ArgsMax.
const WritesBytesMax = 8 + 2 + juno.NameBytesMax + juno.CommandTextBytesMax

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
	q.Args, _, _ = cutArg(q.Args, WritesArg)
	return Request{Query: q, Writes: &w}.Encode()
}

func (w *Writes) encode() []byte {
	return append(juno.AppendText(juno.AppendU64(nil, uint64(w.Time)), w.Client), w.Command...)
}

// cutWrites removes the writes from arguments. They are nil if there are none.
func cutWrites(args []juno.Arg) ([]juno.Arg, *Writes, error) {
	args, b, found := cutArg(args, WritesArg)
	if !found {
		return args, nil, nil
	}
	d := juno.NewDecoder(b)
	w := &Writes{Time: juno.Millis(d.U64()), Client: strings.Clone(d.Text(juno.NameBytesMax))}
	w.Command = string(b[len(b)-d.Rest():])
	switch {
	case d.Err() != nil || w.Client == "" || w.Command == "":
		return nil, nil, invalidWrites("need a client and a command")
	case len(w.Command) > juno.CommandTextBytesMax:
		return nil, nil, invalidWrites("take %d bytes, at most %d", len(w.Command),
			juno.CommandTextBytesMax)
	case !utf8.ValidString(w.Command):
		return nil, nil, invalidWrites("are not UTF-8")
	case juno.CheckArgs(juno.Args(juno.TimeValue(w.Time))) != nil:
		return nil, nil, invalidWrites("have a time outside the years 0 to 9999")
	}
	return args, w, nil
}

// CheckArgs is juno.CheckArgs for the arguments in the protocol of a cluster.
func CheckArgs(args []juno.Arg) error {
	args, _, err := cutWrites(args)
	if err != nil {
		return err
	}
	return juno.CheckArgs(args)
}

const subject = "the writes of the transaction "

func invalidWrites(format string, args ...any) error {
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
