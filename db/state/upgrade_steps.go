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

// An upgrade to juno.RulesAtomic makes its claims in steps, so that no command waits for a scan of
// the whole state. The upgrade takes the first step, and later entries the others. Whoever takes a
// name before its step gets no more than they could have had just before the upgrade.

const (
	// stepElements is how many elements a step reads. One counts again for each stepElementBytes.
	stepElements, stepElementBytes = 1024, 512
	// stepMillis is the period of the ledger's time in which commands take one step.
	stepMillis = 250
)

// guardedKinds are the elements that can hold a guard, in the order of their keys.
var guardedKinds = []Kind{KindAccount, KindCurrency, KindGuard, KindModule, KindRow}

var keyUpgrade = []byte(journal.UpgradeKey)

// stepDue reports whether the entry, which was executed after a progress, takes a step.
func (r *run) stepDue(before *Progress) bool {
	switch {
	case !r.progress.claiming:
		return false
	case before.BatchLeft > 0 || r.progress.atomic:
		return false // an atomic batch is decided before its head, without the step
	case r.entry.Type == juno.EntryMode:
		return true
	case r.entry.Type == juno.EntryCommand && len(r.fx.Writes) == 0:
		return false // a refusal or a replay changes nothing
	}
	return r.entry.Time/stepMillis != before.Time/stepMillis
}

// claimStep makes the claims of the next elements, in the entry after a progress.
func (r *run) claimStep(before *Progress) error {
	stored, err := r.view.Get(keyUpgrade)
	from := string(guardedKinds[0])
	if stored != nil {
		from, err = journal.ParseUpgrade(stored)
	} else if before.Journal() {
		from = string(contractedPrefix) // the names have their claims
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
	if stored != nil || r.progress.claiming {
		r.fx.write(keyUpgrade, stored, journal.AppendUpgrade(r.m.value[:0], read.next))
	}
	return nil
}

// stepNames is what a step has read.
type stepNames struct {
	accounts []string        // in byte order
	guards   map[string]bool // that stored guards refer to
	payments []contractedPayment
	next     string // the first key that it has not read; empty at the end
}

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

// claimRead claims the names of a step that are free.
func (r *run) claimRead(read *stepNames) error {
	taken := make(map[string]bool) // the view does not show what this entry writes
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
