package verify

import (
	"errors"

	"juno"
)

// Unpinned stands in the place of a ledger's hash where the caller accepts any ledger. Anybody can
// create a ledger, so the evidence may then be a forger's, and the report says so.
var Unpinned = juno.ClusterID{'u', 'n', 'p', 'i', 'n', 'n', 'e', 'd'}

// ErrNoPin refuses a zero hash, which a variable has that the caller has forgotten to set.
var ErrNoPin = errors.New("no ledger is pinned: pass the hash of the ledger that you mean, or " +
	"verify.Unpinned to accept any ledger")
