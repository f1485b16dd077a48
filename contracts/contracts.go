// Package contracts is a library of contracts in Hopper, the language of the ledger: modules that
// people deploy as they are, or copy and change. README.md lists them.
//
// This package is not for applications (docs/develop/GO.md#go-packages).
//
// Each contract is a file NAME.hop with a comment that says when to use it, and one module called
// NAME. Its tests are in NAME_test.hop. The tests of this package run those tests. They also remove
// each condition of the module in turn, which must make a test fail.
//
// The package holds texts only. Nothing is deployed by itself, and a ledger that has a contract
// keeps it as it was: a later version of the library changes no ledger.
package contracts

import (
	"embed"
	"errors"
	"fmt"
	"slices"
	"strings"
)

//go:embed *.hop
var files embed.FS

const (
	extension     = ".hop"
	testExtension = "_test" + extension
)

// ErrUnknown means that no contract has the given name.
var ErrUnknown = errors.New("there is no such contract")

// Names returns the names of all contracts, sorted.
func Names() []string {
	entries, err := files.ReadDir(".")
	if err != nil {
		panic(fmt.Sprintf("contracts: the files of the program itself: %v", err))
	}
	var names []string
	for _, e := range entries {
		if !strings.HasSuffix(e.Name(), testExtension) {
			names = append(names, strings.TrimSuffix(e.Name(), extension))
		}
	}
	return names
}

// Text returns the file of a contract: a comment and one module. The error is [ErrUnknown].
func Text(name string) (string, error) { return read(name, extension) }

// Test returns the file with the tests of a contract, which loads the contract's own file. The
// error is [ErrUnknown].
func Test(name string) (string, error) { return read(name, testExtension) }

func read(name, end string) (string, error) {
	if !slices.Contains(Names(), name) {
		return "", fmt.Errorf("%w: %.80q; want one of %s", ErrUnknown, name,
			strings.Join(Names(), ", "))
	}
	text, err := files.ReadFile(name + end)
	return string(text), err
}
