// Package compat tests that this version keeps the promises of docs/UPGRADING.md to every release.
// It has tests only.
//
// Without flags the tests use what the releases left in testdata: their ledgers must open, verify
// and replay to the same results and state hashes, their flags, routes, JSON fields and SQL
// columns must still exist, and their queries must give the recorded results.
//
// With -releases (make compat) they also build the releases from the Git history, compare the Go
// API, and run released programs against current ones. Import jobs must give the same amounts and
// exit codes with both.
//
// With -libzmq (make test-libzmq, make compat) they run the program that links libzmq beside the
// static one and the releases.
//
// internal/test/compat/testdata/README.md says how to record a corrected result, and
// docs/releases/README.md how to record a release.
package compat
