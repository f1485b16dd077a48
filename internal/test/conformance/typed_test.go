package conformance

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"net/http"
	"net/url"
	"strings"

	"juno"
)

// call is a typed method of the Go clients, or the HTTP route that corresponds to it.
type call struct {
	Method string
	Name   string // the account; for Reverse and Lookup, a reference
	prefix string

	Reference     string // of a new entry
	Debit, Credit int64  // what Post takes from @a and gives to @b, in USD
	Kind, Status  string
	NoFloor       bool
}

// The accounting dates of entries and reversals.
const postedOn, reversedOn = "2024-01-31", "2024-02-01"

func (c call) withPrefix(prefix string) *call {
	c.prefix = prefix
	c.Name = strings.ReplaceAll(c.Name, "@", prefix)
	c.Reference = strings.ReplaceAll(c.Reference, "@", prefix)
	return &c
}

// typedClient is the typed methods of both Go clients.
type typedClient interface {
	pendingClient
	Post(context.Context, juno.JournalEntry) (juno.Outcome, error)
	Reverse(context.Context, string, juno.JournalEntry) (juno.Outcome, error)
	OpenAccount(context.Context, string, juno.AccountSettings) (juno.Outcome, error)
	SetAccount(context.Context, string, juno.AccountSettings) (juno.Outcome, error)
	Balances(context.Context, juno.BalanceQuery) (juno.BalancePage, error)
	Lookup(ctx context.Context, reference, client string) ([]juno.PostedEntry, error)
}

func (c *call) inGo(ctx context.Context, client typedClient) answer {
	settings := juno.AccountSettings{
		Kind: c.Kind, Status: c.Status, Floor: juno.AccountLimit{None: c.NoFloor},
	}
	line := func(account string, side juno.Side, amount int64) juno.Posting {
		return juno.Posting{
			Account: c.prefix + account, Side: side, Amount: juno.NewAmount(amount),
			Currency: "USD",
		}
	}
	entry := juno.JournalEntry{Reference: c.Reference, NoReference: true, Postings: []juno.Posting{
		line("a", juno.Debit, c.Debit), line("b", juno.Credit, c.Credit),
	}}
	switch c.Method {
	case "Post":
		entry.Date = postedOn
		return typedOutcome(client.Post(ctx, entry))
	case "Reverse":
		return typedOutcome(client.Reverse(ctx, c.Name,
			juno.JournalEntry{Reference: c.Reference, Date: reversedOn}))
	case "OpenAccount":
		return typedOutcome(client.OpenAccount(ctx, c.Name, settings))
	case "SetAccount":
		return typedOutcome(client.SetAccount(ctx, c.Name, settings))
	case "Balances", "Lookup":
	default:
		return c.pendingInGo(ctx, client, entry)
	}
	var rows [][]any
	var err error
	if c.Method == "Balances" {
		var page juno.BalancePage
		page, err = client.Balances(ctx, juno.BalanceQuery{Account: c.Name})
		for _, b := range page.Balances {
			rows = append(rows, []any{b.Account, b.Kind, b.Currency, b.Balance, b.BookBalance})
		}
	} else {
		var entries []juno.PostedEntry
		entries, err = client.Lookup(ctx, c.Name, signer)
		for _, e := range entries {
			var lines []string
			for _, p := range e.Postings {
				lines = append(lines, fmt.Sprintf("%s %s %s %s", p.Side, p.Account, p.Amount,
					p.Currency))
			}
			rows = append(rows, []any{
				e.Client, e.Reference, e.Date, e.Reverses, e.ReversedBy > e.Index,
				strings.Join(lines, ", "),
			})
		}
	}
	if err != nil {
		return goError(err)
	}
	return rowsAnswer(rows, 0)
}

// typedOutcome takes the code from the error: a program that checks only that must see a refusal.
func typedOutcome(o juno.Outcome, err error) answer {
	var refusal *juno.RefusalError
	switch {
	case err == nil:
		return written(o.Index, "", o.Replayed)
	case !errors.As(err, &refusal):
		return goError(err)
	case o.Index == 0:
		return answer{text: invalid + " " + string(refusal.Code)}
	}
	return written(o.Index, string(refusal.Code), o.Replayed)
}

func (c *call) route() (method, path string, body object) {
	body = object{"reference": c.Reference, "kind": c.Kind, "status": c.Status}
	maps.DeleteFunc(body, func(_ string, v any) bool { return v == "" })
	if c.NoFloor {
		body["floor"] = "none"
	}
	if path, amends := amendmentPaths[c.Method]; amends {
		return http.MethodPost, path, c.amendment(body)
	}
	postings := []object{
		{"account": c.prefix + "a", "debit": fmt.Sprint(c.Debit), "currency": "USD"},
		{"account": c.prefix + "b", "credit": fmt.Sprint(c.Credit), "currency": "USD"},
	}
	switch c.Method {
	case "Post":
		body["date"], body["postings"] = postedOn, postings
		return http.MethodPost, "/v1/journal", body
	case "PostPending":
		body["for"], body["postings"] = "1 hour", postings
		return http.MethodPost, "/v1/pending", body
	case "SetCurrencies":
		body["currencies"] = []string{"USD"}
		return http.MethodPatch, "/v1/accounts/" + url.PathEscape(c.Name), body
	case "Reverse":
		body["date"], body["reverses"] = reversedOn, c.Name
		return http.MethodPost, "/v1/journal/reversals", body
	case "OpenAccount":
		body["name"] = c.Name
		return http.MethodPost, "/v1/accounts", body
	case "SetAccount":
		return http.MethodPatch, "/v1/accounts/" + url.PathEscape(c.Name), body
	case "Balances":
		return http.MethodGet, "/v1/balances?account=" + url.QueryEscape(c.Name), nil
	}
	filter := url.Values{"client": {signer}, "reference": {c.Name}}
	return http.MethodGet, "/v1/journal?" + filter.Encode(), nil
}

func (c *call) overHTTP(ctx context.Context, f httpFront, key string) answer {
	if c.Method == "Funds" || c.Method == "LookupPending" {
		return c.pendingOverHTTP(ctx, f)
	}
	method, path, body := c.route()
	response, text, err := f.send(ctx, method, path, keyHeader(key), body)
	if err != nil {
		return failed("", err.Error())
	}
	if method != http.MethodGet || response.StatusCode != http.StatusOK {
		return httpAnswer(response.StatusCode, text, false)
	}
	var reply struct {
		Balances []map[string]any
		Entries  []struct {
			Index                             int
			Client, Reference, Date, Reverses string
			ReversedBy                        int `json:"reversed_by"`
			Postings                          []map[string]string
		}
	}
	if err := json.Unmarshal(text, &reply); err != nil {
		return failed("", err.Error())
	}
	var rows [][]any
	for _, b := range reply.Balances {
		rows = append(rows, []any{
			b["account"], cmp.Or(b["kind"], any("")), b["currency"], b["balance"],
			b["book_balance"],
		})
	}
	for _, e := range reply.Entries {
		var lines []string
		for _, p := range e.Postings {
			for _, side := range []string{"debit", "credit"} {
				if amount, has := p[side]; has {
					lines = append(lines, side+" "+p["account"]+" "+amount+" "+p["currency"])
				}
			}
		}
		rows = append(rows, []any{
			e.Client, e.Reference, e.Date, e.Reverses, e.ReversedBy > e.Index,
			strings.Join(lines, ", "),
		})
	}
	return rowsAnswer(rows, 0)
}
