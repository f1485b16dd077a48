package sql

import (
	"errors"
	"strings"

	"juno"
	"juno/internal/command/syntax"
	"juno/internal/query"
	"juno/internal/sql/types"
	"juno/internal/sql/writes"
)

// trialTable defines the table that EXPLAIN CALL reads, which shows what a command would do without
// committing it. The command and its signers are passed as conditions on hidden columns. They
// borrow the pushes of an account and a client, so they arrive as scan.account and scan.client.
func trialTable() *tableInfo {
	type row = trialRow
	return table(tableInfo{
		name: "trial", doc: "what a command would do: EXPLAIN CALL command [AS client, …]",
		key:    "command, signers, as_of, line",
		access: accessFiltered, exactWithoutHistory: true,
	}, []field[row]{
		f("what", kindText, pushNone, "status, value, gas, operation, change, …",
			func(o *result, r *row) { o.text(r.What) }),
		f("item", kindText, pushNone, "which, or how much",
			func(o *result, r *row) { o.text(r.Item) }),
		f("before", kindText, pushNone, "what it is; NULL: it is not there",
			func(o *result, r *row) { o.text(r.Before) }),
		f("after", kindText, pushNone, "what it would be; NULL: it would be gone",
			func(o *result, r *row) { o.text(r.After) }),
		hidden(f("command", kindText, pushAccount, "the command",
			func(o *result, r *row) { o.string(r.command) })),
		hidden(f("signers", kindText, pushClient, "the clients that would sign it",
			func(o *result, r *row) { o.string(r.signers) })),
		hidden(f("line", kindInteger, pushNone, "place of the row",
			func(o *result, r *row) { o.integer(r.line) })),
		hidden(f("moves", kindText, pushNone, "digest of the payments, for Group expect moves",
			func(o *result, r *row) { o.text(r.Moves) })),
	}, func(v View, s *scan) (Cursor[row], error) {
		if s.account == "" || s.client == "" {
			return nil, refuse("EXPLAIN CALL (transfer! \"A\" \"B\" \"USD\" 5) AS alice",
				"trial needs a command, and who would sign it")
		}
		rows, err := v.Try(s.account, strings.Split(s.client, ","))
		return &trialRows{cursor: rows, trialRow: row{command: s.account, signers: s.client}}, err
	})
}

type trialRow struct {
	TrialRow
	command, signers string
	line             int64
}

// trialRows adds to each row a line number, and the command and the signers that the query's WHERE
// names.
type trialRows struct {
	cursor Cursor[TrialRow]
	trialRow
}

// Next implements Cursor.
func (t *trialRows) Next() (*trialRow, error) {
	r, err := t.cursor.Next()
	if r == nil || err != nil {
		return nil, err
	}
	t.TrialRow = *r
	t.line++
	return &t.trialRow, nil
}

// Close implements Cursor.
func (t *trialRows) Close() { t.cursor.Close() }

// explainCall turns EXPLAIN CALL command [AS client, …] into a query of the table trial. Any other
// text is returned unchanged.
func explainCall(text string) (string, error) {
	_, start, err := query.Cut(text)
	command, clients, ok := juno.CutTrial(text[start:])
	if !ok || err != nil {
		return text, nil
	}
	// If the call is written with SQL values, it must be turned into a command first. An error of
	// that step counts only if the text begins like a built-in command. Anything else is passed on
	// as it is, for the trial to accept or refuse.
	if call := text[:start] + "CALL " + command; !writes.IsCommand(call) {
		w, err := writes.Parse(call, nil)
		if err == nil {
			command = w.Texts[0]
		} else if e, ok := errors.AsType[*juno.QueryError](err); ok && syntax.Verb(command) != "" {
			e.Offset = -1 // the offset would count from the CALL
			return "", e
		}
	}
	if c, ok := syntax.Cut(command); ok && c.End == len(command) {
		command = c.Text // without comments
	}
	quote := func(s string) string { return "'" + strings.ReplaceAll(s, "'", "''") + "'" }
	return "SELECT what, item, before, after FROM trial WHERE command = " + quote(command) +
		" AND signers = " + quote(strings.Join(clients, ",")), nil
}

// hopperFunc is hopper(function, …): a contract's function at the moment of the statement.
func hopperFunc(c *caller, a arguments, o *result) error {
	args := make([]juno.Value, 0, len(a))
	for i := range a {
		switch {
		case a[i].IsNull():
			args = append(args, juno.Value{})
		case a[i].Class == types.Integer:
			args = append(args, juno.IntegerValue(a[i].Int))
		default:
			if err := c.run.borrow(len(a.text(i))); err != nil {
				return err
			}
			args = append(args, juno.TextValue(strings.Clone(a.text(i))))
		}
	}
	if args[0].Kind == juno.Null {
		o.null()
		return nil
	}
	v, err := c.run.view(c.run.present().Index)
	if err != nil {
		return err
	}
	defer c.run.release(v)
	value, err := v.Call(args[0].Text, args[1:])
	if err == nil {
		o.value(&value)
	}
	return err
}
