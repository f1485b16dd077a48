package sql

import (
	"strings"
	"unicode/utf8"

	"juno"
)

func modulesTable() *tableInfo {
	type row = ModuleRow
	return table(tableInfo{
		name: "modules", doc: "every version of every module of contracts",
		key: "name, version, as_of", order: []string{"name", "version"},
		access: accessFiltered, exactWithoutHistory: true,
		historic: "deployed_by deployed_index deployed_at",
	}, []field[row]{
		f("name", kindText, pushNone, "name of the module",
			func(o *result, r *row) { o.string(r.Name) }),
		f("version", kindInteger, pushNone, "counted from 1",
			func(o *result, r *row) { o.integer(int64(r.Version)) }),
		f("current", kindBoolean, pushNone, "1 for the version that runs",
			func(o *result, r *row) { o.bool(r.Current) }),
		f("hash", kindText, pushNone, "hash of its forms, whatever their layout",
			func(o *result, r *row) { o.hash(r.Hash) }),
		f("guard", kindText, pushNone, "who may upgrade it",
			func(o *result, r *row) { o.text(r.Guard) }),
		f("uses", kindText, pushNone, "modules that it calls",
			func(o *result, r *row) { o.text(r.Uses) }),
		f("source", kindText, pushNone, "its text", func(o *result, r *row) { o.text(r.Source) }),
		f("deployed_by", kindText, pushNone, "who signed the command",
			func(o *result, r *row) {
				o.text(r.DeployedBy)
				o.unheld = r.DeployedAt == 0
			}),
		f("deployed_index", kindIndex, pushNone, "entry that deployed it",
			func(o *result, r *row) { o.changeIndex(r.DeployedIndex) }),
		f("deployed_at", kindInstant, pushNone, "commit time of the entry",
			func(o *result, r *row) {
				o.time(r.DeployedAt)
				o.unheld = r.DeployedAt == 0
			}),
	}, func(v View, s *scan) (Cursor[row], error) {
		modules, err := v.Modules()
		return heldModules{modules, s.run}, err
	})
}

func programFunctionsTable() *tableInfo {
	type row = FunctionRow
	return table(tableInfo{
		name: "functions", doc: "what programs can call: functions of modules and of the language",
		key:    "name, as_of",
		access: accessFiltered, exactWithoutHistory: true,
	}, []field[row]{
		f("name", kindText, pushNone, "as a program writes it",
			func(o *result, r *row) { o.string(r.Name) }),
		f("module", kindText, pushNone, "that it belongs to; NULL: the language",
			func(o *result, r *row) { o.text(r.Module) }),
		f("signature", kindText, pushNone, "parameters and result",
			func(o *result, r *row) { o.string(r.Signature) }),
		f("doc", kindText, pushNone, "what it does", func(o *result, r *row) { o.text(r.Doc) }),
	}, func(v View, _ *scan) (Cursor[row], error) { return v.Functions() })
}

func guardsTable() *tableInfo {
	type row = GuardRow
	return table(tableInfo{
		name: "guards", doc: "guards that have a name", key: "name, as_of",
		order:  []string{"name"},
		access: accessRefused, exactWithoutHistory: true,
	}, []field[row]{
		f("name", kindText, pushNone, "name of the guard",
			func(o *result, r *row) { o.string(r.Name) }),
		f("guard", kindText, pushNone, "whom it lets through",
			func(o *result, r *row) { o.text(r.Guard) }),
		f("set_index", kindIndex, pushNone, "entry that set it",
			func(o *result, r *row) { o.changeIndex(r.SetIndex) }),
	}, func(v View, _ *scan) (Cursor[row], error) { return v.Guards() })
}

// operationFields are the columns that all tables of what commands did have in common.
func operationFields(own ...field[OperationRow]) []field[OperationRow] {
	type row = OperationRow
	fields := append([]field[row]{
		f("log_index", kindIndex, pushIndex, "entry that holds the command",
			func(o *result, r *row) { o.index(r.LogIndex) }),
		f("op", kindInteger, pushNone, "place within the command",
			func(o *result, r *row) { o.integer(int64(r.Op)) }),
	}, own...)
	return append(fields,
		f("actor", kindText, pushNone, "who signed the command",
			func(o *result, r *row) { o.text(r.Actor) }),
		f("committed_at", kindInstant, pushTime, "commit time of the entry",
			func(o *result, r *row) { o.time(r.CommittedAt) }))
}

func operationsTable() *tableInfo {
	type row = OperationRow
	return table(tableInfo{
		name: "operations", doc: "everything that commands did, in order",
		key: "log_index, op, as_of", order: []string{"log_index", "op"}, backward: true,
		access: accessFiltered, exactWithoutHistory: true, notNull: "committed_at",
		kept: true,
	}, operationFields(
		f("kind", kindText, pushNone, "transfer, debit, credit, put, event, deploy, …",
			func(o *result, r *row) { o.text(r.Kind) }),
		f("account", kindText, pushNone, "account that it is about",
			func(o *result, r *row) { o.text(r.Account) }),
		f("target", kindText, pushNone, "account that a transfer reached",
			func(o *result, r *row) { o.text(r.Target) }),
		f("currency", kindText, pushNone, "what the amount is in",
			func(o *result, r *row) { o.text(r.Currency) }),
		f("amount", kindExact, pushNone, "exact amount",
			func(o *result, r *row) { o.value(&r.Amount) }),
		f("name", kindText, pushNone, "of the event, module, guard or row",
			func(o *result, r *row) { o.text(r.Name) }),
		f("value", kindText, pushNone, "what it was given",
			func(o *result, r *row) { o.text(r.Value) }),
	), func(v View, s *scan) (Cursor[row], error) { return v.Operations(s.Range, "") })
}

