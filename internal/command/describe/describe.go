// Package describe says in one line what an entry of the log records, and who has signed it. The
// SQL column log.description, juno log and the report of a receipt all get their text here, and the
// shell and the web UI read that column.
//
// A description is for people, and its wording can change with any release. It is a pure function
// of the entry and of the facts in a Context. The package checks no signature: the entry is
// committed, so the voters have checked them.
package describe

import (
	"fmt"
	"slices"
	"strings"

	"juno"
	"juno/internal/command/calltag"
)

// Context has the facts of a ledger that an entry only refers to, such as that the key
// 5f0c1d2e3a4b5c6d is alice's.
type Context struct {
	Genesis *juno.Genesis
	// Members is the membership under which the entry was committed. It is nil if it is not known.
	Members *juno.EpochConfig
	// Client returns the name of the client that has a key, or "" if that is not known.
	Client func(juno.KeyID) string
	// Ended has the pending entries that the entry has ended at their deadlines.
	Ended []Ended
}

// Kind names the type of an entry in words. The verifiers in Python and TypeScript have the same
// list.
func Kind(t juno.EntryType) string {
	switch t {
	case juno.EntryTermStart:
		return "start of a leader's term"
	case juno.EntryBatchHead:
		return "head of a batch"
	case juno.EntryConfig:
		return "change of the members"
	case juno.EntryKeyOp:
		return "change of a key"
	case juno.EntryMode:
		return "halt, resume or setting"
	case juno.EntryNoop:
		return "passing of time"
	}
	return t.String()
}

// Entry returns the description of an entry. A command's text is in it as it was signed, so the
// caller must escape it for display.
func Entry(e *juno.Entry, c Context) string {
	switch e.Type {
	case juno.EntryTermStart:
		return strings.TrimSuffix("a leader begins its term; "+deadlines(c.Ended), "; ")
	case juno.EntryNoop:
		if len(c.Ended) > 0 {
			return deadlines(c.Ended)
		}
		return "the ledger records the time"
	case juno.EntryCommand:
		if command, err := juno.ParseCommand(e.Payload); err == nil {
			return c.command(&command)
		}
	case juno.EntryBatchHead:
		if head, err := juno.ParseBatchHead(e.Payload); err == nil {
			return c.batch(&head)
		}
	case juno.EntryKeyOp:
		if op, err := juno.ParseKeyOp(e.Payload); err == nil {
			return c.keyOp(&op)
		}
	case juno.EntryConfig:
		if change, err := juno.ParseConfigChange(e.Payload); err == nil {
			return c.config(change)
		}
	case juno.EntryMode:
		if change, err := juno.ParseModeChange(e.Payload); err == nil {
			return c.mode(change, e.Time)
		}
	}
	return fmt.Sprintf("an entry of the kind %s, whose %d bytes this release cannot read", e.Type,
		len(e.Payload))
}

func (c Context) command(command *juno.Command) string {
	text := c.request(command.Key, command.Request)
	var cosigners []string
	for _, cosigner := range command.Cosigners {
		cosigners = append(cosigners, c.client(cosigner.Key))
	}
	// The ledger refuses a command that lacks the signature of a cosigner, but still logs it.
	if cosigners != nil {
		text += ", which names as cosigners " + strings.Join(cosigners, ", ")
	}
	deadline, isDeal := calltag.Deadline(uint64(command.Expires))
	if isDeal && deadline < calltag.DeadlineMax {
		text += ", valid until " + juno.Millis(deadline).String()
	}
	if command.Gas != 0 {
		text += fmt.Sprintf(", with at most %d gas", command.Gas)
	}
	return text + ": " + command.Text
}

func (c Context) request(key juno.KeyID, request juno.RequestID) string {
	return fmt.Sprintf("request %d of %s", request, c.client(key))
}

func (c Context) batch(head *juno.BatchHead) string {
	kind := "a batch"
	if head.Atomic {
		kind = "an atomic batch"
	}
	return fmt.Sprintf("%s signs %s of the next commands, which are its requests %d to %d",
		c.client(head.Key), kind, head.FirstRequest, head.FirstRequest+juno.RequestID(head.Count)-1)
}

func (c Context) keyOp(op *juno.KeyOp) string {
	whom := fmt.Sprintf("the %s %s", op.Role, op.Subject)
	what := fmt.Sprintf("%s key %s of %s, whose new key is %s", op.Action, op.Ends, whom,
		op.Public.ID())
	switch op.Action {
	case juno.KeyRegister:
		what = fmt.Sprintf("enrol %s with key %s", whom, op.Public.ID())
		limits := op.Limits()
		if limits.Scope != nil {
			what += fmt.Sprintf(", limited to the accounts %q", limits.Scope)
		}
		if limits.Quota != nil {
			what += fmt.Sprintf(", with a quota of %d bytes", *limits.Quota)
		}
	case juno.KeyRevoke:
		what = fmt.Sprintf("revoke key %s of %s", op.Ends, whom)
	}
	return c.request(op.Key, op.Request) + ": " + what + c.approved(op.Approvals())
}

// A halt is logged later than it takes effect, usually with its resume. Its only signed time is its
// number, which juno freeze takes from the clock unless the administrators choose one. A number is
// shown as a time if it lies between the year 2020 and a day after the entry.
const (
	datedFrom   juno.Millis = 1_577_836_800_000
	datedWithin juno.Millis = 24 * 60 * 60 * 1000
)

// mode describes a change of the mode that was logged at a time.
func (c Context) mode(change *juno.ModeChange, logged juno.Millis) string {
	text := Mode(change)
	dated := juno.Millis(change.Nonce)
	if change.Halted && dated >= datedFrom && dated <= logged+datedWithin {
		text += ", by an order dated " + dated.String()
	} else if change.Halted {
		text += fmt.Sprintf(", by order number %d", change.Nonce)
	}
	if change.Reason != "" {
		text += fmt.Sprintf(", for the reason %q", change.Reason)
	}
	return text + c.approved(change.Approvals)
}

// Mode says what a change of the mode orders.
func Mode(m *juno.ModeChange) string {
	switch {
	case m.Halted:
		return "halt writes"
	case m.Rules != 0:
		return fmt.Sprintf("upgrade to rules version %d, for good, and end any halt", m.Rules)
	case m.ProtectClients != nil && *m.ProtectClients:
		return "turn client protection on"
	case m.ProtectClients != nil:
		return "turn client protection off"
	case m.HoldDeadlines:
		return "resume writes, and hold the deadlines of pending entries"
	}
	return "resume writes"
}

// client names the client that has a key, or else the key.
func (c Context) client(key juno.KeyID) string {
	if name := c.Client(key); name != "" {
		return name
	}
	return "key " + key.String()
}

// approved returns the end of a description that names the administrators or the voters who have
// approved a change, or "" if nobody has.
func (c Context) approved(all []juno.Approval) string {
	if len(all) == 0 {
		return ""
	}
	var names []string
	for _, a := range all {
		name := "key " + a.Key.String()
		for _, h := range holders(c.Members) {
			if h.Key.ID() == a.Key {
				name = h.Name
			}
		}
		names = append(names, name)
	}
	slices.Sort(names)
	return "; approved by " + strings.Join(names, ", ")
}

// GenesisClients returns a Context.Client that knows only the first keys of a ledger.
func GenesisClients(g *juno.Genesis) func(juno.KeyID) string {
	return func(key juno.KeyID) string {
		for _, client := range g.Clients {
			if client.Public.ID() == key {
				return client.Name
			}
		}
		return ""
	}
}
