package shell

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"juno"
	"juno/internal/command/journal"
	"juno/internal/command/outcome"
	"juno/internal/write/transaction"
)

// command sends one ledger command and prints its outcome.
func (s *session) command(ctx context.Context, u unit) error {
	if err := s.bindings.checkCommand(cmp.Or(u.typed, u.text)); err != nil {
		return err
	}
	return s.call(ctx, u, &juno.Write{Texts: []string{u.text}})
}

// call sends the write w, whose single command is the text of the unit, and prints its outcome.
func (s *session) call(ctx context.Context, u unit, w *juno.Write) error {
	if err := s.misread(u); err != nil {
		return err
	}
	// Without a key, in a transaction or in the past, a program that only reads is run as a query.
	sends := s.ledger.Identity().Client != "" && s.txn.State() == transaction.Idle &&
		s.asOf.index == 0 && !s.joinsImplicit()
	if !sends && reads(u.text) {
		return s.evaluate(ctx, u.text)
	}
	started := s.now()
	r, err := s.submit(ctx, w, nil)
	if err != nil {
		return err
	}
	return s.showWrite(func() error { return s.called(ctx, w, r, started) })
}

// called prints the outcome of the single command of a write.
func (s *session) called(
	ctx context.Context, w *juno.Write, r *transaction.Result, started time.Time,
) error {
	text, o := w.Texts[0], r.Rows[0].Outcome
	if hasPrefixFold(text, "CreateCurrency") {
		// A new currency makes the cached decimal places incomplete.
		s.places.missing = true
	}
	if o.Result.Value != "" {
		s.readPlaces(ctx, s.format)
	}
	if r.Buffered {
		return s.buffered(&o)
	}
	err := s.committed(ctx, &o, s.now().Sub(started))
	s.hintAtAccount(ctx, &o.Result, w.Texts)
	// A deal is a command that several clients sign. Withdrawing from one only uses up the client's
	// own reference, but is easily mistaken for cancelling the deal for all parties.
	if c, invalid := journal.Parse(text); err == nil && invalid == nil && c.Withdraws() {
		s.say("note:", "this uses up only your own reference, and ends no deal that another "+
			"client has proposed; --cancel FILE does, if that deal has an id")
	}
	return err
}

// buffered reports, in the formats for people, that a command waits for COMMIT. Programs get only
// the outcome of the COMMIT.
func (s *session) buffered(o *juno.Outcome) error {
	if !s.format.forPeople() {
		return nil
	}
	return s.printValues("pending until COMMIT", o.Result.Value)
}

// committed prints the outcome of a command that was sent. It returns an error unless the command
// was applied.
func (s *session) committed(ctx context.Context, o *juno.Outcome, elapsed time.Duration) error {
	if err := s.printOutcome(o, elapsed); err != nil {
		return err
	}
	switch {
	case errors.Is(o.Err, juno.ErrUnknown):
		return fmt.Errorf("%w; "+
			"SELECT * FROM commands ORDER BY log_index DESC shows whether it came", o.Err)
	case o.Err != nil:
		return o.Err
	case o.Result.Status != juno.StatusOK:
		return errFailed
	case s.interactive && s.format.forPeople():
		return s.changes(ctx, o.Index)
	}
	return nil
}

// misread refuses a command in which the assembler or Text.Misread has found an error, before it is
// signed. It prints the refusal and returns errFailed, or returns nil for any other command.
// Positions in the message count from the beginning of the command, so for a journal command after
// the first line of a script, it also names the line at which the command begins.
func (s *session) misread(u unit) error {
	result := s.ledger.Misread(u.text)
	if e := u.invalid; e != nil {
		result = &juno.Result{Status: juno.StatusRefused, Code: e.Code, Message: e.Error()}
	}
	if result == nil {
		return nil
	}
	isJournal := u.invalid != nil || juno.CommandLanguage(u.text) == juno.LanguageJournal
	if s.source != "" && u.line > 1 && isJournal {
		result.Message += fmt.Sprintf(" (the command begins at line %d of %s)", u.line, s.source)
	}
	if err := s.printOutcome(&juno.Outcome{Result: *result}, 0); err != nil {
		return err
	}
	if u.invalid != nil && s.screen.errTerminal {
		s.write(s.screen.errs, snippet(u.text, u.invalid.Offset, s.screen.width(), 0))
	}
	return errFailed
}

