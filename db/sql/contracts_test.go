package sql

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"testing"

	"juno"
	"juno/internal/sql/parse"
	"juno/internal/sql/resolve"
)

// noContracts is what a ledger without contracts finds.
func noContracts() *contractSet { return nil }

func makePlan(text string, shape []resolve.Argument, contracts func() *contractSet) (*plan, error) {
	return makePlanWithin(context.Background(), text, shape, basis{rules: juno.RulesJournal},
		contracts)
}

// contractRows are what contracts left in a ledger of the tests.
type contractRows struct {
	tables     *Contracts
	modules    []ModuleRow
	guards     []GuardRow
	operations []OperationRow
	diffs      []DiffRow
	records    map[string][]RecordRow // by "module.table"
}

// Contracts implements Source.
func (l *ledger) Contracts(context.Context) (*Contracts, error) {
	if l.contracts.tables == nil {
		l.contracts.tables = &Contracts{}
	}
	return l.contracts.tables, nil
}

// Modules implements View.
func (v *ledgerView) Modules() (Cursor[ModuleRow], error) {
	return cursorOf(v.l, v.l.contracts.modules), nil
}

// Functions implements View.
func (v *ledgerView) Functions() (Cursor[FunctionRow], error) {
	return cursorOf(v.l, []FunctionRow{{Name: "emit!", Signature: "(emit! …)"}}), nil
}

// Guards implements View.
func (v *ledgerView) Guards() (Cursor[GuardRow], error) {
	return cursorOf(v.l, v.l.contracts.guards), nil
}

// Operations implements View.
func (v *ledgerView) Operations(r Range, kind string) (Cursor[OperationRow], error) {
	v.check(r)
	var all []OperationRow
	for _, o := range v.l.contracts.operations {
		if kind == "" || o.Kind == kind {
			all = append(all, o)
		}
	}
	rows := entries(all, r, func(o *OperationRow) juno.Index { return o.LogIndex })
	return cursorOf(v.l, rows).backward(r.Descending), nil
}

// Try implements View.
func (v *ledgerView) Try(command string, signers []string) (Cursor[TrialRow], error) {
	return cursorOf(v.l, []TrialRow{
		{What: "operation", Item: command},
		{What: "change", Item: strings.Join(signers, "+"), Before: "1"},
	}), nil
}

// Call implements View.
func (v *ledgerView) Call(function string, args []juno.Value) (juno.Value, error) {
	return juno.TextValue(fmt.Sprint(function, args)), nil
}

// Diffs implements View.
func (v *ledgerView) Diffs(scan DiffScan) (Cursor[DiffRow], error) {
	r := scan.Range
	v.check(r)
	rows := entries(v.l.contracts.diffs, r, func(d *DiffRow) juno.Index { return d.LogIndex })
	return cursorOf(v.l, rows).backward(r.Descending), nil
}

// Records implements View.
func (v *ledgerView) Records(s RecordScan) (Cursor[RecordRow], error) {
	var all []RecordRow
	for _, r := range v.l.contracts.records[s.Module+"."+s.Table] {
		if r.SetIndex <= v.at && (s.Key == "" || s.Key == r.Key) {
			all = append(all, r)
		}
	}
	return cursorOf(v.l, all), nil
}

func exact(s string) juno.Value { return juno.Value{Kind: juno.Exact, Text: s} }

// holdTables declares what a module of holds has, as version says.
func holdTables(version int) *Contracts {
	columns := []juno.ColumnInfo{
		{Name: "amount", Kind: juno.Exact},
		{Name: "due-date", Kind: juno.Instant},
		{Name: "key", Kind: juno.Text},
		{Name: "open", Kind: juno.Boolean},
	}
	if version > 1 {
		columns = append(columns, juno.ColumnInfo{Name: "note", Kind: juno.Text})
	}
	return &Contracts{Tables: []ContractTable{
		{Module: "lib/hold", Table: "holds", Columns: columns},
		{Module: "lib-hold", Table: "holds", Columns: columns[:1]},
	}, Failed: []FailedModule{{Module: "broken", Err: errors.New("torn")}}}
}

func holdLedger() *ledger {
	l := newLedger()
	l.transfer("bank A 100")
	l.transfer("A B 5")
	values := []juno.Value{
		exact("12.5"),
		{Kind: juno.Instant, Integer: int64(firstMillis)},
		juno.TextValue("k"),
		juno.BooleanValue(true),
	}
	l.contracts = contractRows{
		tables: holdTables(1),
		records: map[string][]RecordRow{
			"lib/hold.holds": {{Key: "h1", Values: values, SetIndex: 1}, {
				Key: "h2", Values: values[:1], SetIndex: 2,
			}},
			"lib-hold.holds": {{Key: "x", Values: values[:1], SetIndex: 1}},
		},
		modules: []ModuleRow{{Name: "lib/hold", Version: 1, Current: true, DeployedIndex: 1}},
		guards:  []GuardRow{{Name: "ops", Guard: "(operators)", SetIndex: 1}},
		operations: []OperationRow{
			{LogIndex: 1, Kind: "mint", Currency: "USD", Amount: exact("100")},
			{LogIndex: 2, Kind: "event", Name: "held", Value: "(held 1)"},
			{LogIndex: 2, Op: 1, Kind: "put", Name: "row/hold/holds/h2"},
		},
		diffs: []DiffRow{{LogIndex: 2, Item: "bal/A/USD", Before: "100.0", After: "95.0"}},
	}
	return l
}

