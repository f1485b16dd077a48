package backend

import (
	"context"
	"fmt"

	"juno"
	"juno/internal/query/nearby"
	"juno/internal/write/submit"
)

// Carry implements Backend. A passive standby verifies the signature, and then answers only an
// observation.
func (s *Standby) Carry(ctx context.Context, payload []byte) (juno.Outcome, error) {
	if prefix := s.current.Load().prefix; prefix != nil {
		signer, text, err := openPayload(prefix.Keyring(), prefix.Last()+1, payload)
		if err != nil {
			return juno.Outcome{}, fmt.Errorf("%w: %w", juno.ErrRefused, err)
		}
		if onlyObserves(text) {
			return observe(nearby.Deciding(ctx), s, signer, text)
		}
	}
	l, err := s.node()
	if err != nil {
		return juno.Outcome{}, err
	}
	return l.Carry(ctx, payload)
}

// openPayload verifies the signature of a payload with the keys that are valid at the index at.
// It returns the client that has signed, and the text of the command, or "" for a batch.
func openPayload(ring *juno.Keyring, at juno.Index, payload []byte) (client, text string, _ error) {
	envelope, text, err := envelopeOf(payload)
	if err != nil {
		return "", "", err
	}
	_, err = ring.Open(envelope, at)
	record, _ := ring.Lookup(envelope.Key)
	return record.Subject, text, err
}

// envelopeOf returns the signed part of a command or a batch. The text is "" for a batch.
func envelopeOf(payload []byte) (_ juno.Envelope, text string, _ error) {
	if !submit.IsSignedBatch(payload) {
		c, err := juno.ParseCommand(payload)
		return c.Envelope(), c.Text, err
	}
	batch, err := submit.ParseSignedBatch(payload)
	if err != nil {
		return juno.Envelope{}, "", err
	}
	head, err := juno.ParseBatchHead(batch.Payload)
	return head.Envelope(), "", err
}

// ClientOf implements Backend.
func (s *Standby) ClientOf(ctx context.Context, key juno.KeyID) (string, error) {
	o := s.current.Load()
	if o.prefix == nil {
		return o.ClientOf(ctx, key)
	}
	record, _ := o.prefix.Keyring().Lookup(key)
	return record.Subject, nil
}

// NextRequest implements Backend.
func (s *Standby) NextRequest(ctx context.Context, key juno.KeyID) (juno.RequestID, error) {
	o := s.current.Load()
	if o.prefix == nil {
		return o.NextRequest(ctx, key)
	}
	record, _ := o.prefix.Keyring().Lookup(key)
	return o.prefix.Highest(record.Subject) + 1, nil
}

// Signer implements Backend.
func (s *Standby) Signer(name string) (Signer, error) {
	if _, err := s.dir.ClientKey(name); err != nil {
		return nil, err
	}
	return standbySigner{s, name}, nil
}

// standbySigner refuses every command but observations, until the standby has taken over.
type standbySigner struct {
	standby *Standby
	name    string
}

func (s standbySigner) node() (Signer, error) {
	l, err := s.standby.node()
	if err != nil {
		return nil, err
	}
	return l.Signer(s.name)
}

// Name implements Signer.
func (s standbySigner) Name() string { return s.name }

// SubmitEach implements Signer.
func (s standbySigner) SubmitEach(
	ctx context.Context, texts []string, mode juno.Mode, progress juno.Progress,
) ([]juno.Outcome, error) {
	return s.submit(ctx, texts, func(to Signer) ([]juno.Outcome, error) {
		return to.SubmitEach(ctx, texts, mode, progress)
	})
}

// SubmitEachAt implements Signer.
func (s standbySigner) SubmitEachAt(
	ctx context.Context, first juno.RequestID, texts []string, mode juno.Mode,
	progress juno.Progress,
) ([]juno.Outcome, error) {
	return s.submit(ctx, texts, func(to Signer) ([]juno.Outcome, error) {
		return to.SubmitEachAt(ctx, first, texts, mode, progress)
	})
}

// submit answers observations on a passive standby by trials. Otherwise it calls send with the
// node's signer, if there is a node.
func (s standbySigner) submit(
	ctx context.Context, texts []string, send func(Signer) ([]juno.Outcome, error),
) ([]juno.Outcome, error) {
	if s.standby.passive() && onlyObserves(texts...) {
		return observeAll(nearby.Deciding(ctx), s.standby, s.name, texts)
	}
	signer, err := s.node()
	if err != nil {
		return nil, err
	}
	return send(signer)
}

// Reserve implements Signer. A standby refuses, because the primary may hand out the same numbers.
func (s standbySigner) Reserve(ctx context.Context, count int) (juno.RequestID, error) {
	signer, err := s.node()
	if err != nil {
		return 0, err
	}
	return signer.Reserve(ctx, count)
}

// SubmitSigned implements Signer.
func (s standbySigner) SubmitSigned(
	ctx context.Context, kind juno.EntryType, payload []byte,
) (juno.Outcome, error) {
	signer, err := s.node()
	if err != nil {
		return juno.Outcome{}, err
	}
	return signer.SubmitSigned(ctx, kind, payload)
}
