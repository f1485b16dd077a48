package testenv

import "testing"

// TrustClock lets a test write to a ledger with old entries, such as a stored fixture. A start long
// after the newest entry would otherwise count as a leap of the clock, and fail the test in a later
// year. The test must not be parallel.
func TrustClock(t testing.TB) { t.Setenv("JUNO_CLOCK_TRUSTED_UNTIL", "9999-01-01") }
