package system

import (
	_ "embed" // for the list
	"slices"
	"strconv"
	"strings"
)

// One function or operator a line: its name, and the numbers of arguments that it takes. A number
// before + is the least.
//
//go:embed functions.txt
var functionsText string

// HasFunction reports whether PostgreSQL has a function or operator with so many arguments.
func HasFunction(name string, args int) bool {
	for line := range strings.Lines(functionsText) {
		own, counts, _ := strings.Cut(line, " ")
		if own != name {
			continue
		}
		for count := range strings.FieldsSeq(counts) {
			least, variadic := strings.CutSuffix(count, "+")
			if n, _ := strconv.Atoi(least); n == args || variadic && n < args {
				return true
			}
		}
	}
	return false
}

// unlistedTypes are the types that Types leaves out, besides arrays and the rows of relations.
var unlistedTypes = strings.Fields(`xid8 regcollation gtsvector txid_snapshot pg_snapshot
	int4multirange int8multirange nummultirange tsmultirange tstzmultirange datemultirange
	anynonarray anyenum anyrange anymultirange anycompatible anycompatiblearray
	anycompatiblenonarray anycompatiblerange anycompatiblemultirange event_trigger pg_ddl_command
	language_handler fdw_handler index_am_handler table_am_handler tsm_handler
	pg_brin_bloom_summary pg_brin_minmax_multi_summary`)

// HasType reports whether PostgreSQL has a type of a name.
func HasType(name string) bool {
	element := strings.TrimPrefix(name, "_")
	return OIDOf(name) != 0 || slices.Contains(unlistedTypes, element) ||
		slices.ContainsFunc(Relations(), func(r Relation) bool {
			return r.Schema == "pg_catalog" && r.Name == element
		})
}
