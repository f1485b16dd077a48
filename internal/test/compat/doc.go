// Package compat tests the two promises of docs/operate/UPGRADING.md. It has tests only.
//
// Whatever any release has stored must open. Without flags, the tests use what the releases left
// in testdata: their ledgers must open, verify, replay to the same results and state hashes, and
// take further commands.
//
// The programs of the last release must keep working. The Go names that the manual shows must
// compile. With -releases (make compat), the tests also build the last release from the Git
// history, and run its nodes, clients and libraries together with the current ones.
//
// With -earlier (make compat-earlier), they also build earlier releases, which then store more than
// testdata has: random logs, imports and a partly signed command.
//
// With -libzmq (make test-libzmq), they run the program that links libzmq beside the static one and
// the last release.
//
// internal/test/compat/testdata/README.md says how to record a corrected result, and
// docs/internals/RELEASING.md how to record a release.
package compat
