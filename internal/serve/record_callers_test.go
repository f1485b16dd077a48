package serve

import (
	"encoding/base64"
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"strings"
	"testing"

	"juno"
	"juno/datadir"
	"juno/internal/node"
	"juno/internal/serve/backend"
	"juno/internal/test/oldrules"
)

func recording(o *Options) { o.RecordCallers = true }

// wantRows compares the rows of a query, which are joined by semicolons, and their cells by bars.
func (w *world) wantRows(text, want string) {
	w.Helper()
	results, err := w.session("ann").Exec(w.Context(), text).ReadAll()
	w.must(err)
	var rows []string
	for _, row := range results[0].Rows {
		var cells []string
		for _, cell := range row {
			cells = append(cells, string(cell))
		}
		rows = append(rows, strings.Join(cells, "|"))
	}
	if got := strings.Join(rows, ";"); got != want {
		w.Errorf("%s:\n got %s\nwant %s", text, got, want)
	}
}

func TestCallersAreRecorded(t *testing.T) {
	w := newWorldWith(t, false, recording, "ann admin", "ben submit")
	const pay = `Post ref "r" debit "a" 1 USD, credit "b" 1 USD`
	w.wantHTTP("ann", "CreateCurrency USD 2", http.StatusOK)
	w.wantHTTP("ann", `Group { Open "a" floor none; Open "b" }`, http.StatusOK)
	w.wantHTTP("ben", pay, http.StatusOK)
	w.wantHTTP("ann", pay, http.StatusOK)
	w.wantHTTP("ben", "transfer(b->a, 9 USD)", http.StatusUnprocessableEntity)
	w.wantRows("SELECT caller, actor, kind, body, status FROM callers JOIN commands "+
		"USING (log_index) ORDER BY log_index",
		"ann|alice|CreateCurrency|CreateCurrency USD 2|applied;"+
			`ann|alice|Group|Group { Open "a" floor none; Open "b" }|applied;`+
			"ben|alice|Post|"+pay+"|applied;ann|alice|Post|"+pay+"|applied;"+
			"ben|alice|transfer|transfer(b->a, 9 USD)|refused")

	// A numbered transaction is retried with the text that the table commands shows.
	const insert = "INSERT INTO transfers (source, target, amount, currency) VALUES "
	ben := w.session("ben")
	for range 2 {
		w.wantSQL(ben, "BEGIN; SET juno.request = 7000; "+insert+"('a', 'b', 2, 'USD'); "+
			insert+"('a', 'b', 3, 'USD'); COMMIT", "")
	}
	w.wantSQL(w.session("ann"), insert+"('a', 'b', 4, 'USD'), ('a', 'b', 5, 'USD')", "")
	w.wantRows("SELECT amount::int, caller FROM transfers LEFT JOIN callers USING (log_index) "+
		"ORDER BY 1", "1|ben;2|ben;3|ben;4|ann;5|ann")

	var callers []string
	lines := json.NewDecoder(w.request("ann", "/v1/entries?from=1&limit=7", nil).Body)
	for lines.More() {
		var line struct {
			Command *struct{ Caller, Kind string }
		}
		w.must(lines.Decode(&line))
		if line.Command != nil && len(callers) < 3 {
			callers = append(callers, line.Command.Caller+" "+line.Command.Kind)
		}
	}
	if got, want := fmt.Sprint(callers), "[ann CreateCurrency ann Group ben Post]"; got != want {
		t.Errorf("the feed has %s, want %s", got, want)
	}
}

