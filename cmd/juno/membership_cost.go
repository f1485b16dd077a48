package main

import (
	"context"
	"fmt"
	"slices"

	"juno"
	"juno/internal/admin/cosign"
	"juno/internal/admin/diagnosis"
	"juno/internal/cli"
	"juno/internal/serve/backend"
)

// mayCost reports whether a change can endanger the cluster. All voters keep running through the
// other changes.
func mayCost(action cosign.Action) bool {
	return !action.OfAdmins() && action != cosign.NodeAdd && action != cosign.NodeRotate
}

// confirmCosts warns if a change of the membership costs the cluster its quorum, its tolerance of
// a Byzantine node or its early history. It then asks for a confirmation. It runs before the change
// is signed, so that it can warn every administrator, and not only the one who submits.
func (m *membershipCall) confirmCosts(
	ctx context.Context, c cli.Console, party *cosign.Party, next *juno.EpochConfig,
) error {
	if !mayCost(m.Action) {
		return nil
	}
	var costs []string
	before := party.Members()
	if before.Faulty() > 0 && next.Faulty() == 0 {
		costs = append(costs, fmt.Sprintf("%d voters tolerate no Byzantine node: one of them "+
			"could give clients wrong results; keep at least 4", len(next.Voters)))
	}
	// The nodes are asked only if they may be reachable. An offline party can still sign,
	// and a submission reports by itself why it cannot reach them.
	if party.Reached() || *m.signing.signOnly == "" && party.CanConnect() {
		costs = append(costs, reportedCosts(ctx, c, party, next)...)
	}
	printWarnings(c, costs)
	if len(costs) == 0 {
		return nil
	}
	return confirm(c, *m.yes, "Make this change all the same?",
		"nothing was signed, and the membership is unchanged")
}

// reportedCosts returns warnings if the membership next would endanger the quorum or the history,
// given what the nodes report now. It returns none if the nodes cannot be reached.
func reportedCosts(
	ctx context.Context, c cli.Console, party *cosign.Party, next *juno.EpochConfig,
) []string {
	k, err := connectParty(ctx, c, party, func(k *backend.Remote, ctx context.Context) error {
		return k.AwaitWithin(ctx, promoteWithin)
	})
	if err != nil {
		return nil
	}
	defer k.Close()
	before, nodes := party.Members(), k.DistantNodes(ctx)
	costs := []string{
		diagnosis.QuorumCost(before, next, nodes), diagnosis.HistoryCost(before, next, nodes),
	}
	return slices.DeleteFunc(costs, func(cost string) bool { return cost == "" })
}
