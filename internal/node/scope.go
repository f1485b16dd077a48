package node

import (
	"context"

	"juno"
)

// AsReader returns a context in which the ledger shows only what the client with that key may read
// now. That is everything, unless an operator has limited the client with SetScope
// (docs/operate/PRIVACY.md). If the entry that registers the key is in the log, AsReader waits
// until it is executed. A key that belongs to no client reads no account if any client is limited.
func (l *Ledger) AsReader(ctx context.Context, key juno.KeyID) (context.Context, error) {
	reader, known := l.db().AsReader(ctx, key)
	if known || l.node == nil {
		return reader, nil
	}
	// A key is valid from the entry after the one that registers it.
	if record, logged := l.node.Key(key); logged && record.From > 0 {
		if err := l.AwaitExecuted(ctx, record.From-1); err != nil {
			return nil, err
		}
		reader, _ = l.db().AsReader(ctx, key)
	}
	return reader, nil
}
