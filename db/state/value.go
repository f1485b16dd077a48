package state

import (
	"fmt"
	"unicode/utf8"

	"juno"
	"juno/db/hopper"
	"juno/db/internal/decoded"
	"juno/internal/command/journal"
)

// Values of elements. Each has one encoding; a parser accepts nothing else. All but Balance begin
// with a version byte; a balance is written twice per transfer and stays as short as it can be.
const valueVersion = 1

// Account is one account.
type Account struct {
	Owner string // the client that made it; it alone may debit it, unless Public
	// Floor is whether the balance may not fall below zero, in any currency.
	Floor bool
	// Public accounts may be debited by anybody: those of a ledger that is open.
	Public  bool
	Created juno.Index  // entry that made it; 0 for those of the genesis
	Opened  juno.Millis // time of that entry

	// Of accounts that a program made or changed: who may debit it, in place of Owner and Public,
	// and the module whose vault it is.
	Guard *hopper.Guard
	Vault string

	terms *journal.Terms // set by Open and SetAccount; nil if neither has touched the account
	// holds is set from the account's first pending entry on. Payments of other accounts need not
	// look for pending sums.
	holds bool
	// daily is set where the account has daily sums, unless it has always been an asset.
	daily bool
}

// Terms returns the kind, status, limits and tags of the account, encoded as docs/FORMATS.md says;
// nil if neither Open nor SetAccount has touched it.
func (a *Account) Terms() []byte {
	if a.terms == nil {
		return nil
	}
	return journal.AppendTerms(nil, a.terms)
}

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
		b = juno.AppendBytes(b, a.Terms())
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

// decodeAccount is ParseAccount without a copy of the owner's name: it runs twice per transfer.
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

// Balance is what an account holds in one currency.
type Balance struct {
	Amount  juno.Amount
	Changes uint64 // how many entries touched it so far, this value's own included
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

// Currency is one currency. Its supply is not kept twice: it is what IssuanceAccount owes.
type Currency struct {
	Scale   int8   // decimal places, 0 to juno.MinorScaleMax, or ScaleAny
	Issuer  string // the client that made it; empty for DefaultCurrency
	Created juno.Index
	Guard   *hopper.Guard // who may issue it; nil: operators, as they make it with CreateCurrency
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

// guard reads the rest of a value, which is a guard.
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

// Ledger is what the genesis fixed for ever.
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

// ParseConfig reads the value of the membership, which is juno.AppendConfig's.
func ParseConfig(value []byte) (*juno.EpochConfig, error) {
	d := juno.NewDecoder(value)
	c := d.Config()
	return c, done(d, "membership")
}

// Mode says whether the ledger takes commands, and whether it protects its clients.
type Mode struct {
	Halted bool
	Nonce  uint64     // of the newest order; the next one has a higher one
	Set    juno.Index // entry of that order, 0 for none

	// The same three for client protection (juno.Genesis.ProtectClients).
	Protected    bool
	ProtectNonce uint64
	ProtectSet   juno.Index

	// HeldAt is the time by which deadlines are judged while they are held, and otherwise 0.
	// HeldSet is the entry that began the hold. Only execution changes the two, and Prefix does
	// not.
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

// after returns the mode after a change at index.
func (m Mode) after(c *juno.ModeChange, index juno.Index) Mode {
	if c.ProtectClients != nil {
		m.Protected, m.ProtectNonce, m.ProtectSet = *c.ProtectClients, c.Nonce, index
	} else {
		m.Halted, m.Nonce, m.Set = c.Halted, c.Nonce, index
	}
	return m
}

// millis reads a time as the log knows it: never before 1970.
func millis(d *juno.Decoder) juno.Millis {
	t := juno.Millis(d.Uvarint())
	if t < 0 {
		d.Fail("time %d", t)
		return 0
	}
	return t
}

// done ends the reading of a value and names it in the error.
func done(d *juno.Decoder, what string) error {
	if err := d.Done(); err != nil {
		return fmt.Errorf("%s: %w", what, err)
	}
	return nil
}
