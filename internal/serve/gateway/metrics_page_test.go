package gateway

import (
	"maps"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/prometheus/client_golang/prometheus"

	"juno"
	"juno/internal/test/testenv"
)

// metricFields reads the text of a prometheus.Desc, which has no other accessor.
var metricFields = regexp.MustCompile(
	`fqName: "(\w+)", help: ("(?:[^"\\]|\\.)*"), .*variableLabels: \{(.*?)\}`)

// TestMetricsTable generates the tables of docs/operate/METRICS.md. It reads the registry, so that
// it also finds the metrics of a new collector.
func TestMetricsTable(t *testing.T) {
	g := &Gateway{}
	g.options.Postgres = func() juno.PostgresReport { return juno.PostgresReport{} }
	rows := metricRows(t, newMetrics(g).registry)
	maps.Copy(rows, metricRows(t, bookCollector{}))
	// The metrics of the runtime depend on the system, and the page only names their prefixes.
	maps.DeleteFunc(rows, func(name string, _ []string) bool {
		return strings.HasPrefix(name, "go_") || strings.HasPrefix(name, "process_")
	})
	// A metric belongs to the first section that has it.
	section := func(heading string, names []string) {
		table := [][]string{{"Metric", "Meaning"}}
		for _, name := range slices.Sorted(slices.Values(names)) {
			if row, found := rows[name]; found {
				table = append(table, row)
				delete(rows, name)
			}
		}
		testenv.Table(t, filepath.Join("..", "..", "..", "docs", "operate", "METRICS.md"),
			heading, table)
	}
	listed := func(list []gauge) (names []string) {
		for _, g := range list {
			names = append(names, g.name)
		}
		return names
	}
	collected := func(c prometheus.Collector) []string {
		return slices.Collect(maps.Keys(metricRows(t, c)))
	}
	section("Ledger", append(listed(gauges), "juno_build_info", "juno_writable"))
	section("Witnesses", listed(witnessGauges))
	section("Archive", listed(slices.Concat(archiveSettingGauges, archiveGauges, primaryGauges)))
	section("Standby", []string{"juno_standby_lag_seconds", "juno_standby_unfit"})
	section("Node", collected(&nodeCollector{}))
	section("Queries", collected(&queryCollector{}))
	section("PostgreSQL port", collected(&postgresCollector{}))
	section("Gateway", slices.Collect(maps.Keys(rows)))
}

// metricRows returns the table row of each metric of a collector, by name.
func metricRows(t *testing.T, c prometheus.Collector) map[string][]string {
	t.Helper()
	descriptions := make(chan *prometheus.Desc)
	go func() {
		c.Describe(descriptions)
		close(descriptions)
	}()
	rows := map[string][]string{}
	for d := range descriptions {
		m := metricFields.FindStringSubmatch(d.String())
		if m == nil {
			t.Errorf("cannot read %s", d)
			continue
		}
		help, err := strconv.Unquote(m[2])
		if err != nil || help == "" {
			t.Errorf("%s has no description", m[1])
		}
		labelled := strings.TrimSuffix(m[1]+"{"+m[3]+"}", "{}")
		rows[m[1]] = []string{"`" + labelled + "`", help}
	}
	return rows
}
