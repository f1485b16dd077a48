package compat

import (
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
)

// The records of imports with --unit still recognize their rows, and remember their unit.
func TestImportsWithUnits(t *testing.T) {
	eachOf(t, withIndexes, func(t *testing.T, r release) {
		now, dir, want := current(t), r.unpack(t, "units"), r.facts(t).Units
		verifies(t, dir, want.Ledger, want.State)
		now.run(t, "upgrade", dir)
		for name, text := range map[string]string{
			"dollars.csv": "Day,Text,Sum\n2026-08-05,Grant,12500\n2026-08-06,Roof,-3000\n",
			"next.csv":    "Date,Description,Amount\n2026-09-01,Grant,2\n",
		} {
			check(t, os.WriteFile(filepath.Join(dir, name), []byte(text), 0o600))
		}
		importOf := func(file string, flags ...string) []string {
			return slices.Concat([]string{"import", dir, filepath.Join(dir, file)}, flags)
		}
		toBank := func(file string, flags ...string) []string {
			return append(importOf(file, flags...), "--account", "assets:bank", "--currency", "USD")
		}
		for summary, args := range map[string][]string{
			"0 added, 3 known": importOf("cents.csv", "--payments", "wallets", "--unit", "minor",
				"--columns", "created_at=date,created_at=tag,metadata=tags"),
			"0 added, 2 known": toBank("dollars.csv", "--columns", "date,memo,amount"),
		} {
			got := now.try(t, args...)
			if got.err != nil || !strings.Contains(got.stdout+got.stderr, summary) {
				t.Errorf("%q: got %+v, want %s", args, got, summary)
			}
		}
		now.refuses(t, "--unit 1000", toBank("thousands.csv", "--unit", "10")...)
		now.refuses(t, "--unit 1000", toBank("next.csv")...)
	})
}
