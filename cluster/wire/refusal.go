package wire

import (
	"errors"

	"juno"
)

// Refusals counts the voters that cannot be reached because of a key or the transport. Voters are
// the nodes whose votes commit entries, and a cluster tolerates f Byzantine ones. A single refusal
// proves little: that voter may be Byzantine, or may not have learned of a change yet. If more than
// f voters agree, at least one of them is correct. The cause may then be that the membership or a
// key has changed, and one side does not know it.
type Refusals struct {
	NotAdmitted int // voters that do not admit our key (ErrNotAdmitted)
	WrongKey    int // voters with another key than the membership gives them (ErrWrongKey)
	Transport   int // voters that speak another transport (ErrTransport)
	faulty      int // f, the number of Byzantine voters that the membership tolerates
}

// CountRefusals counts the refusals among the voters of a membership. problem returns the error of
// the connection to a voter, or nil if it is up.
func CountRefusals(config *juno.EpochConfig, problem func(juno.NodeID) error) Refusals {
	r := Refusals{faulty: config.Faulty()}
	for _, v := range config.Voters {
		switch err := problem(v.ID); {
		case errors.Is(err, ErrNotAdmitted):
			r.NotAdmitted++
		case errors.Is(err, ErrWrongKey):
			r.WrongKey++
		case errors.Is(err, ErrTransport):
			r.Transport++
		}
	}
	return r
}

// KeyRefused reports whether a correct voter does not admit our key.
func (r Refusals) KeyRefused() bool { return r.NotAdmitted > r.faulty }

// MembersChanged reports whether a correct voter has another key than the membership says.
func (r Refusals) MembersChanged() bool { return r.WrongKey > r.faulty }

// OtherTransport reports whether a correct voter speaks another transport.
func (r Refusals) OtherTransport() bool { return r.Transport > r.faulty }

// Any reports whether KeyRefused or MembersChanged is true. It ignores OtherTransport.
func (r Refusals) Any() bool { return r.KeyRefused() || r.MembersChanged() }
