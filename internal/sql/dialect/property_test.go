package dialect

import (
	"flag"
	"fmt"
	"strings"
	"testing"

	"pgregory.net/rapid"
)

// generator draws expressions over the table accounts, of the type that is asked for.
type generator struct {
	t     *rapid.T
	depth int
}

// pick draws one of some expressions, and fills each Ⓝ, Ⓘ, Ⓣ, Ⓑ and Ⓓ in it with a number, an
// integer, a text, a condition or a time.
func (g generator) pick(leaves, forms []string) string {
	if g.depth > 0 && rapid.IntRange(0, 3).Draw(g.t, "leaf") > 0 {
		leaves = forms
	}
	form := rapid.SampledFrom(leaves).Draw(g.t, "form")
	g.depth--
	var b strings.Builder
	for _, c := range form {
		switch c {
		case 'Ⓝ':
			b.WriteString("(" + g.number() + ")")
		case 'Ⓘ':
			b.WriteString("(" + g.integer() + ")")
		case 'Ⓣ':
			b.WriteString("(" + g.text() + ")")
		case 'Ⓑ':
			b.WriteString("(" + g.condition() + ")")
		case 'Ⓓ':
			b.WriteString("(" + g.time() + ")")
		default:
			b.WriteRune(c)
		}
	}
	return b.String()
}

func (g generator) number() string {
	return g.pick([]string{"balance", "0", "2.5", "-3", "floor", "0.01", "NULL::numeric"}, []string{
		"Ⓝ + Ⓝ", "Ⓝ - Ⓝ", "Ⓝ * Ⓝ", "Ⓝ / 4", "abs(Ⓝ)", "round(Ⓝ, 1)", "-Ⓝ", "coalesce(Ⓝ, Ⓝ)",
		"greatest(Ⓝ, Ⓝ)", "least(Ⓝ, Ⓝ, Ⓝ)", "nullif(Ⓝ, Ⓝ)", "CASE WHEN Ⓑ THEN Ⓝ ELSE Ⓝ END",
		"Ⓘ::numeric", "trunc(Ⓝ::numeric)", "CASE Ⓘ WHEN 1 THEN Ⓝ END", "Ⓝ::numeric(30,2)",
	})
}

func (g generator) integer() string {
	return g.pick([]string{"version", "0", "1", "7", "-2", "opened_index"}, []string{
		"Ⓘ + Ⓘ", "Ⓘ - Ⓘ", "Ⓘ / 2", "Ⓘ % 3", "length(Ⓣ)", "abs(Ⓘ)", "strpos(Ⓣ, Ⓣ)", "Ⓑ::int",
		"coalesce(Ⓘ, Ⓘ)", "CASE WHEN Ⓑ THEN Ⓘ END", "greatest(Ⓘ, Ⓘ)", "Ⓘ * Ⓘ", "-Ⓘ",
		"nullif(Ⓘ, '1')",
		"extract(day from Ⓓ)::int", "extract(dow from Ⓓ)::int", "Ⓓ::date - date '2026-03-01'",
	})
}

func (g generator) text() string {
	return g.pick([]string{"name", "currency", "status", "''", "'a'", "'É_%'", "' x '"}, []string{
		"Ⓣ || Ⓣ", "upper(Ⓣ)", "lower(Ⓣ)", "left(Ⓣ, 2)", "right(Ⓣ, -1)", "replace(Ⓣ, 'n', 'mm')",
		"substr(Ⓣ, 2)", "substring(Ⓣ from 0 for 3)", "btrim(Ⓣ)", "coalesce(Ⓣ, Ⓣ)",
		"concat(Ⓣ, Ⓘ, Ⓑ)",
		"Ⓘ::text", "Ⓑ::text", "CASE WHEN Ⓑ THEN Ⓣ ELSE Ⓣ END", "left(Ⓣ, Ⓘ % 5)", "Ⓣ::varchar(3)",
	})
}

