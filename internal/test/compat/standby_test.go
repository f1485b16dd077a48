package compat

import (
	"fmt"
	"path/filepath"
	"testing"

	"juno/internal/test/testcluster"
)

// TestPrimaryAndStandbyUpgrade follows the steps of CHANGELOG.md, with a payment between any two.
func TestPrimaryAndStandbyUpgrade(t *testing.T) {
	old, now, top := release("7b9665f").program(t), current(t), t.TempDir()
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
	old.run(t, "archive", east, "--to", vault)
	// The archive gets a timeline, which the tail must continue.
	old.run(t, "promote", east, "--archive", vault)
	primary := serve(old, east)
	old.run(t, "restore", vault, west, "--update", "--keys", east)
	pay(old, east)

	serve(now, west, "--standby")
	now.refuses(t, "--accept-loss", "promote", west)
	pay(old, east)
	check(t, primary.Stop())
	primary = serve(now, east, "--standby")
	pay(now, east)
	primary.Kill()
	old.refuses(t, "newer", "restore", vault, filepath.Join(top, "short"))
	old.refuses(t, "format", "shell", east, "-c", `Open "unarchived"`)

	now.run(t, "promote", west)
	pay(now, west)
	now.run(t, "restore", vault, filepath.Join(top, "restored"))
	hasBalance(t, filepath.Join(top, "restored"), "shop", fmt.Sprint(payments))
}
