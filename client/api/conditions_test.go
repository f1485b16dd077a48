package api_test

import (
	"errors"
	"testing"

	"juno"
	"juno/client/api"
)

// The ledger recognizes a retry by this text, so a later release must write the same one.
func TestTheTextOfConditionsNeverChanges(t *testing.T) {
	ten := juno.NewAmount(10)
	got, err := api.Void("h", juno.Amendment{Reference: "v"}).Expect(
		api.Version("a", "USD", 7), api.BalanceMin("a", "USD", ten.Neg()),
		api.BalanceMax(`b")`, "EUR", ten), api.AvailableMin("a", "USD", ten)).Text()
	const want = `Group expect "a" USD version 7 { Void "h" ref "v"; Do "` +
		`(require (>= (balance \"a\" \"USD\") -10) ` +
		`\"expect[1].balance_min: a would have less than -10 USD\")\n` +
		`(require (<= (balance \"b\\\")\" \"EUR\") 10) ` +
		`\"expect[2].balance_max: b\\\") would have more than 10 EUR\")\n` +
		`(require (>= (available \"a\" \"USD\") 10) ` +
		`\"expect[3].available_min: a would have less than 10 USD available\")" }`
	if got != want || err != nil {
		t.Errorf(" got %s, %v\nwant %s", got, err, want)
	}
}

func TestExpectLeavesItsCommandAlone(t *testing.T) {
	base := api.Text(`Group expect "a" USD version 1 { Void "h" }`)
	first := base.Expect(api.Version("b", "USD", 2))
	base.Expect(api.Version("c", "USD", 3))
	if got, _ := first.Text(); got != `Group expect "a" USD version 1 `+
		`expect "b" USD version 2 { Void "h" }` {
		t.Error(got)
	}
	_, err := base.Expect(api.Condition{}).Text()
	if _, invalid := errors.AsType[*juno.RefusalError](err); !invalid {
		t.Errorf("the zero condition: %v", err)
	}
}
