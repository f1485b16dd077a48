package backend

import (
	"context"
	"fmt"

	"juno"
	"juno/internal/write/service"
)

// Carry implements Backend.
func (k *Remote) Carry(ctx context.Context, payload []byte) (juno.Outcome, error) {
	known := k.Client.Head().Index
	if k.tracker != nil {
		_, known = k.tracker.known()
	}
	o, err := k.Client.Carry(ctx, payload)
	if err == nil {
		// An entry that existed before this call was written by an earlier attempt.
		o.Replayed = o.Replayed || o.Index <= known
		k.acknowledged(o)
	}
	return o, err
}

// acknowledged reports outcomes to the tracker, if there is one, so that Head and local reads
// include them. Quorum reads include them in any case.
func (k *Remote) acknowledged(outcomes ...juno.Outcome) {
	if k.tracker != nil {
		k.tracker.acknowledged(outcomes...)
	}
}

// Signer implements Backend. A connection has the key of one client only.
func (k *Remote) Signer(name string) (Signer, error) {
	if name != k.As {
		return nil, fmt.Errorf("cannot sign as %s: the connection has the key of %s", name, k.As)
	}
	return remoteSigner{k}, nil
}

// remoteSigner signs with the key of a connection.
type remoteSigner struct{ remote *Remote }

// Name implements Signer.
func (s remoteSigner) Name() string { return s.remote.As }

// SubmitEach implements Signer.
func (s remoteSigner) SubmitEach(
	ctx context.Context, texts []string, mode juno.Mode, progress juno.Progress,
) ([]juno.Outcome, error) {
	outcomes, err := s.remote.Client.SubmitEach(ctx, texts, mode, progress)
	s.remote.acknowledged(outcomes...)
	return outcomes, err
}

// SubmitEachAt implements Signer.
func (s remoteSigner) SubmitEachAt(
	ctx context.Context, first juno.RequestID, texts []string, mode juno.Mode,
	progress juno.Progress,
) ([]juno.Outcome, error) {
	outcomes, err := s.remote.Client.SubmitEachAt(ctx, first, texts, mode, progress)
	s.remote.acknowledged(outcomes...)
	return outcomes, err
}

// SubmitSigned implements Signer.
func (s remoteSigner) SubmitSigned(
	ctx context.Context, kind juno.EntryType, payload []byte,
) (juno.Outcome, error) {
	o, err := service.SenderOf(s.remote.Client.Methods).SubmitSigned(ctx, kind, payload)
	s.remote.acknowledged(o)
	return o, err
}

// Reserve implements Signer.
func (s remoteSigner) Reserve(ctx context.Context, count int) (juno.RequestID, error) {
	return s.remote.Client.Reserve(ctx, count)
}
