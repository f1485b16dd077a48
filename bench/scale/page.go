package main

import (
	_ "embed"
	"fmt"
	"maps"
	"math"
	"slices"
	"strconv"
	"strings"

	"juno/bench/measure"
)

// pageText is the page, in which a line {name} stands for a table.
//
//go:embed page.txt
var pageText string

const missing = "–"

func (all report) markdown() string {
	writes, growth, queries := all["writes"], all["growth"], all["queries"]
	var goalRows [][]string
	for _, g := range goals {
		goalRows = append(goalRows, g.row(all[g.part]))
	}
	return strings.NewReplacer(
		"{goals}", table("ratio|goal|median (min–max)|all rounds|reached", goalRows),
		"{writes}", section(writes, writesTables),
		"{growth}", section(growth, growthTables),
		"{queries}", section(queries, queryTables),
		"{statements}", statementTable(),
	).Replace(pageText)
}

// section returns the tables of a part, and when and where it was measured.
func section(r *results, tables func(*results) []string) string {
	if r == nil {
		return "Not measured."
	}
	text := r.Machine.String() +
		fmt.Sprintf("- commit %s; the run took %.0f s", r.Commit, r.Seconds)
	for _, name := range slices.Sorted(maps.Keys(r.Versions)) {
		text += fmt.Sprintf("\n- %s: %s", name, r.Versions[name])
	}
	if r.Scale != 1 {
		text += fmt.Sprintf("\n- **A trial run: accounts, keys and transfers are 1/%d of the "+
			"numbers stated.**", r.Scale)
	}
	return strings.Join(append(tables(r), text), "\n\n")
}

func writesTables(r *results) []string {
	var rows [][]string
	for _, s := range shapes {
		if len(r.Series[s.id+"/cpu"]) == 0 {
			continue
		}
		rows = append(rows, []string{
			s.text, figure(float64(s.Accounts)), figure(float64(s.transfers)),
			interval(r.rates(s.id + "/wall")), figure(median(r.rates(s.id + "/acknowledged"))),
			interval(r.Series[s.id+"/cpu"]), figure(slices.Max(r.Series[s.id+"/memory"])),
			interval(r.Series[s.id+"/disk"]), interval(r.rates(s.id + "/tigerbeetle")),
		})
	}
	return []string{table("workload|accounts|transfers per round|transfers/s|acknowledged/s|"+
		"CPU per transfer, µs|memory, MiB|bytes per transfer|TigerBeetle, transfers/s", rows)}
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
			figure(rate), figure(r.Series["stretch/cpu"][i]), figure(r.Series["stretch/memory"][i]),
		})
	}
	for _, l := range [][2]string{{"short", "2M"}, {"long", "20M"}} {
		restarts = append(restarts, []string{
			l[1], interval(r.Series[l[0]+"/clean"]), interval(r.Series[l[0]+"/crash"]),
			interval(r.Series[l[0]+"/disk"]),
		})
	}
	for _, l := range [][2]string{{"sum/fresh", "none"}, {"sum/grown", "10M"}} {
		sums = append(sums,
			[]string{l[1], interval(r.Series[l[0]+"/cpu"]), interval(r.Series[l[0]+"/wall"])})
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
			row := []string{q.id + " " + q.text, fmt.Sprintf("%.0f", mean(r.Series[q.id+"/rows"]))}
			for _, system := range []string{"juno", "postgres", "sqlite", "duckdb"} {
				row = append(row, interval(r.Series[q.id+"/"+system+"/"+clock[0]]))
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

func median(samples []float64) float64 { return measure.Result{Samples: samples}.Median() }

// mean is NaN without samples.
func mean(samples []float64) float64 {
	sum := 0.0
	for _, sample := range samples {
		sum += sample
	}
	return sum / float64(len(samples))
}

// interval prints the median, the minimum and the maximum.
func interval(samples []float64) string {
	switch len(samples) {
	case 0:
		return missing
	case 1:
		return figure(samples[0])
	}
	return fmt.Sprintf("%s (%s–%s)", figure(median(samples)), figure(slices.Min(samples)),
		figure(slices.Max(samples)))
}

// figure prints three significant digits, with commas between thousands.
func figure(x float64) string {
	x, _ = strconv.ParseFloat(strconv.FormatFloat(x, 'g', 3, 64), 64) // reads what was printed
	text := strconv.FormatFloat(x, 'f', -1, 64)
	for at := len(text) - 3; x >= 1000 && !math.IsInf(x, 0) && at > 0; at -= 3 {
		text = text[:at] + "," + text[at:]
	}
	return text
}
