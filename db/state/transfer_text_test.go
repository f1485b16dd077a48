package state

import (
	"math/rand/v2"
	"strings"
	"testing"

	"juno"
	"juno/internal/command"
	"juno/internal/test/testenv"
)

// Whatever a memo and the names look like, the text is signed and read as that transfer.
func TestTransferTextIsAlwaysATransfer(t *testing.T) {
	testenv.Slow(t)
	r := rand.New(rand.NewPCG(3, 3))
	parts := []string{"(", ")", ";", `"`, `\`, " ", "x", "(March)", "Post ", "{"}
	draw := func(most int) (s string) {
		for range 1 + r.IntN(most) {
			s += parts[r.IntN(len(parts))]
		}
		return s
	}
	broken := 0
	for range 100_000 {
		memo, source, target := draw(4), "a"+draw(2)+"a", "b"+draw(2)+"b"
		text, err := juno.TransferText(source, target, juno.NewAmount(1), "USD", memo)
		if err != nil {
			t.Fatalf("%q, %q, %q: %v", memo, source, target, err)
		}
		st, refusal := Parse(juno.CommandLanguage(text), text)
		if refusal != nil || st.Memo != memo || st.Accounts[0] != source ||
			st.Accounts[1] != target {
			t.Fatalf("%q: %+v, %v", text, st, refusal)
		}
		if _, err := command.Language(text); err != nil {
			t.Fatalf("%q: %v", text, err)
		}
		broken += strings.Count(text, "\n")
	}
	if broken == 0 {
		t.Error("no memo read as a program")
	}
}