func TestCallerCannotClaimAName(t *testing.T) {
	for _, records := range []bool{true, false} {
		w := newWorldWith(t, false, func(o *Options) { o.RecordCallers = records }, "ann admin")
		for _, text := range []string{
			`Open by "ben" "a"`, "Open\n\tby\"ben\"\"a\"", `Group by "ben" { Open "a" }`,
		} {
			body := w.request("ann", "/v1/commands",
				strings.NewReader(fmt.Sprintf(`{"text":%q}`, text))).Body
			if got, _ := io.ReadAll(body); !strings.Contains(string(got), "E-AUTH") {
				t.Errorf("%s: %s", text, got)
			}
			w.wantSQL(w.session("ann"), "CALL "+text, "42501")
		}
		w.wantRows("SELECT count(*) FROM commands", "0")
		// The ledger refuses the clause inside a group.
		w.wantHTTP("ann", `Group { Do "Open by \"ben\" \"a\"" }`, http.StatusUnprocessableEntity)
		w.wantRows("SELECT count(*) FROM callers WHERE caller <> 'ann'", "0")
	}
}

func TestCallerNeedsSpace(t *testing.T) {
	w := newWorldWith(t, false, recording, "ann admin")
	text := `Open "a"` + strings.Repeat(" ", juno.CommandTextBytesMax-len(`Open "a" by "ann"`))
	w.wantHTTP("ann", text+" ", http.StatusBadRequest)
	w.wantRows("SELECT count(*) FROM commands", "0")
	w.wantHTTP("ann", text, http.StatusOK)
}

func TestRecordingNeedsTokensAndAKey(t *testing.T) {
	w := newWorld(t, false, "ann admin")
	for _, f := range []Flags{{SignAs: "alice"}, {Tokens: w.path("tokens")}} {
		f.RecordCallers = true
		_, err := Start(backend.NewLocal(w.ledger), Options{HTTP: "127.0.0.1:0", Flags: f})
		if err == nil || !strings.Contains(err.Error(), "--record-callers needs") {
			t.Errorf("%+v: %v", f, err)
		}
	}
}

// A ledger with earlier rules would log every write as a syntax error.
func TestRecordingNeedsTheRules(t *testing.T) {
	w := &world{T: t, dir: t.TempDir()}
	_, err := datadir.Create(w.path("books"), datadir.Options{Clients: []string{"alice"}})
	w.must(err)
	w.must(oldrules.Set(w.path("books"), juno.RulesParties))
	w.ledger, err = node.Open(w.path("books"), node.Options{})
	w.must(err)
	defer w.ledger.Close()
	w.write("tokens", tokenLines(t, "ann admin"))
	w.Server, err = Start(backend.NewLocal(w.ledger), Options{HTTP: "127.0.0.1:0", Flags: Flags{
		Postgres: "127.0.0.1:0", SignAs: "alice", Tokens: w.path("tokens"), RecordCallers: true,
	}})
	w.must(err)
	defer w.Close()
	w.wantHTTP("ann", `Open "a"`, http.StatusUnprocessableEntity)
	w.wantSQL(w.session("ann"), `CALL Open "a"`, "0A000")
	if got := w.request("ann", "/readyz", nil).StatusCode; got != http.StatusServiceUnavailable {
		t.Errorf("/readyz has the status %d", got)
	}
	alice, err := w.ledger.Client("alice")
	w.must(err)
	_, err = alice.SubmitEach(t.Context(), []string{`Open by "ben" "a"`}, juno.Single, nil)
	if !strings.Contains(fmt.Sprint(err), "the word by needs version 7") {
		t.Errorf("a client with its own key gets %v", err)
	}
	w.wantRows("SELECT count(*) FROM commands", "0")

	// A gateway of an earlier release signs the clause for anybody, so it names no caller.
	key, err := w.ledger.Directory().ClientKey("alice")
	w.must(err)
	c := juno.Command{Request: 9, Language: juno.LanguageJournal, Text: `Open by "ben" "a"`}
	c.Sign(key, w.ledger.Directory().Genesis.ID())
	body := `{"command":"` + base64.StdEncoding.EncodeToString(c.Payload()) + `"}`
	w.request("ann", "/v1/commands", strings.NewReader(body))
	w.must(oldrules.Upgrade(t.Context(), w.ledger))
	w.wantHTTP("ann", `Open "a"`, http.StatusOK)
	w.wantRows("SELECT body, caller FROM commands LEFT JOIN callers USING (log_index) "+
		"ORDER BY log_index", `Open by "ben" "a"|;Open "a"|ann`)
}
