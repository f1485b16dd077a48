package compat

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"juno/internal/sys/ports"
	"juno/internal/test/testcluster"
)

// operator types the command lines of the manual in one working directory. Each of its payments
// gives the account "shop" 1 USD, so that account's balance counts the payments that a ledger has.
type operator struct {
	*testing.T
	old, now program
	top      string
	payments int
}

// newOperator returns an operator who has the programs of a release and of the working tree.
func newOperator(t *testing.T, r release) *operator {
	t.Parallel()
	return &operator{T: t, old: r.program(t), now: current(t), top: t.TempDir()}
}

func (o *operator) at(name string) string { return filepath.Join(o.top, name) }

// juno runs command lines, and requires exit code 0 of each.
func (o *operator) juno(p program, lines ...string) {
	o.Helper()
	for _, line := range lines {
		check(o.T, p.tryIn(o.T, o.top, strings.Fields(line)...).err)
	}
}

// refused requires that a command line fails, and that its error has a text.
func (o *operator) refused(p program, line, text string) {
	o.Helper()
	r := p.tryIn(o.T, o.top, strings.Fields(line)...)
	if r.code == 0 || !strings.Contains(r.stdout+r.stderr, text) {
		o.Fatalf("juno %s: want a failure with %q, got exit code %d\n%s%s",
			line, text, r.code, r.stdout, r.stderr)
	}
}

// sh runs a line of the system's shell.
func (o *operator) sh(line string) {
	o.Helper()
	_, err := tool(o.top, "sh", "-ec", line)
	check(o.T, err)
}

// gateway starts juno gateway with the arguments of a line.
func (o *operator) gateway(p program, line string) *process {
	o.Helper()
	cmd := exec.Command(string(p),
		strings.Fields("gateway "+line+" --listen "+testcluster.Address(o.T, 1))...)
	cmd.Dir, cmd.Env = o.top, ports.Share(4)
	return testcluster.Serve(o.T, cmd, "")
}

func (o *operator) stop(processes ...*process) {
	o.Helper()
	for _, p := range processes {
		check(o.T, p.Stop())
	}
}

// create makes a ledger with the old program, and gives it one payment.
func (o *operator) create(dir string) {
	o.Helper()
	o.juno(o.old, "init "+dir+" --clients bank")
	o.openShop(dir)
}

func (o *operator) openShop(dir string) {
	o.Helper()
	o.old.run(o.T, "shell", o.at(dir), "-c",
		`Group ref "setup" { Do "CreateCurrency USD 2"; Open "cash" floor none; Open "shop" }`)
	o.pay(o.old, dir)
}

// pair makes the primary "east" and its standby "west" with the old program, as FAILOVER.md does.
func (o *operator) pair() (primary, standby *process) {
	o.Helper()
	o.create("east")
	primary = o.gateway(o.old, "east --archive vault --standby")
	o.pay(o.old, "east")
	o.saveKeys("east")
	o.juno(o.old, "restore vault west --keys saved")
	return primary, o.gateway(o.old, "west --archive vault --standby")
}

func (o *operator) saveKeys(dir string) {
	o.Helper()
	o.sh("mkdir saved; cd " + dir + "; cp -r keys genesis juno.conf ../saved")
}

// setArchive replaces the setting archive of a directory. An empty name deletes the setting.
func (o *operator) setArchive(dir, archive string) {
	o.Helper()
	file := filepath.Join(o.at(dir), "juno.conf")
	text, err := os.ReadFile(file)
	check(o.T, err)
	text = regexp.MustCompile(`(?m)^archive *=.*\n`).ReplaceAll(text, nil)
	if archive != "" {
		text = fmt.Appendf(text, "archive = %s\n", o.at(archive))
	}
	check(o.T, os.WriteFile(file, text, 0o600))
}

func numberedPayment(n int) string {
	return fmt.Sprintf(`Post ref "p%d" debit "cash" 1 USD, credit "shop" 1 USD`, n)
}

// pay makes a new payment.
func (o *operator) pay(p program, dir string) {
	o.Helper()
	o.payments++
	p.run(o.T, "shell", o.at(dir), "-c", numberedPayment(o.payments))
}

// payAgain sends all payments again under their references.
func (o *operator) payAgain(p program, dir string) {
	o.Helper()
	args := []string{"shell", o.at(dir)}
	for n := range o.payments {
		args = append(args, "-c", numberedPayment(n+1))
	}
	p.run(o.T, args...)
}

// value returns the only value of a query, whose column must be named v, or "" if it has no row.
func (o *operator) value(p program, dir, query string) string {
	o.Helper()
	rows := p.shell(o.T, []string{o.at(dir)}, query)[0]
	if len(rows) == 0 || rows[0]["v"] == nil {
		return ""
	}
	return fmt.Sprint(rows[0]["v"])
}

const shopBalance = "SELECT book_balance AS v FROM accounts WHERE name = 'shop'"

// hasAll requires that a directory has every payment once.
func (o *operator) hasAll(p program, dir string) {
	o.Helper()
	if got := o.value(p, dir, shopBalance); got != fmt.Sprint(o.payments) {
		o.Fatalf("%s has %s of %d payments", dir, got, o.payments)
	}
}

// catchesUp waits until a standby has every payment.
func (o *operator) catchesUp(p program, dir string) {
	o.Helper()
	testcluster.Await(o.T, "the payments in "+dir, func() bool {
		rows := p.shell(o.T, []string{o.at(dir), "--read", "local"}, shopBalance)[0]
		return len(rows) == 1 && rows[0]["v"] == fmt.Sprint(o.payments)
	})
}

// goesOn requires that a directory takes a payment, and then has every payment once.
func (o *operator) goesOn(p program, dir string) {
	o.Helper()
	o.pay(p, dir)
	o.hasAll(p, dir)
}

// archiveHasAll requires that a restore of an archive has every payment once.
func (o *operator) archiveHasAll(p program, archive string) {
	o.Helper()
	o.juno(p, "restore "+archive+" proof")
	o.hasAll(p, "proof")
	o.sh("rm -r proof")
}

func (o *operator) setting(p program, dir, name string) string {
	o.Helper()
	return o.value(p, dir, "SELECT value AS v FROM settings WHERE name = '"+name+"'")
}

// addPending gives a ledger a pending entry, so that the takeover of its copy holds deadlines.
func (o *operator) addPending(dir string) {
	o.Helper()
	o.old.run(o.T, "shell", o.at(dir), "-c",
		`Post ref "hotel" pending for 7 days debit "cash" 50 USD, credit "shop" 50 USD`)
}

// holds requires that a ledger's deadlines are held, or that they are not.
func (o *operator) holds(p program, dir string, want bool) {
	o.Helper()
	if at := o.setting(p, dir, "deadlines_held_at"); (at != "") != want {
		o.Fatalf("%s has deadlines_held_at %q; want a hold: %t", dir, at, want)
	}
}
