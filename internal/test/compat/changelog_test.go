package compat

import (
	"fmt"
	"os/exec"
	"testing"

	"juno/internal/test/testcluster"
)

// These tests take the steps that the changelog of 0.11.0 gives for copies, takeovers and archives.
// The program of 0.10.0 makes the directories.

const before0110 release = "7fcbdf897"

// Folders stand for both stores here. The tests of cmd/juno show that an unfit one is refused.
func TestChangelogOtherStore(t *testing.T) {
	o := newOperator(t, before0110)
	o.stop(o.pair())
	o.sh("cp -r vault fit; rm -r vault")
	o.setArchive("east", "fit")
	o.setArchive("west", "fit")
	o.gateway(o.now, "west --archive fit --standby")
	o.gateway(o.now, "east --archive fit --standby")
	o.goesOn(o.now, "east")
	o.juno(o.now, "promote west")
	o.goesOn(o.now, "west")
	o.archiveHasAll(o.now, "fit")
}

func TestChangelogFollower(t *testing.T) {
	for _, archive := range []string{"rounds", "tail"} {
		for _, by := range []string{"gateway", "timer"} {
			t.Run(archive+" "+by, func(t *testing.T) {
				o := newOperator(t, before0110)
				o.create("east")
				promote := "promote west --accept-loss"
				if archive == "tail" {
					o.stop(o.gateway(o.old, "east --archive vault"))
					promote = "promote west"
				}
				o.juno(o.old, "archive east --to vault")
				o.saveKeys("east")
				o.follow("restore vault west --keys saved --update --follow")

				o.pay(o.now, "east")
				o.juno(o.now, "archive east --to vault")
				o.refused(o.now, "restore vault west --keys saved --update --follow", "follow")
				if by == "timer" {
					o.juno(o.now, "restore vault west --keys saved --update")
				} else {
					standby := o.gateway(o.now, "west --archive vault --standby")
					o.catchesUp(o.now, "west")
					o.stop(standby)
				}
				o.juno(o.now, promote)
				o.goesOn(o.now, "west")
			})
		}
	}
}

// follow runs a follower of the old program until "west" has every payment.
func (o *operator) follow(line string) {
	cmd := exec.Command("sh", "-c", `exec "$0" `+line, string(o.old))
	cmd.Dir = o.top
	follower, err := testcluster.Spawn(o.T, cmd, "")
	check(o.T, err)
	testcluster.Await(o.T, "the follower's copy", func() bool {
		return o.old.try(o.T, "shell", o.at("west"), "-c", `SELECT 1 FROM accounts`).err == nil
	})
	o.stop(follower)
	o.hasAll(o.old, "west")
}

// restoredWithPending returns an operator whose copy "restored" has a pending entry, and a function
// that halts a directory of that ledger with the old program.
func restoredWithPending(t *testing.T, halted bool) (_ *operator, halt func(dir string)) {
	o, address := newOperator(t, before0110), testcluster.Address(t, 1)
	o.juno(o.old, "init town --nodes 1 --clients bank --listen "+address)
	o.sh("mv town/node1 books; cp town/keys/* books/keys")
	halt = func(dir string) {
		server := o.old.serve(t, address, "server", o.at(dir))
		o.old.shell(t, []string{"--connect", o.at("town")}, shopBalance)
		o.juno(o.old, "freeze town")
		o.stop(server)
	}
	o.openShop("books")
	o.addPending("books")
	if halted {
		halt("books")
	}
	o.juno(o.old, "backup books monday", "restore monday restored")
	return o, halt
}

func TestChangelogPromoteForResume(t *testing.T) {
	o, _ := restoredWithPending(t, false)
	o.refused(o.now, "resume restored --accept-loss", "accept-loss")
	o.refused(o.now, "resume restored", "juno promote")
	o.juno(o.now, "promote restored --accept-loss", "status restored")
	o.holds(o.now, "restored", true)

	o.now.run(t, "shell", o.at("restored"), "-c",
		`Post ref "taxi" pending for 1 second debit "cash" 9 USD, credit "shop" 9 USD`)
	testcluster.Await(t, "the status of an overdue entry", func() bool {
		return o.now.try(t, "status", o.at("restored")).code == statusWarning
	})
	o.juno(o.now, "resume restored", "status restored")
	o.goesOn(o.now, "restored")
}

