package compat

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"juno"
	"juno/internal/test/testenv"
)

// beforeRules3 are the releases whose ledgers need juno upgrade for journal commands.
var beforeRules3 = releases[:2]

var openAndPost = []string{
	`Open "assets:bank" kind asset floor none`,
	`Post ref "r" date 2026-01-31 debit "assets:bank" 7 USD, credit "alice" 7 USD`,
}

// refuses requires that a command fails, and says why.
func (p program) refuses(t *testing.T, why string, args ...string) {
	t.Helper()
	if r := p.try(t, args...); r.code == 0 || !strings.Contains(r.stdout+r.stderr, why) {
		t.Errorf("%s %q: want a failure with %q, got exit code %d\n%s%s", filepath.Base(string(p)),
			args, why, r.code, r.stdout, r.stderr)
	}
}

// refusesLedger requires that a release reads nothing that the current program makes of a ledger,
// and leaves it intact.
func refusesLedger(t *testing.T, old program, dir string) {
	t.Helper()
	now, tmp := current(t), t.TempDir()
	at := func(name string) string { return filepath.Join(tmp, name) }
	now.run(t, "backup", dir, at("backup"))
	now.run(t, "snapshot", "export", dir, at("whole.juno"), "--whole")
	now.run(t, "snapshot", "export", dir, at("tail.juno"))
	for _, export := range []string{"whole", "tail"} {
		old.refuses(t, "carrier", "verify", at(export+".juno"))
		old.refuses(t, "carrier", "snapshot", "import", at(export+".juno"), at("old"))
		now.run(t, "snapshot", "import", at(export+".juno"), at(export))
	}
	for _, d := range []string{dir, at("backup"), at("whole"), at("tail")} {
		old.refuses(t, "written by a newer version", "snapshot", "create", d)
		old.refuses(t, "written by a newer version", "verify", d)
		now.run(t, "verify", d)
	}
	now.run(t, "archive", dir, "--to", at("archive"))
	if r := old.try(t, "restore", at("archive"), at("restored")); r.code == 0 {
		t.Errorf("the archive was restored: %s", r.stdout)
	}
	now.run(t, "restore", at("archive"), at("restored"))
}

// A single ledger of a release takes journal commands after juno upgrade, and only then.
func TestUpgradeDirectory(t *testing.T) {
	eachOf(t, beforeRules3, func(t *testing.T, r release) {
		now, dir := current(t), r.unpack(t, "single")
		now.refuses(t, "juno upgrade", "shell", dir, "--as", "bank", "-c", openAndPost[0])
		if *withReleases { // the log is still one that the release reads
			r.program(t).refuses(t, "written by a newer version", "snapshot", "create", dir)
			check(t, os.RemoveAll(filepath.Join(dir, "state")))
			r.program(t).shell(t, []string{dir, "--as", "alice"}, "transfer(alice->bob, 1 USD)")
		}
		for _, want := range []string{
			"upgraded to rules version 6",
			"has rules version 6 already",
		} {
			if got := now.run(t, "upgrade", dir); !strings.Contains(got, want) {
				t.Errorf("got %q, want %q", got, want)
			}
		}
		now.shell(t, []string{dir, "--as", "bank"}, openAndPost...)
		now.run(t, "verify", dir)
		if *withReleases {
			refusesLedger(t, r.program(t), dir)
		}
	})
}

// 5d3b088 would refuse the programs in the log, and spend their money again.
func TestEnabledContractsAreFenced(t *testing.T) {
	r := release("5d3b088")
	old, dir := r.program(t), r.unpack(t, "single")
	t.Parallel()
	current(t).shell(t, []string{dir, "--as", "bank"}, "EnableContracts")
	refusesLedger(t, old, dir)
}

// The nodes of ddd072e cannot open a new ledger, and its clients can use it.
func TestNewLedger(t *testing.T) {
	old, now := release("ddd072e").program(t), current(t)
	t.Parallel()
	c := newCluster(t, now)
	old.refuses(t, "newer version", "server", c.node(1))
	c.start(t, now, 1, 2, 3, 4)
	openAccounts(t, old, c)
	now.shell(t, c.as("bank"), openAndPost...)
	useCluster(t, old, c, 0, old, now)
	c.status(t, now)
	c.stop(t, 1, 2, 3, 4)
	refusesLedger(t, old, c.node(1))
}

// payUntil has a client pay 0.01 USD at a time until the returned function is called, which
// returns the number of payments. Each is retried under its request number until it is confirmed.
func payUntil(t *testing.T, client program, c *cluster) (stop func() int) {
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
	return func() int {
		close(quit)
		return <-count
	}
}

// A cluster under load is upgraded node by node, then by juno upgrade. No payment of the released
// client is lost or repeated, and that client goes on working.
func TestUpgradeCluster(t *testing.T) {
	testenv.Long(t)
	outdated := slices.DeleteFunc(slices.Clone(releases), func(r release) bool {
		return releasedRules[r] == juno.RulesVersion()
	})
	eachOf(t, outdated, func(t *testing.T, r release) {
		old, now := r.program(t), current(t)
		c := newCluster(t, old, "--clients", "bank,alice,bob,load", "--admins", "ann,ben",
			"--threshold", "2")
		c.start(t, old, 1, 2, 3, 4)
		openAccounts(t, old, c)
		old.shell(t, append(c.as("load"), "--request", "4000"), "CreateAccount load",
			"CreateAccount sink")
		old.shell(t, c.as("bank"), "AdjustAccount load 100 USD")
		stop := payUntil(t, old, c)
		for n := 1; n <= 4; n++ {
			if n == 4 { // nodes of 5d3b088 do not answer administrators
				now.refuses(t, "not upgraded:\nnode4 ", "upgrade", "--connect", c.dir)
			}
			c.start(t, now, n)
			c.status(t, now)
		}
		signed := filepath.Join(t.TempDir(), "upgrade")
		now.refuses(t, "1 of 2 signatures", "upgrade", "--connect", c.dir, "--by", "ann")
		now.run(t, "upgrade", "--connect", c.dir, "--by", "ann", "--sign-only", signed)
		now.run(t, "upgrade", "--connect", c.dir, "--by", "ben", "--with", signed)
		entry := now.shell(t, c.as("bank"), openAndPost...)[1][0]
		useCluster(t, old, c, 0, old, now)
		checkReceipt(t, old, c, fmt.Sprint(entry["log_index"]), old, now)
		paid := stop()
		rows := now.shell(t, c.as("bank"),
			"SELECT count(*) AS n FROM transfers WHERE target = 'sink'")[0]
		if got, want := fmt.Sprint(rows[0]["n"]), fmt.Sprint(paid); got != want {
			t.Errorf("%s payments in the ledger, %s were confirmed", got, want)
		}
		c.status(t, now)
		c.stop(t, 1, 2, 3, 4)
		if slices.Contains(beforeRules3, r) {
			refusesLedger(t, old, c.node(1))
		} else { // it reads the log, up to the upgrade
			now.run(t, "verify", c.node(1))
			old.refuses(t, fmt.Sprint("rules version 6, this program knows ", releasedRules[r]),
				"verify", c.node(1))
		}
	})
}
