package shell

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"

	"juno"
	"juno/internal/query"
	"juno/internal/text/lazy"
	"juno/internal/write/transaction"
)

// variable is a named value of the bindings. interpolate.go says what it means in a statement.
type variable struct {
	juno.Value
	origin origin
}

// origin says how a variable got its value.
type origin uint8

const (
	// declared is a value with a type, as in n:int=5. It is sent as a parameter.
	declared origin = iota
	// fromArgument is a text of --arg or \bind. It stays a text even if it reads NULL.
	fromArgument
	// fromScript is a text of \set or \gset, which psql would paste into a statement.
	fromScript
)

var errBackquotes = errors.New("the shell runs no program in backquotes; pass its output as in " +
	`--arg month="$(date +%Y-%m)", or put the text in single quotes`)

func noVariable(name string) error {
	return fmt.Errorf("there is no variable %s; for the text itself, write ':%[1]s'", name)
}

// variables returns the commands that psql's scripts use for variables and messages.
func variables() []*backslashCommand {
	return []*backslashCommand{
		{
			name: "set", usage: "[name [value …]]", raw: true, run: (*session).set,
			help: "set the variable :name, or list all",
		},
		{
			name: "unset", usage: "name", least: 1, most: 1, run: (*session).unset,
			help: "delete a variable",
		},
		{
			name: "gset", usage: "[prefix]", most: 1, run: resend(markStore),
			help: "end a query, and store its row in variables",
		},
		{
			name: "echo", usage: "[-n] [text …]", raw: true, run: (*session).echo,
			help: "print a line, with the values of variables",
		},
	}
}

// mention matches :name, :'name' and :"name", with the character before them. The colon in
// assets:bank or in a cast begins no variable.
var mention = lazy.Regexp(`(^|[^\pL\pN_:]):('\w+'|"\w+"|\w+)`)

// replace calls with for each variable that a text mentions, and puts the result in its place. A
// name without a value stays as it is. If inSQL is true, so do strings and comments.
func (b *bindings) replace(text string, inSQL bool, with func(name string) string) string {
	var out strings.Builder
	var quotes quoteState
	done := 0
	for _, m := range mention().FindAllStringSubmatchIndex(text, -1) {
		colon, name := m[3], strings.Trim(text[m[4]:m[5]], `'"`)
		quotes.scan(text[:colon], syntaxSQL)
		if _, isSet := b.named[name]; isSet && (!inSQL || quotes.closer == "") {
			delete(b.unused, name)
			out.WriteString(text[done:colon] + with(name))
			done = m[5]
		}
	}
	return out.String() + text[done:]
}

// bound returns a statement as it is sent, and its arguments. The dialect postgres
// has no named parameters, so there each variable becomes a numbered one.
func (s *session) bound(text string) (string, []juno.Arg) {
	args := s.arguments(text)
	if folded, _ := s.withSettings(text); folded.Settings().Dialect != juno.DialectPostgres {
		return text, args
	}
	args = slices.DeleteFunc(args, func(a juno.Arg) bool { return a.Name != "" })
	numbers := map[string]int{}
	text = s.bindings.replace(text, true, func(name string) string {
		if numbers[name] == 0 {
			args = append(args, juno.Arg{Value: s.bindings.named[name].Value})
			numbers[name] = len(args)
		}
		return "$" + strconv.Itoa(numbers[name])
	})
	return text, args
}

// set is \set. As in psql, several values are joined without blanks.
func (s *session) set(_ context.Context, line []string) error {
	if line[0] == "" {
		t := table("name", "type", "value")
		for _, name := range slices.Sorted(maps.Keys(s.bindings.named)) {
			v := s.bindings.named[name]
			t.Add(textValue(name), textValue(v.Kind.String()), textValue(v.text()))
		}
		return s.answer(t)
	}
	// The name is not split like the values, because its colon is followed by a type.
	target := line[0][:strings.IndexAny(line[0]+" ", " \t")]
	values, err := s.bindings.splitValues(line[0][len(target):], true)
	if err != nil {
		return err
	}
	one, err := parseBinding(target, strings.Join(values, ""))
	if one.origin == fromArgument {
		one.origin = fromScript
	}
	switch {
	case err != nil:
		return err
	case one.name == "":
		return fmt.Errorf(`%s is no name of a variable; \bind sets a numbered parameter`,
			clip(target))
	case strings.HasSuffix(line[0], ";"):
		return errors.New(`psql would make the semicolon part of the value of \set; remove it, ` +
			"or put the value in quotes")
	// A script that relies on this setting of psql would commit what it means to roll back.
	case one.name == "AUTOCOMMIT" && !strings.EqualFold(one.value.Text, "on"):
		return errors.New("AUTOCOMMIT is always on; begin a transaction with BEGIN;")
	}
	s.bindings.set(one)
	return nil
}

