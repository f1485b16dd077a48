// Package eager lets tests outside package db give small ledgers the access paths of large ones.
//
// A ledger of a few hundred entries fills no column block and no cache, and its statements read the
// log. The whole-product test has only such ledgers, and cannot import the packages that hold the
// thresholds. The settings change no result, and the product never sets them.
package eager

import "sync/atomic"

// On gives the ledgers that are opened while it is set small column blocks, and makes their
// statements use blocks, indexes and hash tables at the first chance.
var On atomic.Bool

// TinyCache limits the cache to a few dozen elements, for a ledger that is opened with the smallest
// cache_bytes while TinyCache is set.
var TinyCache atomic.Bool
