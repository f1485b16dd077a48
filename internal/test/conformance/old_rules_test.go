package conformance

import (
	"errors"
	"net/http"
	"os/exec"
	"strings"
	"testing"

	"juno"
	"juno/internal/admin/diagnosis"
	"juno/internal/test/testenv"
)

// oldRulesCases returns the cases of a ledger before or after its upgrade. Plain command texts and
// queries work on both.
func oldRulesCases(upgraded bool) []testCase {
	const (
		openA  = `Open "@a" floor none`
		openB  = `Open "@b"`
		pay    = `Post ref "@r" debit "@a" 1 USD, credit "@b" 1 USD`
		insert = "INSERT INTO transfers (source, target, amount, currency) " +
			"VALUES ('@a', '@b', 1, 'USD')"
		paid = "SELECT count(*) FROM transfers WHERE target = '@b'"
	)
	sql := limitation{"shell http postgres", "the Go clients take no SQL writes"}
	// write returns the steps of a write that the front end builds.
	write := func(r request) []step {
		if upgraded {
			return []step{{request: r, want: "applied"}, {request: request{query: paid}, want: "2"}}
		}
		return []step{
			{request: request{command: openA}, want: "applied"},
			{request: request{command: openB}, want: "applied"},
			{request: request{command: pay}, want: "applied"},
			{request: r, want: invalid + " E-LANG", except: []exception{{
				"shell postgres", "refused E-LANG", "SQL reports it like the refusal of a trial",
			}}},
			{request: request{query: paid}, want: "1"},
		}
	}
	return []testCase{
		{name: "insert", only: sql, steps: write(request{insert: insert})},
		{
			name: "typed write", only: limitation{"go http", "the others have no typed writes"},
			steps: write(request{call: &call{Method: "Post", Debit: 1, Credit: 1}}),
		},
		{
			name: "idempotency key", only: limitation{"http", "the others have no such keys"},
			steps: write(request{command: `Post debit "@a" 1 USD, credit "@b" 1 USD`, key: "@k"}),
		},
	}
}

// TestOldRules runs the cases on embedded ledgers that are not upgraded.
func TestOldRules(t *testing.T) {
	testenv.Slow(t)
	t.Parallel()
	old := func(t *testing.T) string { return newLedgerUnder(t, juno.RulesHold) }
	runCases(t, "embedded", embeddedFronts(t, old), oldRulesCases(false), true)
}

// TestUpgradeOfCluster runs them before and after an upgrade, during which all front ends stay up.
func TestUpgradeOfCluster(t *testing.T) {
	testenv.Long(t)
	t.Parallel()
	dir, _ := newClusterUnder(t, juno.RulesJournal)
	fronts := clusterFronts(t, dir)
	t.Run("before", func(t *testing.T) {
		runCases(t, "cluster", fronts, oldRulesCases(false), true)
	})
	status := []string{"status", "--connect", dir, "--wait", "1m"}
	out, err := exec.CommandContext(t.Context(), testenv.Juno(t), status...).CombinedOutput()
	exit, _ := errors.AsType[*exec.ExitError](err)
	if exit == nil || exit.ExitCode() != int(diagnosis.ExitOldRules) ||
		!strings.Contains(string(out), "juno upgrade --connect") {
		t.Errorf("juno status: %v\n%s", err, out)
	}
	// A probe must not take the ledger out of service.
	response, text, err := fronts["http"].(httpFront).send(t.Context(), http.MethodGet, "/readyz",
		http.Header{}, nil)
	if err != nil || response.StatusCode != http.StatusOK {
		t.Errorf("/readyz: %s, %v", text, err)
	}
	run(t, "upgrade", "--connect", dir)
	run(t, status...)
	t.Run("after", func(t *testing.T) {
		runCases(t, "cluster", fronts, oldRulesCases(true), true)
	})
}
