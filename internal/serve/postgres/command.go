package postgres

import (
	"errors"
	"maps"
	"slices"
	"strconv"
	"strings"

	"juno"
	"juno/internal/node/health"
	"juno/internal/sql/dialect"
	"juno/internal/sql/parse"
	"juno/internal/write/transaction"
	"juno/internal/write/typed"

	"github.com/jackc/pgx/v5/pgproto3"
)

// command executes any statement other than a SELECT.
func (s *session) command(p *portal) error {
	c := p.of.statement
	switch c.Verb {
	case dialect.Empty:
		s.out.send(&pgproto3.EmptyQueryResponse{})
		return nil
	case dialect.Show:
		return s.show(p)
	case dialect.Fetch, dialect.Move:
		return s.fetch(p)
	case dialect.Copy:
		return s.copyOut(p)
	case dialect.Execute:
		return s.executeNamed(p)
	case dialect.Insert, dialect.Call:
		return s.write(p)
	case dialect.Commit, dialect.Rollback:
		return s.finish(c)
	}
	err := s.control(p)
	if err == nil {
		s.complete(c.Tag, 0)
	}
	return err
}

// control executes a statement that affects only the session, such as SET, BEGIN or PREPARE.
func (s *session) control(p *portal) error {
	c := p.of.statement
	switch c.Verb {
	case dialect.Set, dialect.Reset:
		if c.Local && !s.inBlock() && !s.implicit.script {
			s.notice("WARNING", "25P01", "SET LOCAL can only be used in transaction blocks", "")
		}
		return s.set(c)
	case dialect.Begin:
		return s.startTransaction(c)
	case dialect.Savepoint, dialect.Release, dialect.RollbackTo:
		return s.savepoint(c)
	case dialect.Discard, dialect.Deallocate:
		return s.discard(c)
	case dialect.Prepare:
		return s.prepareNamed(c)
	case dialect.Declare:
		return s.declare(p)
	case dialect.Close:
		return s.closeCursor(c)
	case dialect.Lock:
		s.tx.Lock()
		s.notice("WARNING", "01000", transaction.TableNotLocked, "")
		return nil
	// No constraint of the ledger can be deferred, so there is nothing to change or to check.
	case dialect.Constraints:
		return nil
	case dialect.Snapshot:
		return s.importSnapshot(c.Value)
	case dialect.Listen:
		return channelCommand(c.Tag)
	}
	return fail("0A000", "%s is not supported here", c.Tag)
}

// channelCommand is LISTEN, UNLISTEN or NOTIFY. There are no notifications, so a listener would
// wait for ever, and a sender would reach nobody.
func channelCommand(tag string) error {
	if tag == "UNLISTEN" { // connection pools send it to reset a session
		return nil
	}
	return fail("0A000", "%s is not supported", tag).advise(
		"Follow the change feed: juno feed, or GET /v1/entries?follow=1&journal=all.")
}

// discard runs DEALLOCATE and DISCARD. DEALLOCATE ALL and DISCARD ALL drop all prepared statements.
// DISCARD ALL also resets the settings and closes all portals, including cursors WITH HOLD.
func (s *session) discard(c *dialect.Statement) error {
	switch {
	case c.Verb == dialect.Deallocate && !c.All:
		if s.statements[c.Name] == nil {
			return noStatement(c.Name)
		}
		s.forget(c.Name)
		return nil
	// DISCARD PLANS, SEQUENCES and TEMP have nothing to discard here.
	case c.Verb == dialect.Discard && c.Name != "all":
		return nil
	case c.Verb == dialect.Discard && s.inBlock():
		return fail("25001", "DISCARD ALL cannot run inside a transaction block")
	case c.Verb == dialect.Discard:
		s.putBack(s.initial)
		s.numbering = numbering{}
		s.closePortals(true)
	}
	clear(s.statements)
	s.bytes, s.memory.statements = 0, 0
	return nil
}

// putBack restores earlier settings, but not an earlier juno.request, which it clears instead. A
// command with that number may be in the ledger, and the next payment would be mistaken for its
// retry.
func (s *session) putBack(to settings) {
	if to.request != s.settings.request {
		to = to.with(settingRequest, "")
	}
	s.restore(to)
}

// restore applies settings, and sends ParameterStatus for the reported ones that have changed.
func (s *session) restore(to settings) {
	from := s.settings
	s.settings = to
	if to.readOnly() && !from.readOnly() && !s.inBlock() {
		// Make the current implicit transaction read-only too, because the next write of the same
		// message may commit by itself.
		_ = s.tx.SetReadOnly(true)
	}
	for _, name := range reported {
		if value := to.get(name); value != from.get(name) {
			s.out.send(&pgproto3.ParameterStatus{Name: name, Value: value})
		}
	}
}

