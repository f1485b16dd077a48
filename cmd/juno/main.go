// Command juno creates, serves, queries, backs up and verifies Juno ledgers. This package parses
// arguments and prints results; most of the work is done by the packages that it imports.
//
// Read main.go first, which lists the subcommands, and then source.go and open.go, which open
// a ledger. Each subcommand is a cli.Verb, usually in a file of its name. Its Setup function
// declares the flags and returns the action, which gets the positional arguments as words. The
// action's error becomes the exit code. An error of the type cli.ExitCode means that the action has
// printed its own message.
//
// docs/GLOSSARY.md defines the terms of the comments. The source adds these:
//
//   - The flag --connect names a clients' directory. In the code, that flag is often called far,
//     and the connection k.
//   - A reader is a ledger that is opened without the directory's lock, for queries only. It sees
//     newer entries only after a Refresh. Ledger.Internal gives access to the methods that
//     applications must not call.
//   - juno-comet is another program, which runs a node with CometBFT.
//   - Constants such as juno.RulesHold name the rules version that introduced a feature. In a
//     ledger without administrators, the voters approve an upgrade or a resume.
//   - An entry is certified once a quorum has signed for it.
//   - "The setting archive" is the line named archive in a directory's juno.conf. A
//     coverage.Tracker records whether that archive still has the entries that the log has dropped.
//   - A copy, such as a backup or a standby, takes over when it becomes the primary. A
//     takeover.Guard compares a directory with its archive, and fences a primary that the archive
//     shows to be replaced.
//   - Tokens are optional for one ledger on a loopback address. A gateway serves a book only while
//     that has a token file; a book without one is closed.
//   - A party is a directory with keys that sign administrative changes. A change that needs more
//     signatures is passed between parties in a file, with --sign-only and --with.
//   - A mode change halts or resumes a ledger, holds its deadlines, upgrades its rules, or switches
//     client protection. Its Nonce is its sequence number, which prevents replays.
//   - A recovery continues a ledger, the predecessor, as a successor with new nodes and a new hash.
//   - The sources of a recovery are the copies of the predecessor's history, and its head is the
//     entry after which the successor continues. A directory of a predecessor's node is retired
//     once it is marked as replaced.
//   - A verification is pinned to a ledger by --ledger. A known entry is an index and a hash, from
//     --known, that the verified history must contain. A check is undecided if the input lacks the
//     data for it.
//   - A pending entry is overdue if its deadline has passed and the ledger has not ended it yet.
//   - Hopper is the language of contracts. A contract consists of modules, and a form is one
//     expression in parentheses. A bundled contract is one that is built into this program.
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

// version is the release of this program. The linker sets it (see the Makefile), or else main does.
// main also appends the version of libzmq, if that library is linked.
var version string

// manualNotes end the man page.
const manualNotes = `.PP
juno status \-\-connect also exits with 10 to 16, and any juno status with 16;
docs/reference/REFERENCE.md lists these codes.
.SH SEE ALSO
The manual begins at docs/README.md. Paths that begin with docs/ are relative to
.IR /usr/share/doc/juno ,
or to share/doc/juno under the prefix of make install.
`

// program returns the definition of the command line, with all subcommands.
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
		cli.Group("Verify", verifyVerb, receiptVerb, diffVerb, witnessVerb),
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
