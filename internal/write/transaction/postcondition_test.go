package transaction

import (
	"testing"

	"juno"
)

// Release 0.9.0 has logged this commit of one program under rules version 3.
const commitWithPostcondition = `Group nonce "pm4xq5ppxk546acxxp5l" expect unchanged since 14 { ` +
	`Do "(do (transfer! \"a\" \"b\" \"USD\" 1) 7)"; ` +
	`Do "(require (and true (<= (now) @2027-01-05T17:03:53.904Z) ` +
	`(= (balance \"a\" \"USD\") -1.0) (= (balance \"b\" \"USD\") 1.0)) ` +
	`\"the transaction saw other payments\")" }`

func TestCommitWithAPostconditionIsRecognized(t *testing.T) {
	for text, want := range map[string]bool{
		`(do (transfer! "a" "b" "USD" 1) 7)`: true,
		`(do (transfer! "a" "b" "USD" 2) 7)`: false,
	} {
		var b buffer
		must(0, b.addStatement(&Statement{Write: &juno.Write{Texts: []string{text}}}, 0))
		if got := sameWrites(commitWithPostcondition, b.items); got != want {
			t.Errorf("%s: the same writes: %t, want %t", text, got, want)
		}
	}
}
