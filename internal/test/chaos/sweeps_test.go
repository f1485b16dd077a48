//go:build linux

package chaos

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"math/rand/v2"
	"net/http"
	"os/exec"
	"path/filepath"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgconn"

	"juno/internal/test/testcluster"
	"juno/internal/test/testenv"
)

const (
	payers = 32
	// A round lasts for sweepKills kills. Between two kills, the job makes one payout of each form.
	sweepKills, payoutForms = 6, 3
	// payoutFee is the stated credit of each payout. Every sale is larger.
	payoutFee = 25
)

// TestSweeps lets 32 payers credit one account while a job sweeps it, and kills the processes
// meanwhile. Everybody retries under the same reference. No sweep may conflict, and each must take
// exactly what the account had available.
func TestSweeps(t *testing.T) {
	testenv.Long(t)
	for _, nodes := range []int{1, 4} {
		t.Run(fmt.Sprint(nodes, " nodes"), func(t *testing.T) {
			ctx, cancel := context.WithTimeout(t.Context(), roundPatience)
			defer cancel()
			m := newMarket(t, nodes)
			m.send(ctx, "/v1/commands", `{"text":"Group ref \"setup\" { `+
				`Do \"CreateCurrency USD 0\"; Open \"cards\" floor none; Open \"seller\"; `+
				`Open \"fees\"; Open \"bank\" }"}`)
			m.run(ctx)
			m.audit(ctx)
			t.Logf("%d USD of sales, %d payouts, %d retries", m.sold.Load(), m.payouts.Load(),
				m.retries.Load())
		})
	}
}

// market is a ledger behind one gateway, and the totals that its applications were told.
type market struct {
	t       *testing.T
	gateway *gatewayProcess
	victims []*instance
	web     *http.Client

	sold, payouts, retries atomic.Int64
}

func newMarket(t *testing.T, nodes int) *market {
	home, program := filepath.Join(t.TempDir(), "books"), testenv.Juno(t)
	m := &market{t: t, web: &http.Client{Transport: &http.Transport{MaxIdleConnsPerHost: payers}}}
	t.Cleanup(m.web.CloseIdleConnections)
	if nodes > 1 {
		w := found(t, home, plan{nodes: nodes, owned: true}, binaries{honest: program})
		w.start()
		m.gateway, m.victims = startGateway(w, home+"-gateway"), w.nodes
		return m
	}
	noError(t, exec.Command(program, "init", home, "--clients", clientName(0)).Run())
	web, postgres := testcluster.Address(t, 1), testcluster.Address(t, 1)
	m.gateway = &gatewayProcess{http: web, postgres: postgres, instance: &instance{
		t: t, path: home, journal: home + ".log", binary: program, words: []string{
			"gateway", home, "--listen", web, "--pg", postgres, "--sign-as", clientName(0),
		},
	}}
	noError(t, m.gateway.start())
	return m
}

// run pays, sweeps and kills. At its end, a last payout has emptied the account.
func (m *market) run(ctx context.Context) {
	running, stop := context.WithCancel(ctx)
	var payments, job sync.WaitGroup
	for i := range payers {
		payments.Go(func() {
			for n := 0; running.Err() == nil; n++ {
				m.sell(ctx, fmt.Sprint("sale-", i, "-", n), payoutFee+1+int64(i*n%1000))
			}
		})
	}
	sweeping, stopJob := context.WithCancel(ctx)
	job.Go(func() {
		for sweeping.Err() == nil {
			m.payOut(ctx)
		}
	})
	m.kill(ctx)
	// The job stops first, because its current payout may wait for a sale.
	stopJob()
	job.Wait()
	stop()
	payments.Wait()
	m.sell(ctx, "sale-last", payoutFee+1)
	m.payOut(ctx)
}

// kill kills the gateway every third time, and otherwise each node of a cluster in turn. It waits
// for payouts, so that a slow machine makes the round longer and not weaker.
func (m *market) kill(ctx context.Context) {
	rng, next := rand.New(rand.NewPCG(*seed, 0)), 0
	for i := range sweepKills {
		for until := m.payouts.Load() + payoutForms; m.payouts.Load() < until && ctx.Err() == nil; {
			pause(ctx, time.Millisecond)
		}
		pause(ctx, time.Duration(rng.IntN(30_000))*time.Microsecond)
		victim := m.gateway.instance
		if len(m.victims) > 0 && i%3 != 0 {
			victim, next = m.victims[next%len(m.victims)], next+1
		}
		if err := errors.Join(victim.kill(), victim.start()); err != nil {
			m.t.Error(err)
		}
	}
}

func (m *market) sell(ctx context.Context, reference string, amount int64) {
	m.send(ctx, "/v1/journal", fmt.Sprintf(`{"reference":%q,"postings":[`+
		`{"account":"cards","debit":"%d","currency":"USD"},`+
		`{"account":"seller","credit":"%[2]d","currency":"USD"}]}`, reference, amount))
	m.sold.Add(amount)
}

