// Package compare compares a store with one that is rebuilt from the log: every version of every
// element, the results, the times, the indexes, the sync points and the column blocks.
//
// It works on copies, and drives each of them, and the replay, as a [Ledger]. What is no function
// of the log, such as where sync points lie or which changes are spilled, is checked for what it
// says and not for where it lies. The first difference ends a comparison.
package compare
