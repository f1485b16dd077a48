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

// DealIsLate is the warning for a deal whose deadline has passed. The administrators can hold all
// deadlines, which stops them from taking effect.
const DealIsLate = "the deal's deadline has passed, but it can execute while deadlines are held"

// dealWarnings returns warnings about the consequences of a deal that its text does not state.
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

// idWarnings warn that the end of one deal is not the end of the agreement, which other proposals
// with the same payment id may carry out. They are keyed by the state of that id.
var idWarnings = map[string]string{
	"open":       "another proposal with its id can still execute; cancel the deal to end them all",
	"paid":       "it is already paid, by another command with its id",
	"superseded": "another command has used its id, so the agreement may have executed",
	"unknown":    "another proposal with its id may have executed, or may still execute",
}

func idWarning(d *api.Deal, idState string) []string {
	if d.ID == "" || idWarnings[idState] == "" {
		return nil
	}
	return []string{fmt.Sprintf("deal %s: %s", journal.Quote(d.Reference), idWarnings[idState])}
}

// WithdrawalWarnings returns warnings about other proposals with the deal's payment id, for a
// sender whose withdrawal has been applied. A failed read gives a warning too, because an error
// would hide that the withdrawal was applied.
func (c Client) WithdrawalWarnings(ctx context.Context, file []byte) []string {
	offline := Client{Genesis: c.Genesis, Cluster: c.Cluster}
	_, d, err := offline.readDeal(ctx, file)
	if err != nil || d.Sender.Key != c.Key.Public().ID() {
		return nil
	}
	state := stateOfID(d.ID, c.cells(ctx, &err))
	if err != nil {
		state = "unknown"
	}
	return idWarning(&d, state)
}

// readState sets d.State, and adds its warning. A query that the reader may not run makes the state
// unknown.
func (c Client) readState(ctx context.Context, d *api.Deal) (err error) {
	d.State = "unknown"
	if c.Query == nil {
		return nil
	}
	state, idState := stateOf(d, c.cells(ctx, &err))
	if _, refused := errors.AsType[*juno.QueryError](err); refused {
		return nil
	}
	d.State = state
	// The deal has ended without paying, or its state is unknown. That says nothing about other
	// proposals with its id.
	if state != "open" && state != "executed" && state != "paid" {
		d.Warnings = append(d.Warnings, idWarning(d, idState)...)
	}
	return err
}

// cellReader runs a query, given without the word SELECT, and returns the first value of its first
// row. It returns "" if there is no row, or after an error.
type cellReader func(query string, args ...string) string

// cells returns a cellReader that keeps its first error in err.
func (c Client) cells(ctx context.Context, err *error) cellReader {
	return func(query string, texts ...string) string {
		var args []juno.Value
		for _, text := range texts {
			args = append(args, juno.TextValue(text))
		}
		rows, _, failed := c.Query.All(ctx, 0, "SELECT "+query+" LIMIT 1", args...)
		*err = cmp.Or(*err, failed)
		if len(rows) == 0 {
			return ""
		}
		return rows[0][0].Plain()
	}
}

const (
	// usedSQL finds a use of a reference. refusalSQL tries a command for a signer without logging
	// it, and returns the code of its refusal; it has no row if the command would apply.
	usedSQL    = "1 FROM entry_references WHERE reference = ?"
	refusalSQL = "item FROM trial WHERE command = ? AND signers = ? AND what = 'code'"
)

// stateOfID returns the state that a payment id alone gives to every deal with it. The state is
// "open" if the id is unused or empty. It is "paid" if a payment that the reader can see has the
// id, "withdrawn" if a withdrawal has used it, and "superseded" if any other command has.
func stateOfID(id string, cell cellReader) string {
	const anybody = "min(subject) FROM keys " +
		"WHERE role IN ('client', 'operator') AND valid_to_index IS NULL"
	// No table lists all used ids. So make a trial of a command that only uses the id, in the name
	// of any client. It is refused with juno.CodeID if the id is used.
	w := journal.IDWithdrawal(id)
	probe := journal.Command{Group: true, Statements: w.Statements}
	switch {
	case id == "" || cell(refusalSQL, probe.String(), cell(anybody)) != string(juno.CodeID):
		return "open"
	case cell("1 FROM transfers WHERE payment_id = ?", id) != "":
		return "paid"
	case cell(usedSQL, w.Reference) != "":
		return "withdrawn"
	}
	return "superseded"
}

// stateOf returns the state of a deal, and the state of its payment id. It queries what ends a deal
// before what shows its execution, so that a deal that executes meanwhile is not reported as ended.
func stateOf(d *api.Deal, cell cellReader) (state, idState string) {
	const (
		key  = "subject FROM keys WHERE key_id = ?"
		held = "1 FROM settings WHERE name = 'deadlines_held_at'"
	)
	state, sender := "open", cell(key, d.Sender.Key.String()) // hidden from a limited cosigner
	// Without the sender's name the reference cannot be looked up, so only an id could tell.
	switch {
	case sender == "" && d.ID == "":
		return "unknown", "unknown"
	case slices.ContainsFunc(append([]api.Party{d.Sender}, d.Cosigners...), func(p api.Party) bool {
		return cell(key+" AND valid_to_index IS NOT NULL", p.Key.String()) != ""
	}):
		state = "revoked"
	case d.Until.Before(time.Now()) && cell(held) == "":
		state = "expired"
	}
	idState = stateOfID(d.ID, cell)
	// The deal itself may have used the id, without making a payment that this reader can see.
	if idState == "superseded" && sender == "" {
		return "unknown", "unknown"
	} else if idState != "open" {
		state = idState
	}
	// If the sender has used the reference, find out for what. Under a used reference, only a trial
	// of the same content succeeds.
	switch {
	// The sender is hidden, or has not used the reference.
	case sender == "" || cell(usedSQL+" AND actor = ?", d.Reference, sender) == "":
	case cell(refusalSQL, d.Text, sender) == "":
		state = "executed"
	case state == "paid" || state == "superseded": // keep the state of the id
	case cell(refusalSQL, journal.Withdrawal(d.Reference).String(), sender) == "":
		state = "withdrawn"
	default:
		state = "superseded"
	}
	return state, idState
}
