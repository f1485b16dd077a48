package restate

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"juno"
	"juno/internal/sql/parse"
)

var (
	// sqliteClocks maps SQLite's time functions to the number of arguments up to and including the
	// time. With one argument fewer they read the clock: date() means date('now'), and
	// strftime(format) means strftime(format, 'now').
	sqliteClocks = map[string]int{
		"date": 1, "time": 1, "datetime": 1, "julianday": 1, "unixepoch": 1, "strftime": 2,
	}
	// takeTimes lists further functions that take times or dates, with the position of the first
	// such argument.
	takeTimes = map[string]int{
		"instant": 0, "index_at": 0, "end_of_day": 0, "timediff": 0, "age": 0, "balances": 0,
		"balance_sheet": 0, "income_statement": 0, "statement": 1, "account_statement": 1,
		"balance_sheet_by": 1, "income_statement_by": 1, "trial_balance_for": 0, "open_items": 1,
		"closing_postings": 0, "conversions": 0,
	}
	// namedDays are the days that a text can name, as distances from today.
	namedDays = map[string]string{"today": "+0", "tomorrow": "+1", "yesterday": "-1"}
)

// fixClock replaces everything that reads the clock by the caller's time, except in an AS OF that
// means the present.
func (e *editor) fixClock() (err error) {
	defer parse.Catch(&err)
	// An AS OF that means the present stays as it is, so that it still reads the newest entry.
	present := map[*parse.Expr]bool{}
	(&parse.Walker{
		Source: func(s *parse.Source) {
			if s.AsOf != nil {
				present[s.AsOf.Moment] = isPresent(s.AsOf.Moment)
				e.fixNamed(s.AsOf.Moment)
			}
		},
		Expr: func(x *parse.Expr) bool { return !present[x] && !e.fix(x) },
	}).WalkQuery(e.Query)
	return nil
}

// isPresent reports whether the moment of an AS OF means the newest entry, whatever the time.
func isPresent(x *parse.Expr) bool {
	return x.Op == parse.OpWord && x.Text == "current_timestamp" || callName(x) == "now"
}

// callName returns the name of the called function in lower case, or "" if x is no call.
func callName(x *parse.Expr) string {
	if x.Op != parse.OpCall {
		return ""
	}
	return strings.ToLower(x.Call.Name.Text)
}

// fix replaces the uses of the clock in one expression. It reports whether the caller must skip the
// expression's operands, because the whole expression has been replaced.
func (e *editor) fix(x *parse.Expr) bool {
	if text := e.reading(x); text != "" {
		e.replace(x, text)
		return true
	}
	name := callName(x)
	n, isClock := sqliteClocks[name]
	first, takes := takeTimes[name]
	switch {
	case isClock && len(x.Args) == 0 && n == 1:
		// date() becomes date(NOW).
		e.replace(x, name+"("+e.now()+")")
	case isClock && len(x.Args) == 1 && n == 2:
		// strftime(format) becomes strftime(format, NOW).
		e.insert(x.Args[0].End, ", "+e.now())
	case isClock && len(x.Args) >= n:
		e.fixNamed(x.Args[n-1])
	case name == "age" && len(x.Args) == 1:
		// age(x) counts until today.
		e.insert(x.Args[0].Start, e.day("+0")+", ")
		e.fixNamed(x.Args...)
	case takes && first < len(x.Args):
		e.fixNamed(x.Args[first:]...)
	case x.Op == parse.OpCast && isTimeType(x.Type.Name):
		// In TIMESTAMP 'now', only a literal can follow the type, so the whole form is replaced.
		if x.Text == "literal" && e.named(x.Args[0].Text) != "" {
			e.replace(x, "CAST("+e.named(x.Args[0].Text)+" AS "+x.Type.Name+")")
			return true
		}
		e.fixNamed(x.Args[0])
	case slices.ContainsFunc(x.Args, isTime):
		// Beside a time, as in committed_at < 'today', a text is read as a time too.
		e.fixNamed(x.Args...)
	}
	return false
}

