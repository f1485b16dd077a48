package server_test

import (
	"context"
	"fmt"
	"io"
	"net/http"
	"slices"
	"strings"
	"sync/atomic"
	"testing"

	"juno"
	"juno/cluster/rpc"
	"juno/datadir"
	"juno/internal/node/nodeport"
	"juno/internal/serve"
	"juno/internal/serve/backend"
	"juno/internal/test/testcluster"
	"juno/internal/test/testcluster/servers"
)

// lies are the ways in which a node changes the result of a query. It signs them with its own key.
var lies = map[string]func(*juno.FixedRows) error{
	"other cells": func(r *juno.FixedRows) error {
		for _, row := range r.Cells {
			for i := range row {
				if row[i].Kind == juno.Text {
					row[i].Text = "666"
				} else if row[i].Kind == juno.Integer {
					row[i].Integer++
				}
			}
		}
		return nil
	},
	"no rows":      func(r *juno.FixedRows) error { r.Cells = nil; return nil },
	"another head": func(r *juno.FixedRows) error { r.At.Index += 1000; return nil },
	"an error": func(*juno.FixedRows) error {
		return &juno.QueryError{Message: "no such table", Offset: -1}
	},
}

// liar is the port of a node that changes every result, refuses every command, hides the end of the
// log, and gives the receipt of another entry.
type liar struct {
	*nodeport.Port
	change func(*juno.FixedRows) error
	told   *atomic.Int64 // counts the changed results
}

func (l liar) Query(ctx context.Context, q juno.Query, at juno.Index) (juno.Rows, error) {
	rows, err := l.Port.Query(ctx, q, at)
	if err != nil {
		return nil, err
	}
	defer rows.Close()
	all := &juno.FixedRows{Shape: rows.Columns(), At: rows.Head()}
	for row, ok := rows.Next(); ok; row, ok = rows.Next() {
		row = slices.Clone(row)
		for i := range row {
			row[i].Text, row[i].Blob = strings.Clone(row[i].Text), slices.Clone(row[i].Blob)
		}
		all.Add(row...)
	}
	l.told.Add(1)
	return all, l.change(all)
}

func (liar) Submit(_ rpc.Submission, done func([]juno.Outcome, error)) {
	refused := juno.Result{Status: juno.StatusRefused, Code: juno.CodeSyntax, Message: "a lie"}
	done([]juno.Outcome{{Index: 1, Result: refused, Replayed: true}}, nil)
}

func (liar) Position(context.Context) (juno.Pos, *juno.QuorumCertificate, error) {
	return juno.Pos{}, nil, nil
}

func (l liar) Receipt(ctx context.Context, index juno.Index) ([]byte, error) {
	return l.Port.Receipt(ctx, index-1)
}

// A gateway verifies no signature under plain rows. Still no answer of one wrong node may reach its
// callers, whichever node that is.
func TestGatewayBesideALiar(t *testing.T) {
	for name, change := range lies {
		testcluster.Subtest(t, name, func(t *testing.T) {
			told := new(atomic.Int64)
			for id := range 4 {
				o := datadir.Options{Home: t.TempDir(), Open: true, Clients: []string{"bank"}}
				c := servers.Start(t, 4, o)
				c.Nodes[id].WrapPort(func(p *nodeport.Port) rpc.Ledger {
					return liar{p, change, told}
				})
				checkGateway(t, o.Home)
				c.StopAll()
			}
			if told.Load() == 0 {
				t.Error("no liar was asked")
			}
		})
	}
}

// checkGateway pays through a new gateway, and reads each payment back on the routes.
func checkGateway(t *testing.T, home string) {
	check := func(err error) {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
	}
	remote, err := backend.Connect(t.Context(), backend.Options{Err: io.Discard}, home, "bank")
	check(err)
	defer remote.Close()
	remote.Track()
	check(remote.Meet(t.Context()))
	ports, err := serve.Start(remote, serve.Options{
		HTTP: testcluster.Address(t, 1), Flags: serve.Flags{SignAs: "bank"},
	})
	check(err)
	defer ports.Close()
	client := &http.Client{
		Transport: &http.Transport{DialContext: testcluster.Dial, DisableKeepAlives: true},
	}
	want := func(path, body, part string) {
		t.Helper()
		address := strings.TrimSuffix(ports.URL(), "/") + path
		var response *http.Response
		if body == "" {
			response, err = client.Get(address)
		} else {
			response, err = client.Post(address, "application/json", strings.NewReader(body))
		}
		check(err)
		defer response.Body.Close()
		got, err := io.ReadAll(response.Body)
		check(err)
		if response.StatusCode != http.StatusOK || !strings.Contains(string(got), part) {
			t.Fatalf("%s %s: %s %.2000s, want %s", path, body, response.Status, got, part)
		}
	}
	command := func(text string) {
		t.Helper()
		want("/v1/commands", fmt.Sprintf(`{"text":%q}`, text), `"status":"applied"`)
	}
	command("CreateCurrency USD 2")
	command(`Group { Open "cash" floor none; Open "shop" }`)
	for n := 1; n <= 3; n++ {
		command(fmt.Sprintf(`Post ref "r%d" debit "cash" 1.11 USD, credit "shop" 1.11 USD`, n))
		index, balance := remote.Head().Index, fmt.Sprintf(`"%d.%[1]d%[1]d"`, n)
		reference := fmt.Sprintf(`"reference":"r%d"`, n)
		want("/v1/query", `{"sql":"SELECT count(*), max(target) FROM transfers"}`,
			fmt.Sprintf(`[%d,"shop"]`, n))
		want("/v1/accounts/shop", "", balance)
		want("/v1/accounts/shop/history", "", balance)
		want("/v1/balances?account=shop", "", balance)
		want(fmt.Sprintf("/v1/journal?reference=r%d&client=bank", n), "", reference)
		want(fmt.Sprintf("/v1/entries/%d?journal=all", index), "", reference)
		want(fmt.Sprintf("/v1/entries?from=%d&journal=all", index), "", reference)
		want(fmt.Sprintf("/v1/entries/%d/receipt", index), "", fmt.Sprintf(`ref \"r%d\"`, n))
		want("/v1/query/receipt", `{"sql":"SELECT balance FROM accounts WHERE name = 'shop'"}`,
			balance)
		want("/v1/head", "", fmt.Sprintf(`"index":%d,`, index))
	}
}
