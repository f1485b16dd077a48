//go:build linux

package chaos

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"math/rand/v2"
	"net"
	"net/http"
	"sync"
	"time"

	"github.com/jackc/pgx/v5"

	"juno"
)

// answerPatience is how long a worker waits for an answer that it does not give up on purpose.
const answerPatience = 30 * time.Second

// worker is one thread of the application. It has a session with each gateway.
type worker struct {
	*application
	account  string // that it pays to
	rng      *rand.Rand
	sessions []*session
}

// session is a worker's use of one gateway. One goroutine uses it at a time.
type session struct {
	*application
	gateway *gatewayProcess
	rng     *rand.Rand
	took    time.Duration // by the last write that was answered
	conn    *pgx.Conn     // to the PostgreSQL port; nil: none
}

func newWorker(a *application, account string, rng *rand.Rand) *worker {
	k := &worker{application: a, account: account, rng: rng}
	for _, g := range a.gateways {
		k.sessions = append(k.sessions, &session{
			application: a, gateway: g, rng: rand.New(rand.NewPCG(rng.Uint64(), 0)),
		})
	}
	return k
}

// run starts jobs until running ends. ctx bounds their retries.
func (k *worker) run(ctx, running context.Context) {
	jobs := []func(context.Context){
		k.payByKey, k.raceKey, k.tipByKey, k.refuseByKey, k.tipByHTTP, k.tipByHTTP, k.tipBySQL,
		k.tipBySQL, k.tipByClient, k.commit, k.commit, k.abandon, k.payInvoice,
	}
	for running.Err() == nil {
		jobs[k.rng.IntN(len(jobs))](ctx)
		pause(running, time.Duration(k.rng.IntN(20))*time.Millisecond)
	}
	for _, s := range k.sessions {
		s.disconnect()
	}
}

// any returns the session with either gateway.
func (k *worker) any() *session { return k.sessions[k.rng.IntN(len(k.sessions))] }

// both runs a function on both sessions at once.
func (k *worker) both(do func(i int, s *session)) {
	var group sync.WaitGroup
	for i, s := range k.sessions {
		group.Go(func() { do(i, s) })
	}
	group.Wait()
}

// retry repeats an attempt until it reports that it is done.
func (a *application) retry(ctx context.Context, o *order, attempt func() bool) {
	for !attempt() {
		if pause(ctx, 20*time.Millisecond); ctx.Err() != nil {
			a.fail("%s, %s, never got an answer", o.text(), o.what)
			return
		}
	}
}

// patience returns how long a write is waited for. One in eight is given up early, so that its
// retry can overtake it.
func (s *session) patience() time.Duration {
	if s.rng.IntN(8) == 0 {
		return time.Millisecond + time.Duration(s.rng.Float64()*float64(s.took))
	}
	return answerPatience
}

// write makes a call that may move money, and offers it as the target of a kill.
func (s *session) write(
	ctx context.Context, via protocol, call func(context.Context) (a answer, broken bool),
) answer {
	ctx, cancel := context.WithTimeout(ctx, s.patience())
	defer cancel()
	select {
	case s.gateway.writes[via] <- s.took:
	default:
	}
	began := time.Now()
	a, broken := call(ctx)
	deadline, _ := ctx.Deadline()
	switch {
	case a == applied:
		s.took = time.Since(began)
		s.writes.Add(1)
	case a == unknown && (!broken || time.Now().After(deadline)):
		s.count(gaveUp)
	case a == unknown:
		s.count(lostWrite[via])
	}
	return a
}

