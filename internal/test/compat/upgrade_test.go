package compat

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"juno"
	"juno/internal/node"
	"juno/internal/test/testenv"
)

// outdated are the releases whose ledgers need juno upgrade.
var outdated = slices.DeleteFunc(slices.Clone(releases), func(r release) bool {
	return releasedRules[r] == juno.RulesVersion()
})

var openAndPost = []string{
	`Open "assets:bank" kind asset floor none`,
	`Post ref "r" date 2026-01-31 debit "assets:bank" 7 USD, credit "alice" 7 USD`,
}

// upgraded returns a copy of one of the release's ledgers, raised to the newest rules version.
// Imports, idempotency keys and SQL transactions need that version.
func (r release) upgraded(t *testing.T, name string) string {
	t.Helper()
	dir := r.unpack(t, name)
	current(t).run(t, "upgrade", dir)
	return dir
}

// payAtomically requires that a statement of several rows applies whole or not at all, and that its
// payments have their ids.
func payAtomically(t *testing.T, at []string) {
	t.Helper()
	const insert = "INSERT INTO transfers (payment_id, source, target, amount, currency) " +
		"SELECT 'pay-' || value, 'alice', 'bob', %s, 'USD' FROM generate_series(1, 1000)"
	now := current(t)
	overdraft := fmt.Sprintf(insert, "iif(value = 999, 9999, 0)")
	now.refuses(t, "row 999 was refused", append([]string{"shell", "-c", overdraft}, at...)...)
	now.run(t, append([]string{"shell", "-c", fmt.Sprintf(insert, "0.01")}, at...)...)
	got := now.shell(t, at, "SELECT count(*) AS n, max(log_index) - min(log_index) AS span "+
		"FROM transfers WHERE payment_id LIKE 'pay-%'")[0]
	if want := "[map[n:1000 span:999]]"; fmt.Sprint(got) != want {
		t.Errorf("got %v, want %s", got, want)
	}
}

// A ledger of one node takes the newest commands after juno upgrade, which changes no earlier row.
func TestUpgradeDirectory(t *testing.T) {
	eachOf(t, outdated, func(t *testing.T, r release) {
		now, dir := current(t), r.unpack(t, "single")
		at := []string{dir, "--as", "alice"}
		if releasedRules[r] < juno.RulesJournal {
			now.refuses(t, "juno upgrade", "shell", dir, "--as", "bank", "-c", openAndPost[0])
		}
		const old = "SELECT * FROM transfers WHERE payment_id = transfer_id"
		before := fmt.Sprint(now.shell(t, at, old))
		for _, format := range []string{
			"upgraded to rules version %d", "has rules version %d already",
		} {
			want := fmt.Sprintf(format, juno.RulesVersion())
			if got := now.run(t, "upgrade", dir); !strings.Contains(got, want) {
				t.Errorf("got %q, want %q", got, want)
			}
		}
		payAtomically(t, at)
		if after := fmt.Sprint(now.shell(t, at, old)); after != before {
			t.Errorf("the old transfers were %s, and are %s", before, after)
		}
		now.shell(t, []string{dir, "--as", "bank"}, openAndPost...)
		now.run(t, "verify", dir)
	})
}

// A state that takes several steps to read is read whole before juno upgrade DIR ends.
func TestUpgradeLargeDirectory(t *testing.T) {
	testenv.Long(t)
	t.Parallel()
	now, dir := current(t), release("ddd072e").unpack(t, "single")
	texts := make([]string, 9999)
	for i := range texts {
		texts[i] = fmt.Sprint("CreateAccount zone-", i+1)
	}
	submit(t, dir, "alice", texts)
	now.run(t, "upgrade", dir)
	now.refuses(t, "E-NAME", "shell", dir, "--as", "bob", "-c", `Open "z\u{43e}ne-9999"`)
	now.run(t, "verify", dir)
}

// submit sends command texts to a ledger of one node as a batch, which every rules version takes.
func submit(t *testing.T, dir, client string, texts []string) {
	t.Helper()
	l, err := node.Open(dir, node.Options{})
	check(t, err)
	defer l.Close()
	c, err := l.Client(client)
	check(t, err)
	_, err = c.SubmitEach(t.Context(), texts, juno.Batch, nil)
	check(t, err)
}

