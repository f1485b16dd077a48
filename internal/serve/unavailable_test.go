package serve

import (
	"context"
	"errors"
	"net/http"
	"strings"
	"testing"

	"github.com/jackc/pgx/v5/pgconn"

	"juno"
	"juno/internal/serve/backend"
)

func TestEndedKeyIsTheServersFault(t *testing.T) {
	w := newWorld(t, false, "app submit")
	const insert = "INSERT INTO accounts (name) VALUES ('a')"
	open := w.session("app")
	w.wantSQL(open, "SET juno.transactions = 'strict'; BEGIN; "+insert, "")
	alice, err := w.ledger.Client("alice")
	w.must(err)
	_, err = alice.Register(t.Context(), "ops", juno.RoleOperator)
	w.must(err)
	_, err = alice.Revoke(t.Context(), alice.KeyID())
	w.must(err)

	w.wantHTTP("app", "CreateAccount a", http.StatusServiceUnavailable)
	w.wantSQL(open, "COMMIT", "58000")
	for _, text := range []string{insert, insert + ", ('b')", "BEGIN; " + insert + "; COMMIT"} {
		w.wantSQL(w.session("app"), text, "58000")
	}
	w.wantSQL(open, "SELECT count(*) FROM accounts", "")
	w.wantSQL(open, "SELECT FROM FROM", "42601")
}

// timedOutLedger has a signer whose writes find no quorum in time.
type timedOutLedger struct{ backend.Backend }

func (l timedOutLedger) Signer(name string) (backend.Signer, error) {
	signer, err := l.Backend.Signer(name)
	return timedOutSigner{signer}, err
}

type timedOutSigner struct{ backend.Signer }

func (timedOutSigner) SubmitEach(
	ctx context.Context, _ []string, _ juno.Mode, _ juno.Progress,
) ([]juno.Outcome, error) {
	ctx, cancel := backend.WithWriteTimeout(ctx, 0)
	defer cancel()
	return nil, context.Cause(ctx)
}

func TestWriteWithoutQuorumGetsNoHintForReads(t *testing.T) {
	w := newWorld(t, false, "app submit")
	w.must(w.Close())
	var err error
	w.Server, err = Start(timedOutLedger{w.backend}, w.options)
	w.must(err)
	const insert = "INSERT INTO accounts (name) VALUES ('a')"
	_, err = w.session("app").Exec(t.Context(), insert).ReadAll()
	e, ok := errors.AsType[*pgconn.PgError](err)
	if !ok || e.Code != "57P03" || strings.Contains(e.Hint, "juno.read") {
		t.Errorf("got %v: %#v", err, e)
	}
}