// reading returns the replacement for a keyword or function that reads the clock, such as
// current_date or now(). It returns "" if x is left to the caller.
func (e *editor) reading(x *parse.Expr) string {
	name := callName(x)
	if x.Op == parse.OpWord {
		name = x.Text
	} else if len(x.Args) > 0 {
		return ""
	}
	// cast returns the caller's time as another type, with the precision that x may have, as in
	// localtime(3).
	cast := func(to string) string {
		// A node without settings reads a cast to any of these types as a cast to a number.
		if e.node == WithoutSettings {
			refuse(x.Start, name)
		}
		if len(x.Args) > 0 {
			to += "(" + x.Args[0].Text + ")"
		}
		return "CAST(" + e.now() + " AS " + to + ")"
	}
	switch name {
	case "now", "current_timestamp", "transaction_timestamp":
		if len(x.Args) > 0 {
			return cast("timestamptz")
		}
		return e.now()
	case "statement_timestamp", "clock_timestamp":
		return e.instant(cmp.Or(e.clock.Statement, e.clock.Transaction))
	case "current_date":
		return e.day("+0")
	case "current_time":
		// Only the dialect juno has a current_time that is SQLite's time().
		return when(e.Profile.LooseTypes, "time("+e.now()+")")
	case "localtimestamp":
		return cast("timestamp")
	case "localtime":
		return cast("time")
	}
	return ""
}

// fixNamed replaces 'now', 'today' and the like among expressions that are read as times. In the
// argument of a parameter it replaces 'now', and refuses the names of days.
func (e *editor) fixNamed(all ...*parse.Expr) {
	for _, x := range all {
		if x == nil {
			continue
		}
		if x.Op == parse.OpString && e.named(x.Text) != "" {
			e.replace(x, e.named(x.Text))
		}
		i := e.argument(x)
		switch {
		case i < 0 || e.named(e.args[i].Value.Text) == "":
		case folded(e.args[i].Value.Text) == "now":
			e.args[i].Value = juno.TextValue(e.time().String())
		default:
			refuse(x.Start, "the argument "+strconv.Quote(e.args[i].Value.Text))
		}
	}
}

// named returns an expression for the time or date that a text such as "today" names, or "".
func (e *editor) named(text string) string {
	text = folded(text)
	if days, isNamed := namedDays[text]; isNamed {
		return e.day(days)
	}
	return when(text == "now", e.now())
}

// folded returns a text as it is compared with the words that name times and truth values.
func folded(text string) string { return strings.ToLower(strings.TrimSpace(text)) }

// time returns the time of the transaction, or else of the statement.
func (e *editor) time() juno.Millis { return cmp.Or(e.clock.Transaction, e.clock.Statement) }

// now returns an expression for that time.
func (e *editor) now() string { return e.instant(e.time()) }

// instant returns an expression for a time, in a form that the node can read.
func (e *editor) instant(t juno.Millis) string {
	if e.node == WithoutSettings {
		return "instant(" + quote(t.String()) + ")"
	}
	return "CAST(" + quote(t.String()) + " AS timestamptz)"
}

// day returns an expression for the date some days from today. distance has a sign, as in "+0".
func (e *editor) day(distance string) string {
	if e.node == WithoutSettings {
		return "date(" + e.now() + ", '" + distance + " days')"
	}
	return "CAST(CAST(" + e.now() + " AS date) " + distance + " AS date)"
}

func isTimeType(name string) bool { return name == "date" || strings.HasPrefix(name, "time") }

// isTime reports whether an expression is a time or date by its form alone.
func isTime(x *parse.Expr) bool {
	switch {
	case x == nil:
		return false
	case x.Op == parse.OpName:
		return columnType(strings.ToLower(x.Names[len(x.Names)-1].Text)) != 0
	case x.Op == parse.OpCast:
		return isTimeType(x.Type.Name)
	case x.Op == parse.OpWord:
		return isClockWord(x.Text)
	}
	return slices.Contains([]string{"now", "instant", "date_trunc"}, callName(x))
}

// isClockWord reports whether a keyword reads the clock, as current_date and localtimestamp do.
func isClockWord(word string) bool {
	return word == "current_date" || strings.Contains(word, "time")
}
