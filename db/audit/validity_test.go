package audit

import (
	"slices"
	"strings"
	"testing"

	"juno"
)

// TestBatchCutByRange checks ranges that have only a part of the batch in the entries 42 to 342.
func TestBatchCutByRange(t *testing.T) {
	const head, last = 42, 342
	forgeries := map[string]func(l *ledger){
		"nothing": func(*ledger) {},
		"signature": func(l *ledger) {
			p := slices.Clone(l.entries[head-1].Payload)
			p[len(p)-40] ^= 1
			l.entries[head-1].Payload = p
		},
		"command": func(l *ledger) {
			e := &l.entries[109]
			e.Payload = []byte(strings.Replace(string(e.Payload), "1%1", "9%1", 1))
		},
	}
	for name, forge := range forgeries {
		l := newLedger().fill()
		forge(l)
		l.rechain()
		for _, r := range []struct {
			from, to juno.Index
			touches  bool
		}{
			{100, 350, true},
			{30, 120, true},
			{100, 120, true},
			{last, last + 1, true},
			{30, head, false},
			{last + 1, 350, name == "command"},
		} {
			o := Options{
				Genesis: l.genesis, Start: l.start(), Signatures: true, From: r.from, To: r.to,
			}
			f := l.audit(t, o, 7)[CheckSignatures]
			if sound := name == "nothing" || !r.touches; f.OK != sound ||
				sound && (f.Items != uint64(r.to-r.from) || f.Detail != "") {
				t.Errorf("forged %s, entries [%d,%d): %+v", name, r.from, r.to, f)
			}
		}
	}
}

// Without the rest of a batch its signature says nothing about the commands that were given.
func TestBatchWithoutItsEnd(t *testing.T) {
	l := newLedger().fill()
	l.entries = l.entries[:119]
	for _, to := range []juno.Index{0, 110, 120} {
		o := Options{Genesis: l.genesis, Start: l.start(), Signatures: true, To: to}
		f := l.audit(t, o, 7)[CheckSignatures]
		if !f.OK || !strings.Contains(f.Detail, "entries 42 to 342") {
			t.Errorf("to %d: %+v", to, f)
		}
	}
}
