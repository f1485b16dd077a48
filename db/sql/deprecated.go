package sql

import "juno"

// Names of release 5d3b088. See docs/UPGRADING.md.

// Deprecated: use [juno.ColumnInfo].
type ColumnInfo = juno.ColumnInfo

// Deprecated: use [juno.Statement].
type Statement = juno.Statement

// Deprecated: use [juno.TableInfo].
type TableInfo = juno.TableInfo

// Deprecated: use [juno.Finding].
type CheckRow = juno.Finding

// Deprecated: use [juno.FunctionInfo].
type FunctionUsage = juno.FunctionInfo

// Deprecated: use [Tables].
func (e *Engine) Tables() []juno.TableInfo { return Tables() }
