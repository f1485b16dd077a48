package resolve

import (
	"flag"
	"maps"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"juno"
	"juno/internal/sql/arrays"
	"juno/internal/sql/builtin"
	"juno/internal/sql/jsons"
	"juno/internal/sql/numbers"
	"juno/internal/sql/pgcatalog"
	"juno/internal/sql/texts"
	"juno/internal/sql/times"
	"juno/internal/sql/types"
	"juno/internal/test/testenv"
)

var _ = flag.Bool("rewrite", false, "write the tables of docs/reference/FUNCTIONS.md anew")

// TestFunctionsTable generates the tables of docs/reference/FUNCTIONS.md.
func TestFunctionsTable(t *testing.T) {
	families := map[string]types.Family{
		"Numbers": numbers.Family(), "Text": texts.Family(), "Dates and times": times.Family(),
		"JSON": jsons.Family(), "Arrays": arrays.Family(), "System": pgcatalog.Family(),
	}
	inJuno, inPostgres := functionsByName(types.Juno), functionsByName(types.Postgres)
	all := maps.Clone(inJuno)
	maps.Copy(all, inPostgres)
	sections := map[string][][]string{}
	for _, name := range slices.Sorted(maps.Keys(all)) {
		if inPostgres[name].Name == "" && slices.ContainsFunc(builtin.Named(name), postgresHas) {
			// Both dialects have it, but only one describes it, as with max.
			inPostgres[name] = inJuno[name]
		}
		for _, topic := range functionTopics(name, families) {
			rows := functionRows(inJuno[name], inPostgres[name])
			sections[topic] = append(sections[topic], rows...)
		}
	}
	page := filepath.Join("..", "..", "..", "docs", "reference", "FUNCTIONS.md")
	for topic, rows := range sections {
		header := [][]string{{"Function", "Returns", "Dialect"}}
		testenv.Table(t, page, topic, append(header, rows...))
	}
}

func postgresHas(s *types.Signature) bool { return s.Refused == "" && s.Only != types.Juno }

func functionsByName(p *types.Profile) map[string]juno.FunctionInfo {
	byName := map[string]juno.FunctionInfo{}
	for _, f := range Functions(p) {
		byName[f.Name] = f
	}
	return byName
}

// functionRows returns one row if both dialects describe a function alike, and otherwise a row for
// each dialect that has it.
func functionRows(inJuno, inPostgres juno.FunctionInfo) (rows [][]string) {
	escape := strings.NewReplacer("|", `\|`).Replace
	add := func(f juno.FunctionInfo, dialect string) {
		if f.Name != "" {
			rows = append(rows, []string{"`" + escape(f.Usage) + "`", escape(f.Doc), dialect})
		}
	}
	if inJuno == inPostgres {
		add(inJuno, "")
		return rows
	}
	add(inJuno, "`juno`")
	add(inPostgres, "`postgres`")
	return rows
}

// functionTopics returns the headings under which a function is listed.
func functionTopics(name string, families map[string]types.Family) (topics []string) {
	signatures := builtin.Named(name)
	if slices.ContainsFunc(conditionals, func(f juno.FunctionInfo) bool { return f.Name == name }) {
		return []string{"Conditions"}
	}
	for _, s := range signatures {
		switch {
		case s.Flags&types.ReadsLedger != 0:
			return []string{"Ledger"}
		case s.Role == types.WindowRole:
			return []string{"Window functions"}
		case s.Role == types.AggregateRole || s.Aggregate != nil:
			return []string{"Aggregates"}
		}
	}
	if strings.HasPrefix(name, "json") {
		return []string{"JSON"}
	}
	for topic, f := range families {
		if slices.ContainsFunc(f.Signatures, func(s *types.Signature) bool {
			return s.Name == name && s.Flags&types.ReadsCatalog == 0
		}) {
			topics = append(topics, topic)
		}
	}
	if topics == nil {
		return []string{"Other functions of Juno and SQLite"}
	}
	return topics
}
