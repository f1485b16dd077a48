package shell

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"path"
	"slices"
	"strconv"
	"strings"

	"juno"
)

// describe runs \d. The built-in tables are in the schema, but the tables of contracts must be
// queried.
func (s *session) describe(ctx context.Context, args []string) error {
	schema := s.schema()
	if len(args) == 0 {
		t := table("table", "description")
		for _, entry := range schema.Tables {
			t.Add(textValue(cmp.Or(entry.Usage, entry.Name)), textValue(entry.Doc))
		}
		if err := s.collect(ctx, t, juno.Query{Text: contractTablesText}); err != nil {
			return err
		}
		return s.answer(t)
	}
	if entry := findTable(schema, args[0]); entry != nil {
		return s.titled(cmp.Or(entry.Usage, entry.Name)+": "+entry.Doc, columnsOf(entry))
	}
	for _, f := range schema.Functions {
		if strings.EqualFold(f.Name, args[0]) {
			return s.describeFunctions(ctx, args)
		}
	}
	t := table("column", "type", "description")
	err := s.collect(ctx, t, juno.Query{
		Text: "SELECT name, type, doc FROM columns WHERE table_name = ?",
		Args: juno.Args(textValue(strings.ToLower(args[0]))),
	})
	if err != nil {
		return err
	}
	if len(t.Cells) == 0 {
		return fmt.Errorf(`no table or function %s; \d lists the tables, \df the functions`,
			clip(args[0]))
	}
	return s.answer(t)
}

// findTable returns a table by its name in any case, or nil.
func findTable(all juno.Schema, name string) *juno.TableInfo {
	for i := range all.Tables {
		if strings.EqualFold(all.Tables[i].Name, name) {
			return &all.Tables[i]
		}
	}
	return nil
}

func columnsOf(info *juno.TableInfo) *juno.FixedRows {
	t := table("column", "type", "description")
	for _, c := range info.Columns {
		t.Add(textValue(c.Name), textValue(c.Kind.String()), textValue(c.Doc))
	}
	return t
}

// titled prints rows, and for people a title above them.
func (s *session) titled(title string, t *juno.FixedRows) error {
	if s.format.forPeople() {
		return s.plain(clean(title), t, s.format)
	}
	return s.answer(t)
}

// listTables is \dt: the tables without the table-valued functions.
func (s *session) listTables(ctx context.Context, args []string) error {
	t := table("table", "description")
	for _, entry := range s.schema().Tables {
		if !entry.Function {
			t.Add(textValue(entry.Name), textValue(entry.Doc))
		}
	}
	if err := s.collect(ctx, t, juno.Query{Text: contractTablesText}); err != nil {
		return err
	}
	if len(args) > 0 {
		t.Cells = slices.DeleteFunc(t.Cells, func(row []juno.Value) bool {
			// A malformed pattern matches no table.
			matches, _ := path.Match(strings.ToLower(args[0]), row[0].Text)
			return !matches
		})
		if len(t.Cells) == 0 {
			return fmt.Errorf("no table matches %s", clip(args[0]))
		}
	}
	return s.answer(t)
}

// contractTablesText asks for the tables of contracts.
const contractTablesText = "SELECT name, doc FROM tables WHERE name LIKE '%.%'"

// collect adds the rows of an answer to a table.
func (s *session) collect(ctx context.Context, t *juno.FixedRows, q juno.Query) error {
	rows, err := s.ledger.Query(ctx, q)
	if err != nil {
		return &failedStatement{q.Text, err}
	}
	defer rows.Close()
	for {
		values, more := rows.Next()
		if !more {
			return rows.Err()
		}
		t.Add(slices.Clone(values)...)
	}
}

// describeFunctions is \df: all functions, or those that have a word in their name or description.
func (s *session) describeFunctions(_ context.Context, args []string) error {
	t := table("function", "returns")
	for _, f := range s.ledger.Schema().Functions {
		about := strings.ToLower(f.Usage + " " + f.Doc)
		if len(args) == 0 || strings.Contains(about, strings.ToLower(args[0])) {
			t.Add(textValue(f.Usage), textValue(f.Doc))
		}
	}
	return s.answer(t)
}

// onScreen reports whether results are tables on a terminal, whose columns no program relies on.
func (s *session) onScreen() bool {
	return s.screen.outTerminal && s.file == nil && s.format == FormatTable
}

