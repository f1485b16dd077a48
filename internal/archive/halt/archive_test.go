package halt

import (
	"strings"
	"testing"

	"juno"
)

// Each event is a halt or a resume, numbered by its position: signed (H, R), only marked (h, r), or
// signed by another key (F, E). The results are for a starting node and for a restore.
func TestOnlySignaturesEndASignedHalt(t *testing.T) {
	admin := juno.NewPrivateKey([juno.SeedBytes]byte{1})
	forger := juno.NewPrivateKey([juno.SeedBytes]byte{2})
	members := &juno.EpochConfig{AdminThreshold: 1, Admins: []juno.Admin{{Public: admin.Public()}}}
	for want, histories := range map[[2]bool]string{
		{true, true}:   "H HRH Hr HE Hhr hrH HRHRHr",
		{false, true}:  "h hrh hrhrh HRh F Fr",
		{false, false}: "r HR hr hR HRhr hrhr FR",
	} {
		for events := range strings.FieldsSeq(histories) {
			ctx, address := t.Context(), t.TempDir()
			a, err := OpenArchive(ctx, address, juno.ClusterID{1})
			for i := 0; err == nil && i < len(events); i++ {
				is := func(kinds string) bool { return strings.Contains(kinds, events[i:i+1]) }
				m := &juno.ModeChange{Halted: is("HhF"), Nonce: uint64(8 + i)}
				m.Approve(map[bool]juno.PrivateKey{true: admin, false: forger}[is("HR")], a.Ledger)
				err = a.Mark(ctx, State{Number: m.Nonce, Halted: m.Halted})
				if err == nil && !is("hr") {
					err = a.Publish(ctx, m)
				}
				if err == nil {
					a, err = OpenArchive(ctx, address, a.Ledger)
				}
			}
			starting, failed := a.Signed(ctx, State{}, members)
			restored := a.Restored(ctx, members)
			got, named := [2]bool{starting.Halted, restored.Halted}, restored.Warning() != ""
			if err != nil || failed != nil || got != want || named != (want[0] != want[1]) {
				t.Errorf("%s: %+v and %+v, want %v: %v", events, starting, restored, want, err)
			}
		}
	}
}
