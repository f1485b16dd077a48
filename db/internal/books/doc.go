// Package books computes the reports by accounting date: balance sheets, income statements, trial
// balances, account statements and open items, with their warnings. It also holds the rows that
// package db supplies to the accounting tables of package db/sql. Read source.go and reader.go
// first, then financial.go.
//
// A [Reader] computes one report. It reads the ledger through a [Source], and gets its memory from
// a [Host]. Package db/sql implements both, checks the arguments and describes the columns. Code
// that retains a row normally calls keep with the length of the row's texts, which counts the row
// against the query's memory limit. Texts such as the account of a posting are cloned before they
// are retained, so that they do not keep a buffer of the log in memory.
//
// An account has a kind (asset, liability, equity, income or expense), or the kind 0 for none. A
// balance is stored as credits less debits. A balance sheet or an income statement shows it with
// the sign of the account's kind, so that money in an asset is positive. It also adds the balance
// to the total of every parent: "assets:bank:usd" to "assets:bank" and "assets". A trial balance
// instead shows debits less credits, and has no parents. Currencies are added to each other only
// after conversion.
//
// The package is pure.
//
// The package uses these terms:
//   - A log entry holds one command, which may record journal entries. A group is a command with
//     several statements. A journal entry consists of postings, each a debit or a credit of one
//     balance, which is one account in one currency. A reference is the name that a client gave an
//     entry or a group. A reversal is a later entry that takes back all or part of an entry, or a
//     whole group.
//   - An accounting date is the day for which an entry counts, and need not follow the order of the
//     log. A journal.Date is the number YYYYMMDD, and 0 means no date. A movement is the net amount
//     that postings of one date add to a balance.
//   - A log entry is held if the node's log still has it. Older entries are lost: of their postings
//     a report gets at most sums by date and balance. A report that needs more normally calls
//     Host.Lack or fails. The log begins at Reader.First, so First > 1 means that entries are lost.
//   - A turnover is the sum of the debits or of the credits that a balance has in a period.
//   - Results are income and expenses. A closing entry is a journal entry with the tag "closing",
//     which moves results to equity. The tag counts only if its author had authority over the
//     entry's accounts. Income statements leave out closing entries and their reversals.
//   - A close is a CloseBooks command, which fixes the figures up to a date. A restatement is a
//     later change that alters those figures nevertheless.
//   - A converted report shows all amounts in one reporting currency, by the prices (exchange
//     rates) that the ledger has recorded. A revaluation is the gain or loss from a change of
//     these prices.
//   - An exchange of currencies is posted through conversion accounts, which are equity accounts
//     with a name such as "equity:conversion". Other equity is called capital. An exchange has two
//     sides, the money that leaves and the money that arrives. A side is open until the report can
//     pair it with the other one (see exchanges.go). The margin of an exchange is its gain or loss.
//     Revaluations and margins together are the exchange difference of a report. In a balance
//     sheet, that also absorbs rounding errors.
//   - An import posts the rows of a file, such as a bank statement, and leaves records of that in
//     the ledger.
//   - A limited reader may see only some accounts.
//   - The rules version selects the behavior of a ledger. juno.RulesHold is version 5.
package books
