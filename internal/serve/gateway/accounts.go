package gateway

import (
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"net/http"
	"slices"

	"juno"
	"juno/internal/write/typed"
)

// settingsJSON has the fields that opening an account and changing one have in common. See
// readLimit for the limits.
type settingsJSON struct {
	Kind    optional          `json:"kind"`
	Min     json.RawMessage   `json:"min"`
	Max     json.RawMessage   `json:"max"`
	Floor   json.RawMessage   `json:"floor"`
	Ceiling json.RawMessage   `json:"ceiling"`
	Tags    map[string]string `json:"tags"`

	Currencies currenciesJSON `json:"currencies"`
}

// currenciesJSON is "any" or a list of codes.
type currenciesJSON []string

// UnmarshalJSON implements json.Unmarshaler. It refuses an empty list, so an empty list that is not
// nil can stand for null.
func (c *currenciesJSON) UnmarshalJSON(text []byte) error {
	var word string
	if isNull(text) {
		*c = []string{}
	} else if json.Unmarshal(text, &word) == nil && word == typed.AnyCurrency {
		*c = []string{word}
	} else if json.Unmarshal(text, (*[]string)(c)) != nil || len(*c) == 0 {
		return errors.New(`currencies: want "any", or a list such as ["USD"]`)
	}
	return nil
}

// settings converts the fields. The callers pass owner and status, because only the body that opens
// an account has the first, and only the body that changes one has the second.
func (j *settingsJSON) settings(owner, status optional) (juno.AccountSettings, error) {
	s := juno.AccountSettings{
		Kind: j.Kind.text, Owner: owner.text, Status: status.text, Tags: j.Tags,
	}
	var errs [5]error
	s.Min, errs[0] = readLimit("min", j.Min)
	s.Max, errs[1] = readLimit("max", j.Max)
	s.Floor, errs[2] = readLimit("floor", j.Floor)
	s.Ceiling, errs[3] = readLimit("ceiling", j.Ceiling)
	// An empty string would count as absent, and is refused.
	errs[4] = notEmpty(map[string]optional{"kind": j.Kind, "owner": owner, "status": status})
	return s, cmp.Or(errs[:]...)
}

// readLimit reads a limit of an account: "none", "0" or amounts by currency, as in {"USD":"-50"}.
// An absent or null field gives the zero AccountLimit.
func readLimit(field string, text json.RawMessage) (l juno.AccountLimit, err error) {
	var word string
	var amounts map[string]string
	switch {
	case text == nil || isNull(text):
		return l, nil
	case json.Unmarshal(text, &word) == nil && (word == "none" || word == "0"):
		return juno.AccountLimit{None: word == "none", Zero: word == "0"}, nil
	case json.Unmarshal(text, &amounts) != nil || len(amounts) == 0:
		return l, bad(field+`: want "none", or amounts by currency as in {"USD":"-50"}`,
			`A floor may also be "0". Amounts are strings.`)
	}
	l.Amounts = make(map[string]juno.Amount)
	for _, currency := range slices.Sorted(maps.Keys(amounts)) {
		if l.Amounts[currency], err = juno.ParseAmount(amounts[currency]); err != nil {
			return l, bad(fmt.Sprintf("%s: %v", field, err), "")
		}
	}
	return l, nil
}

// newAccountJSON is the body of POST /v1/accounts.
type newAccountJSON struct {
	settingsJSON
	Name        string   `json:"name"`
	Owner       optional `json:"owner"`
	IfNotExists bool     `json:"if_not_exists"`
}

func (j *newAccountJSON) write() (typed.Write, error) {
	if i := slices.Index([]bool{isNull(j.Min), isNull(j.Max), isNull(j.Ceiling)}, true); i >= 0 {
		return typed.Write{}, unsetField([]string{"min", "max", "ceiling"}[i],
			"for an account without one")
	}
	if j.Currencies != nil && len(j.Currencies) == 0 {
		return typed.Write{}, unsetField("currencies", "for an account that takes any")
	}
	settings, err := j.settings(j.Owner, optional{})
	settings.IfNotExists = j.IfNotExists
	return typed.OpenAccount(j.Name, settings, j.Currencies...), err
}

