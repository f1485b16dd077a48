// Package state is the ledger as a function of its log. It defines what an entry does to accounts,
// balances, currencies, keys and request windows, and whether an entry is valid in the log at all.
// It reads no clock and no disk: the same log gives the same bytes on every node.
//
// This package is not for applications (docs/CLIENTS.md#go-packages).
//
// Read machine.go first. payment.go then shows how money moves, journal.go how a journal command is
// executed, and prefix.go how an entry is validated before it is appended.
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
// The comments use these further terms:
//
//   - A journal command has one statement, such as Post or Reverse, or is a group of statements
//     that apply atomically. A journal entry is the balanced postings of one statement. An entry
//     without further qualification is an entry of the log, except where the text is about
//     postings.
//   - A [Refusal] is the result of a command that does not apply. During execution it is passed up
//     as an error. An error that Apply itself returns stops the ledger.
//   - A reference is a name that a client gives to a payment. A command that repeats an applied one
//     under the same reference is a replay: it gets the first result, and moves no money.
//   - An idempotency key names a whole group. Unlike a reference, it can also remember a refusal.
//   - A payment id is a name that is unique among all clients, whereas a reference is unique for
//     one. A label is a free text on one transfer, such as the last argument of #transfer, which
//     tables show in place of a missing reference.
//   - The value of a command is the text that its result returns, such as an observed balance or a
//     warning. A notice is a further message of an applied command (program_unclaimed.go).
//   - A journal entry has an accounting date, by default the day of its commit. A scheduled payment
//     that is captured late may get an earlier one (pending_due.go). Once the books are closed
//     through a day, no new entry may have that date or an earlier one. An assertion states the
//     balance of an account at the end of a day.
//   - A Reverse takes back all or a part of a journal entry, and is also called a refund. A forced
//     payment may go below the payer's floor. A Do wraps a built-in command or a program as a
//     statement of a group.
//   - A pending entry is a hold or a scheduled payment. It reserves money until it is captured, is
//     voided or expires. Its holder is the client who may capture it, which means to pay it. At its
//     deadline, a hold expires and a scheduled payment is captured, or expires if that payment is
//     refused. Administrators can also "hold" all deadlines, which suspends them
//     (deadline_hold.go).
//   - The signers of a command are its sender and its cosigners. A guard is a condition on the
//     signers, such as who may debit an account.
//   - A deal is a command with a reference and a deadline, which other clients cosign before its
//     sender submits it (cosigners.go).
//   - A program is a command in Hopper, the language of contracts, or in Hoplite, the language of
//     Juno's prototype. A module is a deployed contract, and a vault is an account for its money.
//   - A limited client has a scope: the accounts that it may see and debit. The results of its
//     commands may show that another account exists and takes a payment, but must not reveal its
//     balance or its terms (scope.go).
//   - The terms of an account are its kind, status, currencies, limits and tags. Its floor is the
//     lowest balance that an unforced payment may leave, and its ceiling is the highest.
//   - A claim records who has the right to a name (claims.go). The skeleton of a name is what it
//     shares with all names that look like it. A reserved name belongs to the system: to one of its
//     own accounts ("sys:…"), to a vault ("v:…"), or to the account that a key owns by itself.
//   - Gas measures the work of a command. The commands of a client's batch share a budget of gas
//     (budget.go).
//   - A trial executes one command without keeping its effects, and a [Rehearsal] does so for the
//     commands of a SQL transaction. The reader is whoever asked for one, and may be limited too.
//   - A client numbers its commands with request ids, and its window records the used ones. A batch
//     is a sequence of commands under one signature, after an entry that is called its head. An
//     atomic batch applies all its commands or none (atomic.go).
//   - A command restates an account if it creates or configures one that already is as the command
//     wants it (atomic_retry.go).
//   - A stored balance is credits less debits. Its book balance, which reports show, has the
//     opposite sign for assets and expenses.
//   - A side is the debits, or the credits, of one account in one currency. The lines of a journal
//     entry are its postings as they were written, which may repeat a side.
//   - The pending sums of an account are its totals in open pending entries (pending_held.go). Its
//     daily sums are its net changes by accounting date (daily.go). In the code, the pending sums
//     are called held.
//   - The stored name of a statement is its reference. A statement without one may get a name from
//     its payment id, or from the pending entry that it captures.
//   - A state key names a part of the state on which a SQL transaction can depend, such as one
//     balance (key_state.go). It is not the key of an element.
//   - An item is an element as programs see it: an account, a balance, a row and so on.
//   - An operator is a client with the right to issue money and to configure accounts.
//     Administrators are not clients: they sign changes of the membership and of the [Mode], such
//     as a halt, a resume or an upgrade. An order that changes the mode has a nonce, which must
//     increase.
//   - A recovery is an entry that continues the ledger under a new identity with new nodes, for
//     example after the loss of a quorum. A sandbox is a recovery that also replaces all keys, to
//     make a copy for tests (recovery.go).
//
// These names recur in the code:
//
//   - A run is the execution of one entry, and a journalRun the execution of a journal command
//     within it. run.unified reports whether the ledger has juno.RulesAtomic or later rules.
//   - A slot is the working copy of one balance (ledger.go). The class of an account is the part of
//     it that a payment checks (decoded.go).
//   - A run that is staged reads its own writes (staged.go). staged.put takes a key, the value that
//     was read, and the new value.
//   - progress.follows(v) reports whether the ledger has at least the rules version v, which must
//     be juno.RulesJournal or later. progress.Journal() does so for juno.RulesJournal.
//   - m.key[:0] and m.value[:0] are the machine's buffers for building one key and one value.
//   - run.currency(code, amount, false) checks that an amount fits its currency. With true, the
//     command also issues or redeems that currency.
//   - A view may have decoded a command ahead, before its execution (decoded.go).
//
// # Rules versions
//
// Each ledger has a rules version, which only an entry of its log can raise. A released version
// never changes, so that old logs replay to the same hashes. The code therefore keeps the behaviour
// of every version, and branches on [juno.RulesJournal] (3), [juno.RulesAtomic] (4),
// [juno.RulesHold] (5) and [juno.RulesParties] (6). A constant that is "part of" a rules version
// must never be changed. docs/RULES.md lists what each version adds.
//
// # Elements
//
//	key                          value
//	a | account                  Account: owner, floor, public, when made
//	b | account | 0 | currency   Balance: amount, number of changes
//	c | currency                 Currency: scale, issuer, when made
//	e                            juno.EpochConfig: the membership in force
//	g                            Ledger: cluster, open or not, when made
//	h | name                     a named guard
//	j | name                     a module
//	k | key id                   juno.KeyRecord
//	l                            the day through which the books are closed
//	l | a                        how many days ahead an entry may be dated
//	l | b | client               the most commands of an atomic batch
//	l | d                        the latest date that an entry named
//	l | e | date | balance       an assertion of a balance (account | 0 | currency)
//	l | f | date | balance       the sums of its postings that were dated in the future
//	l | n | balance | 0 | date   its net change on a day; without a date, what is in no such sum
//	l | p | pair | 0 | date      a price
//	l | q | client               a storage quota: limit, bytes used
//	l | s | client               the account prefixes that a client is limited to
//	l | t | account              the day since which it has daily sums
//	l | u                        when the ledger left rules version 3
//	m                            Mode: halted or not
//	n | reference | 0 | client   what a client used a reference for
//	n | 0xff | id                the entry and the statement that have an id
//	o | e | ref | 0 | client     a pending entry, also after its end
//	o | q | time | statement     the pending entry that has a deadline
//	o | s | account | 0 | code   the sums of an account's pending debits and credits
//	o | t | ref | 0 | client     the tags that an entry was given later
//	p                            Progress: index, time, trace, place in a client batch; session
//	r | module | 0 | table | …   a row of a module's table
//	s | class | name             who has a right to a name
//	w | client                   Window: the request ids of a client; session
//	x | name                     a parameter of the ledger, such as its rules version
//
// The Append function of each value documents its bytes. Session elements change with every entry
// or command, and have no history. Elements are inserted or replaced, but never deleted.
//
// # Commands
//
//	CreateAccount NAME                            rest of the line, or in double quotes
//	CreateCurrency CODE 0…18 | any                operators
//	AdjustAccount NAME AMOUNT                     operators; issues or redeems money
//	ObserveAccount NAME, ObserveAccounts          answer lines: account TAB currency TAB balance
//	EnableContracts                               operators; raises rules version 0 to 1
//	transfer(A->B->C, AMOUNT)                     every hop moves the whole amount
//	DATA##CODEtransfer(…)                         the same, with a memo
//	(#transfer "A" "B" (% n d) "LABEL")           one hop, with a label
//
// AMOUNT is n%d in the default currency, or a number and a currency: 12.50 USD, 1%3 GOLD. A memo
// may also precede #transfer and, since juno.RulesJournal, AdjustAccount. Other valid texts in
// Hoplite and Hopper are programs. Package internal/command/journal has the syntax of the commands
// that juno.RulesJournal adds.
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
