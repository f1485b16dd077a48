package audit

import "juno"

// Names of release 5d3b088. See docs/UPGRADING.md.

// Deprecated: use [juno.Chained].
type Chained = juno.Chained

// Deprecated: use [juno.Finding].
type Finding = juno.Finding
