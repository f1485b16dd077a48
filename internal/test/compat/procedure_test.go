package compat

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"juno"
	"juno/internal/test/testenv"
)

// These tests follow docs/operate/UPGRADING.md, from the last release and back to it.

// upgradeNode takes the steps for a single node, which is stopped.
func (o *operator) upgradeNode(dir string) {
	o.Helper()
	o.juno(o.old, "backup "+dir+" before-upgrade")
	o.juno(o.now, "verify "+dir, "upgrade "+dir)
}

func (o *operator) hasNewestRules(dir string) {
	o.Helper()
	if got := o.setting(o.now, dir, "rules_version"); got != fmt.Sprint(juno.RulesVersion()) {
		o.Fatalf("%s has rules version %s", dir, got)
	}
}

// A timer runs juno archive before and after the upgrade. The backup from before it can still take
// over, and gets the later payments from that archive.
func TestStepsForSingleNode(t *testing.T) {
	o := newOperator(t, lastRelease)
	o.create("books")
	o.juno(o.old, "archive books --to vault")
	o.pay(o.old, "books")
	o.upgradeNode("books")
	gateway := o.gateway(o.now, "books")
	o.goesOn(o.now, "books")
	o.hasNewestRules("books")
	o.juno(o.now, "archive books --to vault", "status books", "backup books after-upgrade")
	o.stop(gateway)

	o.juno(o.now, "restore before-upgrade restored --from vault",
		"promote restored --archive vault --accept-loss")
	o.goesOn(o.now, "restored")
	o.juno(o.now, "archive restored --to vault")
	o.archiveHasAll(o.now, "vault")
}

func TestStepsForPrimaryAndStandby(t *testing.T) {
	for _, takenOver := range []bool{false, true} {
		t.Run(fmt.Sprint("standby takes over=", takenOver), func(t *testing.T) {
			o := newOperator(t, lastRelease)
			first, second := o.pair()
			o.stop(second)
			second = o.gateway(o.now, "west --archive vault --standby")
			o.pay(o.old, "east")
			o.catchesUp(o.now, "west")
			o.stop(first)
			primary, standby := "east", "west"
			if takenOver {
				o.juno(o.now, "promote west")
				o.gateway(o.now, "east --archive vault --standby")
				o.refused(o.now, "upgrade west", "stop")
				o.stop(second)
				primary, standby = standby, primary
				o.juno(o.now, "upgrade "+primary)
			} else {
				o.upgradeNode(primary)
			}
			first = o.gateway(o.now, primary+" --archive vault --standby")
			o.goesOn(o.now, primary)
			o.catchesUp(o.now, standby)
			o.hasNewestRules(standby)

			first.Kill()
			o.juno(o.now, "promote "+standby)
			o.goesOn(o.now, standby)
			o.archiveHasAll(o.now, "vault")
		})
	}
}

// The cluster is upgraded in the order of the changelog and the manual, and then goes back to its
// backup. TestUpgradeClusterUnderLoad has the payments during an upgrade.
func TestStepsForCluster(t *testing.T) {
	testenv.Long(t)
	o := newOperator(t, lastRelease)
	c := newCluster(t, o.old)
	c.start(t, o.old, 1, 2, 3, 4)
	openAccounts(t, o.old, c)
	payOut := func(p program, reference string) {
		t.Helper()
		p.shell(t, c.as("alice"), "INSERT INTO transfers (reference, source, target, amount, "+
			"currency) SELECT '"+reference+"', 'alice', name, 1, 'USD' "+
			"FROM accounts WHERE name = 'bob' ON CONFLICT DO NOTHING")
	}
	bobHas := func(p program, want string) {
		t.Helper()
		rows := p.shell(t, c.as("bob"), "SELECT balance FROM accounts WHERE name = 'bob'")[0]
		if rows[0]["balance"] != want {
			t.Fatalf("bob has %v, want %s", rows, want)
		}
	}
	payOut(o.old, "first")
	c.status(t, o.old)
	o.juno(o.old, "archive "+c.node(1)+" --to vault", "backup "+c.node(1)+" before-upgrade",
		"backup "+c.dir+" clients")

	payOut(o.now, "second") // The shells get the release before the nodes do.
	for n := 1; n <= 4; n++ {
		c.start(t, o.now, n)
		c.status(t, o.now)
	}
	o.juno(o.old, "archive "+c.node(1)+" --to vault") // The archiver gets it after them.
	for n := 1; n <= 4; n++ {
		o.juno(o.now, "verify "+c.node(n))
	}
	o.juno(o.now, "upgrade --connect "+c.dir)
	payOut(o.now, "third")
	bobHas(o.now, "3")
	c.status(t, o.now)
	o.juno(o.now, "archive "+c.node(1)+" --to vault", "restore vault restored")
	hasBalance(t, o.at("restored"), "bob", "3")
	c.stop(t, 1, 2, 3, 4)

	c = o.recoverFromBackup(c)
	bobHas(o.old, "1")
	for _, reference := range []string{"first", "second", "third"} {
		payOut(o.old, reference)
	}
	bobHas(o.old, "3")
}

