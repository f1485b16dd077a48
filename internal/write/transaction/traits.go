package transaction

import (
	"strings"

	"juno/internal/query"
)

// Traits are what a Session needs to know about the text of a query. A front end that runs a
// statement many times computes them once.
type Traits struct {
	// namesClock says that the text may read the current time.
	namesClock bool
	// mayLock is false for most queries without FOR UPDATE or FOR SHARE, and saves parsing them.
	mayLock bool
}

// TraitsOf returns the traits of a query's text.
func TraitsOf(text string) Traits {
	lower := strings.ToLower(text)
	return Traits{
		namesClock: query.NamesClock(text),
		mayLock:    strings.Contains(lower, "update") || strings.Contains(lower, "share"),
	}
}