// post sends JSON, and decodes a response with status 200, or the logged refusal of a command. The
// status is 0 if the connection broke.
func (s *session) post(ctx context.Context, path, key string, in, out any) (status int, sent bool) {
	body, _ := json.Marshal(in)
	r, _ := http.NewRequestWithContext(ctx, http.MethodPost, "http://"+s.gateway.http+path,
		bytes.NewReader(body))
	r.Header.Set("Content-Type", "application/json")
	if key != "" {
		r.Header.Set("Idempotency-Key", key)
		r.GetBody = nil // or net/http would retry by itself, and hide the broken connection
	}
	response, err := s.web.Do(r)
	if err != nil {
		var op *net.OpError
		return 0, !errors.As(err, &op) || op.Op != "dial"
	}
	defer response.Body.Close()
	if body, err = io.ReadAll(response.Body); err != nil {
		return 0, true
	}
	switch response.StatusCode {
	case http.StatusTooManyRequests, http.StatusServiceUnavailable, http.StatusGatewayTimeout:
	case http.StatusUnprocessableEntity:
		if o, ok := out.(*outcome); !ok || json.Unmarshal(body, o) != nil || o.Index == 0 {
			s.fail("POST %s %v: %s: %s", path, in, response.Status, body)
		}
	default:
		if response.StatusCode != http.StatusOK || json.Unmarshal(body, out) != nil {
			s.fail("POST %s %v: %s: %s", path, in, response.Status, body)
		}
	}
	return response.StatusCode, true
}

// outcome is the response to a command. It is zero if there was none.
type outcome struct {
	Status   any // "applied", or the number 422 in a refusal
	Index    juno.Index
	Replayed bool
}

// send submits a text over HTTP, once.
func (s *session) send(ctx context.Context, key, text string) (got outcome, a answer) {
	via := viaHTTP
	if key != "" {
		via = viaKey
	}
	a = s.write(ctx, via, func(ctx context.Context) (answer, bool) {
		status, sent := s.post(ctx, "/v1/commands", key, map[string]string{"text": text}, &got)
		switch {
		case got.Status == "applied":
			return applied, false
		case status == 0 && sent, status == http.StatusGatewayTimeout:
			return unknown, status == 0
		}
		return failed, false
	})
	return got, a
}

// sendKeyed submits a text until there is an outcome. pick chooses the gateway of each attempt.
func (k *worker) sendKeyed(
	ctx context.Context, pick func() *session, o *order, key, text string,
) (got outcome) {
	k.retry(ctx, o, func() bool {
		got, _ = pick().send(ctx, key, text)
		return got.Status != nil
	})
	if got.Replayed {
		k.count(keyReplayed)
	}
	return got
}

// paid notes the outcome of an order that the ledger has no reason to refuse.
func (k *worker) paid(ctx context.Context, o *order, got outcome) {
	if got.Status != "applied" {
		k.fail("%s, %s: %+v", o.text(), o.what, got)
		return
	}
	k.told(o, applied, got.Index)
	k.readBack(ctx, o)
}

// wantReplay wants the second outcome under a key to repeat the first.
func (k *worker) wantReplay(o *order, first, second outcome) {
	if second.Status != first.Status || second.Index != first.Index ||
		!first.Replayed && !second.Replayed {
		k.fail("%s, %s: one key has the outcomes %+v and %+v", o.text(), o.what, first, second)
	}
}

func (k *worker) newKey() string { return fmt.Sprintf("%s-%x", k.account, k.rng.Uint64()) }

// payByKey pays with an Idempotency-Key, and then repeats the call.
func (k *worker) payByKey(ctx context.Context) {
	o, key := k.order("with a key", "bank", k.account), k.newKey()
	first := k.sendKeyed(ctx, k.any, o, key, o.text())
	k.paid(ctx, o, first)
	k.wantReplay(o, first, k.sendKeyed(ctx, k.any, o, key, o.text()))
}

// raceKey sends one key to both gateways at once.
func (k *worker) raceKey(ctx context.Context) {
	o, key := k.order("with a key at both gateways", "bank", k.account), k.newKey()
	var got [2]outcome
	k.both(func(i int, s *session) {
		got[i] = k.sendKeyed(ctx, func() *session { return s }, o, key, o.text())
	})
	k.paid(ctx, o, got[0])
	k.wantReplay(o, got[0], got[1])
	k.count(keyRaced)
}

