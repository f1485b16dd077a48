package consensus

import (
	"fmt"
	"slices"

	"juno"
)

// A halt need not be an entry of the log, so a node that was offline, restored or newly added must
// learn of it from its peers (H1). The administrators' signed order is not always enough for that:
// their keys may have been replaced since, and a replaced key must not halt anything. So halted
// voters also report the halt under their own keys, and the reports of f+1 voters count like the
// order.

// kindHaltReport is the kind of a haltReport.
const kindHaltReport MessageKind = 13

// haltReport says that a node obeys the halt with the number nonce.
//
// Signed bytes, with their sizes: version (1), node (4), epoch (4), number (8). They are signed as
// a statement of kind juno.KindLeave, like the message Leave. The version tells the two apart: it
// is 2 here, and 1 in a Leave.
type haltReport struct {
	node  juno.NodeID
	epoch uint32
	nonce uint64
	signed
}

const haltReportVersion = leaveVersion + 1

// Kind implements Message.
func (*haltReport) Kind() MessageKind { return kindHaltReport }

// Sender implements Message.
func (r *haltReport) Sender() juno.NodeID { return r.node }

func (r *haltReport) body() []byte {
	b := juno.AppendU32([]byte{haltReportVersion}, uint32(r.node))
	return juno.AppendU64(juno.AppendU32(b, r.epoch), r.nonce)
}

func (r *haltReport) statements(all []Statement) []Statement {
	return append(all, Statement{
		Epoch: r.epoch, Node: r.node, Envelope: r.envelope(juno.KindLeave, r.body()),
	})
}

func (r *haltReport) signBy(s Signer) { r.sign(s, juno.KindLeave, r.body()) }

func (r *haltReport) appendTo(b []byte) []byte { return r.signed.appendTo(append(b, r.body()...)) }

func decodeHaltReport(d *juno.Decoder) Message {
	d.Version(haltReportVersion, "halt report")
	r := &haltReport{node: juno.NodeID(d.U32()), epoch: d.U32(), nonce: d.U64()}
	// The permanent halt, whose number is juno.FinalNonce, is never reported. Nodes pass on its
	// signed order instead; see supersede.go.
	if d.Err() == nil && (r.node == 0 || r.nonce == juno.FinalNonce) {
		d.Fail("report of halt %d by %s", r.nonce, r.node)
	}
	r.decode(d)
	return r
}

// reportHalt sends peers a halt report if this voter is halted. A voter that has not reported the
// same halt is also sent the signed order, if this node has it, because the order needs no f+1
// reports. So is the leader, which may know the halt only from reports, and needs the order for the
// log.
func (c *Core) reportHalt(to ...juno.NodeID) {
	if !c.hard.Halted || !c.epoch.votes() || len(to) == 0 {
		return
	}
	c.send(to, &haltReport{node: c.id, epoch: c.epoch.config.Epoch, nonce: c.hard.ModeNonce})
	unaware := slices.DeleteFunc(slices.Clone(to), func(id juno.NodeID) bool {
		voter := c.epoch.voter(id)
		leads := id == c.epoch.config.Leader(c.hard.Term)
		return voter < 0 || c.reportedHalts[voter] >= c.hard.ModeNonce && !leads
	})
	if c.lastHalt != nil && len(unaware) > 0 {
		// The order waits for the disk, as in stepHalt. false says that this node is no recipient.
		c.sendAfter(unaware, c.lastHalt, false)
	}
}

// stepHaltReport records a report, and obeys the highest halt number that f+1 voters have reported
// or exceeded. At least one correct voter obeys a halt with that number or a higher one, so the
// resume that ends its halt also ends this one.
func (c *Core) stepHaltReport(r *haltReport) error {
	voter := c.epoch.voter(r.node)
	// The keys of a membership that is known to have ended may have been stolen.
	outdated := c.known != nil && c.known.Epoch > r.epoch
	if voter < 0 || r.epoch != c.epoch.config.Epoch || outdated {
		return fmt.Errorf("halt report of %s in epoch %d: not a current voter", r.node, r.epoch)
	}
	c.reportedHalts[voter] = max(c.reportedHalts[voter], r.nonce)
	// The list ascends, so the element f places before its end is reached or exceeded by f+1
	// voters.
	sorted := slices.Sorted(slices.Values(c.reportedHalts))
	if nonce := sorted[len(sorted)-1-c.epoch.faulty]; nonce > c.hard.ModeNonce {
		c.obeyHalt(nonce)
	}
	return nil
}
