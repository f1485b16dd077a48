package servers

import (
	"context"
	"errors"
	"io"
	"net/http"
	"strings"
	"testing"
	"time"

	"github.com/jackc/pgx/v5/pgconn"

	"juno"
	"juno/internal/test/testcluster"
)

// Each request is the first of its kind, so that the gateway has not cached what it needs for it.
func TestGatewayWithoutQuorumRefusesInTime(t *testing.T) {
	eachSeed(t, func(r run) {
		f := newFleet(r, false)
		f.closePorts[gatewayID]()
		f.connectGateway()
		conn := f.login("any", gatewayID)
		defer conn.Close(f.Context())
		for id := range juno.NodeID(2 + (r.seed-1)%3) {
			f.stop(id + 1)
		}
		f.wantStatus(gatewayID, "/v1/balances", "", http.StatusServiceUnavailable)
		f.wantStatus(gatewayID, "/v1/query?sql=SELECT+1", "", http.StatusServiceUnavailable)
		// The write comes after the reads, during which the gateway has noticed the outage. Before
		// that it would send the write, whose outcome is then unknown.
		f.wantStatus(gatewayID, "/v1/commands", oneDollar, http.StatusServiceUnavailable)
		for _, text := range []string{"SELECT * FROM accounts", "CALL " + oneDollar} {
			ctx, cancel := context.WithTimeout(f.Context(), failoverWithin)
			_, err := conn.Exec(ctx, text).ReadAll()
			cancel()
			if e, _ := errors.AsType[*pgconn.PgError](err); e == nil || e.Code != "57P03" {
				r.Errorf("%s: %v, want 57P03", text, err)
			}
		}
	})
}

// A gateway that finds no quorum cannot know the newest entry.
func TestGatewayWithoutQuorumWarnsLocalReaders(t *testing.T) {
	testcluster.Run(t, func(t *testing.T) {
		f := newFleet(run{T: t}, false)
		f.wantStaleGateway(false)
		for id := range juno.NodeID(3) {
			f.stop(id + 1)
		}
		<-time.After(2 * failoverWithin)
		f.wantStaleGateway(true)

		// The query of a write needs a quorum whatever the reader has chosen.
		const insert = "INSERT INTO transfers (source, target, amount, currency) " +
			"SELECT name, 'shop', 1, 'USD' FROM accounts WHERE name = 'cash'"
		conn := f.login("any", gatewayID)
		defer conn.Close(f.Context())
		_, err := conn.Exec(f.Context(), "SET juno.read = local; "+insert).ReadAll()
		if e, _ := errors.AsType[*pgconn.PgError](err); e == nil || e.Code != "57P03" ||
			strings.Contains(e.Hint, "local") {
			t.Errorf("%#v, want 57P03 without the advice to read locally", e)
		}
		response := f.request(gatewayID, "/v1/commands?read=local", `{"sql":"`+insert+`"}`)
		body, err := io.ReadAll(response.Body)
		f.check(errors.Join(err, response.Body.Close()))
		if response.StatusCode != http.StatusServiceUnavailable ||
			strings.Contains(string(body), "local") {
			t.Errorf("%s %s, want 503 without the advice to read locally", response.Status, body)
		}

		for id := range juno.NodeID(3) {
			f.Start(id + 1)
		}
		<-time.After(2 * failoverWithin)
		f.wantStaleGateway(false)
	})
}

// wantStaleGateway checks whether the gateway's local reads say that they may be stale.
func (f *fleet) wantStaleGateway(want bool) {
	f.Helper()
	const stale = "may be stale"
	for path, inBody := range map[string]bool{
		"/v1/balances?read=local": true, "/v1/query?read=local&sql=SELECT+1": true,
		"/v1/accounts/nobody?read=local": false,
	} {
		response := f.request(gatewayID, path, "")
		body, err := io.ReadAll(response.Body)
		f.check(errors.Join(err, response.Body.Close()))
		if strings.Contains(response.Header.Get("Juno-Warning"), stale) != want ||
			(response.Header.Get("Juno-Unfit") != "") != want ||
			inBody && strings.Contains(string(body), stale) != want {
			f.Errorf("%s: %v %s, want stale: %t", path, response.Header, body, want)
		}
	}
	config, err := pgconn.ParseConfig(
		"postgres://app@" + f.options[gatewayID].Postgres + "/juno?sslmode=disable")
	f.check(err)
	warned := false
	config.DialFunc = testcluster.Dial
	config.OnNotice = func(_ *pgconn.PgConn, n *pgconn.Notice) {
		warned = warned || strings.Contains(n.Message, stale)
	}
	conn, err := pgconn.ConnectConfig(f.Context(), config)
	f.check(err)
	defer conn.Close(f.Context())
	_, err = conn.Exec(f.Context(), "SET juno.read = local; SELECT * FROM accounts").ReadAll()
	f.check(err)
	if warned != want {
		f.Errorf("the PostgreSQL port has warned: %t, want %t", warned, want)
	}
}
