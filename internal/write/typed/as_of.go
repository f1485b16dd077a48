package typed

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"strconv"
	"strings"
	"time"

	"juno"
	"juno/internal/query"
)

// AsOfSetting makes a session of the shell or of the PostgreSQL port read the past.
const AsOfSetting = "juno.as_of"

// AsOf converts a value of AsOfSetting, such as 1200 or 2026-03-31, to a log index. Warn is called
// for a date that the ledger's rules version takes for the start of its day.
type AsOf struct {
	Name      string // what errors call the value; "" is AsOfSetting
	Query     Query
	Rules     *Rules
	Zone      string     // of times; "" is UTC
	DateOrder string     // as in query.Settings
	Newest    juno.Index // the ledger's last entry
	Warn      func(text, hint string)
}

// Index returns the entry that a value names, or 0 for the present.
func (a AsOf) Index(ctx context.Context, value string) (juno.Index, error) {
	value = strings.TrimSpace(value)
	if isPresent(value) {
		return 0, nil
	}
	index, err := strconv.ParseInt(value, 10, 64)
	if err != nil {
		return a.indexAt(ctx, value)
	}
	if index < 1 || juno.Index(index) > a.Newest {
		return 0, a.invalid("", ": there is no entry %d, the newest is %d", index, a.Newest)
	}
	return juno.Index(index), nil
}

func isPresent(value string) bool { return value == "" || strings.EqualFold(value, "now") }

// NeedsNewest reports whether the result of Index may depend on entries after the entry has. That
// is so for a time, and for a later index.
func NeedsNewest(value string, has juno.Index) bool {
	value = strings.TrimSpace(value)
	index, err := strconv.ParseInt(value, 10, 64)
	return !isPresent(value) && (err != nil || index > int64(has))
}

// indexAt returns the last entry at or before a time. As in AS OF (date), a date stands for the end
// of its day since juno.RulesAtomic, and for its start under earlier rules.
func (a AsOf) indexAt(ctx context.Context, value string) (juno.Index, error) {
	q := juno.Query{
		Text: "SELECT index_at(?)", Args: juno.Args(juno.TextValue(value)), TimeZone: a.Zone,
	}
	if _, err := time.Parse(time.DateOnly, value); err == nil {
		rules, err := a.Rules.At(ctx, a.Query, 0)
		if err != nil {
			return 0, err
		}
		if rules >= juno.RulesAtomic {
			q.Text = "SELECT index_at(end_of_day(?))"
		} else {
			a.Warn(query.BareDateWarning, "Give juno.as_of a time of day.")
		}
	}
	q.Text = query.Settings{DateOrder: a.DateOrder}.Prefix() + q.Text
	rows, err := a.Query(ctx, q)
	// An error without a position is about the time, such as one that has not come, and not about
	// the way in which it is written.
	if e, ok := errors.AsType[*juno.QueryError](err); ok && e.Offset < 0 {
		return 0, a.invalid(e.Hint, " %.60q: %s", value, e.Message)
	} else if err != nil {
		const hint = "It is the number of an entry, or a time such as '2026-03-31 23:59:59'."
		return 0, a.invalid(hint, " %.60q: %v", value, err)
	}
	defer rows.Close()
	row, ok := rows.Next()
	if !ok || row[0].Kind != juno.Integer {
		return 0, a.invalid("", " %.60q: the ledger has no entry before that", value)
	}
	return juno.Index(row[0].Integer), nil
}

func (a AsOf) invalid(hint, format string, args ...any) error {
	return &juno.QueryError{
		Code: "22023", Offset: -1, Hint: hint,
		Message: cmp.Or(a.Name, AsOfSetting) + fmt.Sprintf(format, args...),
	}
}
