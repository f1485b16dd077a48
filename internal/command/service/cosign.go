package service

import (
	"cmp"
	"context"
	"fmt"
	"math/rand/v2"

	"juno"
	"juno/internal/command/calltag"
	"juno/internal/command/submit"
	"juno/internal/keys/signing"
)

// cosigning submits commands with further signatures, which no batch can carry.
type cosigning struct {
	Client
	keys []juno.PrivateKey
}

// Submit implements typed.Submitter.
func (c cosigning) Submit(
	ctx context.Context, texts []string, _ juno.Mode, _ juno.Progress,
) ([]juno.Outcome, error) {
	commands, err := submit.Commands(texts)
	if err != nil {
		return nil, err
	}
	run := func(s *submit.Submission, _ juno.Progress) []juno.Outcome {
		outcomes := make([]juno.Outcome, len(s.Commands))
		for i := range outcomes {
			outcomes[i] = c.submit(ctx, s.Commands[i])
		}
		return outcomes
	}
	return submit.Renumbering(ctx, run, c.Skip)(&submit.Submission{Commands: commands}, nil), nil
}

func (c cosigning) submit(ctx context.Context, command juno.Command) juno.Outcome {
	if err := c.sign(ctx, &command); err != nil {
		return juno.Outcome{Err: fmt.Errorf("not sent: %w", err)}
	}
	o, err := c.Sender.SubmitSigned(ctx, juno.EntryCommand, command.Payload())
	o.Err = cmp.Or(o.Err, err)
	return o
}

func (c cosigning) sign(ctx context.Context, command *juno.Command) (err error) {
	ids := make([]juno.KeyID, len(c.keys))
	for i, key := range c.keys {
		ids[i] = key.Public().ID()
	}
	if err := command.NameCosigners(c.Key.Public().ID(), ids...); err != nil {
		return err
	}
	command.Expires = juno.Index(calltag.Automatic(rand.Uint64()))
	if command.Request, err = c.Sender.Reserve(ctx, 1); err != nil {
		return err
	}
	for _, key := range c.keys {
		failed := signing.Do(ctx, key, func(k juno.PrivateKey) {
			err = command.Cosign(k, c.Cluster)
		})
		if failed != nil || err != nil {
			return cmp.Or(failed, err)
		}
	}
	return signing.Do(ctx, c.Key, func(k juno.PrivateKey) { command.Sign(k, c.Cluster) })
}

// owners returns the client of each key.
func (c Client) owners(ctx context.Context, keys []juno.PrivateKey) ([]string, error) {
	names := make([]string, len(keys))
	for i, key := range keys {
		id := key.Public().ID()
		rows, _, err := c.Query.All(ctx, 0, "SELECT subject FROM keys WHERE key_id = ? AND "+
			"valid_to_index IS NULL", juno.TextValue(id.String()))
		if err != nil {
			return nil, err
		}
		if len(rows) == 0 {
			return nil, fmt.Errorf("key %s: %w", id, juno.ErrUnknownKey)
		}
		names[i] = rows[0][0].Text
	}
	return names, nil
}
