package query

import (
	"errors"
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"

	"juno"
	"juno/internal/command/statekey"
)

// AccountsMax bounds the accounts of States: two for each command of an atomic batch.
const AccountsMax = 2 * juno.AtomicCommandsMax

// Report asks for a trial of steps, or for the states of accounts, instead of the rows of the
// request's statement. All cells of its rows are texts.
type Report struct {
	// States asks for the states of Accounts. Otherwise the report is a trial. A trial executes the
	// steps from the first one on, but reports on a step before the index From only if it is
	// refused.
	States   bool
	Accounts []string
	From     int
	// Keys, with States, says that Accounts holds state keys. In a trial it asks for a row for
	// every executed step from From on, with the state keys that the step used.
	Keys bool
	// Sums, which needs Keys, adds to each row the step's net changes of totals; see Sum.
	Sums bool
	// Keep, which needs Keys, asks the nodes to keep the writes of the steps, so that a later trial
	// need not execute them again. After, which needs Keep, names kept writes that precede all
	// steps (see Writes.Kept and Writes.KeptWithTried), or is zero. A node that lacks them returns
	// ErrNotKept.
	Keep  bool
	After juno.Hash
}

// reportText is the statement of a report. It is not run.
const reportText = "SELECT 1"

var (
	triedColumns = strings.Fields("step code message value gas moves changes")
	stateColumns = strings.Fields("account exists digest versions")
)

// Columns returns the columns of the report's rows.
func (r *Report) Columns() []juno.Column {
	names := triedColumns
	switch {
	case r.States && r.Keys:
		names = keyStateColumns
	case r.States:
		names = stateColumns
	case r.Sums:
		names = slices.Concat(names, keySetColumns, []string{"sums"})
	case r.Keys:
		names = slices.Concat(names, keySetColumns)
	}
	all := make([]juno.Column, len(names))
	for i, name := range names {
		all[i] = juno.Column{Name: name, Kind: juno.Text}
	}
	return all
}

// Try returns the query that executes the steps in order after the entry at (0 means the newest),
// and reports on the steps from index from on. ReadTried reads its rows.
//
// Steps run like the commands of an atomic batch. Step i runs as the entry i+1 places after the
// head of the result. A refused command changes nothing. The trial goes on after a refusal if
// Continues says so and the step is not before from; otherwise that refusal is the last row.
func (w Writes) Try(from int, at juno.Index) juno.Query {
	return w.Ask(&Report{From: from}, at)
}

// Continues reports whether a trial goes on after a refusal with this code. It does if the refusal
// is for a reference, an id or a name that exists already.
func Continues(code juno.Code) bool {
	return code == juno.CodeReference || code == juno.CodeID || code == juno.CodeExists
}

// Tried is the report on a step that was refused, was a replay (a repetition of an applied
// command), has a value or a message, or has recorded operations, as a program or a reversal does.
// Other steps have one only with Report.Keys.
type Tried struct {
	Step   int         // the index of the step, from 0
	Result juno.Result // with Status, Code, Message, Value and Gas
	// Moves is the digest of the step's movements of money, which the precondition "Group
	// expect moves" compares. It is empty for a refusal, for a replay, and for a step that is
	// reported only because of Report.Keys.
	Moves string
	// Changes are the net changes of a program or a reversal, one for each balance that it wrote.
	Changes []Change
	Keys    *statekey.Sets // as read from KeyCells; nil without Report.Keys
	Sums    []Sum          // as read from SumsCell
}

// Row returns the cells of the report.
func (t *Tried) Row() []string {
	var changes strings.Builder
	for _, c := range t.Changes {
		changes.WriteString(c.Account + "\t" + c.Currency + "\t" + c.Amount.String() + "\n")
	}
	r := &t.Result
	return []string{
		strconv.Itoa(t.Step), string(r.Code), r.Message, r.Value, strconv.FormatUint(r.Gas, 10),
		t.Moves, changes.String(),
	}
}

