package explorer_test

import (
	"net/http/httptest"
	"regexp"
	"slices"
	"strings"
	"testing"

	"juno"
	"juno/internal/serve/gateway"
)

// short are tables that do not grow with the log.
var short = strings.Fields(`columns currencies denied evidence functions imports keys modules
	settings tables`)

// derived matches the subqueries and the lists of values in a plan.
var derived = regexp.MustCompile(`^([a-dmr]|.*CONSTANT ROWS?|.*VALUES CLAUSE)$`)

// TestPlans: no page reads a long table from end to end, however few entries a test has.
func TestPlans(t *testing.T) {
	s := serve(t, gateway.Options{})
	asked := map[string]juno.Query{}
	ledger := s.ledger
	ledger.asked = func(q juno.Query) { asked[q.Text] = q }
	server := httptest.NewServer(gateway.New(ledger, gateway.Options{}))
	defer server.Close()
	for _, sight := range sights {
		if strings.HasPrefix(sight.path, "/sql?") || sight.path == "/tree" { // sums all accounts
			continue
		}
		answer, err := server.Client().Get(server.URL + sight.path)
		if err != nil {
			t.Fatal(err)
		}
		answer.Body.Close()
	}
	checkPlans(t, s, asked)
}

// TestPendingPlans is TestPlans under the newest rules.
func TestPendingPlans(t *testing.T) {
	s := servePending(t, gateway.Options{}).site
	asked := map[string]juno.Query{}
	ledger := s.ledger
	ledger.asked = func(q juno.Query) { asked[q.Text] = q }
	server := httptest.NewServer(gateway.New(ledger, gateway.Options{}))
	defer server.Close()
	r := &reader{t: t, site: &site{Server: server}}
	for _, path := range strings.Fields(`/ /entries/7 /entries/21 /journal /accounts
		/account?name=ann /pending?account=ann`) {
		r.get(path)
	}
	checkPlans(t, s, asked)
}

func checkPlans(t *testing.T, s *site, asked map[string]juno.Query) {
	if len(asked) < 20 {
		t.Errorf("the pages ask %d statements only", len(asked))
	}
	for text, q := range asked {
		q.Text = "EXPLAIN " + text
		rows, err := s.ledger.Query(t.Context(), q)
		if err != nil {
			t.Errorf("%s: %v", text, err)
			continue
		}
		for row, more := rows.Next(); more; row, more = rows.Next() {
			table, scans := strings.CutPrefix(strings.TrimSpace(row[0].Text), "SCAN ")
			if scans && !strings.Contains(table, "(") && !slices.Contains(short, table) &&
				!derived.MatchString(table) {
				t.Errorf("%s: reads all of %s", text, table)
			}
		}
		rows.Close()
	}
}