func (g generator) condition() string {
	return g.pick([]string{"balance > 0", "currency IS NULL", "true", "name = 'ann'"}, []string{
		"Ⓝ > Ⓝ", "Ⓝ = Ⓝ", "Ⓘ <= Ⓘ", "Ⓣ = Ⓣ", "Ⓣ < Ⓣ", "Ⓑ AND Ⓑ", "Ⓑ OR Ⓑ", "NOT Ⓑ", "Ⓣ IS NULL",
		"Ⓝ IS NOT NULL", "Ⓣ LIKE 'a%'", "Ⓣ ILIKE '%É%'", "Ⓣ NOT LIKE '_n_'", "Ⓣ ~ '^[a-c]'",
		"Ⓝ BETWEEN Ⓝ AND Ⓝ", "Ⓣ IN (Ⓣ, 'ann')", "Ⓝ IS DISTINCT FROM Ⓝ", "Ⓑ IS TRUE",
		"Ⓣ = ANY('{ann,Bob}')", "Ⓘ NOT IN (1, 2)", "Ⓑ = Ⓑ", "Ⓣ LIKE Ⓣ",
		"Ⓘ = '3'", "Ⓘ IN ('1', '2')", "Ⓝ > '1.5'", "Ⓓ < Ⓓ", "Ⓓ >= '2026-02-01'",
		"Ⓓ::date = '2026-03-31'",
		"Ⓘ BETWEEN '0' AND Ⓘ", "(Ⓘ, Ⓣ) = (1, 'a')", "Ⓓ IS NULL", "EXISTS (SELECT 1 WHERE Ⓑ)",
	})
}

func (g generator) time() string {
	return g.pick([]string{
		"timestamp '2026-03-31 12:34:56.789'", "timestamp '2024-02-29 00:00:00'",
		"timestamp '2025-12-31 23:59:59'", "NULL::timestamp",
	}, []string{
		"date_trunc('month', Ⓓ)", "date_trunc('week', Ⓓ)", "date_trunc('hour', Ⓓ)",
		"Ⓓ + interval '1 month'",
		"Ⓓ - interval '3 days'", "Ⓓ + interval '36 hours'", "coalesce(Ⓓ, Ⓓ)", "greatest(Ⓓ, Ⓓ)",
		"Ⓓ::date::timestamp", "CASE WHEN Ⓑ THEN Ⓓ END", "Ⓓ + (Ⓘ % 5) * interval '1 day'",
		"date_trunc('quarter', Ⓓ)", "(Ⓓ::date + 1)::timestamp", "Ⓓ - interval '1 year 1 month'",
	})
}

// query draws a statement over all rows, or over groups of them.
func (g generator) query() string {
	if rapid.Bool().Draw(g.t, "rows") {
		return fmt.Sprintf("SELECT name, currency, %s AS a, %s AS b, %s AS c, %s AS d, %s AS e "+
			"FROM accounts WHERE %s ORDER BY %s, name, currency",
			g.number(), g.integer(), g.text(), g.condition(), g.time(), g.condition(),
			rapid.SampledFrom([]string{"3", "4 DESC", "c", "d DESC", "e"}).Draw(g.t, "order"))
	}
	group := rapid.SampledFrom([]func() string{g.integer, g.text, g.condition, g.time}).
		Draw(g.t, "group")()
	return fmt.Sprintf("SELECT %s AS g, count(*), sum(%s), max(%s) AS m, min((%s) * 1), "+
		"count(DISTINCT %s), avg(%s) * 2 AS v, sum(%s) / 2 AS h, bool_or(%s) "+
		"FROM accounts GROUP BY 1 HAVING count(%s) >= 0 ORDER BY m DESC, 1",
		group, g.integer(), g.text(), g.number(), g.text(), g.integer(), g.integer(),
		g.condition(), g.text())
}

// atRandom: a generated statement answers as PostgreSQL does. It may be refused, and must
// not be answered otherwise.
func (p *pair) atRandom(t *testing.T) {
	// Each asks a server: some are enough unless somebody wants more.
	if checks := flag.Lookup("rapid.checks"); checks.Value.String() == checks.DefValue {
		_ = checks.Value.Set("30")
		defer func() { _ = checks.Value.Set(checks.DefValue) }()
	}
	compared, refused := 0, 0
	rapid.Check(t, func(t *rapid.T) {
		g := generator{t, 3}
		query := g.query()
		s, err := p.dialect.Read(query)
		if err == nil {
			_, _, err = p.ask(t, s.Text)
		}
		if err != nil {
			refused++
			return
		}
		if _, err := p.real.Query(query); err != nil {
			return // as where two types meet that only SQLite compares
		}
		compared++
		p.compare(t, query)
	})
	if compared < refused {
		t.Errorf("%d statements were compared, %d refused", compared, refused)
	}
}