// printOutcome prints the outcome of one command: a sentence for people, a row for programs.
func (s *session) printOutcome(o *juno.Outcome, elapsed time.Duration) error {
	if !s.format.forPeople() {
		return s.answer(outcomeRows([]juno.Outcome{*o}))
	}
	if o.Err != nil {
		return nil // session.do prints the error
	}
	st := s.screen.outStyle
	if s.file != nil {
		st = style{}
	}
	return s.printValues(s.sentence(o, st, elapsed), o.Result.Value)
}

// printValues prints a line, and the value of a command below it. The values of a group are printed
// statement by statement.
func (s *session) printValues(line, value string) error {
	values := journal.Values(value)
	// The value is printed as a whole unless it is a group's. The value of ObserveAccounts can look
	// like a group's, because the name of an account may be a number.
	if values == nil || observation(value) != nil {
		return s.printValue(line, "\n", value)
	}
	err := s.printValue(line, "", "")
	for _, v := range values {
		if err == nil {
			err = s.printValue(fmt.Sprintf("statement %d:", v.Statement+1), " ", v.Value)
		}
	}
	return err
}

// printValue prints a line, followed by the separator and a command's value if there is one. The
// value of ObserveAccount is printed as a table below the line instead.
func (s *session) printValue(line, separator, value string) error {
	out, err := s.output()
	if err != nil {
		return err
	}
	observed := observation(value)
	if v := strings.TrimRight(value, "\n"); v != "" && observed == nil {
		line += separator + cleanLines(v)
	}
	fmt.Fprintln(out, line)
	if err := errors.Join(out.Flush(), out.close()); err != nil || observed == nil {
		return err
	}
	return s.plain("", observed, FormatTable)
}

// observation converts the value of ObserveAccount or ObserveAccounts to a table. Such a value has
// lines of account, currency and balance, separated by tabs. For any other value it returns nil.
func observation(value string) *juno.FixedRows {
	t := table("account", "currency", "balance")
	for line := range strings.Lines(value) {
		fields := strings.Split(strings.TrimSuffix(line, "\n"), "\t")
		if len(fields) != len(t.Shape) {
			return nil
		}
		balance, err := juno.ParseAmount(fields[2])
		if err != nil {
			return nil
		}
		t.Add(textValue(fields[0]), textValue(fields[1]), exactValue(balance))
	}
	if len(t.Cells) == 0 {
		return nil
	}
	return t
}

// sentence is "ok, entry 12 at …", "refused, entry 13 at …: E-FUNDS …", or "refused, not sent: …".
func (s *session) sentence(o *juno.Outcome, st style, elapsed time.Duration) string {
	word := st.good("ok")
	if o.Result.Status != juno.StatusOK {
		word = st.bad(o.Result.Status.String())
	}
	rest := ", not sent"
	if o.Index != 0 {
		rest = fmt.Sprintf(", entry %d at %s", o.Index, o.Time)
		if s.timing {
			rest += ", " + took(elapsed)
		}
	}
	if o.Replayed {
		rest += ", replayed: nothing ran now, this is the result of the first time"
	}
	line := word + st.dim(rest)
	if o.Result.Status != juno.StatusOK {
		line += ": " + refusal(&o.Result, s.screen.outTerminal && s.file == nil)
	} else if o.Result.Message != "" {
		line += ": " + cleanLines(o.Result.Message)
	}
	return line
}

// refusal formats the code and the message of a refused command, without repeating the code.
// Programs parse this text, so the name of the code and plainer words are used only on a terminal.
func refusal(r *juno.Result, terminal bool) string {
	code, message := clean(string(r.Code)), cleanLines(r.Message)
	if terminal {
		message = plainWords.Replace(message)
	}
	switch {
	case message == "":
		return code
	case strings.HasPrefix(message, code):
		return message
	case terminal && !strings.Contains(message, codeNames[r.Code]):
		return code + " (" + codeNames[r.Code] + ") " + message
	}
	return code + " " + message
}

