package compat

import (
	"fmt"
	"path/filepath"
	"testing"

	"juno/internal/test/testcluster"
)

// TestPrimaryAndStandbyUpgrade upgrades the standby and then the primary, with a payment between
// any two steps.
func TestPrimaryAndStandbyUpgrade(t *testing.T) {
	old, now, top := lastRelease.program(t), current(t), t.TempDir()
	east, west := filepath.Join(top, "east"), filepath.Join(top, "west")
	vault, payments := filepath.Join(top, "vault"), 0
	pay := func(p program, dir string) {
		payments++
		p.run(t, "shell", dir, "-c",
			fmt.Sprintf(`Post ref "p%d" debit "cash" 1 USD, credit "shop" 1 USD`, payments))
	}
	serve := func(p program, dir string, flags ...string) *process {
		return p.serve(t, testcluster.Address(t, 1),
			append([]string{"gateway", dir, "--archive", vault}, flags...)...)
	}
	old.run(t, "init", east, "--clients", "bank")
	old.run(t, "shell", east, "-c",
		`Group ref "setup" { Do "CreateCurrency USD 2"; Open "cash" floor none; Open "shop" }`)
	primary := serve(old, east)
	pay(old, east)
	old.run(t, "restore", vault, west, "--update", "--keys", east)
	standby := serve(old, west, "--standby")
	pay(old, east)

	check(t, standby.Stop())
	serve(now, west, "--standby")
	pay(old, east)
	check(t, primary.Stop())
	primary = serve(now, east, "--standby")
	pay(now, east)
	primary.Kill()

	now.run(t, "promote", west)
	pay(now, west)
	now.run(t, "restore", vault, filepath.Join(top, "restored"))
	hasBalance(t, filepath.Join(top, "restored"), "shop", fmt.Sprint(payments))
}
