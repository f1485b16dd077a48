package api

import (
	"time"

	"juno"
)

// Deal is everything that the cosigner of a deal signs (docs/develop/DEALS.md).
type Deal struct {
	Ledger    juno.ClusterID
	Sender    Party
	Cosigners []Party
	Text      string
	// Reference is the first reference in Text. It belongs to the sender, and the ledger accepts it
	// only once from that client.
	Reference string
	// Until is the deadline. A deal without one has the end of the year 9999.
	Until time.Time
	Gas   uint64 // 0 is the ledger's default limit
	// ID is the first payment id in Text, or empty. The ledger accepts it only once, from any
	// client.
	ID string
	// Warnings name what Text and State leave unsaid, such as the holder of a pending entry.
	Warnings []string
	// State is "open", "executed", "paid", "withdrawn", "superseded", "revoked", "expired" or
	// "unknown", which docs/develop/DEALS.md defines.
	State string
}

// Party is a signer of a deal.
type Party struct {
	Key juno.KeyID
	// Client is empty if neither the table keys nor the genesis shows the key to this reader. The
	// party's signature was then not verified.
	Client string
	Signed bool
}
