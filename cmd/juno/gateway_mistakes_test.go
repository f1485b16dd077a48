package main

import (
	"math"
	"net/http"
	"strings"
	"testing"

	"juno"
	"juno/internal/test/testenv"
)

// TestMistakesAtAClusterAreNoServerErrors covers errors that come back from nodes. Package gateway
// tries every route and parameter.
func TestMistakesAtAClusterAreNoServerErrors(t *testing.T) {
	testenv.Slow(t)
	t.Parallel()
	v := newVillage(t, 4)
	v.serve("--sign-as", "bank")
	v.until(`"ready":true`, "/readyz")
	const commands = "/v1/commands"
	for _, c := range [][2]string{
		{commands, `{"text":"` + strings.Repeat("x", juno.CommandTextBytesMax+1) + `"}`},
		{commands, `{"text":"CreateAccount a","request":9223372036854775807}`},
		{commands, `{"text":"CreateAccount a","request":100000}`},
		{commands, `{"text":"CreateAccount b","request":100000}`},
		{commands, `{"text":"CreateAccount b","request":1}`},
		{commands, v.signed("alice", 100_000, "CreateAccount c")},
		{commands, v.signed("alice", 1, "CreateAccount d")},
		{commands, v.signed("bob", math.MaxUint64, "CreateAccount e")},
		{"/v1/query", `{"sql":"SELECT '` + strings.Repeat("x", 1<<20) + `'"}`},
		{"/v1/query", `{"sql":"SELECT ?","args":["` + strings.Repeat("x", 1<<20) + `"]}`},
		{"/v1/query", `{"sql":"SELECT ?","args":[` + strings.Repeat("1,", 40_000) + `1]}`},
		{"/v1/query?sql=SELECT+%27%ff%27"},
		{"/v1/query?sql=SELECT+*+FROM+nodes"},
		{"/v1/query?sql=SELECT+random()"},
		{"/v1/query?sql=SELEC&read=ordered"},
		{"/v1/query?sql=SELECT+1&at=99999&read=local"},
		{"/v1/accounts/%ff"},
		{"/v1/requests/%ff/1"},
		{"/v1/entries/99999/receipt"},
		{"/v1/epochs?from=4294967295"},
		{"/v1/keys/ffffffffffffffff"},
	} {
		if status, answer, _ := v.ask(c[0], c[1]); status >= http.StatusInternalServerError {
			t.Errorf("%s %.80s: %d %.200s", c[0], c[1], status, answer)
		}
	}
}
