package conformance

import (
	"context"
	"encoding/json"
	"fmt"
	"net/http"
	"net/url"
	"time"

	"juno"
)

// pendingClient is the methods of both Go clients for pending entries and corrections.
type pendingClient interface {
	PostPending(context.Context, juno.JournalEntry, juno.Hold) (juno.Outcome, error)
	CaptureAll(context.Context, string, juno.Amendment) (juno.Outcome, error)
	CapturePart(context.Context, string, juno.Amendment) (juno.Outcome, error)
	Adjust(context.Context, string, juno.Amendment) (juno.Outcome, error)
	Void(context.Context, string, juno.Amendment) (juno.Outcome, error)
	Refund(context.Context, string, juno.Amendment) (juno.Outcome, error)
	Tag(ctx context.Context, reference, key, value string, a juno.Amendment) (juno.Outcome, error)
	SetCurrencies(context.Context, string, ...string) (juno.Outcome, error)
	LookupPending(ctx context.Context, reference, client string) ([]juno.PendingEntry, error)
	Funds(context.Context, string) ([]juno.Funds, error)
}

// amend is a call about the entry @h. An amount of 0 is none.
func amend(method, reference string, amount int64) *call {
	return &call{Method: method, Name: "@h", Reference: reference, Debit: amount}
}

func available(want string) step {
	return query("SELECT available AS seen FROM accounts WHERE name = '@a'", want)
}

var pendingCases = []testCase{
	{name: "pending entries", steps: []step{
		funded,
		command(pay(`ref "@h" pending for 1 hour`, 60), "applied"),
		available("40"),
		command(pay("", 41), "refused E-FUNDS"),
		command(`Capture "@h" amount 61 USD`, "refused E-EXCESS"),
		command(`Capture "@h" ref "@c" amount 25 USD`, "applied"),
		command(`Capture "@h" ref "@c" amount 25 USD`, "replayed", silentCall),
		command(`Void "@h"`, "refused E-SETTLED"),
		paid("25"),
	}},
	{name: "a capture in a transaction", long: true, only: sessionFronts, steps: []step{
		funded,
		command(pay(`ref "@h" pending`, 60), "applied"),
		block("60; 0", "BEGIN", `CALL Capture "@h"`, received, "ROLLBACK", received),
		block("61", "BEGIN", `CALL Capture "@h"`, row(1), "COMMIT", received),
	}},
	{name: "typed pending entries", only: typedFronts, steps: []step{
		funded,
		typed(&call{Method: "PostPending", Reference: "@h", Debit: 10, Credit: 10}, "applied"),
		typed(&call{Method: "PostPending", Reference: "@h", Debit: 10, Credit: 10}, "replayed"),
		typed(amend("Adjust", "@i", 30), "applied"),
		typed(amend("Capture", "", 31), "refused E-EXCESS"),
		typed(amend("Capture", "@c", 12), "applied"),
		typed(amend("Capture", "@c", 12), "replayed"),
		typed(&call{Method: "Funds", Name: "@a"}, "88|18|0|70"),
		typed(amend("Tag", "", 0), "applied"),
		typed(amend("LookupPending", "", 0), "pending|true|v|@a|debit|18|12|0"),
		typed(amend("Void", "", 1), "invalid E-SYNTAX"),
		typed(amend("Void", "@v", 0), "applied"),
		typed(amend("Capture", "", 0), "refused E-SETTLED"),
		typed(amend("LookupPending", "", 0), "voided|true|v|@a|debit|0|12|18"),
		typed(&call{Method: "Lookup", Name: "@v"}, ""),
		typed(&call{Method: "Refund", Name: "@c"}, "invalid E-SYNTAX"),
		typed(&call{Method: "Refund", Name: "@c", Debit: 5}, "applied"),
		typed(&call{Method: "Refund", Name: "@c", Debit: 8}, "refused E-EXCESS"),
		paid("7"),
		typed(&call{Method: "SetCurrencies", Name: "@b"}, "applied"),
		query("SELECT currencies AS seen FROM accounts WHERE name = '@b'", `["USD"]`),
	}},
}