func TestContractTables(t *testing.T) {
	l := holdLedger()
	e := l.engine(t, Options{})
	for _, c := range []struct{ text, want string }{
		{"SELECT * FROM lib_hold.holds", "h1|=12.5|2026-01-01T00:00:00.000Z|k|1\n" +
			"h2|=12.5|NULL|NULL|NULL\n"},
		{"SELECT holds.amount FROM lib_hold.holds AS OF 1", "=12.5\n"},
		{
			"SELECT h.amount FROM lib_hold.holds AS OF 1 h " +
				"WHERE h.key = 'h1' AND h.due_date < now()",
			"=12.5\n",
		},
		{"SELECT sum(amount) FROM \"LIB_HOLD\".Holds", "=25\n"},
		{
			"SELECT a.key, b.key FROM lib_hold.holds a JOIN main.accounts b ON b.name = 'A'",
			"no such column: b.key",
		},
		{
			"SELECT a.key, b.name FROM lib_hold.holds a JOIN main.accounts b ON b.name = 'A'",
			"h1|A\nh2|A\n",
		},
		{"SELECT * FROM lib__hold.holds", "x|=12.5\n"},
		{
			"SELECT 1 FROM lib_hold.hold",
			"no such table: lib_hold.hold\nhint: did you mean lib_hold.holds?",
		},
		{"SELECT 1 FROM nobody.holds", "no such table: nobody.holds"},
		{"SELECT 1 FROM broken.holds", "the module of broken.holds cannot be read: torn"},
		{"SELECT name FROM tables WHERE name LIKE 'lib%'", "lib__hold.holds\nlib_hold.holds\n"},
		{
			"SELECT name, type FROM columns WHERE table_name = 'lib__hold.holds'",
			"key|text\namount|amount\n",
		},
		{"SELECT name, version, current, guard FROM modules", "lib/hold|1|1|NULL\n"},
		{"SELECT * FROM guards", "ops|(operators)|1\n"},
		{
			"SELECT log_index, op, kind, amount FROM operations WHERE log_index = 1",
			"1|0|mint|=100\n",
		},
		{"SELECT log_index, op, name, value FROM events", "2|0|held|(held 1)\n"},
		{
			"SELECT hopper('hold.due', 'x', 1, NULL), hopper(NULL)",
			"hold.due[{text 0 0 x []} {integer 1 0  []} {any 0 0  []}]|NULL\n",
		},
		{`explain call (f "it's; x" ) As alice , bob;`, "operation|(f \"it's; x\" )|NULL|NULL\n" +
			"change|alice+bob|1|NULL\n"},
		{"EXPLAIN CALL (f)", "who would sign it"},
		{"SELECT item, before, after FROM diffs", "bal/A/USD|100.0|95.0\n"},
	} {
		got, err := ask(e, c.text)
		if err != nil {
			got = describe(c.text, err)
		}
		if !strings.HasPrefix(got, c.want) && !strings.Contains(got, c.want) {
			t.Errorf("%s\n got %s\nwant %s", c.text, got, c.want)
		}
	}
}

// TestModuleNames: no two modules can get names that collide in SQL, and every name can be written
// there without quotes.
func TestModuleNames(t *testing.T) {
	owners := map[string]string{}
	names := []string{""}
	for len(names[0]) < 7 {
		var longer []string
		for _, name := range names {
			for _, c := range "a-/" {
				longer = append(longer, name+string(c))
			}
		}
		names = longer
		for _, name := range names {
			inSQL := moduleName(name)
			if owner, taken := owners[inSQL]; taken {
				t.Fatalf("modules %s and %s are both %s", owner, name, inSQL)
			}
			owners[inSQL] = name
			if _, err := parse.Parse("SELECT 1 FROM "+inSQL+".t", nil); err != nil {
				t.Fatalf("module %s: %v", name, err)
			}
		}
	}
}

// TestContractsChange: after an upgrade statements see the new columns, whatever was prepared.
func TestContractsChange(t *testing.T) {
	l := holdLedger()
	e := l.engine(t, Options{})
	const text = "SELECT * FROM lib_hold.holds WHERE key = 'h2'"
	columns := func() int {
		rows, err := e.Query(t.Context(), juno.Query{Text: text})
		if err != nil {
			t.Fatal(err)
		}
		defer rows.Close()
		return len(rows.Columns())
	}
	for version, want := range []int{0, 5, 6, 5} {
		if version > 0 {
			l.contracts.tables = holdTables(2 - version%2)
			if got := columns(); got != want {
				t.Errorf("change %d: %d columns, want %d", version, got, want)
			}
		}
	}
	if _, err := ask(e, "SELECT name FROM accounts"); err != nil {
		t.Error(err) // on a connection that knows tables of contracts
	}
}
