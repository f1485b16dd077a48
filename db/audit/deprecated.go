package audit

import "juno"

// These names were released in Juno 0.1.0, and are kept so that programs still compile. See
// docs/UPGRADING.md.

// Deprecated: use [juno.Chained].
type Chained = juno.Chained

// Deprecated: use [juno.Finding].
type Finding = juno.Finding