// set runs SET and RESET.
func (s *session) set(c *dialect.Statement) error {
	name := strings.ToLower(c.Name)
	if name == settingRequest || name == "all" {
		s.numbering = numbering{}
	}
	if c.Verb == dialect.Reset && name == "all" {
		s.putBack(s.initial)
		return nil
	}
	value := c.Value
	// SET SESSION CHARACTERISTICS sets the default isolation level, the default access mode, or
	// both.
	if name == "session characteristics" {
		if c.Isolation != "" {
			s.restore(s.settings.with(settingDefaultIsolation, c.Isolation))
		}
		if !c.ReadOnly && !c.ReadWrite {
			return nil
		}
		name, value = settingReadOnly, strconv.FormatBool(c.ReadOnly)
	}
	reset := c.Verb == dialect.Reset || c.Default
	if name == settingAccess {
		return s.setReadOnly(value, reset)
	}
	if reset {
		value = s.initial.get(name)
	}
	// Keep the log index that was found at the start of the session. Resolving the value again
	// could give another one, because the time zone may have changed since.
	if reset && name == typed.AsOfSetting && !c.Local {
		to := s.settings.with(name, value)
		to.asOf = s.initial.asOf
		s.restore(to.scoped(name, c.Local, s.settings))
		return nil
	}
	to, err := s.change(s.settings, name, value)
	if err != nil {
		return err
	}
	if err := s.reserveKept(counted("", to.memory)); err != nil {
		return err
	}
	// SET transaction_isolation acts like SET TRANSACTION ISOLATION LEVEL.
	if name == settingIsolation {
		return s.startTransaction(&dialect.Statement{Name: name, Isolation: to.get(name)})
	}
	// SET LOCAL in a statement that is a transaction by itself would end at once, so it is skipped.
	if !c.Local || s.inBlock() || s.implicit.several {
		s.restore(to.scoped(name, c.Local, s.settings))
	}
	return nil
}

// setReadOnly sets transaction_read_only, which belongs to the transaction even without LOCAL.
func (s *session) setReadOnly(value string, reset bool) (err error) {
	on := s.settings.readOnly()
	if !reset {
		on, err = readBoolean(value)
	}
	switch {
	case err != nil:
		return err
	case !on && !s.writes:
		s.notice("NOTICE", "00000", settingAccess+" stays on", "")
		return nil
	}
	return s.tx.SetReadOnly(on)
}

// setConfig implements the SQL function set_config, and returns the new value. A nil value resets
// the setting. Errors are converted to the type that the SQL engine passes on.
func (s *session) setConfig(name string, value *string, local bool) (string, error) {
	c := &dialect.Statement{Verb: dialect.Set, Name: name, Local: local, Default: value == nil}
	if value != nil {
		c.Value = *value
	}
	several := s.implicit.several
	s.implicit.several = true // the rest of the statement sees a local value
	err := s.set(c)
	s.implicit.several = several
	if e, refused := errors.AsType[*transaction.Error](err); refused {
		err = &juno.QueryError{Message: e.Message, Code: e.State, Offset: -1} // keeps its SQLSTATE
	} else if f, failed := errors.AsType[*failure](err); failed {
		err = &juno.QueryError{Message: f.message, Hint: f.hint, Code: f.state, Offset: -1}
	}
	return s.setting(strings.ToLower(name)), err
}

// change validates a new value of one setting, and returns the settings with that value.
func (s *session) change(to settings, name, value string) (settings, error) {
	if len(name)+len(value) > settingBytesMax || !to.isWithinLimit(name) {
		return to, fail("54000", "at most %d settings of %d bytes can be changed", settingsMax,
			settingBytesMax)
	}
	if name == typed.AsOfSetting {
		return s.travel(to, value)
	}
	value, err := s.checkSetting(name, value, to.get(name))
	if err != nil {
		return to, err
	}
	return to.with(name, value), nil
}

// unknownSetting returns the error for a name that is no setting, with the nearest one as its hint.
func unknownSetting(name string) error {
	hint := "SHOW ALL lists the settings."
	if near := parse.Nearest(name, slices.Sorted(maps.Keys(known))); near != "" {
		// Nearest returns "did you mean …", and a hint begins with a capital letter.
		hint = "D" + near[1:]
	}
	return fail("42704", "unrecognized configuration parameter %.80q", name).advise(hint)
}

const (
	settingsMax     = 200
	settingBytesMax = 4 << 10
)

// travel sets juno.as_of, which makes the following statements read at an earlier log entry. The
// value is an index or a time, and is resolved to an index now. An empty value or "now" means the
// present.
func (s *session) travel(to settings, value string) (settings, error) {
	if typed.NeedsNewest(value, s.server.ledger.Head().Index) {
		if err := s.confirm(s.context()); err != nil {
			return to, err
		}
	}
	asOf := typed.AsOf{
		DateOrder: to.dateOrder,
		Query:     s.ledger().Query, Rules: &s.server.rules, Newest: s.server.ledger.Head().Index,
		Warn: func(text, hint string) { s.notice("WARNING", "01000", text, hint) },
	}
	if to.zone != nil {
		asOf.Zone = to.get("timezone")
	}
	index, err := asOf.Index(s.context(), value)
	if index == 0 {
		value = ""
	}
	to = to.with(typed.AsOfSetting, strings.TrimSpace(value))
	to.asOf = index
	return to, err
}

