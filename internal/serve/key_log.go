package serve

import "time"

// logKeyChanges logs when the key of --sign-as is replaced or ends, until the server closes.
func (s *Server) logKeyChanges() {
	log := s.options.Log.With("file", "keys/"+s.options.SignAs+".key")
	before, _ := s.keyCheck() // a key that has ended is logged below
	for tick, failing := time.Tick(pollEvery), false; ; {
		<-tick
		if s.closing.Load() {
			return
		}
		key, err := s.keyCheck()
		switch {
		case err != nil && !failing:
			log.Error("cannot sign", "event", "reload_failed", "why", err.Error())
		case err == nil && key.Public() != before.Public():
			log.Info("signs with key "+key.Public().ID().String(), "event", "reloaded")
		}
		before, failing = key, err != nil
	}
}
