package decoded

import (
	"bytes"

	"juno"
	"juno/internal/command/journal"
)

// Slots is a state.View that keeps with each balance the decoded class of its account: the fields
// of the account that a payment checks (see AppendClass). A payment then needs one lookup for both.
// The type parameter Account is always state.Account, which this package cannot name, because
// package state imports it.
type Slots[Account any] interface {
	// Slot takes the key of a balance, and returns the class of its account and the value that Get
	// returns for that key. The class must not be modified. If it is nil, the caller reads the
	// account and the balance with Get.
	Slot(key []byte) (class *Account, balance []byte, err error)
	// Above returns the nearest name above an account's name, as "a:b" and "a" are above "a:b:c",
	// or "" if there is none. It may skip a name unless the terms of its account control others
	// (journal.Terms.Controls).
	Above(name string) string
}

// These are the parts of the format of accounts that a class depends on: the first byte of an
// account's key, and two bits of its flags. Package state documents the format.
const (
	accountKind     = 'a'
	AccountHasTerms = 8
	AccountIsDaily  = 32
)

// AppendAccountKey appends the key of the account that a balance belongs to. The key of a balance
// has the account's name between its first byte and a zero byte.
func AppendAccountKey(b, balanceKey []byte) []byte {
	return append(append(b, accountKind), balanceKey[1:bytes.IndexByte(balanceKey, 0)]...)
}

// AppendClass appends the class of an encoded account. The class is the account's encoding without
// its tags, and with zeros for its creation index and time. The checks of a payment do not depend
// on those fields, and without them many accounts share one class.
//
// daily reports whether the state keeps the net change of the account's balances for each
// accounting date. That is so for an asset account, and for one with the flag AccountIsDaily.
func AppendClass(b, account []byte) (_ []byte, daily bool, _ error) {
	d := juno.NewDecoder(account)
	version, flags := d.U8(), d.U8()
	// Skip the creation index and time.
	d.Uvarint()
	d.Uvarint()
	b = juno.AppendBytes(append(b, version, flags, 0, 0), d.Bytes(d.Rest()))
	// The terms are the settings of an account, such as its kind. They include its tags.
	if flags&AccountHasTerms != 0 {
		terms, err := journal.ParseTerms(d.Bytes(d.Rest()))
		if err != nil {
			return b, false, err
		}
		terms.Tags, daily = nil, terms.Kind == journal.Asset
		b = juno.AppendBytes(b, journal.AppendTerms(make([]byte, 0, 128), terms))
	}
	return append(b, d.Fixed(d.Rest())...), daily || flags&AccountIsDaily != 0, d.Err()
}
