package scratch

import (
	"errors"
	"io/fs"
	"os"
	"strconv"
	"testing"
	"time"

	"juno"
	"juno/client/api"
)

func TestAdvance(t *testing.T) {
	check := func(err error) {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
	}
	ledger, err := Start("bank")
	check(err)
	defer ledger.Close()
	bank, err := ledger.Client("bank")
	check(err)
	const week, holds = 7 * 24 * time.Hour, 600 // more than one log entry expires
	all := []api.Command{
		api.Text("CreateCurrency USD 2"), api.Text(`Group { Open "a" floor none; Open "b" }`),
	}
	for i := range holds {
		all = append(all, api.Call("Post ref ? pending for 7 days debit 'a' 1 USD, "+
			"credit 'b' 1 USD", juno.TextValue(strconv.Itoa(i))))
	}
	began := ledger.Now()
	_, err = bank.ApplyAll(t.Context(), all)
	check(err)
	for _, step := range []struct {
		by      time.Duration
		pending string
	}{{week - time.Millisecond, "600"}, {time.Millisecond, "0"}} {
		check(ledger.Advance(t.Context(), step.by))
		funds, err := bank.Balance(t.Context(), "a", "USD")
		check(err)
		if got := funds.PendingDebits.String(); got != step.pending {
			t.Errorf("after %s more: %s pending, want %s", step.by, got, step.pending)
		}
	}
	if ledger.Advance(t.Context(), -time.Hour) == nil || ledger.Now().Sub(began) != week {
		t.Errorf("the clock went from %s to %s, want a week", began, ledger.Now())
	}
	check(ledger.Close())
	if _, err := os.Stat(ledger.control.Path); !errors.Is(err, fs.ErrNotExist) {
		t.Errorf("the directory after Close: %v", err)
	}
}
