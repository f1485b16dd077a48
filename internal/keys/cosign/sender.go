package cosign

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"strings"

	"juno"
	"juno/datadir"
	"juno/internal/command"
	"juno/internal/keys/signing"
)

// Sender signs commands that have cosigners or a gas limit.
type Sender struct {
	Dir       *datadir.Directory // holds the sender's key, and perhaps those of cosigners
	Name      string
	Cosigners []string // names or key ids
	Gas       uint64

	signed []byte // the payload of a resumed command that is complete
}

// Needed reports whether commands have anything besides text and sender. s may be nil.
func (s *Sender) Needed() bool {
	return s != nil && (len(s.Cosigners) > 0 || s.Gas != 0 || s.signed != nil)
}

// Author numbers and submits the sender's commands: an embedded or a network client.
type Author interface {
	// Reserve takes request numbers that nobody else gets, and returns the first.
	Reserve(ctx context.Context, count int) (juno.RequestID, error)
	// SubmitSigned sends a signed payload and waits for its outcome.
	SubmitSigned(ctx context.Context, kind juno.EntryType, payload []byte) (juno.Outcome, error)
}

// Ledger is where keys are looked up and commands are sent. Neither method is called unless it is
// needed, so that a command can be signed offline.
type Ledger interface {
	// Query starts one SQL statement.
	Query(ctx context.Context, query juno.Query) (juno.Rows, error)
	// Author returns the sender's client.
	Author() (Author, error)
}

// Submit signs commands one after the other, each with all its signatures, and submits them. They
// are numbered from first on, or if that is 0, from the next number on.
func (s *Sender) Submit(
	ctx context.Context, l Ledger, first juno.RequestID, texts []string,
) ([]juno.Outcome, error) {
	a, err := l.Author()
	if err != nil {
		return nil, err
	}
	outcomes := make([]juno.Outcome, len(texts))
	for i, text := range texts {
		payload := s.signed
		if payload == nil {
			var missing []string
			var c *juno.Command
			c, missing, err = s.Begin(ctx, l, first, text)
			if err == nil && len(missing) > 0 {
				err = fmt.Errorf("the keys of %s are not here: --sign-only FILE writes the "+
					"command to a file, which they sign with --with FILE",
					strings.Join(missing, ", "))
			}
			if err == nil {
				payload, err = s.finish(ctx, c)
			}
			if i > 0 && errors.Is(err, juno.ErrSigner) { // those before it have their outcomes
				for ; i < len(texts); i++ {
					outcomes[i].Err = fmt.Errorf("not sent: %w", err)
				}
				break
			}
			if err != nil {
				return nil, err
			}
		}
		if first != 0 {
			first++
		}
		o, err := a.SubmitSigned(ctx, juno.EntryCommand, payload)
		if o.Err == nil {
			o.Err = err
		}
		outcomes[i] = o
	}
	return outcomes, nil
}

// finish signs a command that its sender has begun and all others have signed.
func (s *Sender) finish(ctx context.Context, c *juno.Command) (payload []byte, err error) {
	key, err := s.Dir.ClientKey(s.Name)
	if err != nil {
		return nil, err
	}
	cluster := s.Dir.Genesis.ID()
	if !c.BegunBy(key.Public(), cluster) {
		return nil, fmt.Errorf("this is not the command that %s has begun: %w", s.Name,
			juno.ErrBadSignature)
	}
	if err := signing.Do(ctx, key, func(k juno.PrivateKey) { c.Sign(k, cluster) }); err != nil {
		return nil, err
	}
	return c.Payload(), nil
}