// outcomeRows are outcomes for programs.
func outcomeRows(outcomes []juno.Outcome) *juno.FixedRows {
	t := table("status", "log_index", "error_code", "value", "message", "committed_at", "replayed")
	for i := range outcomes {
		t.Add(outcomeRow(&outcomes[i])...)
	}
	return t
}

func outcomeRow(o *juno.Outcome) []juno.Value {
	status, message := o.Result.Status.String(), o.Result.Message
	if o.Err != nil {
		status, message = string(outcome.Of(o.Err, false)), o.Err.Error()
	}
	replayed, at := int64(0), juno.Value{}
	if o.Replayed {
		replayed = 1
	}
	if o.Index > 0 {
		at = textValue(o.Time.String())
	}
	return []juno.Value{
		textValue(status), indexOrNull(o.Index), textOrNull(string(o.Result.Code)),
		textOrNull(o.Result.Value), textOrNull(message), at, integerValue(replayed),
	}
}

// changes prints the balances of the accounts that an entry touched, before and after. It uses book
// balances, which have the sign that an accountant expects for the kind of account.
func (s *session) changes(ctx context.Context, index juno.Index) error {
	s.readPlaces(ctx, FormatTable)
	rows, err := s.ledger.Query(ctx,
		juno.Query{Text: bookChangesText, Args: juno.Args(juno.IndexValue(index))})
	if err != nil {
		return err
	}
	defer rows.Close()
	// Each row has the columns name, currency, change, delta and balance.
	type account struct{ name, currency string }
	type change struct{ before, after juno.Value }
	changed := make(map[account]change)
	for {
		v, more := rows.Next()
		if !more {
			break
		}
		if v[1].Kind == juno.Null {
			continue // the account was created, and has no balance yet
		}
		a := account{v[0].Text, v[1].Text}
		c, seen := changed[a]
		// An entry can change an account several times. Show the balance before its first change,
		// and the balance after its last.
		if c.after = v[4]; !seen && v[2].Text != changeCreated {
			if c.before, err = before(v[3], v[4]); err != nil {
				return fmt.Errorf("entry %d, account %s: %w", index, a.name, err)
			}
		}
		changed[a] = c
	}
	if rows.Err() != nil || len(changed) == 0 {
		return rows.Err()
	}
	t := table("account", "currency", "before", "after")
	order := slices.SortedFunc(maps.Keys(changed), func(a, b account) int {
		return strings.Compare(a.name+"\x00"+a.currency, b.name+"\x00"+b.currency)
	})
	for _, a := range order {
		c := changed[a]
		t.Add(textValue(a.name), textValue(a.currency), c.before, c.after)
	}
	return s.plain("", t, FormatTable)
}

// changeCreated is the value of accounts_history.change for the changes of the entry that created
// an account. There is no balance before that entry.
const changeCreated = "created"

// before returns the balance before a change.
func before(delta, balance juno.Value) (juno.Value, error) {
	d, err1 := juno.ParseAmount(delta.Text)
	after, err2 := juno.ParseAmount(balance.Text)
	if err := errors.Join(err1, err2); err != nil {
		return juno.Value{}, err
	}
	b, err := after.Sub(d)
	return exactValue(b), err
}

// plain prints rows below a title, without a footer.
func (s *session) plain(title string, t *juno.FixedRows, f Format) error {
	out, err := s.output()
	if err != nil {
		return err
	}
	s.separate(out)
	if title != "" {
		fmt.Fprintf(out, "%s\n", out.look.style.bold(title))
	}
	p := newPrinter(f, out, out.look)
	if v, ok := p.(*verticalPrinter); ok && len(t.Cells) == 1 {
		v.single = true
	}
	err = s.rows(t, p, out, noBar(), &shown{})
	return errors.Join(err, out.Flush(), out.close())
}
