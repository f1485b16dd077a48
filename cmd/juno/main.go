// Command juno makes, runs, queries and verifies Juno ledgers. One file per verb; this one finds
// the verb and turns its error into an exit code.
package main

import (
	"cmp"
	"slices"

	"juno"
	"juno/internal/bench"
	"juno/internal/cli"
	"juno/internal/cli/release"
	"juno/internal/demo"
	"juno/internal/serve/service"
	"juno/internal/sys/libzmq"
)

// version is set by the linker (see the Makefile), or else by main, which also adds the version of
// libzmq, if it is linked.
var version string

// manualNotes end the man page.
const manualNotes = `.PP
juno status \-\-connect also exits with 10 to 15; docs/REFERENCE.md lists these codes.
.SH SEE ALSO
The manual begins at docs/README.md. Paths that begin with docs/ are relative to
.IR /usr/share/doc/juno ,
or to share/doc/juno under the prefix of make install.
`

// program returns the command line.
func program() *cli.Program {
	p := &cli.Program{
		Name:    "juno",
		About:   "Juno is a verifiable ledger database with point-in-time SQL queries.",
		Notes:   manualNotes,
		Unknown: []error{juno.ErrUnknown},
		Suggest: suggest,
	}
	tools := demo.Tools{Call: p.Call, Version: version, HistoryFile: historyFile()}
	p.Verbs = slices.Concat(
		cli.Group("Create and use", initVerb, genesisVerb, joinVerb, shellVerb, hopperVerb,
			demo.Verb(tools)),
		cli.Group("Serve", serverVerb, gatewayVerb, tokenVerb, feedVerb),
		cli.Group("Administer", statusVerb, keyVerb, nodeVerb, adminVerb, freezeVerb, resumeVerb,
			upgradeVerb),
		cli.Group("Back up", backupVerb, snapshotVerb, archiveVerb, scrubVerb, restoreVerb,
			promoteVerb, recoverVerb),
		cli.Group("Import and export", importVerb, reconcileVerb, exportVerb, auditVerb,
			datasetVerb, logVerb),
		cli.Group("Verify", verifyVerb, receiptVerb, witnessVerb),
		cli.Group("Other", bench.Verb(version), p.CompletionVerb(), p.ManualVerb(),
			service.VersionVerb(p.Name, version)),
	)
	p.Verbs = withCommonSetup(p.Name, p.Verbs)
	return p
}

func main() {
	version = cmp.Or(version, release.Version()) + libzmq.VersionSuffix()
	service.Main(program())
}
