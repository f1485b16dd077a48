package state

import (
	"fmt"
	"unicode/utf8"

	"juno"
	"juno/db/hopper"
	"juno/db/internal/decoded"
	"juno/internal/command/journal"
)

// valueVersion is the first byte of most values that this package encodes. A Balance has no
// version, because it is written twice per transfer and must be short. Each value has exactly one
// encoding, and its parser accepts no other.
const valueVersion = 1

// Account is the value of an account's element.
type Account struct {
	// Owner is the client that the account belongs to. Only that client may pay from it, unless
	// Public or Guard is set.
	Owner string
	// Floor is true if the balance may not fall below zero in any currency, unless the account's
	// terms set another limit or a payment is forced.
	Floor bool
	// Public is true if anybody may debit the account, as is usual in an open ledger.
	Public bool
	// Created is the entry that created the account, or 0 for an account of the genesis.
	Created juno.Index
	// Opened is the time of that entry.
	Opened juno.Millis

	// Guard and Vault are set only for an account that a program has created or changed. Guard then
	// decides who may debit the account, instead of Owner and Public. Vault names the module whose
	// money the account holds, if any.
	Guard *hopper.Guard
	Vault string

	// terms is nil until an Open or a SetAccount has touched the account. It may be shared with
	// other accounts (see termsCache).
	terms *journal.Terms
	// holds is set from the account's first pending entry on. Payments of other accounts need not
	// look up pending sums.
	holds bool
	// daily is set if the account has daily sums (daily.go). An account that has always been an
	// asset has them without this flag.
	daily bool
}

// Terms returns the kind, status, limits and tags of the account, which must not be modified. It
// returns nil if neither Open nor SetAccount has touched the account.
func (a *Account) Terms() *journal.Terms { return a.terms }

// These are the flags in the encoding of an Account (see AppendAccount).
const (
	accountFloor   = 1
	accountPublic  = 2
	accountGuarded = 4
	accountTerms   = decoded.AccountHasTerms
	accountHolds   = 16
	accountDaily   = decoded.AccountIsDaily
)

// AppendAccount appends the canonical bytes of a: version (1), flags (1: bit 0 floor, bit 1
// public, bit 2 guarded, bit 3 terms, bit 4 has had a pending entry, bit 5 has daily sums),
// created (uvarint), opened (uvarint), owner (text); its terms if it has any (length-prefixed); if
// it is guarded vault (text) and guard (hopper.AppendValue).
func AppendAccount(b []byte, a *Account) []byte {
	flags := byte(0)
	if a.Floor {
		flags |= accountFloor
	}
	if a.Public {
		flags |= accountPublic
	}
	if a.Guard != nil {
		flags |= accountGuarded
	}
	if a.terms != nil {
		flags |= accountTerms
	}
	if a.holds {
		flags |= accountHolds
	}
	if a.daily {
		flags |= accountDaily
	}
	b = juno.AppendUvarint(append(b, valueVersion, flags), uint64(a.Created))
	b = juno.AppendUvarint(b, uint64(a.Opened))
	if b = juno.AppendText(b, a.Owner); a.terms != nil {
		b = juno.AppendBytes(b, journal.AppendTerms(nil, a.terms))
	}
	if a.Guard != nil {
		b = hopper.AppendValue(juno.AppendText(b, a.Vault), a.Guard)
	}
	return b
}

// ParseAccount reads what AppendAccount wrote.
func ParseAccount(value []byte) (Account, error) {
	a, owner, err := decodeAccount(value, nil)
	a.Owner = string(owner)
	return a, err
}

// decodeAccount is like ParseAccount, but returns the owner's name separately and without copying
// it, because it runs twice per transfer. It takes the terms from known, which may be nil.
func decodeAccount(value []byte, known termsCache) (a Account, owner []byte, err error) {
	d := juno.NewDecoder(value)
	d.Version(valueVersion, "account")
	flags := d.U8()
	if flags > accountFloor|accountPublic|accountGuarded|accountTerms|accountHolds|accountDaily {
		d.Fail("account with flags %d", flags)
	}
	a.Floor, a.Public = flags&accountFloor != 0, flags&accountPublic != 0
	a.holds, a.daily = flags&accountHolds != 0, flags&accountDaily != 0
	a.Created, a.Opened = juno.Index(d.Uvarint()), millis(d)
	if owner = d.Bytes(juno.NameBytesMax); !utf8.Valid(owner) {
		d.Fail("owner %q", owner)
	}
	if flags&accountTerms != 0 {
		if a.terms, err = known.parse(d.Bytes(d.Rest())); err != nil {
			d.Fail("terms: %v", err)
		}
	}
	if flags&accountGuarded != 0 {
		a.Vault = d.Text(juno.NameBytesMax)
		a.Guard = guard(d)
	}
	return a, owner, done(d, "account")
}