func eventsTable() *tableInfo {
	type row = OperationRow
	return table(tableInfo{
		name: "events", doc: "what contracts tell those who read the ledger",
		key: "log_index, op, as_of", order: []string{"log_index", "op"}, backward: true,
		access: accessFiltered, exactWithoutHistory: true, notNull: "committed_at",
		kept: true,
	}, operationFields(
		f("name", kindText, pushNone, "name of the event",
			func(o *result, r *row) { o.text(r.Name) }),
		f("value", kindText, pushNone, "its value", func(o *result, r *row) { o.text(r.Value) }),
	), func(v View, s *scan) (Cursor[row], error) { return v.Operations(s.Range, "event") })
}

func diffsTable() *tableInfo {
	type row = DiffRow
	return table(tableInfo{
		name: "diffs", doc: "what each command changed: one row for each balance, record, …",
		key: "log_index, item, as_of", order: []string{"log_index"}, backward: true,
		access: accessFiltered, notNull: "committed_at",
		kept: true,
	}, []field[row]{
		f("log_index", kindIndex, pushIndex, "entry that holds the command",
			func(o *result, r *row) { o.index(r.LogIndex) }),
		f("item", kindText, pushNone, "what changed, as bal/alice/USD or row/hold/holds/h1",
			func(o *result, r *row) { o.string(r.Item) }),
		needing(needBody, f("before", kindText, pushNone, "what it was; NULL: it was not there",
			func(o *result, r *row) { o.text(r.Before) })),
		needing(needBody, f("after", kindText, pushNone, "what it is; NULL: it is gone",
			func(o *result, r *row) { o.text(r.After) })),
		f("actor", kindText, pushNone, "who signed the command",
			func(o *result, r *row) { o.text(r.Actor) }),
		f("committed_at", kindInstant, pushTime, "commit time of the entry",
			func(o *result, r *row) { o.time(r.CommittedAt) }),
	}, func(v View, s *scan) (Cursor[row], error) {
		return v.Diffs(DiffScan{Range: s.Range, NoValues: s.omits(needBody)})
	})
}

// contractTable defines the SQL table for a table that a module declares. name must not be in use.
func contractTable(t *ContractTable, name string) *tableInfo {
	type row = RecordRow
	fields := []field[row]{
		f("key", kindText, pushName, "key of the row",
			func(o *result, r *row) { o.string(r.Key) }),
	}
	taken := map[string]bool{"key": true, "set_index": true, asOfColumn: true}
	for i, c := range t.Columns {
		name := freeName(c.Name, taken)
		fields = append(fields, f(name, kindOf(c.Kind), pushNone, c.Doc,
			func(o *result, r *row) {
				if i < len(r.Values) {
					o.value(&r.Values[i])
				} else {
					o.null()
				}
			}))
	}
	fields = append(fields, hidden(f("set_index", kindIndex, pushNone, "entry that wrote the row",
		func(o *result, r *row) { o.changeIndex(r.SetIndex) })))
	return table(tableInfo{
		name: name, doc: "table " + t.Table + " of module " + t.Module,
		key: `"key", as_of`, order: []string{"key"},
		access: accessFiltered, exactWithoutHistory: true,
	}, fields, func(v View, s *scan) (Cursor[row], error) {
		key := func(r *row) string { return r.Key }
		return byPrefix(s, key, func(from string) (Cursor[row], error) {
			return v.Records(RecordScan{
				Module: t.Module, Table: t.Table, Key: s.name, RowsHint: s.RowsHint,
				KeyFrom: from, KeyTo: s.nameTo,
			})
		})
	})
}

// freeName returns a name within a module as SQL writes it without quotes: in lower case, and with
// _ for each ASCII character that is no letter, digit or $. It appends _ until the name is not in
// taken, and adds it there.
func freeName(name string, taken map[string]bool) string {
	b := []byte(strings.ToLower(name))
	for i, c := range b {
		if (c < 'a' || c > 'z') && (c < '0' || c > '9') && c != '$' && c < utf8.RuneSelf {
			b[i] = '_'
		}
	}
	for taken[string(b)] {
		b = append(b, '_')
	}
	taken[string(b)] = true
	return string(b)
}

// kindOf returns the kind of the SQL column for a field of a contract's table.
func kindOf(k juno.ValueKind) kind {
	switch k {
	case juno.Exact:
		return kindExact
	case juno.Boolean:
		return kindBoolean
	case juno.Instant:
		return kindInstant
	}
	return kindText
}
