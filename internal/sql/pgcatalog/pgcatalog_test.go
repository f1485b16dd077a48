package pgcatalog_test

import (
	"testing"

	"juno/internal/sql/pgcatalog"
	"juno/internal/sql/types"
	"juno/internal/test/oracle"
	"juno/internal/test/testenv"
)

// TestAgainstPostgreSQL compares what needs no relations. The tests of
// internal/serve/postgres/catalog compare the rest.
func TestAgainstPostgreSQL(t *testing.T) {
	testenv.Long(t)
	var f types.Family
	for _, c := range pgcatalog.Family().Codecs {
		if c.Type == types.Regtype || c.Type == types.Regproc {
			f.Codecs = append(f.Codecs, c)
		}
	}
	for _, s := range pgcatalog.Family().Signatures {
		if s.Flags&types.ReadsCatalog == 0 || s.Name == "format_type" {
			f.Signatures = append(f.Signatures, s)
		}
	}
	c := oracle.Start(t)
	c.Signatures(f, samples, 100)
	c.Env.Session = &pgcatalog.Session{Relations: pgcatalog.NewRelations()}
	f.Codecs = nil
	c.Signatures(f, samples, 100)
}

func samples(name string, _ int, t types.Type) []string {
	switch {
	case t == types.Regtype:
		return []string{
			"int", "INTEGER[]", "char", `"char"`, "pg_catalog.varchar", "numeric(5, 2)", "23", "-",
			"timestamp(3) with  time zone", "_text", "double precision", "bit varying", "oid",
		}
	case t == types.Regproc:
		return []string{"array_in", "pg_catalog.boolin", "-", "750"}
	case t == types.Oid:
		return []string{"0", "18", "23", "1042", "1015", "1700", "1184", "1560", "1266", "7"}
	case name == "format_type":
		return []string{"-1", "0", "3", "4", "6", "327686", "329730"}
	case name == "pg_size_pretty":
		return []string{
			"0", "10239", "10240", "-10752", "10485247", "10485248",
			"9223372036854775807",
		}
	case t == types.Text:
		return []string{
			"a", ` A . "B""." `, "", "a.", "1a", "a b", `""`, `"a`, "é$1", "f(x)",
			`a"b"`,
		}
	case t == types.Bool:
		return []string{"t", "f"}
	case t == types.Name:
		return []string{"utf-8", "UTF8", "LATIN1"}
	}
	return []string{"6", "-1", "8"}
}
