package query

import (
	"reflect"
	"testing"

	"juno"
)

// TestEncodingIsTheReleasedOne pins what nodes of every release sign.
func TestEncodingIsTheReleasedOne(t *testing.T) {
	const written = "set statement TimeZone='UTC'\nfor SELECT 1"
	r, err := Decode(juno.Query{Text: written})
	if err != nil || r.Encode().Text != written {
		t.Fatalf("a prefix that needs no change became %q, %v", r.Encode().Text, err)
	}
	r.Default(Clock{Statement: 1000}.Settings())
	r.Writes = &Writes{Client: "al", Command: "x", Time: 7}
	blob := juno.Value{Kind: juno.Blob, Blob: []byte("\x00\x00\x00\x00\x00\x00\x00\x07\x02alx")}
	want := juno.Query{
		Text: "SET STATEMENT timezone = 'UTC', statement_time = '1970-01-01T00:00:01.000Z' " +
			"FOR SELECT 1",
		Args: []juno.Arg{juno.Named("juno.pending", blob)},
	}
	if got := r.Encode(); !reflect.DeepEqual(got, want) {
		t.Errorf("got %+v, want %+v", got, want)
	}
}

func TestFromLogStaysInTheProcess(t *testing.T) {
	w := Writes{Client: "al", Command: "x"}
	q := w.Attach(Request{FromLog: true}.Encode())
	if r, err := Decode(q); err != nil || !r.FromLog ||
		!reflect.DeepEqual(*r.Writes, w) || len(r.Args) > 0 {
		t.Errorf("%+v, %v", r, err)
	}
	if CheckArgs(q.Args) == nil {
		t.Error("the protocol accepts the option")
	}
}
