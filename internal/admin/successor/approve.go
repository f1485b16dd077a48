package successor

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"juno"
	"juno/internal/admin/enrol"
	"juno/internal/directory/recovery"
)

// clockSkewMax is how far the time of a recovery may be ahead of a cosigner's clock, unless the
// head's own time is later still. The limit matters because no entry of the successor can have
// an earlier time than the recovery.
const clockSkewMax = 10 * time.Minute

// Plan is the genesis of a successor, with the approvals so far.
type Plan struct {
	Genesis *juno.Genesis
	Head    *recovery.Head
	// Nodes are the key requests of the successor's voters, in the order of the voters' ids.
	Nodes []*juno.KeyRequest
}

// NewPlan returns a plan without approvals, whose successor continues the ledger g after head.
// Each key request in nodes becomes a voter, and the voters are numbered from 1 in that order.
func NewPlan(
	g *juno.Genesis, head *recovery.Head, nodes []*juno.KeyRequest, now juno.Millis,
) (*Plan, error) {
	if err := enrol.CheckDistinct(nodes); err != nil {
		return nil, err
	}
	voters := make([]juno.Member, len(nodes))
	for i, r := range nodes {
		if r.Role != juno.RoleNode {
			return nil, fmt.Errorf("the request of %s has role %s, want node: a recovery keeps "+
				"the administrators and clients", r.Name, r.Role)
		}
		voters[i] = juno.Member{ID: juno.NodeID(i + 1), Address: r.Address, Public: r.Public}
	}
	successor, err := recovery.Draft(g, head, voters, now)
	return &Plan{Genesis: successor, Head: head, Nodes: nodes}, err
}

// ReadPlan reads the plan that another administrator has begun in a file. It refuses a plan that
// differs from the one that NewPlan makes for these nodes. own is this administrator's source, or
// nil. The plan is also refused if own has a higher head, or contradicts the plan's head.
func ReadPlan(
	g *juno.Genesis, file string, own *Source, nodes []*juno.KeyRequest, now juno.Millis,
) (*Plan, error) {
	l, err := enrol.ReadLedger(file)
	if err != nil {
		return nil, err
	}
	begun := l.Genesis
	if p := begun.Predecessor(); p == nil || p.ID() != g.ID() {
		return nil, fmt.Errorf("%s is not a recovery of ledger %s", file, g.ID())
	}
	head, err := recovery.Recovered(file, begun)
	if err != nil {
		return nil, err
	}
	if own != nil && own.Pos != head.Pos {
		if own.Above(head) {
			return nil, fmt.Errorf("%s continues entry %d, but %s has a higher certified "+
				"position, entry %d: begin a new recovery from it, without --with", file,
				head.Pos.Index, own.Source, own.Pos.Index)
		}
		if err := head.Contradicts(own.Head); err != nil {
			return nil, err
		}
	}
	theirs := &begun.Recoveries[len(g.Recoveries)]
	if theirs.Time > max(now+juno.Millis(clockSkewMax.Milliseconds()), head.Time) {
		return nil, fmt.Errorf("%s is dated %s, in the future: check the clocks", file, theirs.Time)
	}
	// The first administrator has numbered the nodes, so they are sorted in the same way. A node
	// that the plan lacks goes last, because its index -1 becomes the largest uint.
	voters := theirs.Change.Next.Voters
	place := func(r *juno.KeyRequest) uint {
		has := func(m juno.Member) bool { return m.Public == r.Public }
		return uint(slices.IndexFunc(voters, has))
	}
	nodes = slices.SortedStableFunc(slices.Values(nodes), func(a, b *juno.KeyRequest) int {
		return cmp.Compare(place(a), place(b))
	})
	p, err := NewPlan(g, head, nodes, theirs.Time)
	if err != nil {
		return nil, err
	}
	if p.Genesis.ID() != begun.ID() {
		return nil, fmt.Errorf("%s is not the recovery that was asked for: compared with the "+
			"requests of --member, %s", file, cmp.Or(
			p.Recovery().Change.Next.Differences(&theirs.Change.Next), "its parameters differ"))
	}
	p.Recovery().Approvals, p.Recovery().Halts = theirs.Approvals, theirs.Halts
	return p, nil
}

// Recovery returns the recovery that the plan is about.
func (p *Plan) Recovery() *juno.Recovery {
	return &p.Genesis.Recoveries[len(p.Genesis.Recoveries)-1]
}

// Approve signs the plan with administrators' keys, and returns the names of all administrators
// who have approved it so far.
func (p *Plan) Approve(keys []juno.PrivateKey) (names []string, err error) {
	r := p.Recovery()
	for _, key := range keys {
		if err := key.Try(r.Approve); err != nil {
			return nil, err
		}
	}
	// The threshold is lowered to the number of approvals so far. A bad signature then shows now,
	// and not only when the last administrator signs.
	sofar := *p.Head.Members
	sofar.AdminThreshold = len(r.Approvals)
	if err := r.CheckApprovals(&sofar); err != nil {
		return nil, fmt.Errorf("an earlier approval is invalid: %w", err)
	}
	for _, a := range sofar.Admins {
		signed := func(by juno.Approval) bool { return by.Key == a.Public.ID() }
		if slices.ContainsFunc(r.Approvals, signed) {
			names = append(names, a.Name)
		}
	}
	return names, nil
}

// Write writes the plan to a file for the other parties. It refuses a genesis that is too large for
// them to read.
func (p *Plan) Write(file string) error {
	b := juno.AppendGenesis(nil, p.Genesis)
	if len(b) > enrol.GenesisBytesMax {
		return fmt.Errorf("the genesis would take %d bytes, at most %d", len(b),
			enrol.GenesisBytesMax)
	}
	return enrol.WritePublic(file, b)
}
