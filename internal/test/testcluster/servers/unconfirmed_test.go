package servers

import (
	"errors"
	"fmt"
	"io"
	"net/http"
	"strings"
	"testing"
	"time"

	"github.com/jackc/pgx/v5/pgconn"

	"juno"
	"juno/internal/test/testcluster"
)

// refusedWithin is how soon a node that is cut off must refuse a read, in virtual time.
const refusedWithin = 5 * time.Second

// A voter or an observer that is cut off refuses a read soon, and says how to read its own state.
// It answers the requests whose results cannot lack a write.
func TestCutOffNodeRefusesReads(t *testing.T) {
	for _, id := range []juno.NodeID{3, observerID} {
		t.Run(id.String(), func(t *testing.T) {
			testcluster.Run(t, func(t *testing.T) {
				f := newFleet(run{T: t}, false)
				has := f.pay(2)
				f.Settle()
				f.cutOff(id)
				lacks := f.pay(2)
				f.checkCutOffHTTP(id, has, lacks)
				f.checkCutOffSQL(id, has, lacks)
				f.net.Heal()
				f.Settle()
				f.wantStatus(id, fmt.Sprint("/v1/entries/", lacks), "", http.StatusOK)
			})
		})
	}
}

func (f *fleet) checkCutOffHTTP(id juno.NodeID, has, lacks juno.Index) {
	query := func(at juno.Index) string { return fmt.Sprintf(`{"sql":"SELECT 1","at":%d}`, at) }
	for _, r := range [][2]string{
		{"/v1/journal?reference=r&client=bank"},
		{"/v1/balances"},
		{"/v1/head"},
		{"/v1/requests/bank/1"},
		{"/accounts"},
		{"/v1/query", query(0)},
		{"/v1/query", query(lacks)},
		{"/v1/query/receipt", query(0)},
		{fmt.Sprint("/v1/accounts?at=", lacks)},
		{fmt.Sprint("/v1/entries/", lacks)},
		{"/v1/entries?from=1&limit=1&read=quorum"},
	} {
		began := time.Now()
		response := f.request(id, r[0], r[1])
		body, err := io.ReadAll(response.Body)
		f.check(errors.Join(err, response.Body.Close()))
		if took := time.Since(began); response.StatusCode != http.StatusServiceUnavailable ||
			!strings.Contains(string(body), "read=local") || took > refusedWithin {
			f.Errorf("%q gives after %s: %s %s", r, took, response.Status, body)
		}
	}
	for _, path := range []string{
		"/v1/balances?read=local", "/accounts?read=local", "/v1/status", "/v1/genesis",
		"/v1/epochs", "/metrics", "/nodes", "/v1/entries?from=1", fmt.Sprint("/v1/entries/", has),
		fmt.Sprint("/v1/accounts?at=", has), fmt.Sprint("/accounts?at=", has),
	} {
		f.wantStatus(id, path, "", http.StatusOK)
	}
	f.wantStatus(id, "/v1/query", query(has), http.StatusOK)
}

func (f *fleet) checkCutOffSQL(id juno.NodeID, has, lacks juno.Index) {
	const count = "SELECT count(*) FROM transfers"
	exec := func(text string) error {
		conn := f.login("any", id)
		defer conn.Close(f.Context())
		_, err := conn.Exec(f.Context(), text).ReadAll()
		return err
	}
	for _, text := range []string{
		count, "BEGIN; " + count, "SHOW juno.head", "BEGIN; SHOW juno.head",
		fmt.Sprint("SET juno.as_of = ", lacks), "SET juno.as_of = '2000-01-01 12:00'",
	} {
		began := time.Now()
		err := exec(text)
		e, ok := errors.AsType[*pgconn.PgError](err)
		if took := time.Since(began); !ok || e.Code != "57P03" ||
			!strings.Contains(e.Hint, "SET juno.read = 'local'") || took > refusedWithin {
			f.Errorf("%s gives after %s: %v", text, took, err)
		}
	}
	f.check(exec("SET juno.read = 'local'; SHOW juno.head; " + count))
	f.check(exec(fmt.Sprintf("SET juno.as_of = %d; SHOW juno.head; %s", has, count)))
}
