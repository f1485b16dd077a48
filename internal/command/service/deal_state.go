package service

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"juno"
	"juno/client/api"
	"juno/internal/command/deal"
	"juno/internal/command/journal"
)

// DealIsLate is the warning for a deal whose deadline has passed.
const DealIsLate = "the deal's deadline has passed, but it can execute while deadlines are held"

// dealWarnings returns what a party cannot see in the text of a deal.
func dealWarnings(c *journal.Command, until time.Time) (all []string) {
	warn := func(format, name string) {
		all = append(all, fmt.Sprintf(format, journal.Quote(name)))
	}
	for _, st := range c.Statements {
		switch {
		case st.Verb == journal.Open && st.Account.Owner == "":
			warn("the sender will own the account %s", st.Account.Name)
		case strings.HasPrefix(strings.TrimSpace(st.Text), "CreateAccount"):
			warn("the sender will own the account of %s", st.Text)
		case st.Entry.Hold != nil && st.Entry.Hold.Holder == "":
			warn("the sender will be the holder of %s, and can capture any part of it, also after "+
				"the deal's deadline", st.Entry.Reference)
		}
	}
	if c.FirstID() == "" {
		all = append(all, "the deal has no id: no cosigner can withdraw it, and it executes twice "+
			"if two parties propose it")
	}
	if until.Equal(deal.Never.Time()) {
		all = append(all, "the deal has no deadline")
	} else if until.Before(time.Now()) {
		all = append(all, DealIsLate)
	}
	return all
}

// dealState returns api.Deal.State. A query that the reader may not run makes it unknown.
func (c Client) dealState(ctx context.Context, d *api.Deal) (_ string, err error) {
	if c.Query == nil {
		return "unknown", nil
	}
	state := stateOf(d, func(query string, texts ...string) string {
		var args []juno.Value
		for _, text := range texts {
			args = append(args, juno.TextValue(text))
		}
		rows, _, failed := c.Query.All(ctx, 0, "SELECT "+query+" LIMIT 1", args...)
		err = cmp.Or(err, failed)
		if len(rows) == 0 {
			return ""
		}
		return rows[0][0].Plain()
	})
	if _, refused := errors.AsType[*juno.QueryError](err); refused {
		return "unknown", nil
	}
	return state, err
}

// stateOf reads what ends a deal before what shows its execution, so that one that executes
// meanwhile is not reported as ended. cell returns the first value of a query, or "".
func stateOf(d *api.Deal, cell func(query string, args ...string) string) string {
	const (
		key     = "subject FROM keys WHERE key_id = ?"
		used    = "1 FROM entry_references WHERE reference = ?"
		held    = "1 FROM settings WHERE name = 'deadlines_held_at'"
		refusal = "item FROM trial WHERE command = ? AND signers = ? AND what = 'code'"
		anybody = "min(subject) FROM keys " +
			"WHERE role IN ('client', 'operator') AND valid_to_index IS NULL"
	)
	state, sender := "open", cell(key, d.Sender.Key.String()) // hidden from a limited cosigner
	switch {
	case sender == "" && d.ID == "":
		return "unknown"
	case slices.ContainsFunc(append([]api.Party{d.Sender}, d.Cosigners...), func(p api.Party) bool {
		return cell(key+" AND valid_to_index IS NOT NULL", p.Key.String()) != ""
	}):
		state = "revoked"
	case d.Until.Before(time.Now()) && cell(held) == "":
		state = "expired"
	}
	w := journal.IDWithdrawal(d.ID)
	probe := journal.Command{Group: true, Statements: w.Statements}
	switch {
	case d.ID == "" || cell(refusal, probe.String(), cell(anybody)) != string(juno.CodeID):
	case cell("1 FROM transfers WHERE payment_id = ?", d.ID) != "":
		state = "paid"
	case cell(used, w.Reference) != "":
		state = "withdrawn"
	case sender == "":
		state = "unknown"
	default:
		state = "superseded"
	}
	switch { // under a used reference, only a replay is not refused
	case sender == "" || cell(used+" AND actor = ?", d.Reference, sender) == "":
		return state
	case cell(refusal, d.Text, sender) == "":
		return "executed"
	case state == "paid":
		return state
	case cell(refusal, journal.Withdrawal(d.Reference).String(), sender) == "":
		return "withdrawn"
	}
	return "superseded"
}
