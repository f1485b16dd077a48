package shell

import (
	"context"
	"slices"
	"strings"
	"time"

	"juno"
	"juno/internal/query"
	"juno/internal/sql/parse"
	"juno/internal/write/transaction"
)

// A hint must not delay a refusal, so the search for a similar account is bounded.
const (
	similarNamesMax    = 8    // the names, and the commands, that are examined
	similarAccountsMax = 1000 // the accounts that are read for one prefix
	similarWithin      = time.Second
)

func (s *session) hintAtAccount(ctx context.Context, r *juno.Result, texts []string) {
	if hint := s.accountHint(ctx, r, texts); hint != "" {
		s.say(s.screen.errStyle.hint("hint:"), hint)
	}
}

// accountHint returns the hint for the refusal r of the commands in texts, or "". The hint can name
// a similar account, and warn of a risk in the remedy that the refusal's message suggests. Only the
// formats for people get hints.
func (s *session) accountHint(ctx context.Context, r *juno.Result, texts []string) string {
	if !s.format.forPeople() {
		return ""
	}
	return strings.TrimSpace(s.similarAccount(ctx, r, texts) + " " +
		query.Caution(r.Code, r.Message))
}

// similarAccount returns a hint for commands that were refused for a missing account, such as
// "instead of Alice, did you mean alice?", or "". It finds only accounts that the client may read.
func (s *session) similarAccount(ctx context.Context, r *juno.Result, texts []string) string {
	if r.Code != juno.CodeAccount || len(texts) > similarNamesMax {
		return ""
	}
	ctx, cancel := context.WithTimeout(ctx, similarWithin)
	defer cancel()
	var names []string
	for _, text := range texts {
		names = append(names, transaction.AccountsOf(text)...)
	}
	for _, name := range names[:min(len(names), similarNamesMax)] {
		known, err := s.ledger.Accounts(ctx, name, similarAccountsMax)
		// A name that exists is not the misspelled one.
		if err != nil || slices.Contains(known, name) {
			continue
		}
		// Accounts can only be searched by prefix. So collect the ones that share the first half of
		// the name or its first letter, and choose the nearest among them.
		letters := []rune(name)
		half := string(letters[:(len(letters)+1)/2])
		initial := string(letters[:1])
		prefixes := []string{
			half, strings.ToLower(half), strings.ToLower(initial), strings.ToUpper(initial),
		}
		for _, prefix := range slices.Compact(prefixes) {
			more, _ := s.ledger.Accounts(ctx, prefix, similarAccountsMax) // at worst no hint
			known = append(known, more...)
		}
		if hint := parse.Nearest(name, known); hint != "" {
			return "instead of " + name + ", " + hint
		}
	}
	return ""
}