// payUnderLoad has the client "load" pay 0.01 USD at a time to "sink". Each payment is retried
// under its request number until it is confirmed. The returned function stops the client, and
// requires that the ledger has each confirmed payment once.
func payUnderLoad(t *testing.T, client program, c *cluster) (stop func()) {
	client.shell(t, append(c.as("load"), "--request", "4000"), "CreateAccount load",
		"CreateAccount sink")
	client.shell(t, c.as("bank"), "AdjustAccount load 100 USD")
	quit, count := make(chan struct{}), make(chan int, 1)
	go func() {
		paid := 0
		for t.Context().Err() == nil {
			args := append([]string{"shell", "--request", fmt.Sprint(1 + paid)}, c.as("load")...)
			if client.try(t, append(args, "-c", "transfer(load->sink, 0.01 USD)")...).code != 0 {
				continue
			}
			paid++
			select {
			case <-quit:
				count <- paid
				return
			default:
			}
		}
	}()
	return func() {
		close(quit)
		want := fmt.Sprint(<-count)
		rows := current(t).shell(t, c.as("bank"),
			"SELECT count(*) AS n FROM transfers WHERE target = 'sink'")[0]
		if got := fmt.Sprint(rows[0]["n"]); got != want {
			t.Errorf("%s payments in the ledger, %s were confirmed", got, want)
		}
	}
}

// A cluster of the last release is upgraded node by node, and then by juno upgrade. No payment of
// the released client is lost or repeated, and that client goes on working.
func TestUpgradeClusterUnderLoad(t *testing.T) {
	testenv.Long(t)
	t.Parallel()
	old, now := lastRelease.program(t), current(t)
	c := newCluster(t, old, "--clients", "bank,alice,bob,load")
	c.start(t, old, 1, 2, 3, 4)
	openAccounts(t, old, c)
	stop := payUnderLoad(t, old, c)
	for n := 1; n <= 4; n++ {
		if n == 4 && slices.Contains(outdated, lastRelease) {
			now.refuses(t, "not upgraded:\nnode4 ", "upgrade", "--connect", c.dir)
		}
		c.start(t, now, n)
		c.status(t, now)
	}
	now.run(t, "upgrade", "--connect", c.dir)
	rules := now.shell(t, c.as("bank"), "SELECT value FROM settings WHERE name = 'rules_version'")
	if got, want := fmt.Sprint(rules[0][0]["value"]), fmt.Sprint(juno.RulesVersion()); got != want {
		t.Errorf("the cluster has rules version %s, want %s", got, want)
	}
	entry := now.shell(t, c.as("bank"), openAndPost...)[1][0]
	useCluster(t, old, c, 0, old, now)
	checkReceipt(t, old, c, fmt.Sprint(entry["log_index"]), old, now)
	payAtomically(t, c.as("alice"))
	stop()
	c.status(t, now)
	c.stop(t, 1, 2, 3, 4)
	for n := 1; n <= 4; n++ {
		now.run(t, "verify", c.node(n))
	}
}

// The last release continues a ledger that this version has written to, if state/ is deleted or put
// back, and reaches the same state.
func TestGoingBack(t *testing.T) {
	t.Parallel()
	old, now, top := lastRelease.program(t), current(t), t.TempDir()
	dir, kept := filepath.Join(top, "books"), filepath.Join(top, "kept")
	state := filepath.Join(dir, "state")
	const post = `Post date 2020-01-31 tag "k" "v" debit "cash" 1 USD, credit "shop" 1 USD`
	old.run(t, "init", dir)
	old.shell(t, []string{dir}, "CreateCurrency USD 2", `Open "cash" kind asset floor none`,
		`Open "shop"`, post)
	check(t, os.CopyFS(kept, os.DirFS(state)))
	now.run(t, "shell", dir, "-c", "batch test:600 "+post)
	for _, putBack := range []bool{true, false} {
		check(t, os.RemoveAll(state))
		if putBack {
			check(t, os.CopyFS(state, os.DirFS(kept)))
		}
		old.run(t, "shell", dir, "-c", `Assert "cash" 601 USD on 2020-01-31`)
		if got, want := hashesOf(t, old, dir), hashesOf(t, now, dir); got != want {
			t.Errorf("the release has the hashes %v, want %v", got, want)
		}
	}
}
