package takeover

import (
	"context"
	"errors"
	"testing"
	"testing/synctest"
	"time"

	"juno"
	"juno/internal/archive/outage"
	"juno/internal/directory/lineage"
	"juno/internal/sys/vfs"
)

func TestARunningWriterObeysAStoredTakeover(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		g := &Guard{
			FS: vfs.OS{}, Dir: t.TempDir(), Archive: t.TempDir(),
			Committed: func() (start, tip juno.Index) { return 0, 2 },
			Alone:     func() bool { return true },
			Locked:    func() bool { return true },
		}
		ctx, cancel := context.WithCancel(t.Context())
		defer cancel()
		go g.Watch(ctx, func(string) {})
		synctest.Wait()
		if err := g.CheckWrite(); err != nil {
			t.Fatal(err)
		}
		stored := lineage.Known{
			Archive: outage.Location(g.Archive), Writers: lineage.Draw(3, true).String(), Proven: 3,
		}
		if err := stored.Write(g.FS, g.Dir); err != nil {
			t.Fatal(err)
		}
		<-time.After(time.Second) // the clock is simulated
		synctest.Wait()
		if err := g.CheckWrite(); !errors.Is(err, juno.ErrRefused) {
			t.Fatalf("a second after the takeover was stored: %v", err)
		}
	})
}