// recoverFromBackup follows "Lost quorum" of RECOVERY.md with the old program. It needs the backups
// "clients" and "before-upgrade", and gives the new nodes the addresses of the lost ones.
func (o *operator) recoverFromBackup(lost *cluster) *cluster {
	c := clusterIn(o.T, o.at("clients"))
	c.addresses = lost.addresses
	approve := "recover approve clients genesis2 --from before-upgrade --yes"
	for n := 1; n <= 4; n++ {
		o.juno(o.old, fmt.Sprintf("key generate new%d.key --name new%[1]d --role node --address %s",
			n, c.addresses[n]))
		approve += fmt.Sprintf(" --member new%d.key.pub", n)
	}
	o.juno(o.old, approve)
	words := strings.Fields(o.old.run(o.T, "genesis", o.at("genesis2")))
	pin := " --ledger " + words[slices.Index(words, "ledger")+1]
	o.juno(o.old, "recover adopt clients genesis2"+pin)
	for n := 1; n <= 4; n++ {
		o.juno(o.old, fmt.Sprintf("join %s genesis2 --key new%d.key", c.node(n), n)+pin)
	}
	o.juno(o.old, "recover seed "+c.node(1)+" before-upgrade")
	c.start(o.T, o.old, 1, 2, 3, 4)
	c.status(o.T, o.old)
	return c
}

// Until juno upgrade, the last release can continue both directories of a pair and their archive,
// also after a switch-over. TestGoingBack has a ledger without an archive.
func TestPairGoesBack(t *testing.T) {
	o := newOperator(t, lastRelease)
	o.stop(o.pair())
	o.sh("cp -a west/state kept")
	east := o.gateway(o.now, "east --archive vault --standby")
	west := o.gateway(o.now, "west --archive vault --standby")
	o.pay(o.now, "east")
	o.juno(o.now, "promote west")
	o.pay(o.now, "west")
	o.stop(east, west)

	o.sh("rm -r east/state west/state; mv kept west/state")
	o.gateway(o.old, "west --archive vault --standby")
	o.gateway(o.old, "east --archive vault --standby")
	o.goesOn(o.old, "west")
	o.juno(o.old, "promote east")
	o.goesOn(o.old, "east")
	o.archiveHasAll(o.old, "vault")
}

func TestNodeWithRoundsGoesBack(t *testing.T) {
	o := newOperator(t, lastRelease)
	o.create("books")
	o.juno(o.old, "archive books --to vault")
	o.pay(o.now, "books")
	o.juno(o.now, "archive books --to vault")
	o.sh("rm -r books/state")
	o.goesOn(o.old, "books")
	o.juno(o.old, "archive books --to vault", "status books")
	o.archiveHasAll(o.old, "vault")
}

// The state/ of a shortened log is rebuilt from the archive, with the history before the log.
func TestShortenedLogGoesBack(t *testing.T) {
	o := newOperator(t, lastRelease)
	o.top = lastRelease.unpack(t, "tiered")
	const history = "SELECT count(*) AS v FROM journal"
	o.now.shell(t, []string{o.at("ledger")}, `Reverse "early" amount 1 USD`)
	want := o.value(o.now, "ledger", history)
	o.sh("rm -r ledger/state")
	o.old.shell(t, []string{o.at("ledger")}, `Open "after"`)
	if got := o.value(o.old, "ledger", history); got != want {
		t.Errorf("the journal has %s rows, and had %s", got, want)
	}
}

func TestGoingBackToTheBackup(t *testing.T) {
	for _, archive := range []string{"none", "rounds", "tail"} {
		t.Run(archive, func(t *testing.T) {
			o := newOperator(t, lastRelease)
			o.create("books")
			o.addPending("books")
			switch archive {
			case "rounds":
				o.juno(o.old, "archive books --to vault")
			case "tail":
				o.stop(o.gateway(o.old, "books --archive vault"))
			}
			o.upgradeNode("books")
			o.pay(o.now, "books")
			if archive != "none" {
				o.juno(o.now, "archive books --to vault")
			}

			o.juno(o.old, "restore before-upgrade restored")
			o.setArchive("restored", "")
			o.juno(o.old, "promote restored --accept-loss")
			if archive == "tail" {
				o.gateway(o.old, "restored --archive vault2")
			} else {
				o.gateway(o.old, "restored")
			}
			o.payAgain(o.old, "restored")
			o.holds(o.old, "restored", true)
			o.juno(o.old, "resume restored")
			o.holds(o.old, "restored", false)
			o.goesOn(o.old, "restored")
			if archive == "tail" {
				o.juno(o.old, "restore vault2 west --keys restored")
				o.gateway(o.old, "west --archive vault2 --standby")
				o.goesOn(o.old, "restored")
				o.catchesUp(o.old, "west")
			}
		})
	}
}
