package backend

import (
	"context"
	"sync"

	"juno"
	"juno/client"
	"juno/db/state"
)

// NextRequest implements Backend.
func (k *Remote) NextRequest(ctx context.Context, key juno.KeyID) (juno.RequestID, error) {
	name, err := k.ClientOf(ctx, key)
	if err != nil {
		return 0, err
	}
	highest, err := k.numbers.highest(ctx, k.Reading(client.Quorum), name)
	return highest + 1, err
}

// usedNumbers remembers each client's highest request number. Client libraries may ask for it
// before every write, so only the entries since the last query are read. byClient maps a client's
// name to its usedNumber.
type usedNumbers struct{ byClient sync.Map }

// usedNumber is a client's highest request number up to the log entry through. That never changes,
// so it does no harm if an older value overwrites a newer one.
type usedNumber struct {
	highest juno.RequestID
	through juno.Index
}

// highest returns the highest request number that a client has in the log. The ledger refuses a
// number that is state.WindowRequests or more below the highest one, so the highest is among that
// many of the client's newest commands.
func (u *usedNumbers) highest(ctx context.Context, ledger Queried, name string) (
	juno.RequestID, error,
) {
	stored, _ := u.byClient.Load(name)
	known, _ := stored.(usedNumber)
	rows, err := ledger.Query(ctx, juno.Query{
		Text: "SELECT max(request_id), max(log_index) FROM (SELECT request_id, log_index " +
			"FROM commands WHERE client = ? AND log_index > ? ORDER BY log_index DESC LIMIT ?)",
		Args: juno.Args(juno.TextValue(name), juno.IndexValue(known.through),
			juno.IntegerValue(state.WindowRequests)),
	})
	if err != nil {
		return 0, err
	}
	defer rows.Close()
	if row, ok := rows.Next(); ok && row[0].Kind != juno.Null {
		known.highest = max(known.highest, juno.RequestID(row[0].Integer))
		known.through = juno.Index(row[1].Integer)
		u.byClient.Store(name, known)
	}
	return known.highest, rows.Err()
}
