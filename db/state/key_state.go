package state

import (
	"bytes"
	"cmp"
	"encoding/hex"
	"slices"
	"strconv"

	"juno"
	"juno/internal/command/journal"
	"juno/internal/command/statekey"
)

// Since juno.RulesHold, "expect state" can name other keys of package statekey besides accounts
// (see shows). Such a state key names a part of the state that a transaction can depend on, such as
// one balance or one reference. This file computes the digest of each kind of state key.

const keyStateTag = "juno1/key-state"

// keyLabels is the key of the element for statekey.Labels. Its value is the index of the newest
// transfer with a label.
var keyLabels = []byte{byte(kindClaim), claimLabels}

// noteLabel records that the command has made a transfer with a label.
func (r *run) noteLabel() error {
	if !r.progress.follows(juno.RulesHold) {
		return nil
	}
	r.stage()
	before, err := r.view.Get(keyLabels)
	r.m.staged.put(keyLabels, before, strconv.AppendUint(nil, uint64(r.entry.Index), 10))
	return err
}

// shows reports whether a state key has a state that the sender may read.
func (r *run) shows(k statekey.Key) bool {
	kind, name, _ := k.Parts()
	switch kind {
	case statekey.Account, statekey.Settings, statekey.Balance:
		return hasState(name) && r.scope.Covers(name)
	case statekey.Reference, statekey.Pending, statekey.ID:
		// Anybody may ask, because the digest leaves out the entries that are hidden from the
		// sender.
		return true
	case statekey.Row:
		return validModule(name) && r.scope.CoversModule(name)
	case statekey.Element:
		// The name is the key of an element. It is accepted only if no other kind of state key
		// covers that element. A limited sender may read only the labels, the currencies and the
		// modules in its scope.
		element, err := ParseKey([]byte(name))
		if err != nil || keyOf([]byte(name)) != k {
			return false
		}
		public := k == statekey.Labels || element.Kind == KindCurrency
		moduleInScope := element.Kind == KindModule && r.scope.CoversModule(element.Name)
		return !r.scope.Limited() || public || moduleInScope
	}
	return false
}

// keyDigest collects the values that make up the state of a state key.
type keyDigest struct {
	*run
	// bytes is the input of the digest.
	bytes []byte
	// values measures the work, in scanned elements. A long value counts as several.
	values int
	// err is the first error of a read.
	err error
}

// stateOfKey returns the state of a state key that the sender may read, and the number of values to
// charge for.
func (r *run) stateOfKey(k statekey.Key) (AccountState, int, error) {
	kind, name, part := k.Parts()
	if kind == statekey.Account {
		s, err := stateOf(r.view, name)
		return s, len(s.Versions), err
	}
	d := keyDigest{run: r, bytes: juno.AppendText([]byte(keyStateTag), string(k))}
	switch kind {
	case statekey.Settings:
		account := bytes.Clone(d.get(AppendAccountKey(nil, name)))
		// Payments set these flags, which are not settings.
		if account != nil {
			account[accountFlagsAt] &^= accountHolds | accountDaily
		}
		d.add(account)
	case statekey.Balance:
		d.add(d.get(AppendBalanceKey(nil, name, part)))
		d.add(d.get(journal.AppendPairKey(nil, journal.HeldPrefix, name, part)))
	case statekey.Reference, statekey.Pending:
		d.addEntries(name, kind == statekey.Reference)
	case statekey.ID:
		// Only whether the id is in use counts. Its value would reveal another client's entry.
		d.add(strconv.AppendBool(nil, d.get(journal.AppendIDKey(nil, name)) != nil))
	case statekey.Row:
		d.addRows(name, part)
	default:
		d.add(d.get([]byte(name)))
	}
	digest := journal.DigestOf(d.bytes)
	return AccountState{Digest: hex.EncodeToString(digest[:])}, d.values, d.err
}

func (d *keyDigest) get(key []byte) []byte {
	value, err := d.view.Get(key)
	d.err = cmp.Or(d.err, err)
	return value
}

func (d *keyDigest) add(value []byte) {
	d.bytes = juno.AppendBytes(d.bytes, value)
	// One value counts as one scanned element, plus one for each further 100 bytes, which cost as
	// much to write as an element costs to scan.
	d.values += 1 + len(value)/(scannedCost*writtenBytesPerUnit)
}

