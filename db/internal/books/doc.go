// Package books computes the reports by accounting date: balance sheets, income statements, trial
// balances, account statements and open items, with their warnings. It also holds the rows that
// package db supplies to the accounting tables of package db/sql. Read source.go and reader.go
// first, then financial.go.
//
// A [Reader] computes one report. It reads the ledger through a [Source], and gets its memory from
// a [Host]. Package db/sql implements both, checks the arguments and describes the columns. Code
// that retains a row calls keep with the length of the row's texts, which counts the row against
// the query's memory limit. Texts from a cursor are cloned before they are retained.
//
// An account has a kind (asset, liability, equity, income or expense), or the kind 0 for none. A
// balance is stored as credits less debits. A report shows it with the sign of the account's kind,
// so that money in an asset is positive. It also adds the balance to the total of every parent:
// "assets:bank:usd" to "assets:bank" and "assets". Currencies are never added to each other.
//
// The package is pure.
//
// The package uses these terms:
//   - A log entry holds one command, which may record journal entries. A group is a command with
//     several statements. A journal entry consists of postings, each a debit or a credit of one
//     balance, which is one account in one currency. A reference is the name that a client gave an
//     entry or a group. A reversal is a later entry that takes back an entry or a whole group.
//   - An accounting date is the day for which an entry counts, and need not follow the order of the
//     log. A journal.Date is the number YYYYMMDD, and 0 means no date. A movement is the net amount
//     that postings of one date add to a balance.
//   - A log entry is held if the node's log still has it. Older entries are lost: of their postings
//     only sums by date and balance may remain. A report that needs more calls Host.Lack. The log
//     begins at Reader.First, so First > 1 means that entries are lost.
//   - A turnover is the sum of the debits or of the credits that a balance has in a period.
//   - Results are income and expenses. A closing entry is a journal entry with the tag "closing",
//     which moves results to equity. Income statements leave it out.
//   - A close is a CloseBooks command, which fixes the figures up to a date. A restatement is a
//     later change that alters those figures nevertheless.
//   - A converted report shows all amounts in one reporting currency, by the prices (exchange
//     rates) that the ledger has recorded. A revaluation is the gain or loss from a change of
//     these prices.
//   - An exchange of currencies is posted through conversion accounts, which are equity accounts
//     with a name such as "equity:conversion". Other equity is called capital. An exchange has two
//     sides, the money that leaves and the money that arrives. A side is open until the other one
//     is posted (see exchanges.go). The margin of an exchange is its gain or loss. Revaluations
//     and margins together are the exchange difference of a report.
//   - An import posts the rows of a file, such as a bank statement, and leaves records of that in
//     the ledger.
//   - A limited reader may see only some accounts.
//   - The rules version selects the behavior of a ledger. juno.RulesHold is version 5.
package books
