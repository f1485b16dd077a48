// Package explorer is the web UI of a ledger. The gateway serves its pages beside the API, and does
// any authentication of the reader before it calls this package.
//
// This package is not for applications (docs/develop/GO.md#go-packages).
//
// # Pages
//
// Read explorer.go first: the function pages lists the site. Each request gets a visit, which has
// the URL's parameters, runs SQL statements and makes links. A page's build function, such as
// buildAccounts, reads the page's data through the visit and returns it for a template. A constant
// whose name ends in SQL is a statement in Juno's own dialect, or a part of one. In it,
// fixed(amount, currency) writes an amount with the decimal places of its currency. Outside the SQL
// console, the name of a result column chooses its heading and its format (table.go). A list
// usually asks for one row more than it shows, to learn whether there is a next page.
//
// # Terms
//
// An entry is an entry of the log, identified by its index. Its command can post several journal
// entries, each with balanced postings; in SQL, the column entry numbers them within the log entry.
// A pending entry reserves money until it is captured, voided or expires. An account can have a
// kind, such as asset or income. Its stored balance is its credits less its debits. Its book
// balance is the same, but has the opposite sign for assets and expenses.
//
// A reference is a client's name for a journal entry or a pending entry, and the column actor names
// that client. A transfer is a payment from one account to another, which follows from the
// postings; the column op gives the order of postings and transfers within a log entry. A reversal
// takes back a journal entry, whole or in part. The accounting date of a journal entry can differ
// from the time of its commit. Closing the books through a date forbids further entries up to it.
//
// The names of accounts form a tree: assets:bank is below its parent assets, which need not be an
// account itself. The statement of an account, as opposed to a SQL statement, lists its postings.
//
// The reader is the person who requests a page. A receipt is a file that proves an entry or a query
// result to a third party. A statement is refused if it fails with a juno.QueryError.
//
// A limited reader has a scope: it sees only some accounts, and the commands of at most one client.
// The ledger's rules version says which tables and columns all of its nodes are sure to have. A
// variable named atomic says that the ledger has juno.RulesAtomic, which introduced pending
// entries.
//
// # Point in time
//
// Every page shows the ledger as it was right after one entry. That is the newest entry, unless the
// URL parameter at names another. An entry inside an atomic batch stands for the batch's last
// entry. Links pass the parameter on, so the slider at the top moves the whole site into the past.
// The statements of a page read as of the same entry, even if more entries commit meanwhile. What
// is not in the log, such as a node's status and its evidence, is always shown as it is now.
//
// # Reports
//
// A report is one SQL statement that has the filters as literals. Its exact downloads, its query
// receipt and its link to the console all use that text, as of the entry that the page shows. On a
// page of the present, the link to the console and a limited reader's receipt name no entry, and so
// may be read at a later one.
//
// The screen, the print and the files for spreadsheets are renderings of the same tables, which the
// parameter format chooses (file.go). The screen has a bounded part of the rows: a list is split
// into pages (paging.go), and a tree adds up the omitted accounts in one row (tree.go). A print has
// higher bounds, and a file has none. Amounts are computed exactly; only the coordinates of charts
// are floating-point numbers. The link of an amount leads to a page whose total is that amount
// (figure.go).
//
// # Safety
//
// Any client can choose names and memos, so they are untrusted. The templates and markup.go escape
// them, and juno.Clean shows control characters, such as a change of the writing direction, as
// escapes. The Content-Security-Policy lets the browser use only scripts and styles from the site's
// own origin, and no inline ones. No page writes to the ledger.
//
// Only charts, folding, the live list, saving and checking receipts, and conveniences such as
// following the slider while it moves need JavaScript. docs/internals/DEPENDENCIES.md lists the
// third-party files in the folder static.
package explorer
