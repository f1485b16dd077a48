// Package importer posts the entries of a file to a ledger. docs/reference/IMPORT.md is its manual.
// Read importer.go first, then check.go and apply.go.
//
// [Check] reads the ledger at one index and decides which entries are missing and whether the
// ledger would accept all of them. It writes nothing. [Plan.Apply] then creates what is needed and
// submits the missing entries in order.
//
// Every entry has a reference, so that submitting it twice is harmless. That is the whole of crash
// recovery: the importer keeps no state outside the ledger, and a second run finds what the first
// one posted.
//
// A bank statement is also evidence about the books. Its missing rows are matched with the open
// items of the books, and its balance is compared with their cleared balance; [Reconcile] does only
// that. opening.go posts the opening balance, and later_balances.go protects the balances of other
// statements.
//
// One table, in verdict.go, decides about each suspected duplicate. [WritePlan] lists its
// verdicts, and [Decisions] overrule them. [Undo] takes an import back.
//
// A row with the role reverses is a refund, and is posted as a Reverse of its payment unless its
// amount is zero. refunds.go checks that no payment is refunded by more than its amount.
//
// An import is one atomic batch, or several if it is past the limit of one. If another client
// changes a balance, a status or the closed period after the check, the ledger may refuse a batch;
// the import stops there and can be run again. If the cause is another import, or only that the
// statement's account has changed, the file is planned again instead (replan.go).
//
// # Terms
//
// docs/GLOSSARY.md defines the terms of a ledger. The importer adds these:
//
// The books are the ledger's journal entries. A file has one of three shapes: a bank statement of
// one account, a journal, or a payment list. A row is one entry of the file, identified by its
// number n, counted from 0. It is known if the ledger has it already, and missing otherwise. A
// known row claims the entry that accounts for it, so that no other row can, unless both are parts
// of that entry. Rows are looked up and submitted in chunks. A fault is an error in the file, and a
// note is a warning for the user.
//
// A row's reference is given by its id, or else derived from its content, in which case it begins
// with "import:". Equal rows get the numbered references of one series (bookfile.Series). Which
// reference a row gets depends on the rest of its file, so it has several possible ones, its
// identities. A reference is unique only for one client. A payment id, from the column payment_id,
// is unique in the whole ledger.
//
// A run is an earlier import. Each of its atomic batches begins with a record, which names the
// file. The first record also has the days and balances of its statements. A trial runs a command
// in the ledger without keeping its effects. A flow is the effect of the missing entries on one
// balance (flows.go). The ledger stores a balance as credits less debits, while items and the
// postings of a file count debits as positive. Concurrent imports are serialized by numbered turns
// (turns.go).
//
// Further terms are defined where they are used: candidates.go has the terms for finding known
// rows, register.go for bank statements and the items of the books, and verdict.go for suspected
// duplicates. The exact rules for linking a row to an entry are in match.go, confirm.go and
// search.go.
//
// # Older ledgers
//
// An import needs the rules version typed.RulesMin. A reconciliation only reads, and works from
// juno.RulesAtomic on.
//
// The ledger may hold entries that an earlier release has imported, and importing their file again
// must add nothing. Several searches therefore look for a row as an earlier release would have
// posted it. Some comments call release 0.3.0 by its commit, eb8a9c4.
//
// A ledger that was restored from a snapshot lacks the log before it. The entries that its log has
// are held, and the earlier ones are lost. Its state still stores the lost entries that have a
// reference, but not their memos.
package importer
