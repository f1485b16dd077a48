package serve

import (
	"context"
	"errors"
	"fmt"

	"juno"
	"juno/internal/access/caller"
	"juno/internal/access/scope"
	"juno/internal/command/journal"
	"juno/internal/serve/backend"
	"juno/internal/write/submit"
)

// errClaimsAuthority is returned also if the gateway adds no clause, because another gateway may
// add them under the same key.
var errClaimsAuthority = &juno.RefusalError{
	Code: juno.CodeAuth,
	Message: "only the signer of a command names its caller and its limits: leave out the " +
		"clauses by, plain and within, or sign the command with a key of your own",
}

var errRulesLackLimits = &juno.RefusalError{Code: juno.CodeLanguage, Message: fmt.Sprintf(
	"a limited token without a client of its own needs rules version %d to write: an "+
		"administrator runs juno upgrade", juno.RulesControls)}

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

// withPlainSigner returns a context whose dry runs get the limits of the caller's commands.
func (b *book) withPlainSigner(ctx context.Context) context.Context {
	if b.signer == nil {
		return ctx
	}
	return backend.WithPlainSigner(ctx, b.plainSigner)
}

// plainSigner implements backend.PlainSigner. It notices an upgrade within a second, which saves a
// ledger with older rules a query for each write.
func (b *book) plainSigner(ctx context.Context) (string, error) {
	// The query is the gateway's own, and is not limited like the caller's.
	own := caller.With(scope.Lift(ctx), &caller.Caller{})
	rules, err := b.coordinator.Rules.At(own, backend.Guard(b.backend).Query, 0)
	switch token := caller.From(ctx).Rights.Scope; {
	case err != nil:
		return "", err
	case rules >= juno.RulesControls:
		return b.signer.Name(), nil
	case token.Limited() && token.Client() == "":
		return "", errRulesLackLimits
	}
	return "", nil
}

// authorityOf returns the clauses for the commands of a context's caller: the name of its token
// with --record-callers, and the limits of a submit token.
func (b *book) authorityOf(ctx context.Context) (a journal.Authority, _ error) {
	who := caller.From(ctx)
	if b.options.RecordCallers {
		if err := b.checkRecords(ctx); err != nil {
			return a, err
		}
		if err := juno.CheckName(who.Token); err != nil {
			return a, &juno.RefusalError{Code: juno.CodeName, Message: fmt.Sprintf(
				"the name of the token cannot be recorded as the caller: %v", err)}
		}
		a.Caller = who.Token
	}
	if !who.Rights.Plain {
		return a, nil
	}
	signer, err := b.plainSigner(ctx)
	if signer != "" {
		a.Plain, a.Within = true, who.Rights.Scope.For("")
	}
	return a, err
}

// addAuthority returns the texts to sign for the caller of a context. A *juno.RefusalError means
// that none may be signed.
func (b *book) addAuthority(ctx context.Context, texts []string) ([]string, error) {
	for _, text := range texts {
		if journal.AuthorityOf(text) != (journal.Authority{}) {
			return nil, errClaimsAuthority
		}
	}
	a, err := b.authorityOf(ctx)
	if err != nil || a == (journal.Authority{}) {
		return texts, err
	}
	signed, clauses, checked := make([]string, len(texts)), a.Clauses(), false
	for i, text := range texts {
		if juno.CommandLanguage(text) == juno.LanguageJournal {
			signed[i] = journal.InsertClauses(text, clauses)
		} else {
			// The signer makes these checks too, but does not look into the group around a text.
			if !checked {
				if _, err := submit.Commands(texts); err != nil {
					return nil, err
				}
			}
			signed[i], checked = journal.WithAuthority(text, a), true
		}
		if len(signed[i]) > juno.CommandTextBytesMax {
			return nil, &juno.RefusalError{Code: juno.CodeSize, Message: fmt.Sprintf(
				"with the name and the limits of its caller, the command has %d bytes, at most %d",
				len(signed[i]), juno.CommandTextBytesMax)}
		}
	}
	return signed, nil
}