// Begin makes a command of a text, and signs it with every key that is here. It returns who has to
// sign it elsewhere, too.
func (s *Sender) Begin(
	ctx context.Context, l Ledger, request juno.RequestID, text string,
) (c *juno.Command, missing []string, err error) {
	language, err := command.Language(text)
	if err != nil {
		return nil, nil, err
	}
	if request == 0 {
		a, err := l.Author()
		if err != nil {
			return nil, nil, err
		}
		// Others may sign for days: nobody may use the number meanwhile.
		if request, err = a.Reserve(ctx, 1); err != nil {
			return nil, nil, fmt.Errorf("%w; --request N takes a number of your choice", err)
		}
	}
	key, err := s.Dir.ClientKey(s.Name)
	if err != nil {
		return nil, nil, err
	}
	c = &juno.Command{Language: language, Text: text, Request: request, Gas: s.Gas}
	var ids []juno.KeyID
	var here []juno.PrivateKey
	for _, name := range s.Cosigners {
		var id juno.KeyID
		k, err := s.Dir.ClientKey(name)
		switch {
		case errors.Is(err, datadir.ErrNoKey):
			missing = append(missing, name)
			id, err = keyOf(ctx, l, name)
		case err == nil:
			here, id = append(here, k), k.Public().ID()
		}
		if err != nil {
			return nil, nil, fmt.Errorf("cosigner %s: %w", name, err)
		}
		ids = append(ids, id)
	}
	if err := errors.Join(c.NameCosigners(key.Public().ID(), ids...), c.Check()); err != nil {
		return nil, nil, err
	}
	for _, k := range here {
		if err := s.cosign(ctx, c, k); err != nil {
			return nil, nil, err
		}
	}
	err = signing.Do(ctx, key, func(k juno.PrivateKey) { c.Begin(k, s.Dir.Genesis.ID()) })
	if err != nil {
		return nil, nil, err
	}
	return c, missing, nil
}

// cosign adds a cosigner's signature.
func (s *Sender) cosign(ctx context.Context, c *juno.Command, key juno.PrivateKey) error {
	var unnamed error
	err := signing.Do(ctx, key, func(k juno.PrivateKey) {
		unnamed = c.Cosign(k, s.Dir.Genesis.ID())
	})
	return cmp.Or(err, unnamed)
}

// keyOf returns the key of a client as the ledger knows it.
func keyOf(ctx context.Context, l Ledger, name string) (id juno.KeyID, err error) {
	if id, err := juno.ParseKeyID(name); err == nil {
		return id, nil
	}
	rows, err := l.Query(ctx, juno.Query{
		Text: "SELECT key_id FROM keys WHERE subject = ? AND role IN ('client', 'operator') " +
			"AND valid_to_index IS NULL",
		Args: juno.Args(juno.TextValue(name)),
	})
	if err != nil {
		return id, err
	}
	defer rows.Close()
	row, ok := rows.Next()
	if !ok {
		return id, errors.Join(rows.Err(), juno.ErrUnknownKey)
	}
	return juno.ParseKeyID(row[0].Text)
}

// Resume continues a command that was read from a file, and returns the keys that have yet to sign.
// A cosigner adds its signature to c, but only if it has stated the text that it agreed to. If c is
// the sender's own, it must be fully cosigned; complete is then true, and Submit sends it.
func (s *Sender) Resume(ctx context.Context, file string, c *juno.Command, agreed []string) (
	complete bool, missing []string, err error,
) {
	if len(agreed) > 1 || len(agreed) == 1 && agreed[0] != c.Text {
		return false, nil, fmt.Errorf("%s holds another command than that of -c: %s", file,
			juno.Clean(c.Text))
	}
	public, err := s.Dir.ClientPublic(s.Name)
	if err != nil {
		return false, nil, err
	}
	if c.Key == public.ID() {
		for g := s.Dir.Genesis.Predecessor(); g != nil; g = g.Predecessor() {
			if c.BegunBy(public, g.ID()) {
				return false, nil, fmt.Errorf("%s was signed for ledger %s, which a recovery has "+
					"superseded: begin the command again with --sign-only, and have it cosigned "+
					"again", file, g.ID())
			}
		}
		if missing := unsigned(c); len(missing) > 0 {
			return false, nil, fmt.Errorf("%s: not signed yet by %s", file,
				strings.Join(missing, ", "))
		}
		if s.signed, err = s.finish(ctx, c); err != nil {
			return false, nil, fmt.Errorf("%s: %w", file, err)
		}
		return true, nil, nil
	}
	if len(agreed) == 0 {
		return false, nil, fmt.Errorf("%s holds, from key %s: %s\nto sign it, give the same "+
			"text with -c", file, c.Key, juno.Clean(c.Text))
	}
	key, err := s.Dir.ClientKey(s.Name)
	if err == nil {
		err = s.cosign(ctx, c, key)
	}
	if err != nil {
		return false, nil, fmt.Errorf("%s: %w", file, err)
	}
	return false, unsigned(c), nil
}

// unsigned returns the keys that a command names and whose signatures are not there yet.
func unsigned(c *juno.Command) (missing []string) {
	for i := range c.Cosigners {
		if c.Cosigners[i].Signature == (juno.Signature{}) {
			missing = append(missing, c.Cosigners[i].Key.String())
		}
	}
	return missing
}
