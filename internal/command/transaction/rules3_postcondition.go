package transaction

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"

	"juno"
	"juno/db/hopper"
	"juno/internal/command/journal"
	"juno/internal/query"
)

// This file is part of groupProtocol. Even on an unchanged ledger, the time, the hash and the
// signers of a command can differ from its trial, and a program can read all three. So a
// postcondition follows the programs whose effects the application has seen. It is a further
// statement of the group, which refuses the group unless two things hold: the tested balances are
// as the trial left them, and the commit time is not after a deadline. The deadline is a time at
// which a trial still made the same payments.

const (
	// postconditionText is the message of a failed postcondition, and postconditionEnd is the end
	// of its text. A postcondition is recognized by them.
	postconditionText = "the transaction saw other payments"
	postconditionEnd  = `) "` + postconditionText + `")`
	// testsMax bounds the gas of a postcondition.
	testsMax = 64
)

// deadlines are the candidates for how long a commit may take, in milliseconds. The longest one
// after which a trial of the programs still makes the same payments is used.
var deadlines = []juno.Millis{30_000, 3000, 300}

// sendSeen sends items as one group, with a postcondition after the items of seen, whose effects
// the application has seen. The command expects the ledger to be unchanged after the entry at.
func (s groupProtocol) sendSeen(
	ctx context.Context, b *buffer, items []*item, seen *pin, at juno.Index,
) (v verdict, err error) {
	var head juno.Head
	f, err := s.tryAgain(ctx, seen, moment{at, wallClock()}, &head)
	// If the trial refuses or replays the items, that is the verdict, and nothing is sent. But a
	// trial lacks the cosigners and the gas limit of untried items, so for those it proves nothing.
	if ended := isRefused(f.Outcome) || f.Replayed; ended && b.untried {
		err = movesOtherMoney()
	} else if ended {
		return verdict{Outcome: f.Outcome, items: items, culprit: f.item}, err
	}
	if err = cmp.Or(err, checkGroup(items)); err != nil {
		return v, err
	}
	// The leader's clock may be ahead of this one.
	deadline, err := s.deadline(ctx, seen, moment{at, max(wallClock(), head.Time)})
	if err != nil {
		return v, err
	}
	whole, _ := together(items) // checkGroup has passed
	first, _ := together(seen.items)
	// place is the position of the postcondition, after the statements that were seen.
	c, place := whole.Fields(), len(first.Fields().Statements)
	c.Group, c.Nonce = true, randomName()
	c.Expect = append(slices.Clip(c.Expect), journal.Expectation{Since: at})
	tests := append([]string{fmt.Sprintf("(<= (now) @%s)", deadline)}, f.balances...)
	c.Statements = slices.Insert(slices.Clip(c.Statements), place,
		postcondition(tests, juno.CommandTextBytesMax-len(c.String())))
	v.Outcome, err = s.send(ctx, b.request, c.String(), true)
	if isRefused(v.Outcome) && strings.Contains(v.Result.Message, postconditionText) &&
		v.Result.Code != codeGas {
		return v, movesOtherMoney()
	}
	renumber(&v.Result, place)
	return v.located(items), err
}

// deadline returns a time after m.time at which the items of a pin still make the same payments. It
// returns a serialization failure if none of the deadlines qualifies.
func (s groupProtocol) deadline(ctx context.Context, p *pin, m moment) (juno.Millis, error) {
	for _, delay := range deadlines {
		later := moment{m.at, m.time + delay}
		f, err := s.tryTogether(ctx, p.items, later, new(juno.Head))
		if err != nil || slices.Equal(f.payments, p.payments) {
			return later.time, err
		}
	}
	return 0, movesOtherMoney()
}

// balanceTests takes the rows (what, item, after) of the table trial. For each changed balance,
// except in the system's accounts, it returns an expression that compares the balance with its
// value after the trial.
func balanceTests(rows [][]juno.Value) (all []string) {
	for _, row := range rows {
		name, isBalance := strings.CutPrefix(row[1].Text, "bal/")
		if row[0].Text != "change" || !isBalance || strings.HasPrefix(name, "sys:") {
			continue
		}
		end := strings.LastIndexByte(name, '/')
		all = append(all, fmt.Sprintf("(= (balance %s %q) %s)",
			hopper.Format(hopper.Text(name[:max(end, 0)])), name[end+1:], cmp.Or(row[2].Text, "0")))
	}
	return all
}

// postcondition returns a statement that requires the first test, and as many more as fit into the
// given number of bytes, up to testsMax in all.
func postcondition(tests []string, bytesMax int) journal.Statement {
	for n := min(len(tests), testsMax); ; n-- {
		text := "(require (and true " + strings.Join(tests[:n], " ") + postconditionEnd
		st := journal.Statement{Verb: journal.Do, Text: text}
		if n == 1 || len("; "+st.String()) <= bytesMax {
			return st
		}
	}
}

// checkAsRead returns a serialization failure if a query shows other balances after items than
// their trial did. That can happen because a query and a trial give a program different indexes and
// hashes.
func (s groupProtocol) checkAsRead(
	ctx context.Context, items []*item, m moment, tests []string,
) error {
	c, err := together(items)
	if err != nil {
		return err
	}
	w := query.Writes{Client: s.ledger.Client(), Command: c.Text, Time: m.time}
	rows, _, err := s.ask(ctx, w.Attach(juno.Query{
		Text: "SELECT 1 FROM trial WHERE command = ? AND signers = ? AND what = 'code'", At: m.at,
		Args: juno.Args(juno.TextValue(postcondition(tests, bytesMax).Text),
			juno.TextValue(w.Client)),
	}))
	if len(rows) > 0 {
		return movesOtherMoney()
	}
	return err
}

// withoutPostcondition returns a copy of statements without the one that postcondition made.
func withoutPostcondition(all []journal.Statement) []journal.Statement {
	return slices.DeleteFunc(slices.Clone(all), func(st journal.Statement) bool {
		return st.Verb == journal.Do && strings.HasSuffix(st.Text, postconditionEnd)
	})
}

// renumber corrects the statement numbers in the message and the value of a group's result, so that
// they do not count the postcondition. postcondition is its index in the group.
func renumber(r *juno.Result, postcondition int) {
	own := func(statement int) int {
		if statement < postcondition {
			return statement
		}
		return statement - 1
	}
	if i, message, located := journal.Refused(r.Message); located {
		r.Message = journal.Locate(own(i), message)
	}
	var value []byte
	for _, v := range journal.Values(r.Value) {
		value = journal.AppendValue(value, own(v.Statement), v.Value)
	}
	r.Value = cmp.Or(string(value), r.Value)
}

// ownValue returns the value of a single program. A postcondition turns the program into a group,
// whose value has statement numbers; ownValue removes those.
func (it *item) ownValue(value string) string {
	values := journal.Values(value)
	if len(values) != 1 || values[0].Statement != 0 || !it.runsProgram() ||
		len(it.Fields().Statements) != 1 {
		return value
	}
	return strings.TrimSuffix(values[0].Value, "\n")
}
