package client

import (
	"context"
	"encoding/hex"
	"fmt"
	"time"

	"juno"
)

// awaitProtection is the wait of ChangeMode for a change of client protection. Such changes have
// their own nonces, which the status of a node does not show. handed is the error of Admin.
func (c *Client) awaitProtection(
	ctx context.Context, change *juno.ModeChange, handed error,
) (voters int, err error) {
	for {
		// Voters also refuse a change that is in force already, so look even after a refusal.
		within, done := ctx, func() {}
		if handed != nil {
			within, done = context.WithTimeout(ctx, heardWithin)
		}
		newest, voters, err := c.newestProtection(within)
		done()
		switch {
		case newest == nil || newest.Nonce < change.Nonce:
		case *newest.ProtectClients == *change.ProtectClients:
			return voters, nil
		default:
			return 0, fmt.Errorf("%w: change %d of client protection is in force, this one was %d",
				ErrOvertaken, newest.Nonce, change.Nonce)
		}
		if handed != nil {
			return 0, handed
		}
		state := "client protection has not changed"
		if err != nil {
			state = fmt.Sprintf("client protection cannot be read: %v", err)
		}
		select {
		case <-time.After(modeLook):
		case <-ctx.Done():
			return 0, &submitted{state, ctx.Err()}
		case <-c.stop.Done():
			return 0, &submitted{state, errClosed}
		}
	}
}

// newestProtection returns the newest change of client protection, and how many voters vouch for
// it. The change is nil if the log shows none.
func (c *Client) newestProtection(ctx context.Context) (*juno.ModeChange, int, error) {
	rows, err := c.Query(ctx, juno.Query{Text: "SELECT payload FROM log WHERE log_index = " +
		"(SELECT set_index FROM settings WHERE name = 'protect_clients')"}, Quorum)
	if err != nil {
		return nil, 0, err
	}
	defer rows.Close()
	row, ok := rows.Next()
	if !ok || len(row) != 1 {
		return nil, 0, rows.Err()
	}
	payload, err := hex.DecodeString(row[0].Text)
	if err != nil {
		return nil, 0, err
	}
	change, err := juno.ParseModeChange(payload)
	if err != nil || change.ProtectClients == nil {
		return nil, 0, err
	}
	return change, len(rows.Proof().Nodes), nil
}
