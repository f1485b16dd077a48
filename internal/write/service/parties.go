package service

import (
	"context"
	"encoding/hex"
	"fmt"

	"juno"
)

// findKey returns a client's key from the table keys, preferring one that is still valid. If the
// table has none, it looks in the genesis, which a limited or offline reader has too. condition is
// SQL with one parameter, for value, and matches is the same test for the genesis. The result has
// an empty name if there is no such key.
func (c Client) findKey(
	ctx context.Context, condition, value string, matches func(juno.ClientKey) bool,
) (key juno.ClientKey, _ error) {
	if c.Query != nil {
		rows, _, err := c.Query.All(ctx, 0, "SELECT subject, public_key FROM keys "+
			"WHERE role IN ('client', 'operator') AND "+condition+
			" ORDER BY valid_to_index IS NOT NULL, key_id LIMIT 1", juno.TextValue(value))
		if err != nil {
			return key, err
		}
		if len(rows) > 0 {
			public, err := hex.DecodeString(rows[0][1].Text)
			key.Name = rows[0][0].Text
			copy(key.Public[:], public)
			return key, err
		}
	}
	for i := 0; c.Genesis != nil && i < len(c.Genesis.Clients); i++ {
		if matches(c.Genesis.Clients[i]) {
			return c.Genesis.Clients[i], nil
		}
	}
	return key, nil
}

// KeyOf returns the key id of a cosigner, who is given by its name or by that id.
func (c Client) KeyOf(ctx context.Context, cosigner string) (juno.KeyID, error) {
	if id, err := juno.ParseKeyID(cosigner); err == nil {
		return id, nil
	}
	key, err := c.findKey(ctx, "subject = ?", cosigner,
		func(k juno.ClientKey) bool { return k.Name == cosigner })
	if err == nil && key.Name == "" {
		err = fmt.Errorf("%w: no such client is visible; a limited sender gives the key id, which "+
			"juno key show prints for the cosigner", juno.ErrUnknownKey)
	}
	return key.Public.ID(), err
}

func (c Client) keyWithID(ctx context.Context, id juno.KeyID) (juno.ClientKey, error) {
	return c.findKey(ctx, "key_id = ?", id.String(),
		func(k juno.ClientKey) bool { return k.Public.ID() == id })
}