// payOut makes the next payout: a sweep, a pending sweep with its capture, or a sweep in a SQL
// transaction. It then sends the sweep again, as a job would that has crashed before noting it.
func (m *market) payOut(ctx context.Context) {
	n := m.payouts.Load()
	reference := fmt.Sprint("payout-", n)
	body := fmt.Sprintf(`{"reference":%q,"postings":[`+
		`{"account":"seller","debit":"all","currency":"USD"},`+
		`{"account":"fees","credit":"%d","currency":"USD"},`+
		`{"account":"bank","credit":"rest","currency":"USD"}]}`, reference, payoutFee)
	path := "/v1/journal"
	switch n % payoutForms {
	case 0:
		m.send(ctx, path, body)
	case 1:
		path = "/v1/pending"
		m.send(ctx, path, body)
		m.send(ctx, "/v1/pending/captures",
			fmt.Sprintf(`{"entry":%q,"reference":"sent-%d"}`, reference, n))
	default:
		m.retry(ctx, reference, func() (bool, error) { return m.sweepInSQL(ctx, reference) })
	}
	if !m.send(ctx, path, body) {
		m.t.Errorf("%s was not replayed", reference)
	}
	m.payouts.Add(1)
}

// retry repeats an attempt until it is done, or reports an error that a retry must not cause.
func (m *market) retry(ctx context.Context, what string, attempt func() (bool, error)) {
	for ; ; pause(ctx, 20*time.Millisecond) {
		done, err := attempt()
		if err = errors.Join(err, ctx.Err()); err != nil {
			m.t.Errorf("%s: %v", what, err)
		}
		if done || err != nil {
			return
		}
		m.retries.Add(1)
	}
}

// send repeats a write until it is applied, and reports whether that was a replay. The only refusal
// that it accepts is that of a sweep that has found nothing.
func (m *market) send(ctx context.Context, path, body string) (replayed bool) {
	m.retry(ctx, body, func() (bool, error) {
		r, _ := http.NewRequestWithContext(ctx, http.MethodPost, "http://"+m.gateway.http+path,
			strings.NewReader(body))
		r.Header.Set("Content-Type", "application/json")
		response, err := m.web.Do(r)
		if err != nil {
			return false, nil
		}
		defer response.Body.Close()
		var answer struct {
			Code, Title string
			Replayed    bool
		}
		unread := json.NewDecoder(response.Body).Decode(&answer) != nil
		switch status := response.StatusCode; {
		case unread, status >= 500, answer.Code == "E-FUNDS" && strings.Contains(body, `"all"`):
			return false, nil
		case status != http.StatusOK:
			return false, fmt.Errorf("status %d: %s %s", status, answer.Code, answer.Title)
		}
		replayed = answer.Replayed
		return true, nil
	})
	return replayed
}

func (m *market) connect(ctx context.Context) (*pgx.Conn, error) {
	return pgx.Connect(ctx, "postgres://app@"+m.gateway.postgres+"/juno?sslmode=disable")
}

// sweepInSQL makes one attempt at a payout in a transaction. A conflict is an error.
func (m *market) sweepInSQL(ctx context.Context, reference string) (done bool, _ error) {
	conn, err := m.connect(ctx)
	if err != nil {
		return false, nil
	}
	defer conn.Close(ctx)
	err = pgx.BeginFunc(ctx, conn, func(tx pgx.Tx) error {
		_, err := tx.Exec(ctx, "CALL Post ref $1 debit 'seller' all USD, credit 'fees' $2 USD, "+
			"credit 'bank' rest USD", reference, payoutFee)
		return err
	})
	if e, ok := errors.AsType[*pgconn.PgError](err); ok &&
		(e.Code == "40001" || e.Code == "23505" || strings.HasPrefix(e.Code, "42")) {
		return false, err
	}
	return err == nil, nil
}

// audit follows the seller's account through the log, and compares the totals with what the
// applications were told.
func (m *market) audit(ctx context.Context) {
	conn, err := m.connect(ctx)
	noError(m.t, err)
	defer conn.Close(ctx)
	rows, _ := conn.Query(ctx, `SELECT reference, amount::bigint FROM (
		SELECT log_index, reference, amount FROM postings WHERE account = 'seller' UNION ALL
		SELECT log_index, reference, amount FROM pending_changes
		WHERE account = 'seller' AND event = 'placed') AS changes ORDER BY log_index`)
	var reference string
	var amount, available, payouts int64
	_, err = pgx.ForEachRow(rows, []any{&reference, &amount}, func() error {
		switch kind, _, _ := strings.Cut(reference, "-"); {
		case kind == "sale":
			available += amount
		case kind == "payout" && amount != available:
			return fmt.Errorf("%s took %d of %d", reference, amount, available)
		case kind == "payout":
			available, payouts = 0, payouts+1
		}
		return nil
	})
	noError(m.t, err)
	var got string
	noError(m.t, conn.QueryRow(ctx, `SELECT string_agg(name || ' ' || available::bigint, ', ' `+
		`ORDER BY name) FROM accounts WHERE currency = 'USD'`).Scan(&got))
	sold, fees := m.sold.Load(), payoutFee*m.payouts.Load()
	want := fmt.Sprintf("bank %d, cards %d, fees %d, seller 0", sold-fees, -sold, fees)
	if got != want || payouts != m.payouts.Load() || m.retries.Load() == 0 {
		m.t.Errorf("got %s after %d payouts and %d retries, want %s after %d payouts", got, payouts,
			m.retries.Load(), want, m.payouts.Load())
	}
}
