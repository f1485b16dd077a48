package serve

import (
	"time"

	"juno"
)

// logKeyChanges polls the key of --sign-as until the book is closed. It logs when the key becomes
// unusable, as after a revocation, and when it is replaced or usable again.
func (b *book) logKeyChanges() {
	log := b.options.Log.With("file", "keys/"+b.options.SignAs+".key")
	var before juno.PublicKey // the key of the last successful check; zero before the first
	failing := false
	for tick := time.Tick(pollEvery); !b.closed.Load(); <-tick {
		key, err := b.keyCheck() // a failed check may return no key
		if err != nil && !failing {
			log.Error("cannot sign", "event", "reload_failed", "why", err.Error())
		}
		if err == nil && (failing || before != juno.PublicKey{} && before != key.Public()) {
			log.Info("signs with key "+key.Public().ID().String(), "event", "reloaded")
		}
		if failing = err != nil; !failing {
			before = key.Public()
		}
	}
}
