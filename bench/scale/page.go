package main

import (
	"embed"
	"fmt"
	"maps"
	"slices"
	"strings"

	"juno/internal/bench/stats"
)

// methods has the text of each part, in which a line {goals} or {tables} stands for those.
//
//go:embed *.txt
var methods embed.FS

// results are the measurements of one part.
type results struct {
	Versions map[string]string    // of the other programs
	Series   map[string][]float64 // one sample per round, in order
}

func (r *results) add(name string, sample float64) {
	r.Series[name] = append(r.Series[name], sample)
}

// markdown renders the section of a part.
func (p part) markdown(r *results) (string, error) {
	var goalRows [][]string
	for _, g := range goals {
		if g.part == p.name {
			goalRows = append(goalRows, g.row(r))
		}
	}
	tables := p.tables(r)
	for _, name := range slices.Sorted(maps.Keys(r.Versions)) {
		tables = append(tables, fmt.Sprintf("- %s: %s", name, r.Versions[name]))
	}
	text, err := methods.ReadFile(p.name + ".txt")
	return strings.NewReplacer(
		"{goals}", table("ratio|goal|median (min–max)|all rounds|reached", goalRows),
		"{tables}", strings.Join(tables, "\n\n"), "{statements}", statementTable(),
	).Replace(string(text)), err
}

func paymentsTables(r *results) []string { return shapesTables(payments, r) }
func writesTables(r *results) []string   { return shapesTables(transfers, r) }

func shapesTables(shapes []shape, r *results) []string {
	var rows [][]string
	for _, s := range shapes {
		if len(r.Series[s.id+"/cpu"]) == 0 {
			continue
		}
		rows = append(rows, []string{
			s.text, stats.Figure(float64(s.Accounts)), stats.Figure(float64(s.transfers)),
			stats.Interval(r.rates(s.id + "/wall")), stats.Interval(r.rates(s.id + "/tigerbeetle")),
			stats.Figure(stats.Median(r.rates(s.id + "/acknowledged"))), stats.Interval(r.Series[s.id+"/cpu"]),
			stats.Figure(slices.Max(r.Series[s.id+"/memory"])), stats.Interval(r.Series[s.id+"/disk"]),
		})
	}
	return []string{table("workload|accounts|per round|Juno/s|TigerBeetle/s|acknowledged/s|"+
		"CPU each, µs|memory, MiB|bytes each", rows)}
}

// rates turns µs per transfer into transfers per second.
func (r *results) rates(name string) []float64 {
	return r.rounds(func(sample func(string) float64) float64 { return 1e6 / sample(name) })
}

func growthTables(r *results) []string {
	var stretchRows, restarts, sums [][]string
	for i, rate := range r.rates("stretch/wall") {
		stretchRows = append(stretchRows, []string{
			fmt.Sprintf("%d–%dM", i*stretchTransfers/1e6, (i+1)*stretchTransfers/1e6),
			stats.Figure(rate), stats.Figure(r.Series["stretch/cpu"][i]), stats.Figure(r.Series["stretch/memory"][i]),
		})
	}
	for _, l := range [][2]string{{"short", "2M"}, {"long", "20M"}} {
		restarts = append(restarts, []string{
			l[1], stats.Interval(r.Series[l[0]+"/clean"]), stats.Interval(r.Series[l[0]+"/crash"]),
			stats.Interval(r.Series[l[0]+"/disk"]),
		})
	}
	for _, l := range [][2]string{{"sum/fresh", "none"}, {"sum/grown", "10M"}} {
		sums = append(sums,
			[]string{l[1], stats.Interval(r.Series[l[0]+"/cpu"]), stats.Interval(r.Series[l[0]+"/wall"])})
	}
	return []string{
		table("transfers|transfers/s|CPU per transfer, µs|memory, MiB", stretchRows),
		table("transfers|restart, s|after `kill -9`, s|bytes per transfer", restarts),
		table("transfers|`sum(balance)`, CPU ms|wall ms", sums),
	}
}

func queryTables(r *results) (tables []string) {
	for _, clock := range [][2]string{{"cpu", "CPU ms"}, {"wall", "wall ms"}} {
		var rows [][]string
		for _, q := range queries {
			row := []string{q.id + " " + q.text, fmt.Sprintf("%.0f", stats.Mean(r.Series[q.id+"/rows"]))}
			for _, system := range []string{"juno", "postgres", "sqlite", "duckdb"} {
				row = append(row, stats.Interval(r.Series[q.id+"/"+system+"/"+clock[0]]))
			}
			if len(r.Series[q.id+"/rows"]) > 0 {
				rows = append(rows, row)
			}
		}
		tables = append(tables, table(clock[1]+"|rows|Juno|PostgreSQL|SQLite|DuckDB", rows))
	}
	return tables
}

func statementTable() string {
	var rows [][]string
	for _, q := range queries {
		scan := ""
		if q.scan {
			scan = "yes"
		}
		rows = append(rows, []string{q.id, scan, "`" + q.textFor("juno", 1) + "`"})
	}
	return table("query|full scan|Juno's statement", rows)
}

// table renders rows below headings that are separated by |.
func table(headings string, rows [][]string) string {
	head := strings.Split(headings, "|")
	lines := []string{
		"| " + strings.Join(head, " | ") + " |", strings.Repeat("|---", len(head)) + "|",
	}
	for _, row := range rows {
		lines = append(lines, "| "+strings.Join(row, " | ")+" |")
	}
	return strings.Join(lines, "\n")
}
