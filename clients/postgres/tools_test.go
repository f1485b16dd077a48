//go:build linux

package postgres

import (
	"encoding/json"
	"os"
	"slices"
	"strings"
	"testing"
)

// toolQuestions are what tools for people make of clicks, about the ledger itself. What they ask
// the catalog is with its tests.
var toolQuestions = map[string][]string{
	"Grafana": { // with $__timeFilter, $__timeGroupAlias and $__unixEpochGroup written out
		`SELECT floor(extract(epoch from committed_at)/3600)*3600 AS "time", currency AS metric,
			sum(amount) AS "value" FROM transfers
			WHERE committed_at BETWEEN '2020-01-01T00:00:00Z' AND '2120-01-01T00:00:00Z'
			GROUP BY 1, 2 ORDER BY 1, 2`,
		`SELECT committed_at AS "time", amount FROM transfers
			WHERE committed_at >= '2020-01-01T00:00:00.000Z' ORDER BY 1 LIMIT 50`,
		`SELECT name, balance FROM accounts WHERE name IN ('alice','bob') ORDER BY 1, 2 LIMIT 50`,
	},
	"Metabase": {
		`SELECT "public"."transfers"."source" AS "source",
			SUM("public"."transfers"."amount") AS "sum" FROM "public"."transfers"
			WHERE "public"."transfers"."currency" = 'USD' GROUP BY "public"."transfers"."source"
			ORDER BY "public"."transfers"."source" ASC`,
		`SELECT DATE_TRUNC('month', "public"."transfers"."committed_at") AS "committed_at",
			COUNT(*) AS "count" FROM "public"."transfers"
			WHERE ("public"."transfers"."committed_at"
				>= timestamp with time zone '2020-01-01 00:00:00Z')
			GROUP BY DATE_TRUNC('month', "public"."transfers"."committed_at")
			ORDER BY DATE_TRUNC('month', "public"."transfers"."committed_at") ASC`,
		`SELECT "public"."accounts"."name" AS "name", "public"."accounts"."balance" AS "balance"
			FROM "public"."accounts" WHERE (LOWER("public"."accounts"."name") LIKE '%ali%')
			ORDER BY "public"."accounts"."balance" LIMIT 1048575`,
		`SELECT "source"."kind" AS "kind", COUNT(DISTINCT "source"."source") AS "count"
			FROM (SELECT "public"."transfers"."kind" AS "kind",
				"public"."transfers"."source" AS "source" FROM "public"."transfers") "source"
			GROUP BY "source"."kind" ORDER BY 1`,
	},
	"DBeaver": {
		`SELECT t.* FROM public.transfers t ORDER BY t.log_index LIMIT 200`,
		`SELECT x.* FROM public.accounts x WHERE x."name" = 'alice' ORDER BY x.currency DESC`,
		`SELECT count(*) FROM public.transfers`,
		`SELECT * FROM (SELECT name, balance FROM accounts) q ORDER BY name, balance`,
	},
}

// here makes a question one about the tables here. Juno does not count their rows in advance.
var here = strings.NewReplacer("$transfers", "'transfers'::regclass", "stat.n_live_tup",
	"0 * stat.n_live_tup")

// askAsTools asks both servers what tools ask that cannot run here.
func askAsTools(t *testing.T, servers pair) {
	t.Helper()
	text, err := os.ReadFile("../../internal/serve/postgres/catalog/testdata/clients/tools.txt")
	if err != nil {
		t.Fatal(err)
	}
	for tool, questions := range toolQuestions {
		t.Run(tool, func(t *testing.T) {
			_, part, found := strings.Cut(string(text), "# "+tool+"\n")
			part, _, _ = strings.Cut(part, "\n# ")
			pieces := strings.Split(part, "query\n")
			if !found || len(pieces) < 3 {
				t.Fatalf("%d questions to the catalog", len(pieces)-1)
			}
			for _, piece := range pieces[1:] {
				question, _, _ := strings.Cut(piece, "\n----")
				questions = append(questions, here.Replace(question))
			}
			for _, question := range questions {
				want := answerTo(t, servers.postgres, question)
				got := answerTo(t, servers.juno, question)
				if a, b := differ(want, got); got != want || want == "" {
					t.Errorf("%s\nPostgreSQL %s\nJuno       %s", question, a, b)
				}
			}
		})
	}
}

// answerTo returns names, types and rows, in the order of their texts.
func answerTo(t *testing.T, s *server, question string) string {
	t.Helper()
	answers := ask(question)
	pgxChecks["tool"] = answers
	defer delete(pgxChecks, "tool")
	var rows []json.RawMessage
	text := askPGX(t, s, "books", "auditor", []string{"tool"})["tool"]
	if err := json.Unmarshal([]byte(text), &rows); err != nil {
		t.Fatal(err)
	}
	slices.SortFunc(rows, func(a, b json.RawMessage) int {
		return strings.Compare(string(a), string(b))
	})
	sorted, err := json.Marshal(rows)
	if err != nil {
		t.Fatal(err)
	}
	return string(sorted)
}