// show runs SHOW. juno.head is computed: it is the log index at which statements read. In a session
// that may write, showing a juno.request that is not set reserves new request numbers for the
// client.
func (s *session) show(p *portal) error {
	name := strings.ToLower(p.of.statement.Name)
	if name == "all" {
		for _, name := range slices.Sorted(maps.Keys(known)) {
			if err := s.showRow(p, name, s.setting(name), ""); err != nil {
				return err
			}
		}
		s.complete("SHOW", 0)
		return nil
	}
	value := s.setting(name)
	_, found := known[name]
	switch {
	case name == "juno.head":
		if s.at() == 0 {
			if err := s.confirm(s.context()); err != nil {
				return err
			}
		}
		value = strconv.FormatUint(uint64(s.head()), 10)
	case name == settingRequest && s.writes && value == "":
		var err error
		if value, err = s.reserve(); err != nil {
			return err
		}
	case !found && value == "":
		var err error
		if value, err = s.catalogSetting(name); err != nil {
			return err
		}
	}
	err := s.showRow(p, value)
	s.complete("SHOW", 0)
	return err
}

// setting returns the value of a setting in this session.
func (s *session) setting(name string) string {
	switch {
	case name == settingIsolation:
		return string(s.isolation())
	case name == settingAccess && (s.tx.ReadOnly() || s.serverUnfit()):
		return "on"
	case name == settingAccess:
		return "off"
	case name == settingStandby && health.Of(s.server.ledger).Copy:
		return "on"
	}
	return s.settings.get(name)
}

func (s *session) showRow(p *portal, cells ...string) (err error) {
	row := make([]juno.Value, len(cells))
	for i, cell := range cells {
		row[i] = juno.TextValue(cell)
	}
	s.out.out, err = appendRow(s.out.out, p.columns, row)
	return err
}

// head returns the log index at which the next statement reads.
func (s *session) head() juno.Index {
	if at := s.at(); at != 0 {
		return at
	}
	return s.server.ledger.Head().Index
}

// start applies the settings in the client's startup message.
func (s *session) start() error {
	mode, err := transaction.ParseMode(s.server.options.Transactions)
	if err != nil {
		return err
	}
	to := s.settings.with(transaction.ModeSetting, string(mode)).
		with(settingRead, string(s.defaultReading())).
		with(settingUser, strings.ToValidUTF8(s.parameters["user"], "?"))
	if s.writes {
		to = to.with(settingReadOnly, "off")
	}
	// The settings in the parameter "options" come last, and so override the other parameters.
	var given [][2]string
	for name, value := range s.parameters { // order: the last word on options is below
		name = strings.ToLower(name)
		if name != "user" && name != "database" && name != "options" && name != "replication" {
			given = append(given, [2]string{name, value})
		}
	}
	for _, option := range readOptions(s.parameters["options"]) {
		name, value, _ := strings.Cut(option, "=")
		name = strings.ReplaceAll(strings.ToLower(name), "-", "_")
		given = append(given, [2]string{name, value})
	}
	asOf := ""
	for _, g := range given {
		// There is no transaction yet, so transaction_read_only=on can only mean the default for
		// all.
		if on, _ := readBoolean(g[1]); on && g[0] == settingAccess {
			g[0] = settingReadOnly
		}
		if g[0] == typed.AsOfSetting { // it comes last, because it depends on the time zone
			asOf = g[1]
		} else if to, err = s.change(to, g[0], g[1]); err != nil {
			return err
		}
	}
	if asOf != "" {
		s.settings = to // The search for the entry follows juno.read.
		if to, err = s.change(to, typed.AsOfSetting, asOf); err != nil {
			return err
		}
	}
	// RESET returns to the initial settings. They have no request number, which is for one write
	// only.
	s.settings, s.initial = to, to.with(settingRequest, "")
	return nil
}

// readOptions parses the startup parameter "options", which looks like the command line of a
// PostgreSQL server: -c name=value or --name=value. It returns each setting as name=value. A
// backslash escapes the character after it, for example a space.
func readOptions(text string) []string {
	var words []string
	word, open := []byte(nil), false
	for i := 0; i < len(text); i++ {
		switch c := text[i]; {
		case c == '\\' && i+1 < len(text):
			i++
			word, open = append(word, text[i]), true
		case strings.IndexByte(juno.Blanks, c) >= 0:
			if open {
				words = append(words, string(word))
			}
			word, open = nil, false
		default:
			word, open = append(word, c), true
		}
	}
	if open {
		words = append(words, string(word))
	}
	var settings []string
	for i := 0; i < len(words); i++ {
		if words[i] == "-c" && i+1 < len(words) {
			i++
			settings = append(settings, words[i])
		} else if rest, found := strings.CutPrefix(words[i], "--"); found {
			settings = append(settings, rest)
		} else if rest, found := strings.CutPrefix(words[i], "-c"); found {
			settings = append(settings, rest)
		}
	}
	return slices.Clip(settings)
}
