package books

import "juno"

// FieldChange is one change of one setting of an account, such as its status from "open" to
// "frozen".
type FieldChange struct {
	Account, Field string
	Old, New       string // empty: the field has no value
	Actor          string
	LogIndex       juno.Index
	Step           uint32 // position among the command's changes of accounts
	CommittedAt    juno.Millis
}
