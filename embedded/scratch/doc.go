// Package scratch starts a temporary ledger for the tests of an application. Its clock moves only
// when the test advances it:
//
//	ledger, err := scratch.Start("bank", "alice")
//	defer ledger.Close()
//	bank, err := ledger.Client("bank")
//	err = ledger.Advance(ctx, 7*24*time.Hour)
//
// The package cannot open an existing directory, so it never sets the clock of a real ledger.
//
// This package is for applications (docs/develop/GO.md#go-packages).
package scratch
