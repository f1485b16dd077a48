package schema

import (
	_ "embed" // for the tables
	"encoding/json"
	"strings"
	"sync"
)

// ledgerText has one table per line: its name, a space, and the Table in JSON. A test of package
// db/sql generates it.
//
//go:embed ledger.txt
var ledgerText string

// ledger has the tables by name. Each is decoded when it is first used.
var ledger = sync.OnceValues(func() (map[string]func() *Table, []string) {
	tables, names := map[string]func() *Table{}, []string(nil)
	for line := range strings.Lines(ledgerText) {
		name, encoded, _ := strings.Cut(line, " ")
		names = append(names, name)
		tables[name] = sync.OnceValue(func() *Table {
			t := new(Table)
			if err := json.Unmarshal([]byte(encoded), t); err != nil {
				panic("schema: ledger.txt: " + err.Error())
			}
			return t
		})
	}
	return tables, names
})

// Ledger returns a table or table-valued function of the ledger, or nil.
func Ledger(name string) *Table {
	if tables, _ := ledger(); tables[name] != nil {
		return tables[name]()
	}
	return nil
}

// LedgerNames returns the names of the ledger's tables, in the order in which they are shown.
func LedgerNames() []string {
	_, names := ledger()
	return names
}
