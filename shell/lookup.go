package shell

import (
	"context"
	"errors"
	"fmt"

	"juno"
	"juno/internal/query/find"
)

// This file reads the arguments of \tx and \log. A bare number is an index or a count. In quotes,
// or from a variable that is a text, it is a name, such as the reference '1001' or the account
// '4400'.

// isNumber reports whether an argument is a number, and not a name.
func (a argument) isNumber() bool { return !a.isText && find.IsNumber(a.text) }

// namedEntry returns the entry that the arguments of \tx name.
func (s *session) namedEntry(ctx context.Context, line string) (uint64, error) {
	args, err := s.bindings.splitArguments(line)
	if err != nil {
		return 0, err
	} else if len(args) != 1 {
		return 0, errors.New("usage: " + findBackslash("tx").synopsis())
	}
	if !args[0].isNumber() {
		index, err := find.Entry(ctx, s.ledger.Query, args[0].text)
		if err != nil && find.IsNumber(args[0].text) {
			err = fmt.Errorf(`%w; an index is a bare number, or set as in \set n:index 7`, err)
		}
		return uint64(index), err
	}
	n, err := parseIndex(args[0].text)
	if err != nil {
		return 0, err
	}
	if note := find.Namesake(ctx, s.ledger.Query, juno.Index(n)); note != "" {
		s.note(fmt.Sprintf(`%s, which \tx '%d' looks up`, note, n))
	}
	return n, nil
}

// logShown is how many entries \log shows where no number is given.
const logShown = 10

// ofAccount selects the last ?1 entries that have changed the balance of the account ?2, its
// settings or its pending amounts.
const ofAccount = "WHERE log_index IN (" +
	"SELECT * FROM (SELECT DISTINCT log_index FROM accounts_history WHERE name = ?2" + lastOnes +
	"UNION SELECT * FROM (SELECT DISTINCT log_index FROM account_changes WHERE account = ?2" +
	lastOnes +
	"UNION SELECT * FROM (SELECT DISTINCT log_index FROM pending_changes WHERE account = ?2" +
	lastOnes + ") "

const lastOnes = " ORDER BY log_index DESC LIMIT ?1) "

// loggedEntries returns the end of the query of \log, after FROM log, for that command's arguments.
func (s *session) loggedEntries(ctx context.Context, line string) (string, []juno.Arg, error) {
	args, err := s.bindings.splitArguments(line)
	if err != nil {
		return "", nil, err
	} else if len(args) > 2 {
		return "", nil, errors.New("usage: " + findBackslash("log").synopsis())
	}
	n := uint64(logShown)
	if last := len(args) - 1; last == 1 || last == 0 && args[0].isNumber() {
		if n, err = parseIndex(args[last].text); err != nil {
			return "", nil, err
		}
		args = args[:last]
	}
	if len(args) == 0 {
		return "ORDER BY log_index DESC LIMIT ?", juno.Args(integerValue(n)), nil
	}
	account := textValue(args[0].text)
	_, found, err := s.cell(ctx,
		juno.Query{Text: "SELECT name FROM accounts WHERE name = ?", Args: juno.Args(account)})
	if err == nil && !found {
		err = fmt.Errorf(`there is no account %s; \accounts lists them`, clip(account.Text))
	}
	return ofAccount + "ORDER BY log_index DESC LIMIT ?1", juno.Args(integerValue(n), account), err
}