// ReadTried reads the rows of a trial, such as the query of Try returns.
func ReadTried(rows [][]juno.Value) ([]Tried, error) {
	all := make([]Tried, len(rows))
	for i, row := range rows {
		if err := all[i].read(row); err != nil {
			return nil, fmt.Errorf("read row %d of a trial: %w", i+1, err)
		}
	}
	return all, nil
}

// read parses a row. The number of its cells tells which cells follow the cells of Row: none,
// the KeyCells, or those and the SumsCell.
func (t *Tried) read(row []juno.Value) (err error) {
	if n := len(triedColumns) + len(keySetColumns); len(row) == n+1 {
		if t.Sums, err = readSums(row[n].Text); err != nil {
			return err
		}
		row = row[:n]
	}
	if n := len(triedColumns); len(row) == n+len(keySetColumns) {
		t.Keys = &statekey.Sets{
			Read: splitKeys(row[n]), Created: splitKeys(row[n+1]), Written: splitKeys(row[n+2]),
		}
	} else if len(row) != n {
		return fmt.Errorf("%d columns, want %d", len(row), len(triedColumns))
	}
	step, errStep := strconv.ParseUint(row[0].Text, 10, 31)
	gas, errGas := strconv.ParseUint(row[4].Text, 10, 64)
	t.Step, t.Moves = int(step), row[5].Text
	t.Result = juno.Result{
		Status: juno.StatusOK, Code: juno.Code(row[1].Text), Message: row[2].Text,
		Value: row[3].Text, Gas: gas,
	}
	if t.Result.Code != "" {
		t.Result.Status = juno.StatusRefused
	}
	for line := range strings.Lines(row[6].Text) {
		account, rest, _ := strings.Cut(strings.TrimSuffix(line, "\n"), "\t")
		currency, number, _ := strings.Cut(rest, "\t")
		amount, err := juno.ParseAmount(number)
		if err != nil {
			return err
		}
		t.Changes = append(t.Changes, Change{account, currency, amount})
	}
	return errors.Join(errStep, errGas)
}

// States returns the query for the states of at most AccountsMax accounts after an entry (0: the
// newest). ReadStates reads its rows. They leave out the accounts that the reader may not see. They
// also leave out sys:transit and the accounts that the client may not see, because its
// preconditions cannot name those.
func States(client string, accounts []string, at juno.Index) juno.Query {
	return Writes{Client: client}.Ask(&Report{States: true, Accounts: accounts}, at)
}

// State has the properties of an account that the preconditions of a group can test.
type State struct {
	Exists   bool
	Digest   string            // for "Group expect ACCOUNT state"
	Versions map[string]uint64 // by currency; a currency that is not listed has version 0
}

// Row returns the cells of the report on an account.
func (s *State) Row(account string) []string {
	var versions []byte
	for _, currency := range slices.Sorted(maps.Keys(s.Versions)) {
		versions = append(append(versions, currency...), '\t')
		versions = append(strconv.AppendUint(versions, s.Versions[currency], 10), '\n')
	}
	return []string{account, strconv.FormatBool(s.Exists), s.Digest, string(versions)}
}

// ReadStates reads the rows of the query of States, and returns the states by account name.
func ReadStates(rows [][]juno.Value) (map[string]State, error) {
	all := make(map[string]State, len(rows))
	for i, row := range rows {
		var s State
		if err := s.read(row); err != nil {
			return nil, fmt.Errorf("read row %d of the states of accounts: %w", i+1, err)
		}
		all[row[0].Text] = s
	}
	return all, nil
}

func (s *State) read(row []juno.Value) (err error) {
	if len(row) != len(stateColumns) {
		return fmt.Errorf("%d columns, want %d", len(row), len(stateColumns))
	}
	for line := range strings.Lines(row[3].Text) {
		if s.Versions == nil {
			s.Versions = make(map[string]uint64)
		}
		currency, number, _ := strings.Cut(strings.TrimSuffix(line, "\n"), "\t")
		if s.Versions[currency], err = strconv.ParseUint(number, 10, 64); err != nil {
			return err
		}
	}
	s.Digest = row[2].Text
	s.Exists, err = strconv.ParseBool(row[1].Text)
	return err
}
