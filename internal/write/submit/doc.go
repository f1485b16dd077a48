// Package submit has the code for sending writes that two clients share: the client of package
// embedded, where the ledger runs in this process, and the client of a cluster. Both parse texts as
// commands, cut them into parts, and number and sign them ([Each]). Both change keys in the same
// steps ([Keys]). Each supplies its own way to deliver the signed bytes, which is called launching
// them. Read submit.go first.
//
// Every command has a request number, under which the ledger executes at most one command of its
// client. The number is automatic if the client picks it, and chosen if the caller does. Several
// programs may act for one client, and so pick the same number.
//
// A batch is several commands under one signature, which is in its head. The commands of an atomic
// batch are applied all or not at all, and the commands of any other batch are independent. A batch
// has a budget of cost, and the ledger refuses the commands that come after it is used up, or all
// commands if the batch is atomic. The cost of a command is variable if its text does not bound it,
// as for a program; see package cost.
//
// A client's key file holds its present key. During a change, its new key is stored beside that as
// the next key. The subject of a change is the client whose key it changes. To settle a change is
// to finish or undo it after an unknown outcome. A key's record (juno.KeyRecord) has the range of
// log indexes in which it is valid. A change takes effect after its entry, so From - 1 and Until -
// 1 are the entries that made the changes. A key has ended, by rotation or revocation, if Until is
// not 0. An outcome is Replayed if an earlier call has already made the change. But [Keys.Revoke]
// returns an error for a key that has ended already.
//
// # Guarantees
//
// Commands are numbered and handed on in the order of their texts. But a command that [Renumbering]
// or [Rekeying] sends again may follow later ones. A next key is on disk before the change that
// brings it is handed on, and stays there as long as it may be or become valid. So a crash at any
// moment, or a caller who stops waiting, loses no key that may be valid.
//
// # What it does not do
//
// It knows neither nodes nor networks, and never gives a new request number to a command whose
// outcome is unknown.
package submit
