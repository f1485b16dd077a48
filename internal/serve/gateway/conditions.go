package gateway

import (
	"cmp"
	"encoding/json"
	"fmt"

	"juno"
	"juno/internal/write/typed"
)

// conditional is the body of a write that takes the field expect. That field lists conditions on
// balances, and the ledger refuses the write unless they all hold. For example, {"account":
// "wallet", "currency": "USD", "balance_min": "10"} refuses a payment that would leave less than 10
// USD in the wallet.
type conditional interface {
	conditions() ([]typed.Condition, error)
}

// conditionalJSON adds the field expect to the body that embeds it.
type conditionalJSON struct {
	Expect []conditionJSON `json:"expect"`
}

// conditionJSON is an element of expect. Its values are raw so that null is an error: an unset
// variable must not remove a condition.
type conditionJSON struct {
	Account      string          `json:"account"`
	Currency     string          `json:"currency"`
	Version      json.RawMessage `json:"version"`
	Min          json.RawMessage `json:"min"`
	Max          json.RawMessage `json:"max"`
	BalanceMin   json.RawMessage `json:"balance_min"`
	BalanceMax   json.RawMessage `json:"balance_max"`
	AvailableMin json.RawMessage `json:"available_min"`
}

func (j *conditionalJSON) conditions() ([]typed.Condition, error) {
	all := make([]typed.Condition, len(j.Expect))
	for i := range j.Expect {
		var err error
		if all[i], err = j.Expect[i].condition(); err != nil {
			return nil, bad(fmt.Sprintf("expect[%d].%v", i, err), describedHint)
		}
	}
	return all, nil
}

func (j *conditionJSON) condition() (typed.Condition, error) {
	version, errVersion := readVersion(j.Version)
	balanceMin, errMin := readBound("balance_min", j.BalanceMin)
	balanceMax, errMax := readBound("balance_max", j.BalanceMax)
	availableMin, errAvailable := readBound("available_min", j.AvailableMin)
	lowest, errLowest := readBound("min", j.Min)
	highest, errHighest := readBound("max", j.Max)
	return typed.Condition{
		Account: j.Account, Currency: j.Currency, Version: version, Min: lowest, Max: highest,
		BalanceMin: balanceMin, BalanceMax: balanceMax, AvailableMin: availableMin,
	}, cmp.Or(errVersion, errMin, errMax, errAvailable, errLowest, errHighest)
}

// readVersion returns nil if the field is absent.
func readVersion(text json.RawMessage) (version *uint64, _ error) {
	if text != nil && (json.Unmarshal(text, &version) != nil || version == nil) {
		return nil, fmt.Errorf("version: want a whole number such as 7, not %.40s", text)
	}
	return version, nil
}

// readBound returns nil if the field is absent.
func readBound(field string, text json.RawMessage) (*juno.Amount, error) {
	if text == nil {
		return nil, nil
	}
	var written *string
	if json.Unmarshal(text, &written) != nil || written == nil {
		return nil, fmt.Errorf(`%s: want an amount such as "12.50", not %.40s`, field, text)
	}
	amount, err := juno.ParseAmount(*written)
	if err != nil {
		return nil, fmt.Errorf("%s: %w", field, err)
	}
	return &amount, nil
}
