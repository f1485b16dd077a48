package serve

import (
	"time"

	"juno"
)

// logKeyChanges logs when the key of --sign-as is replaced or ends, until the book is closed.
func (b *book) logKeyChanges() {
	log := b.options.Log.With("file", "keys/"+b.options.SignAs+".key")
	var before juno.PublicKey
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
