// Package deal encodes deals: commands that several clients sign, with any amount of time between
// their signatures. The sender submits the command, and the other signers are its cosigners. An
// ordinary cosignature covers the sender's request number, which soon becomes too old to use. The
// cosignatures of a deal cover a deadline instead.
//
// For example, north makes a [Proposal] and signs it, south cosigns it on the next day, and north
// submits its [Proposal.Numbered] command. docs/internals/FORMATS.md has the bytes, and
// docs/develop/DEALS.md the safety argument. The package is pure.
package deal

import (
	"errors"
	"fmt"

	"juno"
	"juno/internal/command/calltag"
)

// Never is the deadline of a deal that has none: the last millisecond of the year 9999.
const Never juno.Millis = calltag.DeadlineMax

// expired is the value of Expires in a proposal: log index 1, which has always passed. So nobody
// can use the cosignatures of a proposal for an ordinary command.
const expired = 1

// Proposal is a deal as its parties pass it on. It has no request number yet; its field Request
// holds the deadline, as a calltag.Deal. Numbered moves that to Expires, and Of moves it back.
type Proposal struct{ juno.Command }

// New returns the proposal of a command that names its cosigners.
func New(c juno.Command, deadline juno.Millis) *Proposal {
	c.Request, c.Expires = juno.RequestID(calltag.Deal(uint64(deadline))), expired
	return &Proposal{c}
}

// Of returns the proposal that a logged command was made from, or nil if it is no deal.
func Of(c *juno.Command) *Proposal {
	deadline, tagged := calltag.Deadline(uint64(c.Expires))
	if !tagged || len(c.Cosigners) == 0 {
		return nil
	}
	return New(*c, juno.Millis(deadline))
}

// Cosigned returns the command that the cosigners of a logged command have signed.
func Cosigned(c *juno.Command) *juno.Command {
	if p := Of(c); p != nil {
		return &p.Command
	}
	return c
}

// ErrNumbered is returned for the file of a command that was cosigned under a request number.
var ErrNumbered = errors.New("the file holds no deal, but a command with a request number")

// Parse reads the Payload of a proposal.
func Parse(file []byte) (*Proposal, error) {
	c, err := juno.ParseCommand(file)
	if err != nil {
		return nil, fmt.Errorf("the file holds no deal: %w", err)
	}
	_, tagged := calltag.Deadline(uint64(c.Request))
	if !tagged || c.Expires != expired || len(c.Cosigners) == 0 {
		return nil, ErrNumbered
	}
	return &Proposal{c}, nil
}

// Deadline returns the time from which the deal is refused.
func (p *Proposal) Deadline() juno.Millis {
	deadline, _ := calltag.Deadline(uint64(p.Request))
	return juno.Millis(deadline)
}

// Numbered returns the command for the sender to sign and submit.
func (p *Proposal) Numbered(request juno.RequestID) *juno.Command {
	c := p.Command
	c.Request, c.Expires = request, juno.Index(p.Request)
	return &c
}

// proposed returns the bytes that the sender signs in a proposal. They differ from the body of an
// ordinary command, so that no earlier release submits the deadline as a request number.
func (p *Proposal) proposed() []byte { return append(p.SignedBody(), "deal"...) }

// Propose adds the sender's signature, by which every party recognizes the terms as the sender's.
func (p *Proposal) Propose(key juno.PrivateKey, ledger juno.ClusterID) {
	p.Signature = juno.Seal(key, ledger, juno.KindCommand, p.proposed()).Signature
}

// CheckProposed verifies the signature of Propose.
func (p *Proposal) CheckProposed(sender juno.PublicKey, ledger juno.ClusterID) error {
	if sender.ID() != p.Key {
		return fmt.Errorf("the sender of the deal is key %s, not %s", p.Key, sender.ID())
	}
	message := juno.AppendSigningBytes(nil, juno.KindCommand, ledger, p.proposed())
	if !juno.VerifySignature(sender, message, p.Signature) {
		return fmt.Errorf("%w of the sender: the deal was altered, or is for another ledger "+
			"than %s", juno.ErrBadSignature, ledger)
	}
	return nil
}

// Unsigned returns the cosigners whose signatures a command still lacks.
func Unsigned(c *juno.Command) (missing []string) {
	for i := range c.Cosigners {
		if c.Cosigners[i].Signature == (juno.Signature{}) {
			missing = append(missing, c.Cosigners[i].Key.String())
		}
	}
	return missing
}