// accounts is \accounts.
func (s *session) accounts(ctx context.Context, args []string) error {
	// On a screen the most useful columns are chosen. Elsewhere new columns go last, because
	// programs rely on the order.
	columns := "name, currency, balance, status, updated_index, updated_at, kind, book_balance"
	if s.onScreen() {
		columns = "name, kind, currency, book_balance, status, updated_at"
	}
	all := "SELECT " + columns + " FROM accounts "
	if len(args) == 0 {
		return s.ask(ctx, all+"ORDER BY name, currency", s.format)
	}
	// U+10FFFF sorts after all characters, so this range means "begins with", and can use the
	// index.
	return s.ask(ctx, all+"WHERE name >= ? AND name < ? ORDER BY name, currency", s.format,
		juno.Args(textValue(args[0]), textValue(args[0]+"\U0010FFFF"))...)
}

func (s *session) log(ctx context.Context, args []string) error {
	entries, values, err := s.loggedEntries(ctx, args[0])
	if err != nil {
		return err
	}
	of := func(column string) string {
		return "(SELECT " + column + " FROM commands c WHERE c.log_index = l.log_index)"
	}
	caller, err := s.callerColumn(ctx, "l.log_index")
	if err != nil {
		return err
	}
	description, err := s.descriptionColumn(ctx)
	if err != nil {
		return err
	}
	columns := "log_index, kind, leader, term, bytes, hash, committed_at, " + of("client") +
		" AS signer, " + of("body") + " AS command, " + of("status") + " AS status, " + caller +
		" AS caller, iif(kind = 'command', NULL, " + description + ") AS description"
	// The command needs the width, and \tx has the rest. The second value is an account.
	if s.onScreen() || len(values) > 1 && s.format.forPeople() {
		columns = "log_index, coalesce(" + of("status") + ", kind) AS status, committed_at, " +
			of("client") + " || coalesce(' for ' || " + caller + ", '') AS signer, coalesce(" +
			of("body") + ", " + description + ") AS command"
	}
	return s.ask(ctx, "SELECT "+columns+" FROM log l "+entries, s.format, values...)
}

// parseIndex reads a positive whole number, with or without commas.
func parseIndex(arg string) (uint64, error) {
	n, err := strconv.ParseUint(strings.ReplaceAll(arg, ",", ""), 10, 63)
	if err != nil || n == 0 {
		return 0, fmt.Errorf("%s: want a whole number from 1", clip(arg))
	}
	return n, nil
}

// tx runs \tx, which shows an entry, its command, its transfers, its changes to accounts, and
// who has placed the pending entries that it captures. The formats for people leave out a part
// without rows. Programs get every part, since they identify the parts by counting.
func (s *session) tx(ctx context.Context, args []string) error {
	n, err := s.namedEntry(ctx, args[0])
	if err != nil {
		return err
	}
	if last := s.ledger.Head().Index; juno.Index(n) > last {
		if last, err = s.last(ctx); err != nil {
			return err
		}
		if juno.Index(n) > last {
			return fmt.Errorf("there is no entry %d yet; the last is %d", n, last)
		}
	}
	parts, err := s.txParts(ctx)
	if err != nil {
		return err
	}
	for _, part := range parts {
		q := juno.Query{Text: part.text, Args: juno.Args(juno.IndexValue(juno.Index(n)))}
		if err := s.part(ctx, part.title, q, part.format); err != nil {
			return &failedStatement{part.text, err}
		}
	}
	return nil
}

// txPart is one table of \tx. Its query takes the index of the entry.
type txPart struct {
	title, text string
	format      Format
}

// txParts returns the parts of \tx. People get the term and the hashes last, and programs in the
// first part, where they expect them.
func (s *session) txParts(ctx context.Context) ([]txPart, error) {
	caller, errCaller := s.callerColumn(ctx, "commands.log_index")
	placer, errPlacer := s.callerColumn(ctx, "p.log_index")
	description, err := s.descriptionColumn(ctx)
	if err := cmp.Or(errCaller, errPlacer, err); err != nil {
		return nil, err
	}
	const position, ofEntry = "term, leader, bytes, payload_hash, hash, prev_hash",
		" FROM log WHERE log_index = ?"
	description = "committed_at, " + description + " AS description" + ofEntry
	single := s.format
	if single == FormatTable {
		single = FormatVertical
	}
	parts := []txPart{
		{"entry", "SELECT log_index, kind, " + position + ", " + description, single},
		{"command", "SELECT client, key_id, request_id, kind, body, status, error_code, result, " +
			"cost, " + caller + " AS caller FROM commands WHERE log_index = ?", single},
		{"transfers", "SELECT op, source, target, currency, amount, memo FROM transfers " +
			"WHERE log_index = ? ORDER BY op", s.format},
		{"accounts", changesText, s.format},
		{"captured", "SELECT p.reference, p.actor, p.log_index AS placed_index, " + placer +
			" AS caller FROM journal j CROSS JOIN pending_entries p WHERE j.log_index = ? " +
			"AND p.reference = j.captures_reference AND p.actor = j.captures_actor", s.format},
	}
	if s.format.forPeople() {
		parts[0].text = "SELECT log_index, kind, " + description
		parts = append(parts, txPart{"position", "SELECT " + position + ofEntry, single})
	}
	return parts, nil
}

