package effects

import (
	"testing"

	"juno/internal/command/journal"
)

func TestOperationOfAnAssert(t *testing.T) {
	c, err := journal.Parse(`Assert "bank" -5 EUR on 2026-01-31`)
	if err != nil {
		t.Fatal(err)
	}
	op := (&Applied{Statement: c.Statements[0]}).Operations()[0]
	if got, want := op.String(), `assert bank "-5 EUR on 2026-01-31"`; got != want {
		t.Errorf("got %s, want %s", got, want)
	}
}
