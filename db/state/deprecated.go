package state

import "juno"

// These names exist for programs that were written against release 5d3b088 (docs/UPGRADING.md).

// Deprecated: use [juno.CurrencyBytesMax].
const CurrencyBytesMax = juno.CurrencyBytesMax

// Deprecated: use [juno.ErrHalted].
var ErrHalted = juno.ErrHalted

// Deprecated: use [juno.DetectLanguage].
func Detect(text string) juno.Language { return juno.DetectLanguage(text) }

// Deprecated: use [juno.ClientEnvelope].
func Envelope(e *juno.Entry) (juno.Envelope, bool, error) { return juno.ClientEnvelope(e) }
