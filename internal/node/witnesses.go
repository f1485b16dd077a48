package node

import (
	"context"
	"errors"
	"fmt"
	"iter"
	"strings"
	"time"

	"juno"
	"juno/internal/node/health"
	"juno/internal/node/witness"
)

// witnessedHistory implements witness.History. It provides the chain hashes for the tree that
// witnesses cosign.
type witnessedHistory struct{ ledger *Ledger }

// Hashes implements witness.History.
func (l witnessedHistory) Hashes(lo, hi juno.Index) iter.Seq2[juno.Hash, error] {
	return func(yield func(juno.Hash, error) bool) {
		for c, err := range l.ledger.queryHistory().Chain(lo, hi) {
			if !yield(c.Hash, err) {
				return
			}
		}
	}
}

// WitnessKey returns the public key by which witnesses know this ledger when this node asks them.
func (l *Ledger) WitnessKey() (string, error) {
	public, err := l.dir.NodePublic()
	if err != nil {
		return "", err
	}
	k, err := witness.KeyOf(l.cluster, public)
	if err != nil {
		return "", err
	}
	return k.String(), nil
}

// ErrNoWitnesses is returned by AskWitnesses if the settings name no witness.
var ErrNoWitnesses = errors.New("no witness is named: add a line witnesses = KEY URL to juno.conf")

// AskWitnesses asks the witnesses in the settings to cosign the history up to the head, and returns
// the answer of each. It adds no entry, and no command waits for it. It needs the key of a current
// voter.
func (l *Ledger) AskWitnesses(ctx context.Context) ([]witness.Answer, error) {
	if len(l.settings.Witnesses) == 0 {
		return nil, ErrNoWitnesses
	}
	key, votes, err := l.secret()
	if err != nil {
		return nil, err
	}
	if !votes {
		return nil, errors.New("ask witnesses: this node does not vote, or its key is not here; " +
			"a voter has to ask")
	}
	places := make([]witness.Place, len(l.settings.Witnesses))
	for i, w := range l.settings.Witnesses {
		places[i] = witness.Place{Key: w.Key, URL: w.URL}
	}
	size := l.Head().Index
	if err := l.checkNotAbandoned(ctx, size); err != nil {
		return nil, fmt.Errorf("ask witnesses: %w", err)
	}
	answers, err := l.witnessed.Ask(ctx, places, key, size)
	if len(answers) > 0 && ctx.Err() == nil {
		l.recordWitnessRound(answers, size)
	}
	return answers, err
}

// recordWitnessRound keeps the outcome of a request to cosign size entries, for Report.
func (l *Ledger) recordWitnessRound(answers []witness.Answer, size juno.Index) {
	round := health.Witness.Last(l.fsys, l.dir.Path)
	var problems []string
	for _, a := range answers {
		switch lead := l.witnessLeads.note(a, size); {
		case a.Err == nil, lead == leadReached && !l.alone():
			round.Time, round.Index = juno.Millis(time.Now().UnixMilli()), size
		case lead == leadNew && !l.alone():
			// The next round shows whether the witness has cosigned for another node.
		default:
			problems = append(problems, a.String())
		}
	}
	round.Problem = strings.Join(problems, "; ")
	if err := health.Witness.Record(l.fsys, l.dir.Path, round); err != nil {
		l.warn(fmt.Sprintf("record the answers of the witnesses: %v", err))
	}
}

const (
	// witnessPause is the least time between two rounds of requests to the witnesses. So a receipt
	// can include their cosignatures about that long after its entry.
	witnessPause = 10 * time.Second
	// witnessRetry is the further delay before a failed round is repeated, if there are no new
	// entries.
	witnessRetry = time.Minute
)

// KeepWitnessed asks the witnesses in the settings whenever there are new entries, until ctx ends.
// It calls notify with the first answer of each witness, and again whenever its kind of answer
// changes. In a cluster other nodes ask a witness too, so one that is ahead is reported only if
// this node has not caught up a round later. Without witnesses in the settings it returns at once.
func (l *Ledger) KeepWitnessed(ctx context.Context, notify func(witness.Answer)) {
	if len(l.settings.Witnesses) == 0 {
		return
	}
	reported := make(map[string]string)
	report := func(a witness.Answer) {
		text := fmt.Sprint(a.Err, a.Forgot)
		// The numbers in this error change all the time, so they are not compared.
		if errors.Is(a.Err, witness.ErrAhead) {
			text = witness.ErrAhead.Error()
			if !l.alone() && !l.witnessLeads.lasts(a.Witness) {
				// Another node has asked this witness first.
				return
			}
		}
		if reported[a.Witness] != text {
			reported[a.Witness] = text
			notify(a)
		}
	}
	// An empty ledger has nothing to cosign.
	_ = l.AwaitExecuted(ctx, 1)
	for ctx.Err() == nil {
		next := l.Head().Index + 1
		answers, err := l.AskWitnesses(ctx)
		if ctx.Err() != nil {
			return
		}
		if err != nil {
			report(witness.Answer{Err: err})
		}
		allCosigned := err == nil
		for _, a := range answers {
			report(a)
			allCosigned = allCosigned && a.Err == nil
		}
		select {
		case <-time.After(witnessPause):
		case <-ctx.Done():
			return
		}
		// Wait for a new entry. After a failure, ask again after witnessRetry even without one.
		within, cancel := ctx, func() {}
		if !allCosigned {
			within, cancel = context.WithTimeout(ctx, witnessRetry)
		}
		_ = l.AwaitExecuted(within, next)
		cancel()
	}
}
