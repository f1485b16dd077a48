package cluster

import "juno"

// The methods in this file are mainly for another consensus engine that replaces Node and uses the
// same proposals and tickets. See node.Options.

// Entries returns the entries of the proposal, which must be appended to the log atomically. Only
// their type and payload are set, and they must not be changed.
func (p *Proposal) Entries() []juno.Entry { return p.entries }

// Request returns the client's key and the first request number of the proposal. The key is zero
// for a change of membership or mode.
func (p *Proposal) Request() (juno.KeyID, juno.RequestID) { return p.key, p.request }

// Envelope returns the statement that the client has signed, and false for a change of membership
// or mode.
func (p *Proposal) Envelope() (juno.Envelope, bool) { return p.envelope, !p.byAdmins() }

// Ticket returns the ticket on which the submitter waits for the outcomes.
func (p *Proposal) Ticket() *Ticket { return p.ticket }

// Finish gives the proposal its outcomes, one for each command, or an error. It is called once, by
// the engine that has taken the proposal.
func (p *Proposal) Finish(outcomes []juno.Outcome, err error) { p.ticket.finish(outcomes, err) }