func TestChangelogPromoteForResumeOfHalt(t *testing.T) {
	o, _ := restoredWithPending(t, true)
	o.juno(o.now, "promote restored --accept-loss --yes", "resume restored --hold-deadlines")
	o.goesOn(o.now, "restored")
	o.holds(o.now, "restored", true)
}

func TestChangelogEndOfOldHold(t *testing.T) {
	for _, c := range []struct {
		name, resume string
		halted, held bool
	}{
		{"plain", "resume restored", false, false},
		{"halted", "resume restored", true, true},
		{"both", "resume restored --release-deadlines", true, false},
	} {
		t.Run(c.name, func(t *testing.T) {
			o, halt := restoredWithPending(t, false)
			o.juno(o.old, "resume restored --accept-loss")
			o.holds(o.old, "restored", true)
			if c.halted {
				halt("restored")
			}
			o.juno(o.now, c.resume)
			o.holds(o.now, "restored", c.held)
			o.goesOn(o.now, "restored")
		})
	}
}

func TestChangelogPromoteBooks(t *testing.T) {
	o := newOperator(t, before0110)
	o.create("tenants/north")
	o.juno(o.old, "backup --books tenants monday", "restore --books monday plain")
	o.juno(o.now, "promote --books plain --accept-loss")
	o.goesOn(o.now, "plain/north")

	o.payAgain(o.old, "tenants/north")
	o.juno(o.old, "init tenants/south")
	o.old.shell(t, []string{o.at("tenants/south")}, "CreateCurrency EUR 2")
	o.juno(o.old, "archive --books tenants --to vault",
		"restore --books monday restored --from vault --yes")
	o.refused(o.now, "promote --books restored --archive vault --accept-loss", "--yes")
	o.juno(o.now, "promote --books restored --archive vault --accept-loss --yes")
	o.goesOn(o.now, "restored/north")
}

// The backup ends before a file that the archive has lost, and the archive goes on after that file.
func TestChangelogKnownEntries(t *testing.T) {
	o := newOperator(t, before0110)
	o.create("books")
	o.juno(o.old, "archive books --to vault", "backup books monday")
	last := o.value(o.old, "monday", "SELECT max(log_index) AS v FROM log")
	for range 2 {
		o.pay(o.old, "books")
		o.juno(o.old, "archive books --to vault")
	}
	o.sh(`mkdir aside; mv "$(ls vault/*/*.juno | sed -n 2p)" aside`)
	o.refused(o.now, "promote monday --archive vault --accept-loss", "--to")
	o.refused(o.now, "restore monday whole --from vault --accept-loss", "no source has")

	o.juno(o.now, "restore monday before --from vault --to "+last, "recover continue before books2")
	o.payAgain(o.now, "books2")
	o.hasAll(o.now, "books2")

	o.sh("mv aside/* vault/*/")
	o.juno(o.now, "promote monday --archive vault --accept-loss")
	o.goesOn(o.now, "monday")
}

func TestChangelogMovedNode(t *testing.T) {
	o := newOperator(t, before0110)
	o.create("books")
	o.juno(o.old, "archive books --to vault")
	o.upgradeNode("books")
	o.juno(o.now, "archive books --to vault")
	o.sh("cp -a books moved; rm -r books")
	o.pay(o.now, "moved")
	o.refused(o.now, "archive moved --to vault", "juno promote moved")
	o.juno(o.now, "promote moved")
	o.goesOn(o.now, "moved")
	o.juno(o.now, "archive moved --to vault", "restore moved staging --sandbox")
	o.archiveHasAll(o.now, "vault")
	o.goesOn(o.now, "staging")
}

// A node that has moved or taken over under 0.10.0, and has archived since, needs no step.
func TestChangelogEarlierTakeover(t *testing.T) {
	for _, how := range []string{"moved", "resumed"} {
		t.Run(how, func(t *testing.T) {
			o := newOperator(t, before0110)
			o.create("books")
			o.juno(o.old, "archive books --to vault")
			if how == "moved" {
				o.sh("cp -a books next")
			} else {
				o.juno(o.old, "restore books next", "resume next --accept-loss")
			}
			o.pay(o.old, "next")
			o.juno(o.old, "archive next --to vault")
			o.goesOn(o.now, "next")
			o.juno(o.now, "archive next --to vault")
			o.archiveHasAll(o.now, "vault")
		})
	}
}

