package sql

import "juno"

// ModuleRow is one version of a module, the unit in which the code of contracts is deployed.
type ModuleRow struct {
	Name          string
	Version       int
	Current       bool
	Hash          juno.Hash
	Guard         string // who may upgrade it
	Uses          string
	Source        string
	DeployedBy    string
	DeployedIndex juno.Index
	DeployedAt    juno.Millis
}

// FunctionRow is a function that programs can call.
type FunctionRow struct {
	Name      string // "hold.capture!"
	Module    string // empty: it belongs to the language
	Signature string
	Doc       string
}

// GuardRow is a guard that has a name. A guard is a rule that says whose signatures authorize an
// action.
type GuardRow struct {
	Name     string
	Guard    string
	SetIndex juno.Index
}

// OperationRow is one thing that a command did.
type OperationRow struct {
	LogIndex juno.Index
	Op       uint32 // position within its command, from 0
	Kind     string
	Account  string
	Target   string
	Currency string
	Amount   juno.Value // Exact, or Null where no money moves
	// Name depends on Kind. It is, for example, the name of an event, module, guard or row, or the
	// reference of a transfer or a pending entry.
	Name        string
	Value       string
	Actor       string
	CommittedAt juno.Millis
}

// DiffRow is one item of the state that a command changed.
type DiffRow struct {
	LogIndex      juno.Index
	Item          string // "bal/alice/USD"
	Before, After string // empty: it did not exist, or does not any more
	Actor         string
	CommittedAt   juno.Millis
}

// TrialRow is one line of what a command would do.
type TrialRow struct {
	What          string // "status", "code", "message", "value", "gas", "operation", "change"
	Item          string
	Before, After string // the values before and after a change
	Moves         string // in every row: the digest of the command's payments, unless it is refused
}

// Contracts lists the tables that modules declare.
type Contracts struct {
	Tables []ContractTable
	Failed []FailedModule
}

// FailedModule is a module whose declarations cannot be read, so that its tables are missing.
type FailedModule struct {
	Module string
	Err    error
}

// ContractTable is a table that a module declares. It is queried as "module.table".
type ContractTable struct {
	Module, Table string
	Columns       []juno.ColumnInfo // the columns after the key
}

// RecordScan narrows the rows of a contract's table.
type RecordScan struct {
	Module, Table string
	Key           string // exactly this one, if not empty
	RowsHint      int
	// KeyFrom and KeyTo bound the key in byte order: [KeyFrom, KeyTo). An empty text is no bound.
	KeyFrom, KeyTo string
}

// RecordRow is a row of a contract's table.
type RecordRow struct {
	Key      string
	Values   []juno.Value // by column; an older record may lack the last ones
	SetIndex juno.Index
}
