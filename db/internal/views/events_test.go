package views

import (
	"encoding/hex"
	"reflect"
	"testing"

	"juno"
	"juno/db/hopper"
)

var sampleEvents = emitted{
	time: 258, key: juno.KeyID{1, 2, 3, 4, 5, 6, 7, 8},
	ops: []hopper.Op{{}, {Kind: hopper.OpEvent, Name: "hi", Value: hopper.Text("a")}},
}

func TestEventRecordBytes(t *testing.T) {
	b, _ := encodeEvents(&sampleEvents)
	value := hex.EncodeToString(juno.AppendBytes(nil, hopper.AppendValue(nil, hopper.Text("a"))))
	want := "02" + "0000000000000102" + "0102030405060708" + "01" + "026869" + value
	if got := hex.EncodeToString(b); got != want {
		t.Errorf("got %s, want %s", got, want)
	}
	var got emitted
	if err := parseEvents(b, &got); err != nil || !reflect.DeepEqual(got, sampleEvents) {
		t.Errorf("got %+v, %v", got, err)
	}
}

func FuzzParseEvents(f *testing.F) {
	b, _ := encodeEvents(&sampleEvents)
	f.Add(b)
	f.Fuzz(func(t *testing.T, b []byte) {
		var e emitted
		if parseEvents(b, &e) != nil {
			return
		}
		if again, fits := encodeEvents(&e); fits && string(again) != string(b) {
			t.Errorf("%x is written as %x", b, again)
		}
	})
}