// refuseByKey is refused for lack of funds. No attempt may pay once the funds have arrived.
func (k *worker) refuseByKey(ctx context.Context) {
	o, key := k.order("refused with a key", "", k.account), k.newKey()
	o.source = fmt.Sprint("purse", o.amount)
	k.sendKeyed(ctx, k.any, o, k.newKey(), fmt.Sprintf("Open %q", o.source))
	first := k.sendKeyed(ctx, k.any, o, key, o.text())
	funds := k.order("funds after a refusal", "bank", o.source)
	k.paid(ctx, funds, k.sendKeyed(ctx, k.any, funds, k.newKey(), funds.text()))
	k.wantReplay(o, first, k.sendKeyed(ctx, k.any, o, key, o.text()))
	k.count(refusalReplayed)
}

// tipByKey sends the text of other calls under a new key.
func (k *worker) tipByKey(ctx context.Context) {
	o := k.tip()
	k.paid(ctx, o, k.sendKeyed(ctx, k.any, o, k.newKey(), o.text()))
}

// tipByHTTP sends the text of other calls without a key, so it cannot retry.
func (k *worker) tipByHTTP(ctx context.Context) {
	o := k.tip()
	got, a := k.any().send(ctx, "", o.text())
	if got.Replayed {
		k.fail("%s, %s: a new call is answered as a replay: %+v", o.text(), o.what, got)
	}
	k.told(o, a, got.Index)
}

// tipByClient sends the text of other calls with the Go client.
func (k *worker) tipByClient(ctx context.Context) {
	o := k.tip()
	within, cancel := context.WithTimeout(ctx, k.any().patience())
	defer cancel()
	got, err := k.client.SubmitEach(within, []string{o.text()}, juno.Single, nil)
	switch {
	case err != nil:
	case errors.Is(got[0].Err, juno.ErrUnknown):
		k.told(o, unknown, 0)
	case got[0].Err == nil && got[0].Result.Status == juno.StatusOK:
		k.count(clientPaid)
		k.paid(ctx, o, outcome{Status: "applied", Index: got[0].Index})
	}
}

// tipCalls is how many calls share a text. It is small so that most such orders have no unknown
// call, which would hide a lost or a repeated payment.
const tipCalls = 8

// tip returns an order that other workers are sending too.
func (a *application) tip() *order {
	a.tips.Lock()
	defer a.tips.Unlock()
	if a.tips.calls%tipCalls == 0 {
		a.tips.order = a.order("an equal text", "bank", "tips")
	}
	a.tips.calls++
	return a.tips.order
}

// readBack wants a query at either gateway to see the acknowledged calls of an order.
func (k *worker) readBack(ctx context.Context, o *order) {
	ctx, cancel := context.WithTimeout(ctx, answerPatience)
	defer cancel()
	s, want := k.any(), k.acknowledged(o)
	got, ok, how := 0, false, "HTTP"
	switch way := k.rng.IntN(3); {
	case way == 0 || s.connect(ctx) != nil:
		var result struct{ Rows [][]int }
		s.post(ctx, "/v1/query", "", map[string]string{"sql": o.countQuery()}, &result)
		if ok = len(result.Rows) == 1; ok {
			got = result.Rows[0][0]
		}
	case way == 1:
		how = "SQL"
		got, ok = s.countPaid(ctx, o)
	default:
		how = "a transaction"
		if s.exec(ctx, "BEGIN") == nil {
			got, ok = s.countPaid(ctx, o)
		}
		s.rollback(ctx)
	}
	if !ok {
		return
	}
	if k.count(readBack); got < want {
		k.fail("%s, %s: %s reads %d payments after %d were acknowledged", o.text(), o.what, how,
			got, want)
	}
}

func (o *order) countQuery() string {
	return fmt.Sprintf("SELECT count(*) FROM transfers WHERE target = '%s' AND amount = %d",
		o.target, o.amount)
}
