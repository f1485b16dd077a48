// Package state is the ledger as a function of its log. It defines what an entry does to accounts,
// balances, currencies, keys and request windows, and whether an entry is valid in the log at all.
// It reads no clock and no disk: the same log gives the same bytes on every node.
//
// This package is not for applications (docs/develop/GO.md#go-packages).
//
// Read machine.go first. payment.go then shows how money moves, journal.go how a journal command is
// executed, and prefix.go how an entry is validated before it is appended. element.go lists the
// keys of the state, and parse.go the built-in commands.
//
// docs/GLOSSARY.md defines the terms of a ledger. machine.go adds the terms of execution, and
// journal.go the terms of the books.
//
// # Concepts
//
// The state is a set of [Element] values, each a key and a value. A [Machine] applies one entry to
// the state right before it, which it reads through a [View]. It returns the [Write] values in
// [Effects], and package db stores them. [SetHash] is a hash of all elements that is updated by the
// writes. [Changes] makes the update cheap for many consecutive entries.
//
// A [Prefix] validates entries before they are appended. It does not need their results, so it can
// run ahead of execution, and can be rolled back when a leader is replaced.
//
// A [Statement] is the parsed text of a built-in command, also called a verb. [juno.DetectLanguage]
// returns the language of such a text, and [Parse] parses it. [Operations] returns the movements of
// money that follow from any command and its result. With Operations the tables of transfers and
// postings are derived from the log and the results, without executing anything again.
//
// # Rules versions
//
// Each ledger has a rules version, which only an entry of its log can raise. A released version
// never changes, so that old logs replay to the same hashes. The code therefore keeps the behaviour
// of every version, and branches on [juno.RulesJournal] (3), [juno.RulesAtomic] (4),
// [juno.RulesHold] (5), [juno.RulesParties] (6), [juno.RulesShares] (7) and [juno.RulesControls]
// (8). A constant that is "part of" a rules version must never be changed. docs/reference/RULES.md
// lists what each version adds.
//
// # Accounts
//
// In an open ledger, which has the rules of the prototype, an account is created when a payment
// names it, anyone may debit it without limit, and every client has the rights of an operator.
// Before juno.RulesAtomic, only transfer(…) creates accounts in that way.
//
// In all other ledgers an account belongs to the client that created it, unless its Open names
// another owner or a program gives it a guard. By default only the owner may debit it, and not
// below zero; operators adjust balances and run CreateCurrency. Other clients can define a currency
// in a program. With client protection (Mode.Protected) an operator alone cannot debit the accounts
// of others, unless their guards allow it; see protect.go.
//
// # What holds after every entry
//
//   - All balances of a currency, including the balance of IssuanceAccount, add up to zero.
//   - A refused command has changed nothing but the progress, its client's window and quota, and
//     the record of its idempotency key. Its entry may also have taken a step of an upgrade.
//   - The pending sums of an account are the sums of its postings in all open pending entries.
//   - Only accounts that exist have balances, in currencies that exist, in their scale.
//   - Two ledgers that ever differed in a result or a write have different values of
//     Progress.Trace. The trace leaves out the messages of results, and the session elements.
//
// # What it does not do
//
// The package does not verify the signature of a command's sender, except on demand in
// [Prefix.Verify]. It does not check consensus terms or leaders. It finds elements only by a key or
// a prefix of keys. A command that a rules version has refused stays refused for ever: a later
// version begins at the entry that raises the rules, because otherwise replay would change history.
package state