// last queries the index of the newest entry. Ledger.Head may be as old as the previous answer.
func (s *session) last(ctx context.Context) (juno.Index, error) {
	rows, err := s.ledger.Query(ctx, juno.Query{Text: "SELECT last_index()"})
	if err != nil {
		return 0, err
	}
	defer rows.Close()
	row, ok := rows.Next()
	if !ok {
		return 0, rows.Err()
	}
	return juno.Index(row[0].Integer), nil
}

// changesText asks what an entry did to accounts.
const changesText = "SELECT name, currency, change, delta, balance FROM accounts_history " +
	"WHERE log_index = ?"

// bookChangesText is like changesText, with the signs of book balances.
const bookChangesText = "SELECT name, currency, change, " +
	"CASE WHEN kind IN ('asset', 'expense') THEN -delta ELSE delta END, book_balance " +
	"FROM accounts_history WHERE log_index = ?"

// partRowsMax limits the rows that are shown of one part of \tx.
const partRowsMax = 10_000

// part prints one part of \tx. In the formats for people it has a title, and is left out if it has
// no rows.
func (s *session) part(ctx context.Context, title string, q juno.Query, f Format) error {
	s.readPlaces(ctx, f)
	rows, err := s.ledger.Query(ctx, q)
	if err != nil {
		return err
	}
	defer rows.Close()
	held := &juno.FixedRows{Shape: rows.Columns(), At: rows.Head()}
	for {
		values, more := rows.Next()
		if !more || len(held.Cells) == partRowsMax {
			break
		}
		held.Add(slices.Clone(values)...)
	}
	if err := rows.Err(); err != nil {
		return err
	}
	if !f.forPeople() {
		return s.show(held, f, noBar(), s.now())
	}
	if len(held.Cells) == 0 {
		return nil
	}
	return s.plain(title, held, f)
}

// nodes is \nodes.
func (s *session) nodes(ctx context.Context, _ []string) error {
	return s.ask(ctx, "SELECT node, role, voting, term, commit_index, applied_index, lag, "+
		"last_seen, address FROM nodes ORDER BY node", s.format)
}

// status is \status.
func (s *session) status(ctx context.Context, _ []string) error {
	facts, err := s.ledger.Status(ctx)
	if err != nil {
		return err
	}
	if !s.format.forPeople() {
		// For a program: one row, so that it finds a fact by its name.
		t := table()
		var row []juno.Value
		for _, f := range facts {
			t.Shape = append(t.Shape, juno.Column{Name: f.Name, Kind: f.Value.Kind})
			row = append(row, f.Value)
		}
		t.Add(row...)
		return s.answer(t)
	}
	out, err := s.output()
	if err != nil {
		return err
	}
	width := 0
	for _, f := range facts {
		width = max(width, textWidth(clean(f.Name)))
	}
	for _, f := range facts {
		name := clean(f.Name)
		fmt.Fprintf(out, "%s  %s\n", pad(out.look.style.bold(name), textWidth(name), width),
			cellText(f.Value))
	}
	return errors.Join(out.Flush(), out.close())
}

// snapshot is \snapshot.
func (s *session) snapshot(ctx context.Context, args []string) error {
	if len(args) > 0 {
		if args[0] != "list" || len(args) > 1 {
			return fmt.Errorf(`usage: \snapshot [list]; outside the shell, run %s, and then %s`,
				snapshotExport, snapshotImport)
		}
		return s.ask(ctx, "SELECT snapshot_index, created_at, bytes, signers, state_hash, path "+
			"FROM snapshots ORDER BY snapshot_index", s.format)
	}
	started := s.now()
	bar := s.bar("snapshot")
	info, err := s.ledger.Snapshot(ctx, bar.Report)
	bar.Stop()
	if err != nil {
		return err
	}
	if !s.format.forPeople() {
		t := table("snapshot_index", "state_hash", "bytes", "path")
		t.Add(indexOrNull(info.Index), textValue(info.StateHash.String()), integerValue(info.Bytes),
			textOrNull(info.Path))
		return s.answer(t)
	}
	out, err := s.output()
	if err != nil {
		return err
	}
	fmt.Fprintf(out, "%s, snapshot at entry %d, state %s, %s bytes, %s\n%s\n",
		out.look.style.good("ok"), info.Index, info.StateHash.Short(), grouped(info.Bytes),
		took(s.now().Sub(started)), clean(info.Path))
	return errors.Join(out.Flush(), out.close())
}
