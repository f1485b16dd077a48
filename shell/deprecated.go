package shell

import "juno"

// This file keeps the names that release 0.1.0 exported. See docs/UPGRADING.md.

// Deprecated: use [juno.Fact].
type Fact = juno.Fact

// Deprecated: use [juno.Outcome].
type Outcome = juno.Outcome

// Deprecated: use [juno.Progress].
type Progress = juno.Progress

// Deprecated: use [juno.Schema].
type Schema = juno.Schema

// Deprecated: use [juno.SnapshotInfo].
type SnapshotInfo = juno.SnapshotInfo

// Deprecated: use [juno.Statement].
type Statement = juno.Statement

// Deprecated: use [juno.Finding].
type Check = juno.Finding

// Deprecated: use [juno.TableInfo].
type Table = juno.TableInfo

// Deprecated: use [juno.ColumnInfo].
type Column = juno.ColumnInfo

// Deprecated: use [juno.FunctionInfo].
type Function = juno.FunctionInfo

// Deprecated: use [juno.ErrUnknown].
var ErrUnknown = juno.ErrUnknown