// pendingInGo makes the calls of a pendingClient. A capture of a part keeps the rest.
func (c *call) pendingInGo(ctx context.Context, client pendingClient, e juno.JournalEntry) answer {
	a := juno.Amendment{Reference: c.Reference, NoReference: true}
	if c.Debit != 0 {
		a.Amount, a.Currency, a.Keep = juno.NewAmount(c.Debit), "USD", c.Method == "Capture"
	}
	var rows [][]any
	var err error
	switch c.Method {
	case "PostPending":
		return typedOutcome(client.PostPending(ctx, e, juno.Hold{For: time.Hour}))
	case "Capture":
		if c.Debit == 0 {
			return typedOutcome(client.CaptureAll(ctx, c.Name, a))
		}
		return typedOutcome(client.CapturePart(ctx, c.Name, a))
	case "Adjust":
		return typedOutcome(client.Adjust(ctx, c.Name, a))
	case "Void":
		return typedOutcome(client.Void(ctx, c.Name, a))
	case "Refund":
		return typedOutcome(client.Refund(ctx, c.Name, a))
	case "Tag":
		return typedOutcome(client.Tag(ctx, c.Name, "k", "v", a))
	case "SetCurrencies":
		return typedOutcome(client.SetCurrencies(ctx, c.Name, "USD"))
	case "Funds":
		var funds []juno.Funds
		funds, err = client.Funds(ctx, c.Name)
		for _, f := range funds {
			rows = append(rows, []any{f.Balance, f.PendingDebits, f.PendingCredits, f.Available})
		}
	default:
		var entries []juno.PendingEntry
		entries, err = client.LookupPending(ctx, c.Name, signer)
		for _, e := range entries {
			p := e.Postings[0]
			rows = append(rows, []any{
				e.State, e.ExpiresAt > e.CommittedAt, e.Tags["k"], p.Account, fmt.Sprint(p.Side),
				p.Amount, p.Captured, p.Released,
			})
		}
	}
	if err != nil {
		return goError(err)
	}
	return rowsAnswer(rows, 0)
}

var amendmentPaths = map[string]string{
	"Capture": "/v1/pending/captures", "Adjust": "/v1/pending/adjustments",
	"Void": "/v1/pending/voids", "Refund": "/v1/journal/refunds", "Tag": "/v1/journal/tags",
}

// amendment completes the body for one of amendmentPaths.
func (c *call) amendment(body object) object {
	body["entry"] = c.Name
	if c.Debit != 0 {
		body["amount"], body["currency"] = fmt.Sprint(c.Debit), "USD"
		body["keep"] = c.Method == "Capture"
	}
	if c.Method == "Tag" {
		body["key"], body["value"] = "k", "v"
	}
	return body
}

// pendingOverHTTP makes the reads of a pendingClient.
func (c *call) pendingOverHTTP(ctx context.Context, f httpFront) answer {
	path := "/v1/pending?" + url.Values{"client": {signer}, "reference": {c.Name}}.Encode()
	if c.Method == "Funds" {
		path = "/v1/balances?account=" + url.QueryEscape(c.Name)
	}
	_, text, err := f.send(ctx, http.MethodGet, path, keyHeader(""), nil)
	var reply struct {
		Balances []map[string]any
		Entries  []struct {
			State       string
			ExpiresAt   string `json:"expires_at"`
			CommittedAt string `json:"committed_at"`
			Tags        map[string]string
			Postings    []map[string]string
		}
	}
	if err == nil {
		err = json.Unmarshal(text, &reply)
	}
	if err != nil {
		return failed("", err.Error())
	}
	var rows [][]any
	for _, b := range reply.Balances {
		rows = append(rows,
			[]any{b["balance"], b["pending_debits"], b["pending_credits"], b["available"]})
	}
	for _, e := range reply.Entries {
		p := e.Postings[0]
		rows = append(rows, []any{
			e.State, e.ExpiresAt > e.CommittedAt, e.Tags["k"], p["account"], p["side"],
			p["amount"], p["captured"], p["released"],
		})
	}
	return rowsAnswer(rows, 0)
}
