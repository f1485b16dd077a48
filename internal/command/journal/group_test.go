package journal

import (
	"testing"

	"juno"
	"juno/internal/command/replay"
)

func TestRefused(t *testing.T) {
	if i, own, ok := Refused(Locate(11, "no account a")); i != 11 || own != "no account a" || !ok {
		t.Errorf("got %d, %q, %v", i, own, ok)
	}
	for _, message := range []string{"no account a", "statement x of the group: y", ""} {
		if _, own, ok := Refused(message); ok || own != message {
			t.Errorf("%q: got %q, %v", message, own, ok)
		}
	}
}

func TestResolveRefusal(t *testing.T) {
	first := Reference{Index: 17, Time: 1_700_000_000_123, Code: juno.CodeFunds}
	o := juno.Outcome{Index: 99, Result: first.Replay()}
	replay.Resolve(&o)
	if r := o.Result; o.Index != 17 || !o.Replayed || r.Status != juno.StatusRefused ||
		r.Code != juno.CodeFunds || r.Value != "" {
		t.Errorf("got %+v", o)
	}
}
