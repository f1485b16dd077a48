package schema

import (
	_ "embed" // for the list
	"slices"
	"strconv"
	"strings"
	"sync"

	"juno/internal/sql/pgsystem"
)

// functionsText has one function or operator per line: its name, and the numbers of arguments that
// it takes. A number followed by + means that many or more.
//
//go:embed postgres_functions.txt
var functionsText string

// argumentCounts has the rest of each line of functionsText, by the name with which it begins.
var argumentCounts = sync.OnceValue(func() map[string]string {
	all := make(map[string]string, strings.Count(functionsText, "\n"))
	for line := range strings.Lines(functionsText) {
		name, counts, _ := strings.Cut(line, " ")
		all[name] = counts
	}
	return all
})

// PostgresHasFunction reports whether PostgreSQL has a function or operator with so many arguments.
func PostgresHasFunction(name string, args int) bool {
	for count := range strings.FieldsSeq(argumentCounts()[name]) {
		least, variadic := strings.CutSuffix(count, "+")
		if n, _ := strconv.Atoi(least); n == args || variadic && n < args {
			return true
		}
	}
	return false
}

// unlistedTypes lists the types in PostgreSQL's pg_catalog that pgsystem.OIDOf does not know,
// besides arrays and the row types of relations.
var unlistedTypes = strings.Fields(`xid8 regcollation gtsvector txid_snapshot pg_snapshot
	int4multirange int8multirange nummultirange tsmultirange tstzmultirange datemultirange
	anynonarray anyenum anyrange anymultirange anycompatible anycompatiblearray
	anycompatiblenonarray anycompatiblerange anycompatiblemultirange event_trigger pg_ddl_command
	language_handler fdw_handler index_am_handler table_am_handler tsm_handler
	pg_brin_bloom_summary pg_brin_minmax_multi_summary`)

// PostgresHasType reports whether PostgreSQL has a type of a name.
func PostgresHasType(name string) bool {
	element := strings.TrimPrefix(name, "_")
	return pgsystem.OIDOf(name) != 0 || slices.Contains(unlistedTypes, element) ||
		slices.ContainsFunc(pgsystem.Relations(), func(r pgsystem.Relation) bool {
			return r.Schema == "pg_catalog" && r.Name == element
		})
}
