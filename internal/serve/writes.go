package serve

import (
	"cmp"
	"context"
	"fmt"
	"log/slog"
	"sync"

	"juno"
	"juno/internal/access/caller"
	"juno/internal/access/scope"
	"juno/internal/command/outcome"
	"juno/internal/node/health"
	"juno/internal/serve/backend"
	"juno/internal/serve/gateway"
	"juno/internal/serve/postgres"
	"juno/internal/write/submit"
)

// While a command is signed, logged and executed, it takes sentBytes of memory plus sentCopies
// times the length of its text. A payload that its client has signed takes signedFactor times its
// length. These estimates follow measurements.
const sentBytes, sentCopies, signedFactor = 1200, 4, 12

// submission is the commands of one write: texts that the server signs, or a signed payload.
type submission struct {
	client  string         // whose key signs the commands
	first   juno.RequestID // the number of the first command; 0 if they get new numbers
	texts   []string       // for a payload, empty until unpack is called
	atomic  bool           // the commands form an atomic batch; for a payload, set by unpack
	payload []byte         // nil if the server signs
}

// memory estimates the working memory of the write, in bytes.
func (s *submission) memory() int {
	n := sentBytes*len(s.texts) + signedFactor*len(s.payload)
	for _, text := range s.texts {
		n += sentCopies * len(text)
	}
	return n
}

// loggedSigner is what both ports sign with. It refuses revoked callers, signs the callers'
// names and limits into the commands, and logs every write.
type loggedSigner struct {
	postgres.Signer
	book *book
}

// SubmitEach implements postgres.Signer.
func (s loggedSigner) SubmitEach(
	ctx context.Context, texts []string, mode juno.Mode, progress juno.Progress,
) ([]juno.Outcome, error) {
	texts, err := s.book.addAuthority(ctx, texts)
	if err != nil {
		return nil, err
	}
	sent := submission{client: s.Name(), texts: texts, atomic: mode == juno.Atomic}
	return s.write(ctx, sent, func(ctx context.Context) ([]juno.Outcome, error) {
		return s.Signer.SubmitEach(ctx, texts, mode, progress)
	})
}

// SubmitEachAt implements postgres.Signer.
func (s loggedSigner) SubmitEachAt(
	ctx context.Context, first juno.RequestID, texts []string, mode juno.Mode,
	progress juno.Progress,
) ([]juno.Outcome, error) {
	texts, err := s.book.addAuthority(ctx, texts)
	if err != nil {
		return nil, err
	}
	sent := submission{client: s.Name(), first: first, texts: texts, atomic: mode == juno.Atomic}
	return s.write(ctx, sent, func(ctx context.Context) ([]juno.Outcome, error) {
		return s.Signer.SubmitEachAt(ctx, first, texts, mode, progress)
	})
}

// write is book.write for commands that the server's own key signs. If an error may be due to that
// key, for example after a revocation, it checks the key once and reports that cause.
func (s loggedSigner) write(
	ctx context.Context, sent submission, send func(context.Context) ([]juno.Outcome, error),
) ([]juno.Outcome, error) {
	return s.book.write(ctx, sent, func(ctx context.Context) ([]juno.Outcome, error) {
		outcomes, err := send(ctx)
		key := sync.OnceValue(func() error { return s.book.keyCheck.CheckKey(ctx) })
		check := func(context.Context) error { return key() }
		for i := range outcomes {
			outcomes[i].Err = submit.ExplainByKey(ctx, outcomes[i].Err, check)
		}
		return outcomes, submit.ExplainByKey(ctx, err, check)
	})
}

// logged wraps a ledger so that the commands which clients have signed also pass through
// book.write.
func (b *book) logged(ledger gateway.Ledger) gateway.Ledger {
	l := loggedLedger{ledger, b}
	if cluster, ok := ledger.(gateway.Cluster); ok {
		return loggedCluster{l, cluster}
	}
	return l
}

// loggedLedger is the ledger of the HTTP port. It passes each signed payload through book.write.
type loggedLedger struct {
	gateway.Ledger
	book *book
}

// Guards implements caller.Guarded. The wrapped ledger is from backend.Gateway, which confines each
// call to the accounts of the caller's token.
func (loggedLedger) Guards(scope.Scope) {}

// Verdict implements health.Source.
func (l loggedLedger) Verdict() health.Verdict { return l.book.backend.Verdict() }

// Carry implements gateway.Ledger.
func (l loggedLedger) Carry(ctx context.Context, payload []byte) (o juno.Outcome, err error) {
	key, request, err := submit.SignerOf(payload)
	if err != nil {
		return o, err
	}
	client, err := l.ClientOf(ctx, key)
	if err != nil {
		return o, err
	}
	release, err := l.book.coordinator.Admit(ctx)
	if err != nil {
		return o, err
	}
	defer release()
	sent := submission{client: client, first: request, payload: payload}
	_, err = l.book.write(ctx, sent, func(ctx context.Context) (_ []juno.Outcome, err error) {
		o, err = l.Ledger.Carry(ctx, payload)
		o.Request = request
		return []juno.Outcome{o}, err
	})
	return o, err
}