// Balance is the amount that an account holds in one currency.
type Balance struct {
	Amount juno.Amount
	// Changes counts the entries that have written the balance, including the one that wrote this
	// value.
	Changes uint64
}

// AppendBalance appends the canonical bytes of v: amount (juno.AppendAmount), changes (uvarint).
func AppendBalance(b []byte, v Balance) []byte {
	return juno.AppendUvarint(juno.AppendAmount(b, v.Amount), v.Changes)
}

// ParseBalance reads what AppendBalance wrote.
func ParseBalance(value []byte) (v Balance, err error) {
	d := juno.NewDecoder(value)
	v.Amount, v.Changes = d.Amount(), d.Uvarint()
	if v.Changes == 0 {
		d.Fail("balance that never changed")
	}
	return v, done(d, "balance")
}

// ScaleAny is the scale of a currency whose amounts may be any rational number.
const ScaleAny int8 = -1

// Currency is the value of a currency's element. It does not include the supply, which is the
// amount that IssuanceAccount owes.
type Currency struct {
	Scale   int8       // decimal places, 0 to juno.MinorScaleMax, or ScaleAny
	Issuer  string     // the client that created it; empty for DefaultCurrency
	Created juno.Index // the entry that created it
	// Guard decides who may issue the currency. It is nil for a currency from CreateCurrency, which
	// operators issue.
	Guard *hopper.Guard
}

// AppendCurrency appends the canonical bytes of c: version (1), scale (1: 255 for any), created
// (uvarint), issuer (text); then its guard, if it has one (hopper.AppendValue).
func AppendCurrency(b []byte, c *Currency) []byte {
	b = juno.AppendUvarint(append(b, valueVersion, byte(c.Scale)), uint64(c.Created))
	if b = juno.AppendText(b, c.Issuer); c.Guard != nil {
		b = hopper.AppendValue(b, c.Guard)
	}
	return b
}

// guard decodes the rest of a value as a guard.
func guard(d *juno.Decoder) *hopper.Guard {
	v, err := hopper.ParseValue(d.Fixed(d.Rest()))
	g, ok := v.(*hopper.Guard)
	if d.Err() == nil && (err != nil || !ok) {
		d.Fail("want a guard: %v", err)
	}
	return g
}

// ParseCurrency reads what AppendCurrency wrote.
func ParseCurrency(value []byte) (c Currency, err error) {
	d := juno.NewDecoder(value)
	d.Version(valueVersion, "currency")
	c.Scale, c.Created = int8(d.U8()), juno.Index(d.Uvarint())
	if c.Scale < ScaleAny || c.Scale > juno.MinorScaleMax {
		d.Fail("currency with scale %d", c.Scale)
	}
	if c.Issuer = d.Text(juno.NameBytesMax); d.Rest() > 0 {
		c.Guard = guard(d)
	}
	return c, done(d, "currency")
}

// Ledger holds the constants of a ledger, which come from its genesis. Only a recovery changes
// Cluster.
type Ledger struct {
	Cluster juno.ClusterID
	Open    bool
	Created juno.Millis
}

// AppendLedger appends the canonical bytes of l: version (1), cluster (32), open (1), created
// (uvarint).
func AppendLedger(b []byte, l *Ledger) []byte {
	b = append(append(b, valueVersion), l.Cluster[:]...)
	return juno.AppendUvarint(juno.AppendBool(b, l.Open), uint64(l.Created))
}

// ParseLedger reads what AppendLedger wrote.
func ParseLedger(value []byte) (l Ledger, err error) {
	d := juno.NewDecoder(value)
	d.Version(valueVersion, "ledger")
	l.Cluster, l.Open, l.Created = d.Hash(), d.Bool(), millis(d)
	return l, done(d, "ledger")
}

// AppendKeyRecord appends the value of a key record: version (1), juno.AppendKeyRecord.
func AppendKeyRecord(b []byte, r juno.KeyRecord) []byte {
	return juno.AppendKeyRecord(append(b, valueVersion), r)
}

