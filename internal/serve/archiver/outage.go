package archiver

import (
	"context"
	"log/slog"
	"time"

	"juno"
	"juno/internal/archive/objects"
)

// restartAfter is the pause before a start is repeated.
const restartAfter = 2 * time.Second

// OutlastOutage repeats the start of a service for as long as it fails because the archive is out
// of reach. A failed start must have closed its ledger. waiting is called before each pause, and
// its error ends the attempts. So does the end of ctx.
func OutlastOutage(ctx context.Context, log *slog.Logger, start, waiting func() error) error {
	for told := ""; ; {
		err := start()
		if !objects.IsOutage(err) {
			return err
		}
		if why := juno.Clean(err.Error()); why != told {
			told = why
			log.Warn("the start waits for the archive: "+why, "event", "warning")
		}
		if err := waiting(); err != nil {
			return err
		}
		select {
		case <-ctx.Done():
			return ctx.Err()
		case <-time.After(restartAfter):
		}
	}
}
