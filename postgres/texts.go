package postgres

import (
	"reflect"
	"strings"
	"sync"

	"juno"
	"juno/postgres/dialect"
)

// texts keeps statements as they were read, for all sessions: programs send the same ones again.
type texts struct {
	mu sync.Mutex
	// dialect knows the tables of schema, so that types and orders are PostgreSQL's.
	dialect *dialect.Dialect
	schema  juno.Schema
	own     juno.Schema // the same without the tables of contracts
	newer   map[string]*dialect.Statement
	older   map[string]*dialect.Statement // until newer is full
	kept    int                           // bytes of the statements in newer
	long    sync.Mutex                    // held while a long text is read
}

const (
	// keptBytesMax is how large a statement may be that is kept, with its translation.
	keptBytesMax = 32 << 10
	// textsBytesMax bounds half of them together.
	textsBytesMax = 4 << 20
	// longBytes is how long a text is that takes much memory while it is read: some hundred times
	// its length. Such texts are read one after the other.
	longBytes = 16 << 10
)

// know takes the tables that there are now. Where they have changed, texts are read again.
func (t *texts) know(schema juno.Schema) {
	t.mu.Lock()
	defer t.mu.Unlock()
	if t.dialect != nil && reflect.DeepEqual(t.schema, schema) {
		t.schema = schema // the next comparison is then one of two pointers
		return
	}
	t.own = juno.Schema{Functions: schema.Functions}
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

// read returns a statement, which is not to be changed.
func (t *texts) read(text string) (*dialect.Statement, error) {
	t.mu.Lock()
	if t.dialect == nil {
		t.dialect = dialect.New(t.schema)
	}
	reader := t.dialect
	s, found := t.newer[text]
	if !found {
		s = t.older[text]
	}
	t.mu.Unlock()
	if found {
		return s, nil
	}
	if s == nil {
		if len(text) > longBytes {
			t.long.Lock()
			defer t.long.Unlock()
		}
		var err error
		if s, err = reader.Read(text); err != nil || len(text)+s.Size() > keptBytesMax {
			return s, err
		}
	}
	t.mu.Lock()
	defer t.mu.Unlock()
	if t.dialect != reader { // the tables have changed meanwhile
		return s, nil
	}
	if t.kept += len(text) + s.Size(); t.newer == nil || t.kept > textsBytesMax {
		t.older, t.newer, t.kept = t.newer, make(map[string]*dialect.Statement), 0
	}
	t.newer[text] = s
	return s, nil
}
