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
	// sqliteClocks lists the functions that read the clock unless they have the given number of
	// arguments. The last of those arguments is a time.
	sqliteClocks = map[string]int{
		"date": 1, "time": 1, "datetime": 1, "julianday": 1, "unixepoch": 1, "strftime": 2,
	}
	// takeTimes lists the other functions that take times or dates, with the position of the first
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

// fixClock replaces everything that reads the clock by the caller's time.
func (e *editor) fixClock() (err error) {
	defer parse.Catch(&err)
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

func callName(x *parse.Expr) string {
	if x.Op != parse.OpCall {
		return ""
	}
	return strings.ToLower(x.Call.Name.Text)
}

// fix edits one expression, and reports whether it has replaced all of it.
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
		e.replace(x, name+"("+e.now()+")")
	case isClock && len(x.Args) == 1 && n == 2:
		e.insert(x.Args[0].End, ", "+e.now())
	case isClock && len(x.Args) >= n:
		e.fixNamed(x.Args[n-1])
	case name == "age" && len(x.Args) == 1:
		e.insert(x.Args[0].Start, e.day("+0")+", ")
		e.fixNamed(x.Args...)
	case takes && first < len(x.Args):
		e.fixNamed(x.Args[first:]...)
	case x.Op == parse.OpCast && isTimeType(x.Type.Name):
		if x.Text == "literal" && e.named(x.Args[0].Text) != "" {
			e.replace(x, "CAST("+e.named(x.Args[0].Text)+" AS "+x.Type.Name+")")
			return true
		}
		e.fixNamed(x.Args[0])
	case slices.ContainsFunc(x.Args, isTime):
		e.fixNamed(x.Args...)
	}
	return false
}

// reading returns the value of a keyword or function of the clock, and "" for other expressions.
func (e *editor) reading(x *parse.Expr) string {
	name := callName(x)
	if x.Op == parse.OpWord {
		name = x.Text
	} else if len(x.Args) > 0 {
		return ""
	}
	cast := func(to string) string {
		// Such a node reads a cast to any of these types as a cast to a number.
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
		return when(e.Profile.LooseTypes, "time("+e.now()+")")
	case "localtimestamp":
		return cast("timestamp")
	case "localtime":
		return cast("time")
	}
	return ""
}

// fixNamed replaces 'now', 'today' and the like among expressions that are read as times.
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

// named returns the time or date that a text names, or "".
func (e *editor) named(text string) string {
	text = folded(text)
	if days, isNamed := namedDays[text]; isNamed {
		return e.day(days)
	}
	return when(text == "now", e.now())
}

// folded returns a text as it is compared with the words that name times and truth values.
func folded(text string) string { return strings.ToLower(strings.TrimSpace(text)) }

func (e *editor) time() juno.Millis { return cmp.Or(e.clock.Transaction, e.clock.Statement) }

func (e *editor) now() string { return e.instant(e.time()) }

func (e *editor) instant(t juno.Millis) string {
	if e.node == WithoutSettings {
		return "instant(" + quote(t.String()) + ")"
	}
	return "CAST(" + quote(t.String()) + " AS timestamptz)"
}

// day returns the date some days from today.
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

func isClockWord(word string) bool {
	return word == "current_date" || strings.Contains(word, "time")
}
