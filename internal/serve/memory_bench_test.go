//go:build linux

package serve

import (
	"bufio"
	"crypto/rand"
	"fmt"
	"io"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"syscall"
	"testing"
	"time"

	"github.com/jackc/pgx/v5/pgconn"

	"juno/datadir"
	"juno/internal/node"
	"juno/internal/serve/backend"
	"juno/internal/test/testcluster"
)

// BenchmarkAccounting reports the CPU time of small payments with the accounting of memory and
// connections, as a multiple of their CPU time without it. Both take turns on one ledger. The time
// includes the clients.
func BenchmarkAccounting(b *testing.B) {
	comparePayments(b, [2]Flags{}, func(s *Server) {
		s.gateway.UseBudget(nil)
		s.sessions.UseBudget(nil)
	})
}

// BenchmarkRecordedCallers reports the CPU time of small payments with --record-callers, as a
// multiple of their CPU time without it.
func BenchmarkRecordedCallers(b *testing.B) {
	tokens := filepath.Join(b.TempDir(), "tokens")
	if err := os.WriteFile(tokens, []byte(tokenLines(b, "alice admin")), 0o600); err != nil {
		b.Fatal(err)
	}
	comparePayments(b, [2]Flags{{Tokens: tokens}, {Tokens: tokens, RecordCallers: true}},
		func(*Server) {})
}

// BenchmarkSubmitToken reports the CPU time of the payments of a submit token, as a multiple of
// their CPU time with an admin token.
func BenchmarkSubmitToken(b *testing.B) {
	var flags [2]Flags
	for i, line := range []string{"alice admin", "alice submit"} {
		flags[i].Tokens = filepath.Join(b.TempDir(), "tokens")
		if err := os.WriteFile(flags[i].Tokens, []byte(tokenLines(b, line)), 0o600); err != nil {
			b.Fatal(err)
		}
	}
	comparePayments(b, flags, func(*Server) {})
}

// comparePayments starts two servers with their flags on one ledger, and turns a feature of the
// first one off. It reports the CPU time of the second as a multiple of the first's.
func comparePayments(b *testing.B, flags [2]Flags, turnOff func(*Server)) {
	must := func(err error) {
		if err != nil {
			b.Fatal(err)
		}
	}
	path := filepath.Join(b.TempDir(), "books")
	_, err := datadir.Create(path, datadir.Options{Clients: []string{"alice"}})
	must(err)
	ledger, err := node.Open(path, node.Options{})
	must(err)
	defer ledger.Close()
	var servers [2]*Server
	for i := range servers {
		flags[i].Postgres, flags[i].SignAs = "127.0.0.1:0", "alice"
		o := Options{HTTP: "127.0.0.1:0", Flags: flags[i]}
		servers[i], err = Start(backend.NewLocal(ledger), o)
		must(err)
		defer servers[i].Close()
	}
	turnOff(servers[0])
	must(paySQL(b, servers[0], `CALL CreateCurrency USD 2; CALL Open "shop" floor none; `+
		`CALL Open "till"`, 1))

	const clients, each = 16, 100
	for port, pay := range map[string]func(*Server) error{
		"http": func(s *Server) error { return payHTTP(b, s, each) },
		"postgres": func(s *Server) error {
			return paySQL(b, s, "INSERT INTO transfers (source, target, amount, currency) "+
				"VALUES ('shop', 'till', 1, 'USD')", each)
		},
		"batches": func(s *Server) error {
			return paySQL(b, s, "INSERT INTO transfers (source, target, amount, currency, "+
				"reference) "+batchRows(each), 1)
		},
	} {
		b.Run(port, func(b *testing.B) {
			var spent [2]time.Duration
			for b.Loop() {
				for _, i := range []int{0, 1, 1, 0} {
					began := cpuTime()
					var all sync.WaitGroup
					for range clients {
						all.Go(func() {
							if err := pay(servers[i]); err != nil {
								b.Error(err)
							}
						})
					}
					all.Wait()
					spent[i] += cpuTime() - began
				}
			}
			b.ReportMetric(float64(spent[1])/float64(spent[0]), "times")
			payments := float64(2 * clients * each * b.N)
			b.ReportMetric(float64(spent[1].Microseconds())/payments, "µs/payment")
		})
	}
}

// batchRows returns the VALUES of n payments with new references.
func batchRows(n int) string {
	rows, batch := make([]string, n), rand.Text()
	for i := range rows {
		rows[i] = fmt.Sprintf("('shop', 'till', 1, 'USD', '%s-%d')", batch, i)
	}
	return "VALUES " + strings.Join(rows, ", ")
}

func cpuTime() time.Duration {
	var usage syscall.Rusage
	_ = syscall.Getrusage(syscall.RUSAGE_SELF, &usage) // it fails only for invalid arguments
	return time.Duration(usage.Utime.Nano() + usage.Stime.Nano())
}

func paySQL(b *testing.B, s *Server, text string, n int) error {
	conn, err := pgconn.Connect(b.Context(), s.PostgresURL()+
		"?user=alice&sslmode=disable&password="+secret("alice"))
	if err != nil {
		return err
	}
	defer conn.Close(b.Context())
	for ; n > 0 && err == nil; n-- {
		err = conn.Exec(b.Context(), text).Close()
	}
	return err
}

func payHTTP(b *testing.B, s *Server, n int) error {
	conn, err := testcluster.Dial(b.Context(), "tcp", strings.TrimPrefix(s.URL(), "http://"))
	if err != nil {
		return err
	}
	defer conn.Close()
	request := fmt.Appendf(nil, "POST /v1/journal HTTP/1.1\r\nHost: localhost\r\nContent-Type: "+
		"application/json\r\nAuthorization: Bearer %s\r\nContent-Length: %d\r\n\r\n%s",
		secret("alice"), len(entryJSON), entryJSON)
	for in := bufio.NewReader(conn); n > 0; n-- {
		if _, err := conn.Write(request); err != nil {
			return err
		}
		answer, err := http.ReadResponse(in, nil)
		if err != nil {
			return err
		}
		if body, _ := io.ReadAll(answer.Body); !strings.Contains(string(body), `"applied"`) {
			return fmt.Errorf("%s: %s", answer.Status, body)
		}
	}
	return nil
}
