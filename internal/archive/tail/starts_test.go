package tail

import (
	"testing"
	"time"
)

func TestRepeatedStartsShowNoLife(t *testing.T) {
	var starts Starts
	f, began := &Follower{Member: &Member{Timing: Prompt}}, time.Now()
	for _, step := range []struct {
		second  time.Duration
		session byte
		want    bool
	}{
		{0, 1, true},
		{5, 1, true},
		{8, 2, true}, // A restart counts once.
		{9, 2, true},
		{11, 3, false},
		{12, 3, false}, // A failing start may commit an entry.
		{14, 4, false},
		{18, 4, true}, // The first beat was seen early.
		{19, 5, true},
	} {
		f.last = &Object{Session: Session{step.session}}
		if got := starts.ShowsLife(f, began.Add(step.second*time.Second)); got != step.want {
			t.Errorf("session %d after %d s shows life: %t", step.session, step.second, got)
		}
	}
}
