package metamorphic

import (
	"bytes"
	"encoding/json"
	"math"
	"net/http"
	"strconv"
	"strings"
)

func hundredths(amount string) int {
	return int(math.Round(100 * must(strconv.ParseFloat(amount, 64))))
}

// feedPosting is a posting of a journal entry or of a change of a pending entry.
type feedPosting struct{ Account, Side, Currency, Amount, Delta, Captured string }

func (p feedPosting) posting() posting {
	amount := hundredths(p.Amount)
	if p.Side == "debit" {
		amount = -amount
	}
	return posting{balanceKey{p.Account, p.Currency}, amount}
}

type feedEvent struct {
	Actor, Reference, State string
	Postings                []feedPosting
}

// checkFeed computes all balances and pending entries from the lines of the feed alone.
func (w *world) checkFeed(lines []byte) {
	mirror := newModel()
	for line := range bytes.Lines(lines) {
		var e struct {
			Journal []feedEvent
			Changes []feedEvent `json:"pending_changes"`
		}
		check(json.Unmarshal(line, &e))
		for _, entry := range e.Journal {
			for _, p := range entry.Postings {
				if !strings.HasPrefix(p.Account, "sys:") {
					mirror.move([]posting{p.posting()}, "")
				}
			}
		}
		for _, change := range e.Changes {
			name := entryName{change.Actor, change.Reference}
			mirror.holds[name] = change.after(mirror.holds[name])
		}
	}
	feedSuffices.compare("the model", w.model.observe(), "the feed", mirror.observe())
}

// after returns a pending entry after its change, whose deltas must lead there too.
func (c feedEvent) after(before hold) hold {
	h := hold{state: c.State, captured: before.captured}
	for _, p := range c.Postings {
		was, credits := sides(before.postings, p.posting().balanceKey)
		if p.Side == "credit" {
			was, h.captured = credits, h.captured+hundredths(p.Captured)
		}
		if was+hundredths(p.Delta) != hundredths(p.Amount) {
			feedSuffices.failf("%s had %s pending, and then %+v", c.Reference, decimal(was), p)
		}
		if hundredths(p.Amount) != 0 {
			h.postings = append(h.postings, p.posting())
		}
	}
	return h
}

// checkHistory requires that the pages of an account's history add up to its balance.
func (w *world) checkHistory() {
	const currencyColumn, deltaColumn = 2, 4
	of, sum := balanceKey{"shared", "USD"}, 0
	for next := new(""); next != nil; {
		var page struct {
			Rows [][]any
			Next *string
		}
		path := "/v1/accounts/" + of.account + "/history?after=" + *next
		check(json.Unmarshal(w.request(operator, http.MethodGet, path, nil), &page))
		for _, row := range page.Rows {
			if row[currencyColumn] == of.currency {
				sum += hundredths(row[deltaColumn].(string))
			}
		}
		next = page.Next
	}
	if want := w.model.balances[of]; sum != want {
		feedSuffices.failf("the history of %v adds up to %d, want %d", of, sum, want)
	}
}
