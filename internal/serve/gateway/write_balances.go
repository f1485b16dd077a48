package gateway

import (
	"errors"
	"fmt"
	"maps"
	"net/http"
	"net/url"
	"slices"
	"strconv"
	"strings"

	"juno"
	"juno/internal/write/typed"
)

// responseBalancesMax bounds the balances in the response to a write, because a short retry can
// replay a large batch. It admits two accounts for each of eachEntriesMax entries.
const responseBalancesMax = 20_000

// wantsBalances reads the parameter balances, which writes and the feed take.
func wantsBalances(values url.Values) (bool, error) {
	if !values.Has("balances") {
		return false, nil
	}
	wanted, err := strconv.ParseBool(values.Get("balances"))
	if err != nil || len(values["balances"]) > 1 {
		return false, bad("balances: want 1 or 0", "")
	}
	return wanted, nil
}

// checkWriteParameters refuses a write with a parameter that would be ignored. Every write takes
// balances, and more lists the other parameters of its route.
func checkWriteParameters(r *http.Request, more ...string) error {
	if r.URL.RawQuery == "" {
		return nil
	}
	values, err := url.ParseQuery(r.URL.RawQuery)
	if err != nil {
		return bad("The parameters cannot be read: "+err.Error(), "Percent-encode values.")
	}
	names := append(more, "balances")
	for _, name := range slices.Sorted(maps.Keys(values)) {
		if !slices.Contains(names, name) {
			return bad("This route takes no parameters in the URL but "+strings.Join(names, ", "),
				"There is no parameter "+clip(name)+". The fields of a write belong in the body.")
		}
	}
	_, err = wantsBalances(values)
	return err
}

// addBalances adds to each applied outcome the balances that its log entry left, if the request
// asks for them. A failure is only a warning, since an error status would say that the writes may
// not have been applied.
func (g *Gateway) addBalances(r *http.Request, outcomes ...*outcome) (warnings []string) {
	if wanted, _ := wantsBalances(r.URL.Query()); !wanted { // the route has checked the parameter
		return nil
	}
	left := responseBalancesMax
	for _, o := range outcomes {
		if o.Status != statusApplied {
			continue
		}
		all, err := g.balancesAfter(r, o.Index, left)
		if err != nil {
			return []string{fmt.Sprintf("entry %d was applied, but its balances are left out: %v. "+
				"GET /v1/balances?at=%[1]d reads them", o.Index, err)}
		}
		o.Balances, left = new(fundsJSON(all)), left-len(all)
	}
	return nil
}

// balancesAfter returns the balances of the accounts that a log entry has affected, as they were
// right after it. An entry of an atomic batch stands for itself and the rest of the batch. It fails
// if there are more than most.
func (g *Gateway) balancesAfter(
	r *http.Request, index juno.Index, most int,
) ([]typed.NamedFunds, error) {
	if err := g.ledger.AwaitExecuted(r.Context(), index); err != nil {
		return nil, err
	}
	all, err := typed.BalancesAfter(r.Context(), g.read(r).Query, index, most)
	if errors.Is(err, typed.ErrTooManyBalances) {
		return nil, fmt.Errorf("a response holds at most %d", responseBalancesMax)
	}
	return all, err
}

// fundsJSON converts balances. The result is never nil.
func fundsJSON(all []typed.NamedFunds) []balanceJSON {
	converted := make([]balanceJSON, len(all))
	for i := range all {
		converted[i] = newBalanceJSON(&all[i].Balance, &all[i].Funds)
	}
	return converted
}