// accountChangeJSON is the body of PATCH /v1/accounts/{name}.
type accountChangeJSON struct {
	settingsJSON
	Status optional `json:"status"`
}

// namedChangeJSON is an accountChangeJSON with the account's name, which a batch has in the entry
// instead of the path.
type namedChangeJSON struct {
	accountChangeJSON
	Name string `json:"name"`
}

func (j *namedChangeJSON) write() (typed.Write, error) {
	settings, err := j.settings(optional{}, j.Status)
	return typed.SetAccount(j.Name, settings, j.Currencies...), err
}

// setAccount is PATCH /v1/accounts/{name}.
func (g *Gateway) setAccount(w http.ResponseWriter, r *http.Request) error {
	body := namedChangeJSON{Name: r.PathValue("name")}
	if err := readStrict(r, &body.accountChangeJSON); err != nil {
		return err
	}
	return g.signTyped(w, r, &body)
}

// balanceJSON is the balance of an account in one currency; see juno.Balance and juno.Funds.
type balanceJSON struct {
	Account     string  `json:"account"`
	Kind        *string `json:"kind"`
	Currency    string  `json:"currency"`
	Balance     string  `json:"balance"`
	BookBalance string  `json:"book_balance"`

	// The remaining fields are omitted for a balance at a date.
	PendingDebits  string  `json:"pending_debits,omitempty"`
	PendingCredits string  `json:"pending_credits,omitempty"`
	Available      string  `json:"available,omitempty"`
	Version        *uint64 `json:"version,omitempty"`
}

// newBalanceJSON converts a balance. funds is nil for a balance at a date.
func newBalanceJSON(b *juno.Balance, funds *juno.Funds) balanceJSON {
	j := balanceJSON{
		Account: b.Account, Kind: orNull(b.Kind), Currency: b.Currency,
		Balance: b.Balance.String(), BookBalance: b.BookBalance.String(),
	}
	if funds != nil {
		j.PendingDebits = funds.PendingDebits.String()
		j.PendingCredits = funds.PendingCredits.String()
		j.Available, j.Version = funds.Available.String(), &b.Version
	}
	return j
}

// balances is GET /v1/balances[?account=NAME][&date=DATE][&after=NAME].
func (g *Gateway) balances(w http.ResponseWriter, r *http.Request) error {
	given := r.URL.Query()
	at, err := indexOf(given.Get("at"), 0)
	if err != nil {
		return err
	}
	q := juno.BalanceQuery{
		Account: given.Get("account"), Date: given.Get("date"), After: given.Get("after"), At: at,
	}
	page, funds, err := typed.Funds(r.Context(), g.queryOf(w, r), q)
	var totals map[string]juno.Amount
	if err == nil && q.Account != "" {
		q.At = page.Index
		// The first query has already given the warnings about the date.
		totals, err = typed.Totals(r.Context(), g.read(r).Query, q)
	}
	if err != nil {
		return err
	}
	all := make([]balanceJSON, len(page.Balances))
	for i := range page.Balances {
		var f *juno.Funds
		if funds != nil {
			f = &funds[i]
		}
		all[i] = newBalanceJSON(&page.Balances[i], f)
	}
	return answerJSON(w, http.StatusOK, struct {
		Index    juno.Index             `json:"index"`
		Balances []balanceJSON          `json:"balances"`
		Next     *string                `json:"next"`
		Total    map[string]juno.Amount `json:"total,omitzero"`
		Warnings []string               `json:"warnings,omitempty"`
	}{page.Index, all, orNull(page.Next), totals, w.Header()[warningHeader]})
}
