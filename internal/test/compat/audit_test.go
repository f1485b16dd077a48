package compat

import (
	"fmt"
	"path/filepath"
	"strings"
	"testing"

	"juno/internal/test/testenv"
)

// A package can be written at every stage of an upgrade, and upgraded nodes continue one of the
// release.
func TestAuditPackagesDuringAnUpgrade(t *testing.T) {
	testenv.Long(t)
	eachOf(t, withPayments, func(t *testing.T, r release) {
		old, now := r.program(t), current(t)
		c := newCluster(t, old)
		c.start(t, old, 1, 2, 3, 4)
		openAccounts(t, old, c)
		audit := func(p program, flags ...string) string {
			path := filepath.Join(t.TempDir(), "package")
			p.run(t, append([]string{"audit", "--connect", c.dir, "-o", path}, flags...)...)
			return path
		}
		period := strings.Fields("--from 2000-01-01 --to 8999-12-31")
		first := audit(old, period...)
		old.run(t, "verify", audit(now, period...))
		for upgraded := 1; upgraded <= 4; upgraded++ {
			c.start(t, now, upgraded)
			now.shell(t, c.as("alice"), fmt.Sprintf("transfer(alice->bob, %d USD)", upgraded))
			now.run(t, "verify", audit(now, period...))
		}
		old.run(t, "verify", audit(now, append(period, "--package-version", "1")...))
		now.run(t, "verify", first, audit(now, "--after", first, "--to", "9000-12-31"))
	})
}