func TestChangelogArchivesOfOriginal(t *testing.T) {
	o := newOperator(t, before0110)
	o.create("books")
	o.juno(o.old, "backup books monday", "archive books --to vault", "archive books --to offsite")
	o.juno(o.now, "promote monday --accept-loss")
	o.pay(o.now, "monday")
	for _, archive := range []string{"vault", "offsite"} {
		o.refused(o.now, "archive monday --to "+archive, "juno promote monday --archive")
		o.juno(o.now, "promote monday --archive "+archive+" --accept-loss")
		o.goesOn(o.now, "monday")
		o.juno(o.now, "archive monday --to "+archive)
		o.archiveHasAll(o.now, archive)
	}
}

func TestChangelogEmptyArchive(t *testing.T) {
	o := newOperator(t, before0110)
	o.create("books")
	o.juno(o.old, "archive books --to vault")
	o.sh("mv vault volume; mkdir vault")
	o.pay(o.now, "books")
	o.refused(o.now, "archive books --to vault", "lost for good")
	o.sh("rmdir vault; mv volume vault")
	o.juno(o.now, "archive books --to vault")

	o.sh("rm -r vault/*")
	o.refused(o.now, "archive books --to vault --accept-loss", "lost for good")
	o.juno(o.now, "archive books --to vault --detach", "archive books --to vault --accept-loss")
	o.archiveHasAll(o.now, "vault")
	o.goesOn(o.now, "books")
}

func TestChangelogAbsentArchive(t *testing.T) {
	o := newOperator(t, before0110)
	o.create("books")
	o.setArchive("books", "vault")
	o.juno(o.old, "archive books --to vault", "backup books monday")
	o.sh("rm -r vault")
	o.refused(o.now, "promote monday --accept-loss", "lost for good")
	o.juno(o.now, "archive monday --to vault --detach", "promote monday --accept-loss")
	o.goesOn(o.now, "monday")
}

// The disk is rolled back. The file genesis stays, so the directory does not count as a moved one.
func TestChangelogRolledBackDisk(t *testing.T) {
	for _, source := range []string{"setting", "scrub"} {
		t.Run(source, func(t *testing.T) {
			o := newOperator(t, before0110)
			o.create("books")
			if source == "setting" {
				o.setArchive("books", "vault")
			}
			o.juno(o.old, "archive books --to vault")
			o.sh("cp -a books snapshot; rm snapshot/genesis")
			o.pay(o.old, "books")
			o.juno(o.old, "archive books --to vault")
			o.sh("mv books/genesis snapshot; rm -r books; mv snapshot books")
			promote := "promote books --accept-loss"
			if source == "scrub" {
				promote += " --archive vault"
				o.juno(o.now, "scrub books --from vault")
			}
			o.now.refuses(t, "juno promote", "shell", o.at("books"), "-c", sitePayment)
			o.juno(o.now, promote)
			o.goesOn(o.now, "books")
			o.juno(o.now, "archive books --to vault")
			o.archiveHasAll(o.now, "vault")
		})
	}
}

// No setting names the archive, which has a payment that the copy lacks. A copy of 0.10.0 has no
// record of that archive, so the operator names it. A later copy refuses until the operator does.
func TestChangelogLaterEntries(t *testing.T) {
	for _, line := range []string{"restore vault west --keys saved", "backup books west"} {
		for _, upgraded := range []bool{false, true} {
			t.Run(fmt.Sprint(line, " upgraded=", upgraded), func(t *testing.T) {
				o := newOperator(t, before0110)
				o.create("books")
				o.juno(o.old, "archive books --to vault")
				o.saveKeys("books")
				p := o.old
				if upgraded {
					p = o.now
				}
				o.juno(p, "archive books --to vault", line)
				o.pay(p, "books")
				o.juno(p, "archive books --to vault")
				if upgraded {
					o.refused(o.now, "promote west --accept-loss", "promote west --archive")
				}
				o.juno(o.now, "promote west --archive vault --accept-loss")
				o.goesOn(o.now, "west")
			})
		}
	}
}
