// Package enrol brings keys into a ledger without their secrets leaving their owners.
//
// An owner generates a key and publishes a key request, FILE.pub. A genesis, the founding record of
// a ledger, is made from requests alone. Each party then joins: it makes its own directory from
// that genesis and its own key files. The files follow these steps: generate.go, request.go,
// genesis.go and join.go.
//
// A membership lists the nodes and administrators of one epoch. A seat is a key with its role and
// name in a ledger. In a directory, a key that is to replace the present key of a name is stored
// beside it as the next key.
//
// A request proves that its maker holds the key, not who the maker is: people compare a
// [Fingerprint] for that. docs/internals/FORMATS.md has the format, and docs/operate/CONSORTIUM.md
// the procedure.
package enrol