// loggedCluster is a loggedLedger that keeps the methods of gateway.Cluster.
type loggedCluster struct {
	loggedLedger
	cluster gateway.Cluster
}

var _ gateway.Cluster = loggedCluster{}

// KnownHead implements gateway.Cluster.
func (l loggedCluster) KnownHead() juno.Head { return l.cluster.KnownHead() }

// Reading implements gateway.Cluster.
func (l loggedCluster) Reading(how gateway.Reading) gateway.Ledger {
	return loggedLedger{l.cluster.Reading(how), l.book}
}

// write calls submit unless the write must be refused, for example because the node accepts no
// writes, the server is stopping, the book is full, or the caller has been revoked. It first waits
// for the working memory that the write needs.
//
// It logs one line for the call. The line has no command text, and no message of a command that the
// ledger has refused: the ledger has those, under the index in the line.
func (b *book) write(
	ctx context.Context, sent submission, submit func(context.Context) ([]juno.Outcome, error),
) (outcomes []juno.Outcome, err error) {
	b.drain.writes.Add(1)
	defer b.drain.endWrite()
	who := caller.From(ctx)
	ctx, done := backend.WhileAdmitted(ctx, b.backend)
	defer done()
	err = b.backend.Verdict().Writes
	if err == nil {
		var release func()
		if release, err = b.budget.Work(ctx, sent.memory()); err == nil {
			defer release()
		}
	}
	if err == nil {
		err = b.checkSize(ctx, sent)
	}
	// With --write-timeout, nothing is sent while the backend is known to have no quorum. The
	// outcome would be unknown, and the command could be executed after its caller has gone.
	if limit := b.options.WriteTimeout; limit > 0 && err == nil {
		var cancel context.CancelFunc
		ctx, cancel = backend.WithWriteTimeout(ctx, limit)
		defer cancel()
		err = backend.AwaitWritable(ctx, b.backend)
	}
	// These two checks come last, because the drain may have ended, or the token may have been
	// revoked, during the waits above.
	if b.drain.ended.Load() {
		err = errStopping
	}
	if err == nil {
		err = who.BeginWrite()
	}
	if err == nil {
		outcomes, err = submit(ctx)
	}
	fields := append(make([]slog.Attr, 0, 16),
		slog.String("event", "write"), slog.String("token", who.Token),
		slog.String("port", who.Port), slog.String("address", who.Address),
		slog.String("client", sent.client))
	switch {
	case len(outcomes) == 1:
		o := outcomes[0]
		o.Err = cmp.Or(err, o.Err)
		fields = appendOutcome(fields, &o)
	case err != nil || len(outcomes) == 0:
		fields = appendOutcome(fields, &juno.Outcome{Err: err})
	default:
		fields = appendBatch(fields, outcomes)
	}
	b.options.Log.LogAttrs(ctx, slog.LevelInfo, "write", fields...)
	// A failure of the storage names the server's paths, so the caller gets another error.
	for i := range outcomes {
		outcomes[i].Err = backend.PublicError(outcomes[i].Err)
	}
	return outcomes, backend.PublicError(err)
}

// outcomeNames are the values of the log field outcome for one command, in the order in which
// appendBatch lists their counts.
var outcomeNames = []string{"applied", "replayed", "refused", "unknown", "failed"}

func outcomeName(o *juno.Outcome) string {
	if o.Err == nil && o.Replayed {
		return "replayed"
	}
	return string(outcome.Of(o.Err, o.Result.Status == juno.StatusOK))
}

func appendOutcome(fields []slog.Attr, o *juno.Outcome) []slog.Attr {
	fields = append(fields, slog.Uint64("request", uint64(o.Request)),
		slog.Uint64("index", uint64(o.Index)), slog.String("outcome", outcomeName(o)))
	switch {
	case o.Err != nil:
		return append(fields, slog.String("why", fmt.Sprintf("%.200s", o.Err)))
	case o.Result.Code != "":
		return append(fields, slog.String("code", string(o.Result.Code)))
	}
	return fields
}

// appendBatch describes several commands in one line, so that a bulk load cannot fill the queue of
// the server's log.
func appendBatch(fields []slog.Attr, outcomes []juno.Outcome) []slog.Attr {
	var first, last juno.Index
	counts := make(map[string]int)
	for i := range outcomes {
		o := &outcomes[i]
		counts[outcomeName(o)]++
		if o.Index != 0 {
			first, last = min(cmp.Or(first, o.Index), o.Index), max(last, o.Index)
		}
	}
	name := "mixed"
	if len(counts) == 1 {
		name = outcomeName(&outcomes[0])
	}
	fields = append(fields, slog.Uint64("request", uint64(outcomes[0].Request)),
		slog.Uint64("index", uint64(first)), slog.String("outcome", name),
		slog.Uint64("last_index", uint64(last)))
	for _, name := range outcomeNames {
		if counts[name] > 0 {
			fields = append(fields, slog.Int(name, counts[name]))
		}
	}
	return fields
}
