package service

import (
	"context"
	"fmt"
	"math/rand/v2"

	"juno"
	"juno/internal/command/calltag"
	"juno/internal/keys/signing"
	"juno/internal/write/submit"
)

// cosigning is a typed.Submitter that adds cosignatures. It submits each command by itself, because
// a batch cannot carry cosignatures.
type cosigning struct {
	Client
	keys []juno.PrivateKey
}

// SubmitEach implements typed.Submitter.
func (c cosigning) SubmitEach(
	ctx context.Context, texts []string, _ juno.Mode, _ juno.Progress,
) ([]juno.Outcome, error) {
	commands, err := submit.Commands(texts)
	if err != nil {
		return nil, err
	}
	outcomes := make([]juno.Outcome, len(commands))
	for i, command := range commands {
		outcomes[i] = c.sendCosigned(ctx, func(request juno.RequestID) (*juno.Command, error) {
			command.Request = request
			return &command, c.cosign(ctx, &command)
		})
	}
	return outcomes, nil
}

// cosign names the keys as the cosigners of a numbered command, and adds their signatures.
func (c cosigning) cosign(ctx context.Context, command *juno.Command) error {
	ids := make([]juno.KeyID, len(c.keys))
	for i, key := range c.keys {
		ids[i] = key.Public().ID()
	}
	if err := command.NameCosigners(c.Key.Public().ID(), ids...); err != nil {
		return err
	}
	// Give the command the tag of a new random session (package calltag). An equal command of
	// another program with the same number then does not count as a retry of this one.
	command.Expires = juno.Index(calltag.Automatic(rand.Uint64()))
	for _, key := range c.keys {
		if err := AddCosignature(ctx, command, key, c.Cluster); err != nil {
			return err
		}
	}
	return nil
}

// numbering returns the command to send under a request number, with all its cosignatures.
type numbering func(juno.RequestID) (*juno.Command, error)

// sendCosigned signs and submits a command. It tries again under a new request number if the number
// proves unusable.
func (c Client) sendCosigned(ctx context.Context, number numbering) juno.Outcome {
	return submit.RenumberingOne(ctx, func() (juno.Outcome, error) {
		payload, err := c.signNext(ctx, number)
		if err != nil {
			return juno.Outcome{}, fmt.Errorf("not sent: %w", err)
		}
		return c.Sender.SubmitSigned(ctx, juno.EntryCommand, payload)
	}, c.Skip)
}

// signNext reserves a request number, builds the command for it, and returns its signed payload.
func (c Client) signNext(ctx context.Context, number numbering) ([]byte, error) {
	request, err := c.Sender.Reserve(ctx, 1)
	if err != nil {
		return nil, err
	}
	command, err := number(request)
	if err != nil {
		return nil, err
	}
	err = signing.Do(ctx, c.Key, func(k juno.PrivateKey) { command.Sign(k, c.Cluster) })
	return command.Payload(), err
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
