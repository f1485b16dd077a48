package wire

import (
	"time"

	"juno"
)

// keysIdleMax is how many keys without a connection the listener remembers, in addition to
// ClientConnsMax.
const keysIdleMax = 1024

// keyUse holds the resources that all connections of one client key share: their number, and a
// token bucket that limits their request rate.
type keyUse struct {
	conns  int
	rate   int       // bytes per second, and also the size of the bucket
	credit int       // the bytes that may be sent now; negative after an excess
	filled time.Time // when credit was last refilled
}

// fill adds the credit that has accrued since the last call.
func (u *keyUse) fill(now time.Time) {
	// Limit the time, so that the product below cannot overflow after a long pause.
	passed := min(now.Sub(u.filled), time.Minute)
	u.credit = min(u.rate, u.credit+int(passed.Seconds()*float64(u.rate)))
	u.filled = now
}

// spend subtracts the size of a request from the credit, and reports whether there was enough. If
// not, the credit stays negative for a second, so that a client which reconnects at once is refused
// with the reason.
func (u *keyUse) spend(bytes int, now time.Time) bool {
	if u.credit < bytes {
		u.fill(now)
	}
	if u.credit < bytes {
		u.credit = -u.rate
		return false
	}
	u.credit -= bytes
	return true
}

// keyUses holds the keyUse of each client key.
type keyUses map[juno.PublicKey]*keyUse

// of returns the keyUse of a key, and creates it if necessary. If the map is full, it first removes
// all keys that have no connection.
func (all keyUses) of(key juno.PublicKey, rate int, now time.Time) *keyUse {
	u := all[key]
	if u == nil {
		if len(all) >= ClientConnsMax+keysIdleMax {
			for k, old := range all { // order: all that are idle go
				if old.conns == 0 {
					delete(all, k)
				}
			}
		}
		u = &keyUse{rate: rate, credit: rate, filled: now}
		all[key] = u
	}
	return u
}
