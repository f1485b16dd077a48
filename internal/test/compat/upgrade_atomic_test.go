package compat

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"juno"
	"juno/internal/test/testenv"
)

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

// The upgrade changes no earlier row. A release with older rules refuses the ledger afterwards,
// also if it has to replay the log, and leaves it intact.
func TestUpgradeDirectoryToAtomicRules(t *testing.T) {
	eachRelease(t, func(t *testing.T, r release) {
		now, dir := current(t), r.unpack(t, "single")
		at := []string{dir, "--as", "alice"}
		const old = "SELECT * FROM transfers WHERE payment_id = transfer_id"
		before := fmt.Sprint(now.shell(t, at, old))
		now.run(t, "upgrade", dir)
		payAtomically(t, at)
		if after := fmt.Sprint(now.shell(t, at, old)); after != before {
			t.Errorf("the old transfers were %s, and are %s", before, after)
		}
		if *withReleases && releasedRules[r] >= 3 && releasedRules[r] < juno.RulesVersion() {
			pay := append([]string{"shell", "-c", "transfer(alice->bob, 1 USD)"}, at...)
			r.program(t).refuses(t, "/state has version", pay...)
			check(t, os.RemoveAll(filepath.Join(dir, "state")))
			r.program(t).refuses(t, "this program knows", pay...)
			if got := fmt.Sprint(now.shell(t, at, old)); got != before {
				t.Errorf("after the release ran: %s, want %s", got, before)
			}
		}
		now.run(t, "verify", dir)
	})
}

// A state that takes several steps to read is read whole before juno upgrade DIR ends.
func TestUpgradeLargeDirectory(t *testing.T) {
	testenv.Long(t)
	t.Parallel()
	now, dir := current(t), release("ddd072e").unpack(t, "single")
	now.run(t, "shell", dir, "--as", "alice", "-c",
		"INSERT INTO accounts (name) SELECT 'zone-' || value FROM generate_series(1, 9999)")
	now.run(t, "upgrade", dir)
	now.refuses(t, "E-NAME", "shell", dir, "--as", "bob", "-c", `Open "z\u{43e}ne-9999"`)
	now.run(t, "verify", dir)
}

// A cluster of eb8a9c4 is upgraded node by node under the load of its client, and then to rules
// version 6. No payment is lost or repeated.
func TestUpgradeClusterToAtomicRules(t *testing.T) {
	testenv.Long(t)
	old, now := release("eb8a9c4").program(t), current(t)
	t.Parallel()
	c := newCluster(t, old, "--clients", "bank,alice,bob,load")
	c.start(t, old, 1, 2, 3, 4)
	openAccounts(t, old, c)
	old.shell(t, append(c.as("load"), "--request", "4000"), "CreateAccount load",
		"CreateAccount sink")
	old.shell(t, c.as("bank"), "AdjustAccount load 100 USD")
	stop := payUntil(t, old, c)
	for n := 1; n <= 4; n++ {
		if n == 4 {
			now.refuses(t, "cannot run rules version 6", "upgrade", "--connect", c.dir)
		}
		c.start(t, now, n)
		c.status(t, now)
	}
	if got := now.run(t, "upgrade", "--connect", c.dir); !strings.Contains(got, "version 6") {
		t.Errorf("juno upgrade: %s", got)
	}
	useCluster(t, old, c, 0, old, now)
	payAtomically(t, c.as("alice"))
	paid := stop()
	rows := old.shell(t, c.as("bank"),
		"SELECT count(*) AS n FROM transfers WHERE target = 'sink'")[0]
	if got, want := fmt.Sprint(rows[0]["n"]), fmt.Sprint(paid); got != want {
		t.Errorf("%s payments in the ledger, %s were confirmed", got, want)
	}
	c.status(t, now)
	c.stop(t, 1, 2, 3, 4)
	for n := 1; n <= 4; n++ {
		now.run(t, "verify", c.node(n))
	}
}
