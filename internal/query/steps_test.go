package query

import (
	"bytes"
	"encoding/hex"
	"errors"
	"fmt"
	"reflect"
	"slices"
	"strings"
	"testing"

	"juno"
	"juno/internal/command/statekey"
)

var someSteps = Writes{Client: "al", Time: 7, Steps: []Step{
	{Command: "x"}, {Changes: []Change{{"a", "USD", juno.NewAmount(-5)}}}, {},
}}

func blobOf(q juno.Query) []byte { return q.Args[len(q.Args)-1].Value.Blob }

func withBlob(b []byte) juno.Query { return juno.Query{Args: appendArg(nil, WritesArg, b)} }

func TestGoldenBytes(t *testing.T) {
	one := Writes{Client: "al", Command: "x", Time: 7}
	const steps = " 03 0178 0001 0161 03555344 810005 0000"
	for want, q := range map[string]juno.Query{
		"0000000000000007 02616c 78":                one.Attach(juno.Query{}),
		"0000000000000007 0001 02616c" + steps:      someSteps.Attach(juno.Query{}),
		"0000000000000007 0002 02616c 02" + steps:   someSteps.Try(2, 0),
		"0000000000000000 0003 02616c 02 0161 0162": States("al", []string{"a", "b"}, 0),

		"0000000000000007 0004 02616c 00" + steps: someSteps.Ask(&Report{Keys: true}, 0),
		"0000000000000007 0005 02616c 09" + strings.Repeat("00", 32) + steps: someSteps.Ask(
			&Report{Keys: true, Keep: true, After: juno.Hash{9}}, 0),
		"0000000000000000 0006 02616c 01 0469640978": KeyStates("al", []statekey.Key{"id\tx"}, 0),
	} {
		if got := hex.EncodeToString(blobOf(q)); got != strings.ReplaceAll(want, " ", "") {
			t.Errorf("%s, want %s", got, want)
		}
		r, err := Decode(q)
		if err != nil || !bytes.Equal(blobOf(r.Encode()), blobOf(q)) {
			t.Errorf("%s is decoded as %+v, %v", want, r, err)
		}
	}
	r, _ := Decode(someSteps.Try(2, 9))
	if !reflect.DeepEqual(*r.Writes, someSteps) || r.Report.From != 2 || r.At != 9 {
		t.Errorf("%+v, %+v at %d", r.Writes, r.Report, r.At)
	}
}

func TestStepLimits(t *testing.T) {
	commands := func(n, bytes int) []Step {
		return slices.Repeat([]Step{{Command: strings.Repeat("x", bytes)}}, n)
	}
	changes := func(n int) Step {
		return Step{Changes: slices.Repeat([]Change{{"a", "U", juno.Amount{}}}, n)}
	}
	const each = juno.AtomicTextBytesMax / juno.AtomicCommandsMax
	full := commands(juno.AtomicCommandsMax, each)
	for i := range juno.AtomicTextBytesMax % juno.AtomicCommandsMax {
		full[i].Command += "x"
	}
	longer := slices.Clone(full)
	longer[0].Command += "x"
	try := func(steps ...Step) juno.Query {
		w := Writes{Client: strings.Repeat("c", juno.NameBytesMax), Steps: steps}
		return w.Try(len(steps)/2, 0)
	}
	states := func(n int) juno.Query { return States("c", slices.Repeat([]string{"a"}, n), 0) }
	for i, c := range []struct {
		q    juno.Query
		want string
	}{
		{try(full...), ""},
		{try(longer...), "15728641 bytes of commands"},
		{try(commands(juno.AtomicCommandsMax+1, 1)...), "110001 commands"},
		{try(commands(1, juno.CommandTextBytesMax)...), ""},
		{try(commands(1, juno.CommandTextBytesMax+1)...), "65537 bytes in one command"},
		{try(changes(ChangesMax-1), changes(1)), ""},
		{try(changes(ChangesMax), changes(1)), "440001 changes"},
		{states(AccountsMax), ""},
		{states(AccountsMax + 1), "220001 accounts"},
		{withBlob(make([]byte, WritesBytesMax+1)), fmt.Sprint("at most ", WritesBytesMax)},
	} {
		err := CheckArgs(c.q.Args)
		q, _ := errors.AsType[*juno.QueryError](err)
		if (err == nil) != (c.want == "") ||
			err != nil && (q.Code != "54000" || !strings.Contains(q.Message, c.want)) {
			t.Errorf("case %d: %v, want %q", i, err, c.want)
		}
	}
}

