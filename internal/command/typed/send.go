package typed

import (
	"context"
	"fmt"
	"strconv"
	"sync/atomic"
	"time"

	"juno"
	"juno/internal/command"
	"juno/internal/query"
)

// Rules remembers the rules version of a ledger, which never falls. The zero value knows nothing
// yet. It is safe for concurrent use.
type Rules struct {
	version atomic.Int64
	asked   atomic.Int64 // when it was last read, in milliseconds
}

// Journal reports whether the ledger has rules version 3. Until it does, each call is a query.
func (r *Rules) Journal(ctx context.Context, query Query) (bool, error) {
	return r.reach(ctx, query, juno.RulesJournal)
}

// reach reports whether the ledger has a rules version or a later one.
func (r *Rules) reach(ctx context.Context, query Query, least int64) (bool, error) {
	if r.version.Load() >= least {
		return true, nil
	}
	version, err := r.ask(ctx, query, 0)
	return int64(version) >= least, err
}

// At returns the rules version at the entry at, or at the newest entry if at is 0. The version is 0
// if the nodes are of an earlier release that does not report it.
//
// For the newest entry, it uses the remembered version where it can. Below juno.RulesAtomic, each
// call runs a query. From that version on, the remembered one is used for a second. The newest
// version that this program knows is used for ever.
func (r *Rules) At(ctx context.Context, query Query, at juno.Index) (uint8, error) {
	known, recent := r.version.Load(), time.Since(time.UnixMilli(r.asked.Load())) < time.Second
	if at == 0 && (known >= int64(juno.RulesVersion()) || known >= juno.RulesAtomic && recent) {
		return uint8(known), nil
	}
	return r.ask(ctx, query, at)
}

// ask queries the rules version at an entry, and remembers it if at is 0.
func (r *Rules) ask(ctx context.Context, query Query, at juno.Index) (uint8, error) {
	rows, _, err := query.All(ctx, at, "SELECT value FROM settings WHERE name = 'rules_version'")
	if err != nil || len(rows) == 0 {
		return 0, err
	}
	version, _ := strconv.ParseUint(rows[0][0].Plain(), 10, 8)
	if at == 0 {
		r.version.Store(int64(version))
		r.asked.Store(time.Now().UnixMilli())
	}
	return uint8(version), nil
}

// RequireAtomic returns a *juno.RefusalError unless the ledger has atomic batches. The client has
// to check that, because nodes of earlier releases cannot parse such a batch, and so could not say
// which requests they refuse.
func (r *Rules) RequireAtomic(ctx context.Context, query Query) error {
	return r.requireAtomic(ctx, query, "an atomic batch")
}

func (r *Rules) requireAtomic(ctx context.Context, query Query, what string) error {
	return r.require(ctx, query, juno.RulesAtomic, what)
}

func (r *Rules) require(ctx context.Context, query Query, version int64, what string) error {
	has, err := r.reach(ctx, query, version)
	if err != nil || has {
		return err
	}
	return &juno.RefusalError{Code: juno.CodeLanguage, Message: fmt.Sprintf(
		"%s needs rules version %d: run juno upgrade", what, version)}
}

// RequireWords returns a *juno.RefusalError if a command's statements have verbs or clauses of
// rules version 4 or later that the ledger's rules lack. The ledger would log the command as a
// syntax error. See command.Parsed.Needs for the clauses that it overlooks.
func (r *Rules) RequireWords(ctx context.Context, query Query, c command.Parsed) error {
	version, what := needsRules(c)
	if version == 0 {
		return nil
	}
	return r.require(ctx, query, int64(version), what)
}

// Require returns a *juno.RefusalError unless the ledger has rules version 3. Under earlier rules a
// journal command would be logged as a syntax error.
func (r *Rules) Require(ctx context.Context, query Query) error {
	has, err := r.Journal(ctx, query)
	if err != nil || has {
		return err
	}
	return &juno.RefusalError{Code: juno.CodeLanguage, Message: fmt.Sprintf(
		"journal entries and account settings need rules version %d: run juno upgrade",
		juno.RulesJournal)}
}

// RequireDeals returns a *juno.RefusalError unless the ledger has deals.
func (r *Rules) RequireDeals(ctx context.Context, query Query) error {
	return r.require(ctx, query, juno.RulesParties, "a deal")
}

// Submitter signs and submits commands.
type Submitter interface {
	// Submit returns an outcome for each text. An error means that nothing was sent.
	Submit(ctx context.Context, texts []string, mode juno.Mode, progress juno.Progress) (
		[]juno.Outcome, error)
}

// Send submits the command and waits for its outcome. The error is nil only if the command was
// applied, now or under its reference before.
func (w Write) Send(ctx context.Context, to Submitter, query Query, rules *Rules) (
	juno.Outcome, error,
) {
	if w.err != nil {
		return juno.Outcome{Err: w.err}, w.err
	}
	text := w.Unique().Text
	var err error
	if w.command.Language == juno.LanguageJournal {
		err = rules.Require(ctx, query)
	}
	if err == nil {
		err = rules.RequireWords(ctx, query, w.command)
	}
	if err == nil {
		err = checkSize(text)
	}
	if err != nil {
		return juno.Outcome{Err: err}, err
	}
	outcomes, err := to.Submit(ctx, []string{text}, juno.Single, nil)
	if err != nil {
		return juno.Outcome{Err: err}, err
	}
	Restate(&outcomes[0].Result, text)
	return Verdict(outcomes[0])
}

// Verdict adds to an outcome an error that is nil only if the command was applied.
func Verdict(o juno.Outcome) (juno.Outcome, error) {
	if o.Err == nil && o.Result.Status != juno.StatusOK {
		return o, Refusal(&o.Result)
	}
	return o, o.Err
}

// Refusal returns the error of a refused command.
func Refusal(r *juno.Result) *juno.RefusalError {
	return &juno.RefusalError{Code: r.Code, Message: query.WithCaution(r.Code, r.Message)}
}

func checkSize(text string) error {
	if len(text) <= juno.CommandTextBytesMax {
		return nil
	}
	return &juno.RefusalError{Code: juno.CodeSize, Message: fmt.Sprintf(
		"the command has %d bytes, at most %d", len(text), juno.CommandTextBytesMax)}
}
