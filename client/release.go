package client

import (
	"context"
	"slices"
	"time"

	"juno"
)

// releaseWithin is how long a node is waited for to name its release.
const releaseWithin = time.Second

// unknownRelease is a version that identifies no build. Two programs that report it may differ.
const unknownRelease = "unknown"

// ofSameRelease returns the nodes of p.Disagree that can be blamed for their different result.
// Another release may correct a result, or have other time zone data. So it leaves out a node whose
// release is unknownRelease, or differs from the releases of all signers. A node that does not name
// its release is blamed. A Byzantine node that lies about its release escapes the blame, but is
// still named in Proof.Disagree.
func (c *Client) ofSameRelease(ctx context.Context, p *Proof) []juno.NodeID {
	if len(p.Disagree) == 0 {
		return nil
	}
	var agreeing []string
	for _, node := range p.Nodes {
		agreeing = append(agreeing, c.releaseOf(ctx, node))
	}
	return slices.DeleteFunc(slices.Clone(p.Disagree), func(node juno.NodeID) bool {
		release := c.releaseOf(ctx, node)
		return release == unknownRelease || release != "" && !slices.Contains(agreeing, release)
	})
}

// releaseOf returns the version of a node's program, or "" if the node does not say.
func (c *Client) releaseOf(ctx context.Context, node juno.NodeID) string {
	ctx, cancel := context.WithTimeout(ctx, releaseWithin)
	defer cancel()
	s := NodeStatus{Node: Node{ID: node}}
	if c.askStatus(ctx, &s) != nil {
		return ""
	}
	return s.Report.Version
}
