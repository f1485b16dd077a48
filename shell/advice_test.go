package shell

import (
	"testing"

	"juno"
)

func TestOnlyTerminalsGetPlainWords(t *testing.T) {
	r := &juno.Result{Code: "E-DEPTH", Message: "more than 255 calls within each other"}
	for terminal, want := range map[bool]string{
		false: "E-DEPTH " + r.Message, true: "E-DEPTH more than 255 nested calls",
	} {
		if got := refusal(r, terminal); got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}
