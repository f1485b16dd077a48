//go:build linux

package chaos

import (
	"crypto/rand"
	"flag"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"testing"
	"time"

	"github.com/jackc/pgx/v5"
)

var comet = flag.String("comet", "", "BenchmarkCities: juno-comet, to run the nodes with")

// times returns the sorted durations of some calls, each after a pause.
func (c *cities) times(calls int, idle time.Duration, work func() error) (all []time.Duration) {
	for range calls {
		pause(c.t.Context(), idle)
		began := time.Now()
		c.must(nil, work())
		all = append(all, time.Since(began))
	}
	slices.Sort(all)
	return all
}

// follower returns a site that does not lead. Under CometBFT all sites take turns.
func (c *cities) follower(nth int) int {
	if *comet != "" {
		return nth
	}
	_, leader := c.term()
	return (leader + nth) % len(c.sites)
}

// BenchmarkCitiesLatency reports medians in round trips, for a gateway beside a follower.
func BenchmarkCitiesLatency(b *testing.B) {
	c := newCities(b, 4, *comet)
	site := c.follower(2)
	gateway := c.gateway(site)
	report := func(name string, calls int, idle time.Duration, work func() error) {
		b.ReportMetric(float64(c.times(calls, idle, work)[calls/2])/float64(roundTrip), name)
	}
	read := func(path string) func() error {
		return func() error { _, err := gateway.get(path); return err }
	}
	report("after-pause", 7, 1200*time.Millisecond, gateway.payOne)
	report("own-node", 7, roundTrip, c.caller(site, nodePort).payOne)
	stop := c.repeat(4, c.gateway(c.follower(1)).payOne)
	report("beside-others", 21, roundTrip/3, gateway.payOne)
	stop()
	report("quorum-read", 9, roundTrip, read("/v1/balances?account=payee&read=quorum"))
	report("ten-inserts", 5, roundTrip, c.tenInserts(site))
	for _, page := range []string{"/", "/accounts", "/journal", "/balance-sheet"} {
		report("page"+page, 3, roundTrip, read(page))
	}
	report("audit", 1, 0, func() error {
		c.run(site, "audit", "--from", "2020-01-01", "--to", "2020-01-31", "-o", b.TempDir()+"/a")
		return nil
	})
	report("import", 3, 0, func() error { return c.importRows(site, 1000) })
	c.broken.Store(&[2]int{c.follower(0), site})
	broken := c.times(15, roundTrip, c.caller(site, nodePort).payOne)
	b.ReportMetric(slices.Max(broken).Seconds(), "link-down-max-s")
}

func (c *cities) tenInserts(site int) func() error {
	ctx := c.t.Context()
	config, err := pgx.ParseConfig("postgres://app@" + postgresPort + "/juno?sslmode=disable")
	c.must(nil, err)
	config.DialFunc = c.sites[site].dial
	conn, err := pgx.ConnectConfig(ctx, config)
	c.must(nil, err)
	return func() error {
		return pgx.BeginFunc(ctx, conn, func(tx pgx.Tx) (err error) {
			for i := 0; i < 10 && err == nil; i++ {
				_, err = tx.Exec(ctx, "INSERT INTO transfers (source, target, amount, currency, "+
					"reference) VALUES ($1, 'payee', 1, 'USD', $2)", memberOf(site), rand.Text())
			}
			return err
		})
	}
}

func (c *cities) importRows(site, rows int) error {
	path, text := filepath.Join(c.t.TempDir(), "bank.csv"), []byte("Date,Description,Amount\n")
	for i := range rows {
		text = fmt.Appendf(text, "2026-03-%02d,Order %s,%d.25\n", 1+i*28/rows, rand.Text(), i)
	}
	if err := os.WriteFile(path, text, 0o600); err != nil {
		return err
	}
	c.run(site, "import", path, "--account", "assets:"+rand.Text(), "--currency", "USD", "--create")
	return nil
}

// BenchmarkCitiesThroughput has two members send batches of 1,000 payments through their gateways.
// It reports what the leader and a follower without a gateway spend on a payment.
func BenchmarkCitiesThroughput(b *testing.B) {
	for _, size := range []struct{ nodes, loss int }{{4, 0}, {4, 1}, {7, 0}, {16, 0}} {
		b.Run(fmt.Sprintf("nodes=%d/loss=%d", size.nodes, size.loss), func(b *testing.B) {
			const batch = 1000
			c := newCities(b, size.nodes, *comet)
			one, other := c.gateway(c.follower(1)), c.gateway(c.follower(2))
			c.shape(20, roundTrip/2, size.loss)
			sites := map[string]int{"leader": c.follower(0), "follower": c.follower(3)}
			before, began := c.spent(sites), time.Now()
			stopOne := c.repeat(4, func() error { return one.pay("/v1/batches/each", batch) })
			stopOther := c.repeat(4, func() error { return other.pay("/v1/batches/each", batch) })
			pause(b.Context(), 10*time.Second)
			payments := float64(batch * (stopOne() + stopOther()))
			b.ReportMetric(payments/time.Since(began).Seconds(), "payments/s")
			for name, after := range c.spent(sites) {
				b.ReportMetric(float64(after-before[name])/payments, name)
			}
		})
	}
}

func (c *cities) spent(sites map[string]int) map[string]int {
	all := make(map[string]int)
	for role, site := range sites {
		all[role+"-bytes"], _ = c.traffic(site)
		all[role+"-µs"] = centisecondsOf(c.nodes.Nodes[site].Pid()) * 10_000
	}
	return all
}
