// Package explorer is the web UI of a ledger. The gateway serves its pages beside the API, and
// authenticates the reader before it calls this package.
//
// This package is not for applications (docs/CLIENTS.md#go-packages). Its released names keep
// working, but it gets no new ones.
//
// # Point in time
//
// Every page shows the ledger as it was right after one entry. That is the newest entry, unless the
// URL parameter at names another. All links pass the parameter on, so the slider at the top moves
// the whole site into the past. All statements of a page read as of the same entry, even if more
// entries commit meanwhile. What is not in the log, such as a node's status and its evidence, is
// always shown as it is now.
//
// # Reports
//
// A report is one SQL statement that has the filters as literals. Its downloads, its query receipt
// and its link to the console all use that text, as of the entry that the page shows. A page shows
// a bounded part of the rows: a list is split into pages, and a tree adds up the omitted accounts
// in one row. Amounts stay exact, except for the coordinates of charts.
//
// # Safety
//
// Any client can choose names and memos, so they are untrusted. The templates escape them, and
// juno.Clean shows control characters, such as a change of the writing direction, as escapes. The
// Content-Security-Policy lets the browser use only the scripts and styles of this package. No page
// writes to the ledger.
//
// Only charts, folding, the live list, and saving and checking receipts need JavaScript.
// docs/DEPENDENCIES.md lists the third-party files in the folder static.
package explorer
