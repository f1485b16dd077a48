package query

import (
	"fmt"
	"reflect"
	"strings"
	"testing"

	"juno"
)

func TestWritesRoundTrip(t *testing.T) {
	w := Writes{Client: "alice", Command: `Open "a"`, Time: 7}
	for _, args := range [][]juno.Arg{
		{},
		juno.Args(juno.IntegerValue(1)),
		{juno.Named("a", juno.TextValue("b"))},
		make([]juno.Arg, 1, 2),
	} {
		q := juno.Query{Text: "SELECT 1", Args: args, At: 3}
		with := w.Attach(attach(q, "bob", "replaced"))
		attach(q, "bob", "shares no memory")
		attach(with, "bob", "shares no memory")
		r, err := Decode(with)
		if err != nil || !reflect.DeepEqual(*r.Writes, w) || !reflect.DeepEqual(r.Query, q) {
			t.Errorf("%v: %+v, %v", args, r, err)
		}
		if juno.CheckArgs(with.Args) == nil {
			t.Errorf("%v: code that does not know the argument accepts it", args)
		}
		if r, _ := Decode(attach(with, "alice", "")); r.Writes != nil {
			t.Errorf("%v: an empty command leaves %v", args, r.Writes)
		}
	}
}

func TestLimits(t *testing.T) {
	long := strings.Repeat
	longest := Writes{
		Client: long("c", juno.NameBytesMax), Command: long("x", juno.CommandTextBytesMax),
	}
	for want, w := range map[string]Writes{
		"<nil>":            longest,
		"take 65537 bytes": {Client: "c", Command: longest.Command + "x"},
		"need a client":    {Client: longest.Client + "c", Command: "x"},
		"and a command":    {Command: "x"},
		"not UTF-8":        {Client: "c", Command: "\xff"},
		"years 0 to 9999":  {Client: "c", Command: "x", Time: 1 << 60},
	} {
		q := w.Attach(juno.Query{Args: make([]juno.Arg, juno.ArgsMax)})
		if got := fmt.Sprint(CheckArgs(q.Args)); !strings.Contains(got, want) {
			t.Errorf("%s, want %s", got, want)
		}
	}
	for _, v := range []juno.Value{juno.TextValue("x"), {Kind: juno.Blob, Blob: []byte{1}}} {
		if CheckArgs([]juno.Arg{juno.Named(WritesArg, v)}) == nil {
			t.Errorf("%v passes for writes", v)
		}
	}
}

func TestRefused(t *testing.T) {
	err := fmt.Errorf("node 1: %w", Refusal(juno.CodeAuth, "a: b"))
	if code, message, ok := Refused(err); !ok || code != juno.CodeAuth || message != "a: b" {
		t.Errorf("%q, %q, %v", code, message, ok)
	}
	if _, _, ok := Refused(&juno.QueryError{Message: "E-AUTH: a"}); ok {
		t.Error("another error passes for a refusal")
	}
}

// attach returns a copy of q that also sees the effects of a client's uncommitted command.
func attach(q juno.Query, client, command string) juno.Query {
	return Writes{Client: client, Command: command}.Attach(q)
}
