package forge

import (
	"bytes"
	"errors"
	"strings"
	"testing"

	"juno"
	"juno/verify/files"
)

// laterEntries each write what only a later release can.
var laterEntries = map[string]func(*keyLog){
	"batch head": func(l *keyLog) { l.add(juno.EntryBatchHead, []byte{3}) },
	"command":    func(l *keyLog) { l.add(juno.EntryCommand, []byte{2}) },
	"key change": func(l *keyLog) { l.add(juno.EntryKeyOp, []byte{4}) },
	"upgrade": func(l *keyLog) {
		m := juno.ModeChange{Rules: juno.RulesVersion() + 1, Nonce: 1}
		l.approveFirst(true, m.Approve)
		l.add(juno.EntryMode, m.Payload())
	},
}

func eachLaterExport(t *testing.T, check func(name string, f *forger)) {
	for name, write := range laterEntries {
		c := ruleForgery{"", anExport, committedLog(atomicRules, write)}
		n := c.try(t, scratchDir(t), func(f *forger, _ func() *outcome) bool {
			check(name, f)
			return false
		})
		if n == 0 {
			t.Errorf("%s: no ledger fits", name)
		}
	}
}

func TestAnUnknownVersionIsNewerOnlyIfItIsCommitted(t *testing.T) {
	eachLaterExport(t, func(name string, f *forger) {
		v, err := files.ExportFrom(t.Context(), bytes.NewReader(f.p.exportFile()), anyLedger)
		if v != nil || !errors.Is(err, juno.ErrNewer) {
			t.Errorf("%s: %+v, %v", name, v, err)
		}
		f.p.entries[0].Time++
		v, err = files.ExportFrom(t.Context(), bytes.NewReader(f.p.exportFile()), anyLedger)
		if err != nil || v.Verified() {
			t.Errorf("%s, altered: %+v, %v", name, v, err)
		}
	})
}

func TestOpinionsOnLaterReleases(t *testing.T) {
	others := newOpinions(t)
	ask := func(name, what string, data []byte, want bool) {
		for _, said := range others.on(t, what, data) {
			if said.Refused == "" || strings.Contains(said.Refused, juno.ErrNewer.Error()) != want {
				t.Errorf("%s: %s: %q, want newer: %t", name, said.Language, said.Refused, want)
			}
		}
	}
	eachLaterExport(t, func(name string, f *forger) {
		ask(name, "export/", f.p.exportFile(), true)
	})
	for _, c := range [][3]string{
		{"receipt/", `{"format": "juno receipt 4"}`, `{"format": "juno receipt 2"}`},
		{"receipt/", `{"format": "juno query receipt 2"}`, `{"format": "juno query receipt 0"}`},
		{"export/", "juno carrier 4\n\x00", "juno carrier x\n\x00"},
		{"batch_head", "\x03", "\x00"},
	} {
		ask(c[1], c[0], []byte(c[1]), true)
		ask(c[2], c[0], []byte(c[2]), false)
	}
}
