package gateway

import (
	"fmt"
	"net/http/httptest"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"testing"

	"juno/client/api"
)

// recipesProgram surrounds the two recipes and the query for the first cursor. Ann begins with 200
// USD, and has had one drop before the alerts start.
const recipesProgram = `
import sys, juno
from juno import debit, credit
ledger = juno.Ledger(sys.argv[1])
def move(source, target, amount, post=ledger.post, **options):
    assert post([debit(source, amount, "USD"), credit(target, amount, "USD")],
                **options)["status"] == "applied"
def save():
    return (%s)
move("ann", "world", 190, reference="a")
move("world", "ann", 190, reference="b")
move("ann", "world", 40, ledger.post_pending, reference="hold")
try:
    save()
except juno.Declined as declined:
    print(declined.details["message"])
ledger.void("hold")
print(save()["status"])
first = %s
move("ann", "world", 140, reference="c")
move("ann", "world", 1, reference="d")
move("world", "ann", 100, reference="e")
move("ann", "world", 130, ledger.post_pending, reference="f")
last = ledger.query("SELECT max(log_index) FROM log")[0][0]
def load_state():
    return first, False
def notify(text, id):
    print(text)
def save_state(index, was_low):
    if index == last:
        sys.exit()
%s`

func TestClientsRunTheRecipesForBalances(t *testing.T) {
	needClients(t)
	page, err := os.ReadFile(filepath.Join("..", "..", "..", "docs", "develop", "PENDING.md"))
	must(t, err)
	find := func(pattern string) []byte {
		found := regexp.MustCompile("(?s)" + pattern).FindSubmatch(page)
		if found == nil {
			t.Fatalf("the page lacks %s", pattern)
		}
		return found[1]
	}
	s := signingSite(t)
	_, err = s.alice.Apply(t.Context(), api.Text(`Group { Open "world" floor none; Open "ann"; `+
		`Open "savings"; Post debit "world" 200 USD, credit "ann" 200 USD }`))
	must(t, err)
	server := httptest.NewServer(s)
	defer server.Close()
	defer server.CloseClientConnections()
	program := fmt.Sprintf(recipesProgram, find("### A minimum balance.*?```text\n(.*?)```"),
		find("To start from now, return `(.*?)`"),
		find("### A low-balance alert.*?```text\n(.*?)```"))
	python := exec.CommandContext(t.Context(), "python3", "-B", "-c", program, server.URL)
	python.Env = append(os.Environ(), "PYTHONPATH=../../../clients/python")
	got, err := python.CombinedOutput()
	const want = "ann would hold 140.00 USD with what is pending, below the expected min of " +
		"150.00\napplied\nOnly 40 USD are available\nOnly 9 USD are available\n"
	if err != nil || string(got) != want {
		t.Errorf("%v: got\n%s\nwant\n%s", err, got, want)
	}
}
