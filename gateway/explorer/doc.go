// Package explorer is the web pages of a ledger, for people with a browser. The gateway serves them
// beside its API, and asks who may read before it calls this package.
//
// This package is not for applications (docs/CLIENTS.md#go-packages). Its released names keep
// working, but it gets no new ones.
//
// # The moment
//
// Every page shows the ledger as it was right after one entry: the newest, or the one that the
// parameter at of the address names. All links carry it on, so whoever moves the slider at the top
// walks through the past of the whole site. One page is read at one entry, whatever comes
// meanwhile.
//
// # Reports
//
// A report is one SQL statement with the filters as literals. Its downloads, its query receipt and
// its link to the console all carry that text, pinned to the entry that the page shows. Pages show
// a bounded part of the rows: lists have pages, and a tree sums what it leaves out in one row.
// Amounts stay exact, except for the coordinates of charts.
//
// # Safety
//
// Names and texts come from whoever may sign. They are escaped for the place that they stand in,
// characters that change the look of others are shown as escapes (juno.Clean), and the browser
// runs no script and no style but the files of this package (Content-Security-Policy). A page only
// reads.
//
// Everything but the charts, folding, the live list, and saving and checking receipts works without
// script. The files in static that others wrote are named in docs/DEPENDENCIES.md.
package explorer