func TestBadSteps(t *testing.T) {
	try := func(s Step) juno.Query { return Writes{Client: "c", Steps: []Step{s}}.Try(0, 0) }
	for want, q := range map[string]juno.Query{
		"not UTF-8":         try(Step{Command: "\xff"}),
		"control character": try(Step{Changes: []Change{{Account: "a\x00", Currency: "USD"}}}),
		"is no currency":    try(Step{Changes: []Change{{Account: "a", Currency: "usd"}}}),
		"0 bytes, want":     States("c", []string{""}, 0),
		"need a client":     Writes{}.Try(0, 0),
		"cannot be read":    someSteps.Try(-1, 0),
		"unknown form":      withBlob(append(make([]byte, 9), 99, 1, 'c')),
	} {
		if _, err := Decode(q); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%v, want %q", err, want)
		}
	}
}

// FuzzWrites: what is decoded has exactly one encoding.
func FuzzWrites(f *testing.F) {
	f.Add(blobOf(attach(juno.Query{}, "al", "x")))
	f.Add(blobOf(someSteps.Attach(juno.Query{})))
	f.Add(blobOf(someSteps.Try(1, 0)))
	f.Add(blobOf(someSteps.Ask(&Report{Keys: true, Sums: true, Keep: true}, 0)))
	sums := []Sum{{Change{"a", "USD", juno.NewAmount(-3)}, PendingDebits}}
	f.Add(blobOf(Writes{Client: "al", Steps: []Step{{}}, Sums: sums}.Attach(juno.Query{})))
	f.Add(blobOf(States("al", []string{"a", "b"}, 0)))
	f.Fuzz(func(t *testing.T, b []byte) {
		r, err := Decode(withBlob(b))
		if _, refused := errors.AsType[*juno.QueryError](err); refused {
			return
		}
		if err != nil || !bytes.Equal(blobOf(r.Encode()), b) {
			t.Fatalf("%x is decoded as %+v, %v", b, r.Writes, err)
		}
	})
}

func rowOf(cells []string) [][]juno.Value {
	var row []juno.Value
	for _, cell := range cells {
		row = append(row, juno.TextValue(cell))
	}
	return [][]juno.Value{row}
}

// FuzzReports reads the rows that a node reports, whose cells are separated by zero bytes here.
// What is accepted is written and read again as the same.
func FuzzReports(f *testing.F) {
	tried := Tried{Step: 2, Moves: "ab", Changes: []Change{{"a", "USD", juno.NewAmount(-3)}}}
	state := State{true, "e", map[string]uint64{"USD": 7}}
	f.Add(strings.Join(tried.Row(), "\x00"))
	f.Add(strings.Join(state.Row("a"), "\x00"))
	f.Fuzz(func(t *testing.T, text string) {
		cells := strings.Split(text, "\x00")
		if got, err := ReadTried(rowOf(cells)); err == nil {
			again, err := ReadTried(rowOf(got[0].Row()))
			if err != nil || fmt.Sprint(again) != fmt.Sprint(got) {
				t.Fatalf("%+v is read again as %+v, %v", got, again, err)
			}
		}
		if got, err := ReadStates(rowOf(cells)); err == nil {
			again, err := ReadStates(rowOf(new(got[cells[0]]).Row(cells[0])))
			if err != nil || !reflect.DeepEqual(again, got) {
				t.Fatalf("%+v is read again as %+v, %v", got, again, err)
			}
		}
	})
}

func TestReportsRoundTrip(t *testing.T) {
	third, _ := juno.ParseAmount("-1%3")
	for _, want := range []Tried{
		{Step: 3, Result: juno.Result{Status: juno.StatusRefused, Code: "E-X", Message: "a\nb"}},
		{
			Result: juno.Result{Status: juno.StatusOK, Value: "v\t", Gas: 9}, Moves: "ab",
			Changes: []Change{{"a b", "USD", third}, {"c", "EUR", juno.Amount{}}},
		},
	} {
		got, err := ReadTried(rowOf(want.Row()))
		if err != nil || fmt.Sprint(got[0]) != fmt.Sprint(want) {
			t.Errorf("%+v, %v; want %+v", got, err, want)
		}
	}
	for _, want := range []State{{Digest: "d"}, {true, "e", map[string]uint64{"A": 1, "B": 22}}} {
		got, err := ReadStates(rowOf(want.Row("a")))
		if err != nil || !reflect.DeepEqual(got["a"], want) {
			t.Errorf("%+v, %v; want %+v", got, err, want)
		}
	}
	for _, cells := range [][]string{
		{"1"},
		{"x", "", "", "", "0", "", ""},
		{"1", "", "", "", "0", "", "a\n"},
		{"a", "maybe", "", ""},
		{"a", "true", "", "USD\n"},
	} {
		_, errTried := ReadTried(rowOf(cells))
		if _, errStates := ReadStates(rowOf(cells)); errTried == nil || errStates == nil {
			t.Errorf("%q: %v, %v", cells, errTried, errStates)
		}
	}
}
