package main

import (
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"
)

// twoBooks are the metrics of a gateway with --books. The book busy commits one entry a second, and
// is three entries behind. The book idle has executed all its entries, and accepts no writes.
const twoBooks = `tests:
  - interval: 1m
    input_series:
      - {series: 'juno_commit_index{job="juno", book="busy"}', values: 900003+60x5}
      - {series: 'juno_applied_index{job="juno", book="busy"}', values: 900000+60x5}
      - {series: 'juno_writable{job="juno", book="busy"}', values: 1x5}
      - {series: 'juno_commit_index{job="juno", book="idle"}', values: 7x5}
      - {series: 'juno_applied_index{job="juno", book="idle"}', values: 7x5}
      - {series: 'juno_writable{job="juno", book="idle"}', values: 0x5}
    promql_expr_test:
`

// TestDashboardKeepsBooksApart evaluates the first expression of some panels for twoBooks.
func TestDashboardKeepsBooksApart(t *testing.T) {
	if !*promtoolFlag {
		t.Skip("only with -promtool: make test-clients")
	}
	want := map[string]string{
		"Writable": `{labels: '{}', value: 0}`,
		"Entries a second": `{labels: '{book="busy"}', value: 1}, ` +
			`{labels: '{book="idle"}', value: 0}`,
		"Entries behind": `{labels: '{job="juno", book="busy"}', value: 3}, ` +
			`{labels: '{job="juno", book="idle"}', value: 0}`,
	}
	text, err := os.ReadFile(filepath.Join("..", "..", "deploy", "grafana.json"))
	if err != nil {
		t.Fatal(err)
	}
	var dashboard struct {
		Panels []struct {
			Title   string
			Targets []struct{ Expr string }
		}
	}
	if err := json.Unmarshal(text, &dashboard); err != nil {
		t.Fatal(err)
	}
	test, variables := twoBooks, strings.NewReplacer("$__rate_interval", "2m", "$job", "juno")
	for _, p := range dashboard.Panels {
		if samples, found := want[p.Title]; found {
			test += fmt.Sprintf("      - {expr: %q, eval_time: 5m, exp_samples: [%s]}\n",
				variables.Replace(p.Targets[0].Expr), samples)
			delete(want, p.Title)
		}
	}
	if len(want) > 0 {
		t.Errorf("the dashboard lacks the panels of %v", want)
	}
	file := filepath.Join(t.TempDir(), "test.yml")
	if err := os.WriteFile(file, []byte(test), 0o600); err != nil {
		t.Fatal(err)
	}
	if err := promtool(t, "test", "rules", file); err != nil {
		t.Error(err)
	}
}
