package serve

import (
	"context"
	"errors"
	"fmt"

	"juno"
	"juno/internal/access/caller"
	"juno/internal/command/journal"
	"juno/internal/serve/backend"
	"juno/internal/write/submit"
)

// errClaimsCaller is returned also without --record-callers, because another gateway may record
// callers under the same key.
var errClaimsCaller = &juno.RefusalError{
	Code: juno.CodeAuth,
	Message: "only the signer of a command names its caller: leave out the clause by, or sign " +
		"the command with a key of your own",
}

var errRulesLackCallers = &juno.RefusalError{Code: juno.CodeLanguage, Message: fmt.Sprintf(
	"the gateway has --record-callers, which needs rules version %d: an administrator runs juno "+
		"upgrade", juno.RulesShares)}

// checkRecords returns errRulesLackCallers if the ledger cannot record callers.
func (b *book) checkRecords(ctx context.Context) error {
	has, err := b.coordinator.Rules.HasCallers(ctx, backend.Guard(b.backend).Query, 0)
	if err == nil && !has {
		return errRulesLackCallers
	}
	return err
}

// checkSigner is the check of a book's signer that /readyz makes. It fails if the key cannot be
// used, or if every write is refused because its caller cannot be recorded. Other checks report a
// ledger that cannot be read.
func (b *book) checkSigner(ctx context.Context) error {
	if b.options.RecordCallers && errors.Is(b.checkRecords(ctx), errRulesLackCallers) {
		return errRulesLackCallers
	}
	return b.keyCheck.CheckKey(ctx)
}

// nameCaller returns the texts to sign for the caller of a context. With --record-callers each of
// them names the caller's token. A *juno.RefusalError means that none may be signed.
func (b *book) nameCaller(ctx context.Context, texts []string) ([]string, error) {
	for _, text := range texts {
		if journal.CallerOf(text) != "" {
			return nil, errClaimsCaller
		}
	}
	if !b.options.RecordCallers {
		return texts, nil
	}
	if err := b.checkRecords(ctx); err != nil {
		return nil, err
	}
	name := caller.From(ctx).Token
	if err := juno.CheckName(name); err != nil {
		return nil, &juno.RefusalError{Code: juno.CodeName, Message: fmt.Sprintf(
			"the name of the token cannot be recorded as the caller: %v", err)}
	}
	// The signer makes these checks too, but does not look into the group around a text.
	if _, err := submit.Commands(texts); err != nil {
		return nil, err
	}
	named := make([]string, len(texts))
	for i, text := range texts {
		if named[i] = journal.WithCaller(text, name); len(named[i]) > juno.CommandTextBytesMax {
			return nil, &juno.RefusalError{Code: juno.CodeSize, Message: fmt.Sprintf(
				"with the name of its caller, the command has %d bytes, at most %d",
				len(named[i]), juno.CommandTextBytesMax)}
		}
	}
	return named, nil
}
