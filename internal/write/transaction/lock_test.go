package transaction

import (
	"testing"
	"testing/synctest"
	"time"

	"juno/internal/command/statekey"
)

func TestWriterWaitIsBounded(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := new(Coordinator)
		holder, writer := New(nil, c), New(nil, c)
		if _, err := holder.acquire(t.Context(), "alice", lockExclusive, true); err != nil {
			t.Fatal(err)
		}
		began := time.Now()
		err := writer.lockWritten(t.Context(), []statekey.Key{"alice"}, nil, lockWrite)
		if waited := time.Since(began); err != nil || waited != 10*time.Second {
			t.Errorf("waited %s: %v", waited, err)
		}
		writer.SetLockTimeout(time.Minute)
		err = writer.lockWritten(t.Context(), []statekey.Key{"alice"}, nil, lockWrite)
		if err != errLockTimeout {
			t.Errorf("with lock_timeout: %v", err)
		}
	})
}
