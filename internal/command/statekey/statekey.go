// Package statekey names the parts of the ledger's state that transactions read, write and lock.
//
// The state machine says which keys a command has read and written, and package reach says which
// keys a query reads. A digest is a hash of the state under one key. A precondition of a command
// has a key and a digest, and requires that state to be unchanged (docs/internals/FORMATS.md).
//
// The state is a sorted map, and an element is one of its keys with its value. One [Key] can cover
// several elements. A reference is the name that a client gives to a journal entry, and a pending
// entry reserves money without moving it yet.
//
// The package is pure.
package statekey

import (
	"slices"
	"strconv"
	"strings"

	"juno"
)

// Key names a part of the state, which need not exist. It consists of a kind, a tab and a name, or
// only of the name of an account.
type Key string

// Kind says which state a key names. The texts are part of rules version 5.
type Kind string

// The kinds.
const (
	// Account is the settings and all balances of an account.
	Account Kind = ""
	// Settings is the owner, the status, the limits and the tags of an account.
	Settings Kind = "settings"
	// Balance is a balance and its pending sums. A slash and the currency follow the kind.
	Balance Kind = "balance"
	// Reference is the entries, pending entries and tags that any client has under a reference.
	Reference Kind = "ref"
	// Pending is only the pending entries under a reference.
	Pending Kind = "pending"
	// ID is whether a payment id is in use.
	ID Kind = "id"
	// Row is the rows with one key in the tables of a contract.
	Row Kind = "row"
	// Element is any other element of the state, such as a price.
	Element Kind = "element"
)

const (
	// Labels changes with every payment that has a label, which Hoplite's primitive #transfer can
	// give. That holds since juno.RulesHold. Tables show the label as the payment's reference,
	// although the state has nothing under that reference. A query by reference therefore depends
	// on this key too.
	Labels = Key(Element + "\t" + `"sl"`)
	// Everything is the key of a read that no other keys cover. No precondition can name it.
	Everything Key = "\t"
)

// Key returns the key of a kind other than Balance, Row and Element.
func (k Kind) Key(name string) Key {
	if k == Account {
		return Key(name)
	}
	return Key(string(k) + "\t" + name)
}

// OfBalance returns the key of a balance.
func OfBalance(account, currency string) Key {
	return Key(string(Balance) + "/" + currency + "\t" + account)
}

// OfRow returns the key of the rows of a module.
func OfRow(module, row string) Key { return Row.Key(module + " " + strconv.QuoteToASCII(row)) }

// OfElement returns the key of an element.
func OfElement(element []byte) Key { return Element.Key(strconv.QuoteToASCII(string(element))) }

// split returns the text before the tab, which is the kind and for a balance its currency, and the
// name after the tab. The key of an account has only a name.
func (k Key) split() (label, name string) {
	label, name, found := strings.Cut(string(k), "\t")
	if !found {
		return "", label
	}
	return label, name
}

// Parts returns the kind, the name and a further part of the key. For a Balance, name is the
// account and part the currency. For a Row, name is the contract's module and part the row's key.
// For an Element, name is its key in the state.
func (k Key) Parts() (kind Kind, name, part string) {
	label, name := k.split()
	label, part, _ = strings.Cut(label, "/")
	// A name that is not quoted becomes empty, and no state has an empty name.
	switch Kind(label) {
	case Row:
		name, part, _ = strings.Cut(name, " ")
		part, _ = strconv.Unquote(part)
	case Element:
		name, _ = strconv.Unquote(name)
	}
	return Kind(label), name, part
}

// Kind returns the kind.
func (k Key) Kind() Kind {
	label, _ := k.split()
	label, _, _ = strings.Cut(label, "/")
	return Kind(label)
}

// Lock returns the enclosing key, under which queries read and lock this one. For example, the lock
// of a balance is its account.
func (k Key) Lock() Key {
	_, name := k.split()
	switch k.Kind() {
	case Settings, Balance:
		return Account.Key(name)
	case Pending:
		return Reference.Key(name)
	}
	return k
}

// Overwritten reports whether commands replace the values of the key, so that the later of two
// concurrent writes can undo the earlier one. Payments and programs compute from the newest value.
func (k Key) Overwritten() bool { return k.Kind() == Settings || k.Kind() == Pending }

// OtherScope begins the digest of a Reference or Pending key that was computed for a reader whose
// scope, the set of accounts that it may see, differs from the sender's. It can be compared with
// another such digest. It cannot be used in a precondition, because the ledger checks that over the
// entries that the sender sees.
const OtherScope = "~"

// Expect returns the operands of the precondition `expect NAME state STATE` that requires the key
// to have a digest. Except for an account, STATE is the kind (for a balance, with a slash and the
// currency), a colon and the digest. ok is false if the name or the digest cannot be used in a
// precondition.
func (k Key) Expect(digest string) (name, state string, ok bool) {
	label, name := k.split()
	ok = juno.CheckName(name) == nil && digest != "" && !strings.HasPrefix(digest, OtherScope)
	if label != "" {
		digest = label + ":" + digest
	}
	return name, digest, ok
}

// Expected is the inverse of Expect.
func Expected(name, state string) (k Key, digest string) {
	label, digest, found := strings.Cut(state, ":")
	if !found {
		return Account.Key(name), state
	}
	return Kind(label).Key(name), digest
}

// Describe returns the key as a phrase for a message.
func (k Key) Describe() string {
	kind, name, part := k.Parts()
	switch kind {
	case Account, Settings:
		return "account " + name
	case Balance:
		return "the balance of " + name
	case Reference:
		return "the entry " + strconv.Quote(name)
	case Pending:
		return "the pending entry " + strconv.Quote(name)
	case ID:
		return "the payment " + strconv.Quote(name)
	case Row:
		return "the row " + strconv.QuoteToASCII(part) + " of " + name
	}
	return "the state element " + strconv.QuoteToASCII(name)
}

// Sets are the keys that one command has used.
type Sets struct {
	// Read is the keys that its value may depend on; empty if it has no value.
	Read []Key
	// Created is the unique names that it has taken, and Written all other keys that it changed.
	Created, Written []Key
}

// Sorted sorts keys in place, and returns each once.
func Sorted(keys []Key) []Key {
	slices.Sort(keys)
	return slices.Compact(keys)
}

// AreAccounts reports whether all keys have the kind Account.
func AreAccounts(keys []Key) bool {
	return !slices.ContainsFunc(keys, func(k Key) bool { return k.Kind() != Account })
}
