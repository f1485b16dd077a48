package serve

import (
	"context"
	"fmt"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/jackc/pgx/v5/pgconn"

	"juno/internal/sys/launch"
	"juno/internal/test/testcluster"
	"juno/internal/test/testenv"
)

// capped is a gateway process with 1 GiB over 2,000 payments, of a directory or of some nodes.
type capped struct {
	testing.TB
	address string
	gateway *launch.Process
	payer   *pgconn.PgConn
}

func newCapped(t testing.TB, nodes int) *capped {
	c, program := &capped{TB: t, address: testcluster.Address(t, 1)}, testenv.Juno(t)
	dir, tokens := filepath.Join(t.TempDir(), "books"), filepath.Join(t.TempDir(), "tokens")
	create, source := []string{"init", dir, "--clients", "bank"}, dir
	if nodes > 0 {
		source = "--connect=" + dir
		create = append(create, "--nodes", fmt.Sprint(nodes), "--listen",
			testcluster.Address(t, nodes))
	}
	c.must(exec.Command(program, create...).Run())
	c.must(os.WriteFile(tokens, []byte(limitLines(privateLimits)), 0o600))
	for i := range nodes {
		c.start(program, "server", filepath.Join(dir, fmt.Sprint("node", i+1)))
	}
	c.gateway = c.start("prlimit", "--data=1073741824", program, "gateway", source, "--pg",
		c.address, "--listen", testcluster.Address(t, 1), "--sign-as", "bank", "--tokens", tokens)
	c.payer = c.login("all")
	for text := range strings.SplitSeq(`CALL CreateCurrency USD 2; CALL Open "shop" floor none;
		CALL Open "shop:till"; INSERT INTO transfers (source, target, amount, currency, reference)
		SELECT 'shop', 'shop:till', i, 'USD', 'order-' || i FROM generate_series(1, 2000) i`, ";") {
		c.exec(c.payer, text)
	}
	return c
}

func (c *capped) must(err error) {
	c.Helper()
	if err != nil {
		c.Fatal(err)
	}
}

func (c *capped) start(program string, args ...string) *launch.Process {
	p, err := launch.Start(exec.Command(program, args...), "")
	c.must(err)
	c.Cleanup(p.Kill)
	c.must(p.Ready())
	return p
}

func (c *capped) login(token string) *pgconn.PgConn {
	conn, err := pgconn.Connect(c.Context(),
		fmt.Sprintf("postgresql://%s:%s@%s/juno", token, secret(token), c.address))
	c.must(err)
	c.Cleanup(func() { _ = conn.Close(context.Background()) })
	return conn
}

func (c *capped) exec(conn *pgconn.PgConn, text string) time.Duration {
	began := time.Now()
	if err := conn.Exec(c.Context(), text).Close(); err != nil {
		c.Fatalf("%s: %v\n%s", text, err, c.gateway.Tail())
	}
	return time.Since(began)
}

// payTwice pays at once, and in a transaction, which needs queries.
func (c *capped) payTwice() time.Duration {
	return c.exec(c.payer, pay("shop:till")) + c.exec(c.payer, "BEGIN; "+pay("shop:till")+"; END")
}

// flood keeps 30 careless queries of a limited token running.
func (c *capped) flood() {
	const join = "SELECT * FROM transfers t, journal j"
	texts := []string{join, join, join, join + " ORDER BY t.amount DESC, j.reference", endless}
	var readers sync.WaitGroup
	for i := range 30 {
		conn := c.login("reader")
		readers.Go(func() {
			for c.Context().Err() == nil && !conn.IsClosed() {
				_, _ = conn.CopyTo(c.Context(), io.Discard, "COPY ("+texts[i%5]+") TO STDOUT")
			}
		})
	}
	c.Cleanup(readers.Wait)
}

const page = "SELECT * FROM transfers LIMIT 500"

func TestCarelessQueriesFailNoPayment(t *testing.T) {
	testenv.Long(t)
	testenv.Need(t, "prlimit")
	for _, nodes := range []int{0, 4} {
		t.Run(fmt.Sprint(nodes, " nodes"), func(t *testing.T) {
			c := newCapped(t, nodes)
			c.flood()
			for range 10 {
				c.payTwice()
				c.exec(c.login("ops"), page)
			}
		})
	}
}

// BenchmarkCarelessQueries reports the share of their rate that payments keep, and the slowest page
// of another token. With -benchtime 2m, results also reach their size limit.
func BenchmarkCarelessQueries(b *testing.B) {
	for _, nodes := range []int{0, 4} {
		b.Run(fmt.Sprint(nodes, " nodes"), func(b *testing.B) {
			const rounds = 200
			c := newCapped(b, nodes)
			var alone, beside, slowest time.Duration
			for range rounds {
				alone += c.payTwice()
			}
			other := c.login("ops")
			c.flood()
			for i := 0; b.Loop(); i++ {
				beside += c.payTwice()
				if i%50 == 0 {
					slowest = max(slowest, c.exec(other, page))
				}
			}
			b.ReportMetric(100*float64(alone/rounds)*float64(b.N)/float64(beside), "%rate")
			b.ReportMetric(slowest.Seconds(), "s/page")
		})
	}
}
