// Package calltag distinguishes a retry from another call that has the same request number and
// text.
//
// A ledger executes at most one command for each request number of a client. Programs that share a
// client's key, but no directory in which to reserve numbers, can pick the same number. Each of
// them is therefore a session with a random id, and signs a tag with that id into the Expires field
// of its commands. Expires is the log index after which a command is refused, and a tag is an index
// that no log reaches. All tags are below 2^53, so JSON readers keep them exact.
//
//	Expires              meaning
//	2^52 + session       the program picked the number: it repeats only a command of that session
//	2^51 + session       the caller chose the number: it repeats any command with that text
//	5 * 2^48 + time      with cosigners, the deadline of a deal; compared as a chosen number is
//	any other value      no tag; compared as a chosen number is
//
// The session is the low 51 bits of the id. Nodes send the result of a command whose tag has a
// session only to that session, because a result names the number and the text but not the tag.
// Everyone else learns it by sending the command again.
//
// Sessions affect only how nodes answer. The state machine sees an expiry that never comes, so they
// work under every rules version. The package is pure.
package calltag

// The chosen tags are in [chosen, automatic), and the automatic tags in [automatic, end).
const (
	chosen      = 1 << 51
	automatic   = 1 << 52
	end         = 1 << 53
	sessionMask = chosen - 1
)

// Automatic returns the tag of commands whose numbers a session picks itself, each number once.
func Automatic(session uint64) uint64 { return automatic | session&sessionMask }

// Chosen returns the tag of commands that a session sends under its caller's numbers.
func Chosen(session uint64) uint64 { return chosen | session&sessionMask }

// IsAutomatic reports whether a command has the tag of an automatic number.
func IsAutomatic(expires uint64) bool { return automatic <= expires && expires < end }

// Repeats reports whether a command with the tag again can be a retry of the command with the tag
// first, given that both have the same request number and text. A command with an automatic number
// repeats only a command of its own session; any other command repeats every one.
//
// The first command of that session may have the chosen tag. A session never picks a number that
// its caller has chosen, so the caller's retry of a call must then have overtaken the call itself.
// That counts as a repeat, or the session would mistake the refusal for the outcome of its retry.
func Repeats(first, again uint64) bool {
	return !IsAutomatic(again) || again == first || Chosen(again) == first
}

// Audience names the sessions that are sent the result of a command. The zero value is all
// sessions of its key.
type Audience uint64

// AudienceOf returns the audience of a command that expires at that index.
func AudienceOf(expires uint64) Audience {
	if expires < chosen || expires >= end {
		return 0
	}
	return Audience(Chosen(expires))
}

// Includes reports whether a session belongs to the audience.
func (a Audience) Includes(session uint64) bool {
	return a == 0 || a == Audience(Chosen(session))
}

// DeadlineMax is the latest deadline of a deal (see package deal), in milliseconds: the end of the
// year 9999.
const DeadlineMax = 253_402_300_799_999

// deal is the tag of a deal, less its deadline.
const deal = 5 << 48

// Deal returns the tag of a deal with a deadline.
func Deal(deadline uint64) uint64 { return deal + deadline }

// Deadline is the inverse of Deal. ok is false for any other number.
func Deadline(tag uint64) (deadline uint64, ok bool) {
	return tag - deal, deal < tag && tag <= deal+DeadlineMax
}
