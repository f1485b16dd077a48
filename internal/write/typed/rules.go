package typed

import (
	"context"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"sync/atomic"
	"time"

	"juno"
	"juno/internal/command/journal"
)

// RulesMin is the oldest rules version for which the front ends build writes. A ledger with older
// rules still answers queries, and takes command texts as they are written.
const RulesMin = juno.RulesParties

// CheckRules returns a *juno.RefusalError if a rules version is older than RulesMin.
//
// This is the one check of the front ends. The nodes must not make it: they replay logs under all
// rules, and a cluster that has lost its administrators' keys cannot be upgraded, but must still be
// able to pay.
func CheckRules(version int) error {
	if version >= RulesMin {
		return nil
	}
	return &juno.RefusalError{Code: juno.CodeLanguage, Message: fmt.Sprintf(
		"the ledger has rules version %d, and anything but a query or a plain command text needs "+
			"version %d: an administrator runs juno upgrade", version, RulesMin)}
}

// Rules remembers the rules version of a ledger, which never falls. The zero value knows nothing
// yet. It is safe for concurrent use.
type Rules struct {
	version atomic.Int64
	asked   atomic.Int64 // when it was last read, in milliseconds
}

// Begin tells r the rules version of the ledger's genesis, which saves Require its first query on
// all ledgers that began with RulesMin or later. It must be called before any other method.
func (r *Rules) Begin(version uint8) { r.version.Store(int64(version)) }

// Require returns the result of CheckRules for the ledger. Until the ledger has passed, each call
// is a query, so that an upgrade takes effect at once. After that, no call is.
func (r *Rules) Require(ctx context.Context, query Query) error {
	if r.version.Load() >= RulesMin {
		return nil
	}
	version, err := r.ask(ctx, query, 0)
	if err != nil {
		return err
	}
	return CheckRules(int(version))
}

// RequireFor returns a *juno.RefusalError if one of some commands has a clause that the ledger's
// rules are too old for. The ledger would log such a command as a syntax error. Other commands cost
// no query.
func (r *Rules) RequireFor(ctx context.Context, query Query, texts ...string) error {
	for _, text := range texts {
		if r.version.Load() >= juno.RulesControls {
			return nil
		}
		clause, needed := newestClause(text)
		if int64(needed) <= r.version.Load() {
			continue
		}
		version, err := r.ask(ctx, query, 0)
		if err != nil {
			return err
		}
		if version < needed {
			return &juno.RefusalError{Code: juno.CodeLanguage, Message: fmt.Sprintf(
				"the ledger has rules version %d, and %s needs version %d: an administrator "+
					"runs juno upgrade", version, clause, needed)}
		}
	}
	return nil
}

// newWords has a word of every sweep, share and bound. The search for them saves parsing most
// commands.
var newWords = []string{
	journal.Fill.String(), journal.Rest.String(), journal.Prorata, journal.Min, journal.Max,
}

// newestClause returns the clause of a text of any language that needs the newest rules, and their
// version. That version is 0 if RulesMin is enough.
func newestClause(text string) (clause string, rules uint8) {
	a := journal.AuthorityOf(text)
	if a.Delegated() {
		return "the word plain or within", juno.RulesControls
	}
	if slices.ContainsFunc(newWords, func(w string) bool { return strings.Contains(text, w) }) {
		if c, invalid := journal.Parse(text); invalid == nil {
			if word := c.BoundClause(); word != "" {
				return "the word " + word, juno.RulesControls
			}
			clause, rules = c.ComputedClause()
		}
	}
	if a.Caller != "" && rules <= juno.RulesShares {
		return "the word by", juno.RulesShares
	}
	return clause, rules
}

// HasCallers reports whether the table callers can be queried at the entry at, or at the newest
// entry if at is 0. A ledger with earlier rules has no callers, and may still have nodes that do
// not know that table.
func (r *Rules) HasCallers(ctx context.Context, query Query, at juno.Index) (bool, error) {
	if r.version.Load() >= juno.RulesShares {
		return true, nil
	}
	version, err := r.ask(ctx, query, at)
	if version >= juno.RulesShares {
		r.version.Store(int64(version))
	}
	return version >= juno.RulesShares, err
}

// At returns the rules version at the entry at, or at the newest entry if at is 0.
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