func (s *session) unset(_ context.Context, args []string) error {
	delete(s.bindings.named, args[0])
	delete(s.bindings.unused, args[0])
	return nil
}

// echo is \echo. As in psql, \o does not redirect it.
func (s *session) echo(_ context.Context, line []string) error {
	args, err := s.bindings.splitValues(line[0], false)
	if err != nil {
		return err
	}
	end := "\n"
	if len(args) > 0 && args[0] == "-n" {
		args, end = args[1:], ""
	}
	text := strings.Join(args, " ")
	if s.screen.outTerminal {
		text = cleanLines(text)
	}
	_, err = fmt.Fprint(s.stdout(), text, end)
	return err
}

// text returns a variable's value as the text that a result would show. NULL is empty.
func (v variable) text() string {
	switch v.Kind {
	case juno.Boolean:
		return strconv.FormatBool(v.Integer != 0)
	case juno.LogIndex:
		return strconv.FormatInt(v.Integer, 10)
	case juno.Instant:
		return juno.Millis(v.Integer).String()
	}
	return v.Plain()
}

var errStoreNeedsQuery = errors.New(`\gset must end a query that only reads`)

// storeRow runs a query for \gset, and makes a variable of each column of its only row. If it
// fails, no variable changes. As in psql, NULL unsets a variable, so that a cap which was not found
// cannot drop out of least(:amount, :cap).
//
// A variable may become the amount of a payment, so the query is checked like the query of an
// INSERT. notes are the warnings of its files.
func (s *session) storeRow(
	ctx context.Context, r query.Request, prefix string, notes []query.Note,
) error {
	q := juno.Query{Text: r.Text, Args: r.Args}
	// The comment of AsPayout would become a part of the command in EXPLAIN CALL.
	if _, _, isTrial := juno.CutTrial(r.Statement()); !isTrial {
		q.Text = query.AsPayout(q.Text)
	}
	rows, err := s.read(ctx, q)
	if err != nil {
		return &failedStatement{q.Text, err}
	}
	defer rows.Close()
	var all []binding
	row, found := rows.Next()
	for i, c := range rows.Columns() {
		if err := juno.CheckArgName(prefix + c.Name); err != nil {
			return fmt.Errorf(`\gset: name the column %s with AS: %w`, clip(c.Name), err)
		} else if found {
			all = append(all, s.storedCell(prefix+c.Name, row[i], c.Kind))
		}
	}
	switch _, more := rows.Next(); {
	case rows.Err() != nil:
		return &failedStatement{q.Text, rows.Err()}
	case !found:
		return errors.New(`no rows returned for \gset`)
	case more:
		return errors.New(`more than one row returned for \gset`)
	}
	notes = slices.Concat(notes, query.Wrap(rows).Notes())
	if err := transaction.RefuseNotes("no variable was set", notes); err != nil &&
		r.Settings().Warnings != query.Accept {
		return &failedStatement{q.Text, err}
	}
	for _, one := range all {
		s.bindings.set(one)
		if one.value.Kind == juno.Null {
			delete(s.bindings.named, one.name)
		}
	}
	s.showNotes(rows)
	return nil
}

// storedCell returns the variable for a cell. A text is read as psql reads it, and so is an amount
// in the dialect postgres, whose trailing zeros count. Any other value keeps its type.
func (s *session) storedCell(name string, v juno.Value, column juno.ValueKind) binding {
	isPadded := v.Kind == juno.Exact && s.sql.Dialect == juno.DialectPostgres &&
		numeral().MatchString(v.Text)
	if isPadded || v.Kind == juno.Text && column != juno.Instant {
		return binding{name: name, value: textValue(strings.Clone(v.Text)), origin: fromScript}
	}
	return binding{name: name, value: asArgument(v, column)}
}

// asArgument returns a copy of a cell that has the type of its column. As a text, an amount of 9
// would compare as greater than one of 10.
func asArgument(v juno.Value, column juno.ValueKind) juno.Value {
	v.Text, v.Blob = strings.Clone(v.Text), slices.Clone(v.Blob)
	if v.Kind == juno.Integer && (column == juno.Boolean || column == juno.LogIndex) {
		v.Kind = column
	}
	// A query in the dialect postgres pads amounts with zeros, which an argument may not have.
	if amount, err := juno.ParseAmount(v.Text); v.Kind == juno.Exact && err == nil {
		return juno.AmountValue(amount)
	}
	// A time with microseconds stays a text, because an argument has only milliseconds.
	if t, err := juno.ParseMillis(v.Text); column == juno.Instant && err == nil &&
		t.String() == v.Text {
		return juno.TimeValue(t)
	}
	return v
}
