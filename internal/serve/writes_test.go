package serve

import (
	"context"
	"encoding/base64"
	"fmt"
	"log/slog"
	"net/http"
	"strings"
	"testing"

	"juno"
	"juno/internal/serve/backend"
)

func TestWritesAreLogged(t *testing.T) {
	w := newWorld(t, false, "shop submit", "till submit")
	want := func(fields string) {
		t.Helper()
		got := w.event("", "write")
		for _, field := range strings.Fields(fields + " client=alice") {
			name, value, _ := strings.Cut(field, "=")
			if fmt.Sprint(got[name]) != value {
				t.Errorf("want %s in %v", field, got)
			}
		}
	}
	head := func() string { return fmt.Sprintf(" index=%d", w.ledger.Head().Index) }

	w.wantHTTP("shop", "CreateAccount a", http.StatusOK)
	w.wantSQL(w.session("shop"), "SELECT 1", "") // which waits for the head
	want("token=shop port=http outcome=applied" + head())
	till := w.session("till")
	w.wantSQL(till, "BEGIN; INSERT INTO accounts (name) VALUES ('b'); COMMIT", "")
	w.wantSQL(till, "SELECT 1", "")
	want("token=till port=postgres outcome=applied" + head())
	_, err := till.CopyFrom(t.Context(), strings.NewReader("c\nd\n"),
		"COPY accounts (name) FROM STDIN")
	w.must(err)
	want("token=till port=postgres outcome=applied")
	w.wantHTTP("shop", "CreateAccount a", http.StatusUnprocessableEntity)
	want("token=shop outcome=refused code=E-ACCT-EXISTS")

	key, err := w.ledger.Directory().ClientKey("alice")
	w.must(err)
	_, next := w.ledger.ClientOf(key.Public().ID())
	c := juno.Command{Request: next + 1, Text: "CreateAccount e"}
	c.Language = juno.CommandLanguage(c.Text)
	c.Sign(key, w.ledger.Directory().Genesis.ID())
	body := `{"command":"` + base64.StdEncoding.EncodeToString(c.Payload()) + `"}`
	for _, outcome := range []string{"applied", "replayed"} {
		w.request("till", "/v1/commands", strings.NewReader(body))
		w.wantSQL(till, "SELECT 1", "")
		want("token=till port=http outcome=" + outcome + head())
	}
}

func TestLogLineOfSeveralOutcomes(t *testing.T) {
	w := newWorld(t, false, "app submit")
	ok := juno.Result{Status: juno.StatusOK}
	refused := juno.Result{Status: juno.StatusRefused, Code: juno.CodeFunds}
	for want, outcomes := range map[string][]juno.Outcome{
		"request=5 index=7 outcome=applied last_index=9 applied=2": {
			{Request: 5, Index: 7, Result: ok}, {Index: 9, Result: ok},
		},
		"index=7 outcome=mixed last_index=8 applied=1 refused=1 unknown=1": {
			{Index: 7, Result: ok}, {Index: 8, Result: refused}, {Err: juno.ErrUnknown},
		},
		"request=5 index=0 outcome=unknown why=": {{Request: 5, Err: juno.ErrUnknown}},
		"index=0 outcome=failed why=":            {{Err: juno.ErrHalted}},
	} {
		var line strings.Builder
		s := book{options: Options{Log: slog.New(slog.NewTextHandler(&line, nil))}}
		s.backend = backend.NewLocal(w.ledger)
		_, err := s.write(t.Context(), submission{client: "alice"},
			func(context.Context) ([]juno.Outcome, error) { return outcomes, nil })
		if err != nil || !strings.Contains(line.String(), want) {
			t.Errorf("%v, %s: want %s", err, &line, want)
		}
	}
}
