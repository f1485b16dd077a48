package cometbft

import (
	"log/slog"
	"strings"
	"testing"
	"testing/synctest"
	"time"
)

func TestRepeatedMessagesAreCounted(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var out strings.Builder
		log := withoutRepeats(slog.New(slog.NewTextHandler(&out, nil)))
		for range 3 {
			log.With("module", "p2p").Warn("refused")
			log.Error("failed")
		}
		log.Warn("another")
		<-time.After(repeatEvery)
		log.Warn("refused")
		for text, want := range map[string]int{
			"msg=refused": 2, "msg=refused repeated=2": 1, "msg=failed": 3, "msg=another": 1,
		} {
			if got := strings.Count(out.String(), text); got != want {
				t.Errorf("%d lines have %q, want %d:\n%s", got, text, want, &out)
			}
		}
	})
}