// ParseKeyRecord reads what AppendKeyRecord wrote.
func ParseKeyRecord(value []byte) (r juno.KeyRecord, err error) {
	d := juno.NewDecoder(value)
	d.Version(valueVersion, "key record")
	r = d.KeyRecord()
	return r, done(d, "key record")
}

// ParseConfig reads the value of the membership, which juno.AppendConfig wrote.
func ParseConfig(value []byte) (*juno.EpochConfig, error) {
	d := juno.NewDecoder(value)
	c := d.Config()
	return c, done(d, "membership")
}

// Mode tells whether the ledger accepts commands, whether it protects its clients, and whether its
// deadlines are held.
type Mode struct {
	Halted bool
	// Nonce is the nonce of the newest order to halt, resume or upgrade, unless a recovery has
	// changed it since (see Mode.recovered). The next order must have a higher one.
	Nonce uint64
	// Set is the entry of that order or recovery, or 0 if there was none.
	Set juno.Index

	// These three fields are the counterparts of Halted, Nonce and Set for client protection
	// (juno.Genesis.ProtectClients).
	Protected    bool
	ProtectNonce uint64
	ProtectSet   juno.Index

	// HeldAt is the time with which deadlines are compared while they are held, and otherwise 0.
	// HeldSet is the entry that began the hold. Only execution changes these two fields, and Prefix
	// does not.
	HeldAt  juno.Millis
	HeldSet juno.Index
}

// modeProtectVersion is the version of a mode that has or had client protection.
const modeProtectVersion = 2

// modeHeldVersion is the version of a mode in which deadlines are held.
const modeHeldVersion = 3

// AppendMode appends the canonical bytes of m: version (1), halted (1), nonce (uvarint), set
// (uvarint). Version 2 has the same three for client protection after the version. Version 3 is the
// version, HeldAt and HeldSet (uvarints), and a mode of version 1 or 2.
func AppendMode(b []byte, m Mode) []byte {
	if m.HeldAt != 0 {
		b = juno.AppendUvarint(append(b, modeHeldVersion), uint64(m.HeldAt))
		b = juno.AppendUvarint(b, uint64(m.HeldSet))
	}
	if m.Protected || m.ProtectSet != 0 {
		b = juno.AppendBool(append(b, modeProtectVersion), m.Protected)
		b = juno.AppendUvarint(juno.AppendUvarint(b, m.ProtectNonce), uint64(m.ProtectSet))
	} else {
		b = append(b, valueVersion)
	}
	b = juno.AppendBool(b, m.Halted)
	return juno.AppendUvarint(juno.AppendUvarint(b, m.Nonce), uint64(m.Set))
}

// ParseMode reads what AppendMode wrote.
func ParseMode(value []byte) (m Mode, err error) {
	d := juno.NewDecoder(value)
	if len(value) > 0 && value[0] == modeHeldVersion {
		d.Version(modeHeldVersion, "mode")
		if m.HeldAt, m.HeldSet = millis(d), juno.Index(d.Uvarint()); m.HeldAt == 0 {
			d.Fail("deadlines held without a time")
		}
		value = value[len(value)-d.Rest():]
	}
	if len(value) > 0 && value[0] == modeProtectVersion {
		d.Version(modeProtectVersion, "mode")
		m.Protected, m.ProtectNonce, m.ProtectSet = d.Bool(), d.Uvarint(), juno.Index(d.Uvarint())
		if !m.Protected && m.ProtectSet == 0 {
			d.Fail("mode of version 2 that never had client protection")
		}
	} else {
		d.Version(valueVersion, "mode")
	}
	m.Halted, m.Nonce, m.Set = d.Bool(), d.Uvarint(), juno.Index(d.Uvarint())
	return m, done(d, "mode")
}

// after returns the mode after the entry at index has made a change.
func (m Mode) after(c *juno.ModeChange, index juno.Index) Mode {
	if c.ProtectClients != nil {
		m.Protected, m.ProtectNonce, m.ProtectSet = *c.ProtectClients, c.Nonce, index
	} else {
		m.Halted, m.Nonce, m.Set = c.Halted, c.Nonce, index
	}
	return m
}

// millis decodes a time of the log, which is never before 1970.
func millis(d *juno.Decoder) juno.Millis {
	t := juno.Millis(d.Uvarint())
	if t < 0 {
		d.Fail("time %d", t)
		return 0
	}
	return t
}

// done ends the decoding of a value. An error begins with what, the name of the value.
func done(d *juno.Decoder, what string) error {
	if err := d.Done(); err != nil {
		return fmt.Errorf("%s: %w", what, err)
	}
	return nil
}
