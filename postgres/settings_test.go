package postgres

import (
	"fmt"
	"testing"
)

// The limit on settings refuses only a further name that the server does not know.
func TestSettingsAtTheirLimit(t *testing.T) {
	conn := connect(t, listen(t, open(t), Options{}))
	for i := range settingsMax {
		wantAnswer(t, conn, fmt.Sprintf("SET app.s%d = 1", i), "…SET\n")
	}
	wantAnswer(t, conn, "SET app.more = 1", "54000…")
	wantAnswer(t, conn, "SET app.s0 = 2; SHOW app.s0", "…2\nSHOW\n")
	wantAnswer(t, conn, "RESET app.s1", "…RESET\n")
	wantAnswer(t, conn, "SET statement_timeout = '1h'; SET juno.as_of = 2", "SET\nSET\n")
	wantAnswer(t, conn, "RESET ALL; SET app.more = 1", "…SET\n")
}
