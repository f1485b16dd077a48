package metamorphic

import (
	"crypto/sha256"
	"errors"
	"fmt"
	"os"
	"strings"

	"github.com/jackc/pgx/v5/pgconn"

	"juno"
	"juno/internal/serve"
)

// checkTokens sends commands through a gateway of the operator, with a submit token and with one
// that is limited to payeeAccount. It must follow checkCallers, which fills that account.
func (w *world) checkTokens() {
	if w.rules < juno.RulesControls {
		return
	}
	f := serve.Flags{Postgres: "127.0.0.1:0", SignAs: operator, Tokens: w.newPath("tokens")}
	check(os.WriteFile(f.Tokens, fmt.Appendf(nil, "api %x submit\ndesk %x accounts=%s submit\n",
		sha256.Sum256([]byte("api")), sha256.Sum256([]byte("desk")), payeeAccount), 0o600))
	ports := must(serve.Start(w.backend(operator), serve.Options{Flags: f}))
	defer func() { check(ports.Close()) }()
	back := fmt.Sprintf("CALL Post debit %q 0.01 USD, credit %q 0.01 USD", payeeAccount,
		payerAccount)
	issue := fmt.Sprintf("CALL AdjustAccount %s 1 USD", payeeAccount)
	for _, c := range []struct {
		token, statement string
		allowed          bool
	}{
		{"api", callerInsert(1), true},
		{"api", issue, false},
		{"api", strings.Replace(back, "Post", `Post tag "closing" "x"`, 1), false},
		{"api", fmt.Sprintf("CALL SetAccount %q ceiling none", payeeAccount), false},
		{"api", "BEGIN; " + back + "; " + issue, false},
		{"desk", "BEGIN; " + back + "; " + back + "; COMMIT", true},
		{"desk", callerInsert(1), false},
		{"desk", "BEGIN; " + callerInsert(1), false},
	} {
		conn := must(pgconn.Connect(w.ctx,
			fmt.Sprintf("%s?user=%s&password=%[2]s", ports.PostgresURL(), c.token)))
		_, err := conn.Exec(w.ctx, c.statement).ReadAll()
		check(conn.Close(w.ctx))
		refusal, refused := errors.AsType[*pgconn.PgError](err)
		if c.allowed && err != nil || !c.allowed && (!refused || refusal.Code != "42501") {
			onlyGiven.failf("%s: %s\nends with the error %v", c.token, c.statement, err)
		}
	}
	w.catchUp()
	got := w.ask(fmt.Sprintf("SELECT count(*) FROM callers WHERE actor = '%s' AND plain AND "+
		`within = '["%s"]' AND log_index > (SELECT max(log_index) - 20 FROM log)`, operator,
		payeeAccount))[0]
	if got == "0" {
		onlyGiven.failf("the log does not show the limits of the token desk")
	}
}
