package node

import (
	"testing"

	"juno"
	"juno/cluster"
	"juno/cluster/consensus"
	"juno/datadir"
	"juno/internal/test/testcluster"
	"juno/internal/test/testenv"
)

func TestAMemberPaysWithoutALinkToTheLeader(t *testing.T) {
	testcluster.Run(t, testAMemberPaysWithoutALinkToTheLeader)
}

func testAMemberPaysWithoutALinkToTheLeader(t *testing.T) {
	w := newTown(t, 4, datadir.Options{})
	w.submit(1, 1, juno.Single)
	w.Settle()
	leader := w.leader()
	w.lines.Cut(leader, leader%4+1)
	w.submit(leader%4+1, 1, juno.Single)
	w.submit(leader%4+1, 100, juno.Batch)
	w.Settle()
}

// censored is a transport on which no forwarded command reaches node 1.
type censored struct{ cluster.Transport }

func (c censored) Send(to juno.NodeID, lane cluster.Lane, frame []byte) bool {
	return to == 1 && lane == cluster.LaneCommands || c.Transport.Send(to, lane, frame)
}

// One complaint deposes nobody, so the member's node must make other voters wait for its command.
func TestALeaderCannotCensorAMembersNode(t *testing.T) {
	testenv.Slow(t)
	testcluster.Run(t, testALeaderCannotCensorAMembersNode)
}

func testALeaderCannotCensorAMembersNode(t *testing.T) {
	w := &town{t: t, limits: consensus.DefaultLimits()}
	w.limits.ComplainTicks = 100
	w.tune = func(_ juno.NodeID, o *Options) {
		o.Transport = func(config cluster.TransportConfig) (cluster.Transport, error) {
			port, err := w.lines.Connect(config)
			return censored{port}, err
		}
	}
	w.build(4, datadir.Options{})
	w.submit(3, 1, juno.Single)
	w.Settle()
}
