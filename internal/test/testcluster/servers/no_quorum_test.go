package servers

import (
	"context"
	"errors"
	"net/http"
	"testing"

	"github.com/jackc/pgx/v5/pgconn"

	"juno"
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
		for path, command := range map[string]string{
			"/v1/balances": "", "/v1/query?sql=SELECT+1": "", "/v1/commands": oneDollar,
		} {
			f.wantStatus(gatewayID, path, command, http.StatusServiceUnavailable)
		}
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
