package conformance

import (
	"bytes"
	"context"
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"net/url"
	"os/exec"
	"strconv"
	"sync"
	"testing"

	"juno"
	"juno/internal/command/journal"
	"juno/internal/test/testcluster"
	"juno/internal/test/testcluster/servers"
	"juno/internal/test/testenv"
)

// The wallet has no floor, so only the conditions of its payers keep it at walletBound.
const (
	wallet        = `ann's ("wallet") \ ; }`
	walletOpening = 250
	walletBound   = 50
	walletPayers  = 32
	killEvery     = 45 // payments
	payPath       = "/v1/journal?balances=1"
)

func TestConditionsHoldOnOneNode(t *testing.T) {
	testenv.Long(t)
	drainWallet(t, func() {}, newLedger(t))
}

func TestConditionsHoldOnFourNodes(t *testing.T) {
	testenv.Long(t)
	dir, nodes := newCluster(t)
	var next juno.NodeID
	drainWallet(t, func() {
		next = next%4 + 1
		servers.Kill(nodes, next)
		nodes.Start(next)
	}, "--connect", dir)
}

// drainWallet lets concurrent payers take single dollars until the wallet is at its bound.
// Meanwhile it repeatedly calls killNode and kills the gateway.
func drainWallet(t *testing.T, killNode func(), ledger ...string) {
	name := journal.Quote(wallet)
	run(t, append(append([]string{"shell"}, ledger...), "-c", fmt.Sprintf(
		`Group { Open %s floor none; Post debit "bank" %d USD, credit %[1]s %[2]d USD }`,
		name, walletOpening))...)
	address := testcluster.Address(t, 1)
	args := append([]string{"gateway", "--listen", address, "--sign-as", signer}, ledger...)
	gateway := testcluster.Serve(t, exec.Command(testenv.Juno(t), args...), "")

	w := walletGateway{t, "http://" + address}
	// With this buffer, a kill meets requests in flight, and payers cannot outrun the next kill.
	applied := make(chan walletPayment, walletPayers/2)
	var payers sync.WaitGroup
	for i := range walletPayers {
		payers.Go(func() { w.pay(i, applied) })
	}
	go func() {
		payers.Wait()
		close(applied)
	}()
	var all []walletPayment
	for p := range applied {
		if all = append(all, p); len(all)%killEvery == 0 {
			gateway.Kill()
			killNode()
			gateway = testcluster.Serve(t, exec.Command(testenv.Juno(t), args...), "")
		}
	}

	if got, want := len(all), walletOpening-walletBound; got != want {
		t.Errorf("%d payments were acknowledged, want %d", got, want)
	}
	for _, p := range all {
		var again walletOutcome
		w.ask(payPath, p.body, &again)
		if !again.Replayed || again.Index != p.Index || again.Balances == nil ||
			p.Balances != nil && !bytes.Equal(again.Balances, p.Balances) {
			t.Errorf("a retry of entry %d: %+v", p.Index, again)
		}
	}
	var history struct{ Rows json.RawMessage }
	w.ask("/v1/query", map[string]any{
		"sql": "SELECT min(balance), count(*) FROM accounts_history " +
			"WHERE name = ? AND version > 0",
		"args": []string{wallet},
	}, &history)
	want := fmt.Sprintf(`[["%d",%d]]`, walletBound, len(all)+1)
	if string(history.Rows) != want {
		t.Errorf("the lowest balance and the number of changes are %s, want %s", history.Rows, want)
	}
}

type walletOutcome struct {
	Code     string // empty if it was applied
	Index    juno.Index
	Replayed bool
	Balances json.RawMessage // absent if a kill has interrupted their query
}

// walletPayment is an applied payment with its request.
type walletPayment struct {
	walletOutcome
	body any
}

type walletGateway struct {
	t   *testing.T
	url string
}

// pay takes dollars until the wallet is at its bound. A payer uses one of the lower bounds, or
// decides by the balance that it has read and expects its version.
func (w walletGateway) pay(payer int, applied chan<- walletPayment) {
	field := []string{"balance_min", "available_min", "version"}[payer%3]
	for n := 0; ; {
		var value any = strconv.Itoa(walletBound)
		if field == "version" {
			var page struct {
				Balances []struct {
					Balance int `json:",string"`
					Version int
				}
			}
			w.ask("/v1/balances?account="+url.QueryEscape(wallet), nil, &page)
			if len(page.Balances) == 0 || page.Balances[0].Balance <= walletBound {
				return
			}
			value = page.Balances[0].Version
		}
		p := walletPayment{body: map[string]any{
			"reference": fmt.Sprint(payer, "-", n),
			"postings": []map[string]string{
				{"account": wallet, "debit": "1", "currency": "USD"},
				{"account": "bank", "credit": "1", "currency": "USD"},
			},
			"expect": []map[string]any{{"account": wallet, "currency": "USD", field: value}},
		}}
		switch w.ask(payPath, p.body, &p.walletOutcome); {
		case p.Code == "" && p.Index != 0 && n < walletOpening:
			applied <- p
			n++
		case p.Code == "E-REQUIRE":
			return
		case p.Code != string(juno.CodeConflict):
			w.t.Errorf("payment %d of payer %d: %+v", n, payer, p.walletOutcome)
			return
		}
	}
}

// ask repeats a request until it gets status 200, or 422 for a refusal. A body makes it a POST.
func (w walletGateway) ask(path string, body, into any) {
	ctx, cancel := context.WithTimeout(w.t.Context(), testcluster.Timeout)
	defer cancel()
	err := testcluster.Poll(ctx, func() error { return w.try(ctx, path, body, into) })
	if err != nil {
		w.t.Errorf("%s: %v", path, err)
	}
}

func (w walletGateway) try(ctx context.Context, path string, body, into any) error {
	method, text := http.MethodGet, []byte(nil)
	if body != nil {
		method = http.MethodPost
		text, _ = json.Marshal(body) // it has only strings and numbers
	}
	r, err := http.NewRequestWithContext(ctx, method, w.url+path, bytes.NewReader(text))
	if err != nil {
		return err
	}
	r.Header.Set("Content-Type", "application/json")
	response, err := http.DefaultClient.Do(r)
	if err != nil {
		return err
	}
	defer response.Body.Close()
	status := response.StatusCode
	answered := status == http.StatusOK || status == http.StatusUnprocessableEntity
	if text, err = io.ReadAll(response.Body); err != nil || !answered {
		return fmt.Errorf("%s %s: %v", response.Status, text, err)
	}
	return json.Unmarshal(text, into)
}
