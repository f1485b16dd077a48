package postgres

import (
	"reflect"
	"strings"
	"sync"

	"juno"
	"juno/internal/query"
	"juno/internal/sql/dialect"
	"juno/internal/sql/resolve"
	"juno/internal/write/transaction"
)

// texts caches parsed statements for the sessions, because programs repeat their statements. When
// the map newer is full it replaces older, so that unused statements are dropped.
type texts struct {
	mu sync.Mutex
	// dialect parses statements. It knows the tables of schema, so that it can find the types of a
	// query's parameters and results.
	dialect *dialect.Dialect
	schema  juno.Schema
	own     juno.Schema // the same without the tables of contracts
	newer   map[textKey]parsed
	older   map[textKey]parsed // until newer is full
	kept    int                // bytes of the statements in newer
	long    sync.Mutex         // held while a long text is read
}

// textKey is a text and the settings that it is read with.
type textKey struct {
	with query.Settings
	text string
}

// read parses the text. The session's dialect applies to queries and writes of the ledger.
// Statements about the session and queries of the catalog, which tools send, are parsed in
// PostgreSQL's dialect.
func (k textKey) read(reader *dialect.Dialect, meter resolve.Meter) (p parsed, err error) {
	r, err := query.Decode(juno.Query{Text: k.text})
	if err == nil {
		r.Default(k.with)
		p.shift = r.Shift()
		p.statement, err = reader.ReadMetered(r.Text, meter)
	}
	// In the dialect postgres, which is the empty name here, one attempt is enough. In the dialect
	// juno, parse again as postgres unless the statement is for the ledger.
	if k.with.Dialect == "" || err == nil && usesLedger(p.statement) {
		return p, err
	}
	k.with.Dialect = ""
	standard, refusal := k.read(reader, meter)
	// The second result is used if it is not for the ledger. If both attempts fail, its error is
	// used for a text that seems to be meant for the catalog.
	if refusal == nil && !usesLedger(standard.statement) ||
		refusal != nil && err != nil && namesCatalog(k.text) {
		return standard, refusal
	}
	return p, err
}

// usesLedger reports whether a statement has a query or write that the ledger reads.
func usesLedger(c *dialect.Statement) bool {
	switch c.Verb {
	case dialect.Select, dialect.Declare, dialect.Insert, dialect.Call, dialect.Copy:
		return !c.Catalog && !c.Copy.From
	}
	return false
}

// namesCatalog guesses whether a text that neither dialect accepts was meant for the catalog.
func namesCatalog(text string) bool {
	return strings.Contains(text, "pg_") || strings.Contains(text, "information_schema")
}

// parsed is a parsed statement. Sessions share it through the cache, so it must not be changed.
type parsed struct {
	statement *dialect.Statement
	shift     int // how many bytes the settings have added before the client's text
	memory    int // how much it takes to parse the statement
	// traits describe statement.Text for the transaction.
	traits transaction.Traits
}

const (
	// keptBytesMax is the size of the largest statement that is cached.
	keptBytesMax = 32 << 10
	// textsBytesMax limits the bytes in each of the cache's two maps.
	textsBytesMax = 4 << 20
	// longBytes is the length above which texts are parsed one at a time, because parsing takes
	// some hundred times a text's length in memory.
	longBytes = 16 << 10
	// longMemory is how much memory a shorter text may take before it waits like a long one.
	longMemory = 4 << 20
)

// know records the ledger's current schema. If it has changed, the cache is emptied.
func (t *texts) know(schema juno.Schema) {
	t.mu.Lock()
	defer t.mu.Unlock()
	if t.dialect != nil && reflect.DeepEqual(t.schema, schema) {
		t.schema = schema // the next comparison is then one of two pointers
		return
	}
	t.own = juno.Schema{Functions: schema.Functions}
	// The table of a contract has a name of the form module.table.
	for _, table := range schema.Tables {
		if !strings.Contains(table.Name, ".") {
			t.own.Tables = append(t.own.Tables, table)
		}
	}
	t.dialect, t.schema = dialect.New(schema), schema
	t.newer, t.older, t.kept = nil, nil, 0
}

// ownSchema returns the ledger's own tables; none before the first call of know.
func (t *texts) ownSchema() juno.Schema {
	t.mu.Lock()
	defer t.mu.Unlock()
	return t.own
}

// read returns a statement from the cache, or parses and caches it.
func (t *texts) read(key textKey, meter *parserMeter) (parsed, error) {
	t.mu.Lock()
	if t.dialect == nil {
		t.dialect = dialect.New(t.schema)
	}
	reader := t.dialect
	p, found := t.newer[key]
	if !found {
		p = t.older[key]
	}
	t.mu.Unlock()
	if found {
		return p, nil
	}
	if p.statement == nil {
		meter.long = &t.long
		defer meter.endLong()
		if len(key.text) > longBytes {
			meter.beginLong()
		}
		var err error
		p, err = key.read(reader, meter)
		// A lack of memory overrides the result, because the parser may have taken it for an error
		// in the text and tried another reading.
		if meter.refusal != nil {
			return parsed{}, meter.refusal
		}
		p.memory = meter.bytes
		if err != nil {
			return p, err
		}
		p.traits = transaction.TraitsOf(p.statement.Text)
	}
	size := len(key.text) + max(p.shift, 0) + p.statement.Size()
	t.mu.Lock()
	defer t.mu.Unlock()
	if t.dialect != reader || size > keptBytesMax { // the tables may have changed meanwhile
		return p, nil
	}
	if t.kept += size; t.newer == nil || t.kept > textsBytesMax {
		t.older, t.newer, t.kept = t.newer, make(map[textKey]parsed), 0
	}
	t.newer[key] = p
	return p, nil
}
