package conformance

import (
	"fmt"
	"net/http"
	"os/exec"
	"strings"
	"testing"

	"github.com/jackc/pgx/v5/pgconn"

	"juno/internal/test/testenv"
)

const acceptWarnings = "SET STATEMENT warnings = 'accept' FOR "

// salesInOneEntry books sales of 6 under one log index. It then closes the books and restates them.
var salesInOneEntry = []string{
	"-c", `Open "shop" kind income`, "-c", `Open "payee"`,
	"-c", `Group { Post date 2020-01-05 debit "bank" 1 USD, credit "shop" 1 USD;
		Post date 2020-01-05 debit "bank" 2 USD, credit "shop" 2 USD;
		Post date 2020-01-05 debit "bank" 3 USD, credit "shop" 3 USD }`,
	"-c", "CloseBooks 2020-01-31", "-c", `SetAccount "shop" kind liability`,
}

func TestDoubtfulQueryPaysNothing(t *testing.T) {
	testenv.Slow(t)
	t.Parallel()
	dir := newLedger(t)
	run(t, append([]string{"shell", dir}, salesInOneEntry...)...)
	wantPayouts(t, embeddedFronts(t, func(*testing.T) string { return dir }))
}

func TestDoubtfulQueryPaysNothingInCluster(t *testing.T) {
	testenv.Long(t)
	t.Parallel()
	dir, _ := newCluster(t)
	run(t, append([]string{"shell", "--connect", dir}, salesInOneEntry...)...)
	wantPayouts(t, clusterFronts(t, dir))
}

// wantPayouts pays from queries with and without warnings at each front end that takes SQL writes.
func wantPayouts(t *testing.T, fronts map[string]front) {
	const (
		into    = "INSERT INTO transfers (source, target, amount, currency, memo) "
		payout  = into + "SELECT 'bank', 'payee', sum(amount), 'USD', '@' "
		byIndex = "FROM postings JOIN journal USING (log_index) WHERE account = 'shop'"
		byEntry = "FROM postings JOIN journal USING (log_index, entry) WHERE account = 'shop'"
		value   = into + "VALUES ('bank', 'payee', (SELECT sum(amount) " + byIndex +
			"), 'USD', '@')"
		mixedUp = "joined by log_index alone"
		listed  = "FROM postings JOIN (VALUES ('shop'), ('shop')) v (seller) ON seller = account"
		each    = into + "SELECT 'bank', 'payee', amount, 'USD', '@' "
	)
	cases := []struct{ text, shown, paid string }{
		{payout + byIndex, mixedUp, "0"},
		{value, mixedUp, "0"},
		{"WITH s AS (SELECT amount " + byIndex + ") " + payout + "FROM s", mixedUp, "0"},
		{payout + "FROM postings WHERE side = 'debit' GROUP BY currency", "is never 'debit'", "0"},
		{payout + byEntry, "", "6"},
		{payout + listed, "enters sum twice", "0"},
		{each + listed, "is paid twice", "0"},
		{each + byEntry + " AND currency IN ('USD', 'CHF')", "is never 'CHF'", "6"},
		{acceptWarnings + payout + byIndex, mixedUp, "18"},
		{acceptWarnings + value, mixedUp, "18"},
		{payout + byIndex, mixedUp, "0"}, // the acceptance has ended with its statement
		{
			into + "SELECT 'bank', 'payee', book_balance, 'USD', '@' " +
				"FROM balances('2020-01-31') WHERE account = 'shop'", "restated", "6",
		},
	}
	for name, f := range fronts {
		w, takesSQL := f.(sqlWriter)
		for i := 0; takesSQL && i < len(cases); i++ {
			c, memo := cases[i], fmt.Sprint(name, i)
			shown, failed := w.write(t, strings.ReplaceAll(c.text, "@", memo))
			if failed != (c.paid == "0") || !strings.Contains(shown, c.shown) ||
				failed != strings.Contains(shown, strings.TrimSpace(acceptWarnings)) {
				t.Errorf("%s: %s: failed is %v, and it shows %q", name, c.text, failed, shown)
			}
			sum := "SELECT coalesce(sum(amount), 0) FROM transfers WHERE memo = '" + memo + "'"
			if got := f.do(t.Context(), request{query: sum}); got.text != c.paid {
				t.Errorf("%s: %s: paid %s, want %s", name, c.text, got.text, c.paid)
			}
		}
	}
}

// sqlWriter runs an INSERT. It returns all that its user is shown, and whether a program that reads
// only exit codes, statuses and exceptions sees a failure.
type sqlWriter interface {
	write(t *testing.T, text string) (shown string, failed bool)
}

func (f shellFront) write(t *testing.T, text string) (string, bool) {
	args := append([]string{"shell", "-c", text}, f[1:]...)
	out, err := exec.CommandContext(t.Context(), f[0], args...).CombinedOutput()
	return string(out), err != nil
}

func (f httpFront) write(t *testing.T, text string) (string, bool) {
	response, body, err := f.send(t.Context(), http.MethodPost, "/v1/commands", http.Header{},
		object{"sql": text})
	check(t, err)
	return string(body), response.StatusCode != http.StatusOK
}

func (f postgresFront) write(t *testing.T, text string) (shown string, failed bool) {
	config, err := pgconn.ParseConfig("postgresql://test@" + string(f) + "/juno?sslmode=disable")
	check(t, err)
	config.OnNotice = func(_ *pgconn.PgConn, n *pgconn.Notice) { shown += n.Message }
	conn, err := pgconn.ConnectConfig(t.Context(), config)
	check(t, err)
	defer conn.Close(t.Context())
	err = conn.ExecParams(t.Context(), text, nil, nil, nil, nil).Read().Err
	return fmt.Sprintf("%s %#v", shown, err), err != nil
}
