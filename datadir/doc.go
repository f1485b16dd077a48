// Package datadir creates and reads the directory of a ledger: its genesis, the node's id, the
// keys, the settings, and the proofs of the membership changes. It runs no node and opens no state,
// so a program that only connects to a cluster can use it too.
//
// This package is for applications (docs/develop/GO.md#go-packages).
//
// # Names for applications
//
// [Create] makes a ledger, with a key for each of [Options.Clients], which [juno/embedded] then
// opens. A program that calls it at every start accepts [ErrExists]:
//
//	_, err := datadir.Create("books", datadir.Options{Clients: []string{"shop"}})
//	if err != nil && !errors.Is(err, datadir.ErrExists) {
//		return err
//	}
//
// An encrypted key takes its passphrase from the environment (docs/operate/KEYS.md), or else from
// the function given to [SetPassphrasePrompt]. Without the right one, the error is [ErrPassphrase].
//
// # Names for Juno's own packages
//
// The remaining names serve the node, the clients and the juno program, and may change in any
// release. [Open] returns a [Directory], whose methods read and replace keys, [Settings] and the
// proofs of epochs. [CreateCluster], [PrepareNode], [Begin] and [Backup] make directories, and
// [Reservations] shares request numbers between programs. In the source, read directory.go first.
//
// # Concepts
//
// A directory belongs to one node of one ledger, or to the clients of a cluster. These are its main
// files:
//
//	genesis      the first members and clients; its hash identifies the ledger
//	juno.conf    the settings of this node, with comments
//	keys/        node.key, NAME.key for each client and NAME.admin for each administrator that
//	             acts from here, with mode 0600; NAME.requests for reserved request numbers
//	log/         the write-ahead log (package wal)
//	state/       the state that is computed from the log (package db); rebuilt if deleted, which
//	             takes a snapshot or an archive if the log is shortened
//	needs.state  exists while state/ has history that the log has dropped
//	state.old/   the last state/ that was replaced while the log was shortened
//	rebuilding   exists while state/ is rebuilt from an archive; state.interim/ serves meanwhile
//	anchors      hashes of archived entries; cache/ has some of those entries
//	snapshots/   signed copies of the state at some index (package snapshot)
//	node         the id of the node in its cluster
//	epochs       the proofs of the membership changes, if there were any
//	witnesses/   the cosignatures of witnesses (package witness)
//	quarantine/  reports about the times when other nodes contradicted this one
//	socket       where a gateway or server that has the directory open accepts commands
//	LOCK         locked by the process that has the ledger open for writing
//
// A clients' directory has the genesis, keys and epochs, but no node key and no log. An epoch is
// the time between two changes of the membership. An archive is a copy of the log in a folder or a
// bucket. A log is shortened once it has dropped its oldest entries.
//
// A voter is a node whose votes commit entries, and an observer only replicates them. A client
// signs commands, and gives each a request number, which the ledger executes at most once. The
// file NAME.requests helps the programs that share the directory to avoid choosing the same
// numbers. Administrators approve changes of the membership.
//
// While a directory is being made, it is unfinished: it has the file UNFINISHED, and [Open] refuses
// it. The next [Create] or [Begin] clears a directory that a crash has left unfinished. If the
// interrupted call had already finished another directory of that ledger, repeating it finishes the
// rest instead; see [CreateCluster].
//
// # Keys
//
// To draw a key is to generate it. A key that is to replace another is called the next key. It is
// written to its own file, NAME-next.key, and synced before it is sent anywhere. It is adopted,
// which means renamed to NAME.key, when it is known to be in the log. An administrator's files end
// in .admin instead of .key. So a crash at any moment loses no key that may be the only valid one.
//
// The replaced key of a client or administrator is kept, with .KEYID.old appended to its name,
// because it is valid again in a ledger that is recovered from before the change.
//
// # Guarantees
//
// Files are replaced atomically: a crash leaves the old bytes or the new ones. Of the files that
// this package writes, the exceptions are LOCK and NAME.requests (see [Reservations]), which are
// overwritten in place. The secret in a key file never gets into an error message.
//
// # What it does not do
//
// It does not decide which key is valid: the log does. [Directory.Lock] keeps other processes from
// opening the ledger for writing, but reading the genesis, the keys and the settings needs no lock.
package datadir
