package main

import (
	"errors"
	"net/http"
	"regexp"
	"strings"
	"testing"

	"github.com/jackc/pgx/v5/pgconn"

	"juno/internal/test/testenv"
)

// TestGatewayOnACopy serves a restored ledger through its takeover and the end of its hold.
func TestGatewayOnACopy(t *testing.T) {
	testenv.Slow(t)
	s := newSite(t)
	s.create("lost")
	s.run("shell", "lost", "-c",
		`Post ref "rent" pending for 1 day then capture debit "cash" 9 USD, credit "shop" 9 USD`)
	s.run("restore", "lost", "books")
	p := s.serve("gateway", "books", "--pg", "127.0.0.1:0")
	address := regexp.MustCompile(`postgres(ql)?://\S+`)
	s.until("the port", func() bool { return address.MatchString(s.output(p)) })

	// want checks both ports. copied is the value of PostgreSQL's settings.
	want := func(copied string, ready int, state string) {
		t.Helper()
		for path, want := range map[string]int{
			"/readyz": ready, "/readyz?check=writes": ready, "/readyz?check=reads": http.StatusOK,
		} {
			if got, text := p.call(http.MethodGet, path, ""); got != want {
				t.Errorf("%s: status %d, want %d: %s", path, got, want, text)
			}
		}
		conn, err := pgconn.Connect(t.Context(), address.FindString(s.output(p)))
		s.must(err)
		defer conn.Close(t.Context())
		for _, name := range []string{"default_transaction_read_only", "in_hot_standby"} {
			if got := conn.ParameterStatus(name); got != copied {
				t.Errorf("%s is %s, want %s", name, got, copied)
			}
		}
		// pgx tells these two kinds of server apart by pg_is_in_recovery().
		for kind, suits := range map[string]string{"standby": "on", "primary": "off"} {
			chosen, err := pgconn.Connect(t.Context(),
				address.FindString(s.output(p))+"?target_session_attrs="+kind)
			if (err == nil) != (copied == suits) {
				t.Errorf("with in_hot_standby %s, a connection to a %s: %v", copied, kind, err)
			} else if err == nil {
				s.must(chosen.Close(t.Context()))
			}
		}
		for _, text := range []string{
			`CALL Open "called"`, "BEGIN; INSERT INTO accounts (name) VALUES ('inserted'); COMMIT",
		} {
			_, err := conn.Exec(t.Context(), text).ReadAll()
			refusal, refused := errors.AsType[*pgconn.PgError](err)
			if state == "" && err != nil || state != "" && (!refused || refusal.Code != state) {
				t.Errorf("%s: %v, want SQLSTATE %q", text, err, state)
			}
		}
	}
	want("on", http.StatusServiceUnavailable, "25006")
	if got, want := p.pay("early"), http.StatusServiceUnavailable; got != want {
		t.Errorf("a copy answers a payment with %d, want %d", got, want)
	}
	s.run("promote", "books", "--accept-loss")
	want("off", http.StatusOK, "")
	p.mustPay(t, "again")

	for _, flag := range []string{"--hold-deadlines=false", "--hold-deadlines"} {
		const held = "/v1/query?sql=SELECT+name+FROM+settings"
		s.run("resume", "books", flag)
		_, settings := p.call(http.MethodGet, held, "")
		if strings.Contains(settings, "deadlines_held_at") != (flag == "--hold-deadlines") {
			t.Errorf("after juno resume %s: %s", flag, settings)
		}
	}
	s.must(p.Stop())
}
