package state

import (
	"bytes"
	"cmp"
	"maps"
	"slices"

	"juno"
	"juno/db/hopper"
	"juno/internal/command/journal"
	"juno/internal/command/lookalike"
)

// An upgrade to juno.RulesAtomic or later makes its claims in steps, so that no command has to wait
// for a scan of the whole state. The entry of the upgrade takes the first step, and later entries
// take the others. A client that takes a name before its step has claimed it gains no more than it
// could have just before the upgrade.

const (
	// stepElements is the number of elements that a step reads. An element counts once more for
	// every stepElementBytes of its value.
	stepElements, stepElementBytes = 1024, 512
	// stepMillis is the interval, in the ledger's time, at which entries take a step.
	stepMillis = 250
)

// guardedKinds are the kinds of elements that can contain a guard, in the order of their keys.
var guardedKinds = []Kind{KindAccount, KindCurrency, KindGuard, KindModule, KindRow}

var keyUpgrade = []byte(journal.UpgradeKey)

// stepDue reports whether the entry that was just executed also takes a step. The argument before
// is the progress before that entry.
func (r *run) stepDue(before *Progress) bool {
	switch {
	case !r.progress.claiming:
		return false
	case before.BatchLeft > 0 || r.progress.atomic:
		// Take no step inside a batch: an atomic batch is decided before its head, without the
		// step.
		return false
	case r.entry.Type == juno.EntryMode:
		return true
	case r.entry.Type == juno.EntryCommand && len(r.fx.Writes) == 0:
		// A command without writes, such as most refusals and replays, must remain without any.
		return false
	}
	// Any other entry takes a step only if it is the first in its interval of stepMillis.
	return r.entry.Time/stepMillis != before.Time/stepMillis
}

// claimStep takes one step: it makes the claims for the next elements, and records where the
// following step begins. The argument before is the progress before the entry.
func (r *run) claimStep(before *Progress) error {
	stored, err := r.view.Get(keyUpgrade)
	from := string(guardedKinds[0])
	if stored != nil {
		from, err = journal.ParseUpgrade(stored)
	} else if before.Journal() {
		// The ledger had juno.RulesJournal, so only contracted payments lack their claims.
		from = string(contractedPrefix)
	}
	if err != nil {
		return err
	}
	read, err := r.readStep([]byte(from))
	if err == nil {
		err = r.claimRead(&read)
	}
	if err != nil {
		return err
	}
	r.progress.claiming = read.next != ""
	// An upgrade that ends in its first step stores no position.
	if stored != nil || r.progress.claiming {
		r.fx.write(keyUpgrade, stored, journal.AppendUpgrade(r.m.value[:0], read.next))
	}
	return nil
}

// stepNames holds the names that one step has read.
type stepNames struct {
	accounts []string        // in byte order
	guards   map[string]bool // the names of the guards that stored guards refer to
	payments []contractedPayment
	next     string // the first key that the step has not read; empty at the end
}

// readStep reads the elements of one step, beginning at the key from.
func (r *run) readStep(from []byte) (read stepNames, _ error) {
	read.guards = make(map[string]bool)
	left := stepElements
	for _, kind := range guardedKinds {
		if kind < KindOf(from) || read.next != "" {
			continue
		}
		prefix := []byte{byte(kind)}
		var failed error
		start := slices.MaxFunc([][]byte{prefix, from}, bytes.Compare)
		err := r.view.Scan(prefix, start, func(key, value []byte) bool {
			if left <= 0 {
				read.next = string(key)
				return false
			}
			left -= 1 + len(value)/stepElementBytes
			if name := string(key[1:]); kind == KindAccount && !reserved(name) {
				read.accounts = append(read.accounts, name)
			}
			if p, ok := parseContractedPayment(key, value); ok {
				read.payments = append(read.payments, p)
			}
			failed = collectStoredGuards(kind, value, hopper.GuardRef, read.guards)
			return failed == nil
		})
		if err = cmp.Or(err, failed); err != nil {
			return read, err
		}
	}
	return read, nil
}

// claimRead makes the claims for the names of a step, except those that are claimed already.
func (r *run) claimRead(read *stepNames) error {
	// The view may not show the writes of this entry, so their keys are tracked here.
	taken := make(map[string]bool)
	for i := range r.fx.Writes {
		taken[string(r.fx.Writes[i].Key)] = true
	}
	claim := func(class byte, name, value string) error {
		key := appendClaimKey(r.m.key[:0], class, name)
		first, err := r.view.Get(key)
		if first == nil && err == nil && !taken[string(key)] {
			taken[string(key)] = true
			r.fx.write(key, nil, []byte(value))
		}
		return err
	}
	for _, name := range read.accounts {
		if err := claim(claimAccount, lookalike.Skeleton(name), name); err != nil {
			return err
		}
	}
	for _, p := range read.payments {
		if err := claim(claimRefunds, p.name(), p.payee); err != nil {
			return err
		}
	}
	for _, name := range slices.Sorted(maps.Keys(read.guards)) {
		defined, err := (&programView{run: r}).Get(hopper.Item{Kind: hopper.ItemGuard, Name: name})
		if defined == nil && err == nil {
			err = claim(claimGuard, name, name)
		}
		if err != nil {
			return err
		}
	}
	return nil
}