// addRows adds the rows with the key row from all tables of a module. It seeks from one table to
// the next.
func (d *keyDigest) addRows(module, row string) {
	prefix := append(append([]byte{byte(KindRow)}, module...), separator)
	for from := prefix; d.err == nil; d.values++ {
		table := ""
		d.err = d.view.Scan(prefix, from, func(key, _ []byte) bool {
			name, _, _ := bytes.Cut(key[len(prefix):], []byte{separator})
			table = string(name)
			return false
		})
		if table == "" {
			return
		}
		from = AppendRowPrefix(nil, module, table)
		if value := d.get(append(slices.Clip(from), row...)); value != nil {
			d.add(append(juno.AppendText(nil, table), value...))
		}
		// The byte after the separator makes the next scan begin after all rows of this table.
		from = append(slices.Clone(from[:len(from)-1]), separator+1)
	}
}

// addEntries adds the pending entries that any client has under a reference. If whole is true, it
// also adds the journal entries and their tags.
func (d *keyDigest) addEntries(reference string, whole bool) {
	var clients []string
	prefix := journal.AppendReferenceKey(nil, reference, "")
	d.err = d.view.Scan(prefix, nil, func(key, _ []byte) bool {
		clients = append(clients, string(key[len(prefix):]))
		return true
	})
	var all [][]byte
	for _, client := range clients {
		name := journal.Name{Reference: reference, Client: client}
		pending, entry, tags := d.get(d.pendingKey(name)), []byte(nil), []byte(nil)
		if whole {
			entry = d.get(journal.AppendReferenceKey(nil, reference, client))
			tags = d.get(d.annotationsKey(name))
		}
		if d.scope.Limited() {
			pending, entry = d.visiblePending(client, pending), d.visibleEntry(client, entry)
			tags = d.visibleTags(tags)
		}
		if pending != nil || entry != nil {
			both := juno.AppendBytes(juno.AppendBytes(nil, pending), entry)
			all = append(all, append(both, tags...))
		}
	}
	// Sort by value, because the order of the clients would reveal something about their names.
	slices.SortFunc(all, bytes.Compare)
	for _, value := range all {
		d.add(value)
	}
}

// visiblePending returns the fields of a pending entry that can change and that a limited sender
// may see. It returns nil if the whole entry is hidden. A digest of the complete element would let
// the sender confirm guesses about the other fields.
func (d *keyDigest) visiblePending(client string, value []byte) (b []byte) {
	if value == nil {
		return nil
	}
	p, err := journal.ParsePending(value)
	d.err = cmp.Or(d.err, err)
	for i, l := range p.Postings {
		if err == nil && d.scope.Covers(l.Account) {
			b = juno.AppendAmount(juno.AppendAmount(b, l.Amount), p.Captured[i])
		}
	}
	if b == nil && client != d.client && p.Holder != d.client {
		return nil
	}
	b = juno.AppendU64(append(b, byte(p.State)), uint64(p.Expires))
	return juno.AppendU64(juno.AppendU64(b, uint64(p.Index)), uint64(p.Ended))
}

// visibleEntry does the same as visiblePending for the element of a reference.
func (d *keyDigest) visibleEntry(client string, value []byte) (b []byte) {
	if value == nil {
		return nil
	}
	ref, err := journal.ParseReference(value)
	d.err = cmp.Or(d.err, err)
	// Earlier rules cover all amounts of the sender's own entry, although a capture or a reversal
	// can have amounts that the sender has not seen.
	whole := client == d.client && !d.hashesOnlyVisible()
	for _, l := range slices.Concat(ref.Postings, ref.Left) {
		if whole || d.scope.Covers(l.Account) {
			b = juno.AppendAmount(b, l.Amount)
		}
	}
	if b == nil && client != d.client {
		return nil
	}
	return juno.AppendU64(juno.AppendU64(b, uint64(ref.Entry())), uint64(ref.ReversedBy))
}

// visibleTags returns the tags that Tag has set on an entry, without their signers.
func (d *keyDigest) visibleTags(value []byte) (b []byte) {
	all, err := journal.ParseAnnotations(value)
	d.err = cmp.Or(d.err, err)
	for _, a := range all {
		b = juno.AppendText(juno.AppendText(b, a.Key), a.Value)
	}
	return b
}
