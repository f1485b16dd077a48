package nodeport

import (
	"fmt"

	"juno"
	"juno/internal/node"
	"juno/internal/query"
)

// Stale returns the warning for reads of a running cluster node that may lack acknowledged writes,
// or "". All front ends show this text. It names no account, so limited readers may see it.
func Stale(ledger *node.Ledger) string {
	if ledger.Internal().Node() == nil {
		return ""
	}
	if warning := forked(ledger); warning != "" {
		return warning
	}
	if why := ledger.Internal().Verdict().Stale; why != "" {
		return StaleBecause(ledger.NodeID(), why)
	}
	return ""
}

// forked returns the warning of a node whose history differs from its archive's, or that another
// copy has replaced. It returns "" for any other node. A read from a quorum needs this warning too,
// since all nodes may have lost the same entries.
func forked(ledger *node.Ledger) string {
	if ledger.Internal().Guard().Problem() == "" {
		return ""
	}
	return "the answer may be stale: the history differs from the archive's"
}

// VotesAlone reports whether a node is the only voter, whose answers need no quorum.
func VotesAlone(members *juno.EpochConfig, node juno.NodeID) bool {
	return len(members.Voters) == 1 && members.Voters[0].ID == node
}

// StaleBecause formats the warning that a node's results may be stale, for the reason why.
func StaleBecause(node juno.NodeID, why string) string {
	return fmt.Sprintf("the answer may be stale: %s %s", node, why)
}

// Warn adds a warning to a result. If the warning is empty, it returns rows unchanged.
func Warn(rows juno.Rows, warning string) juno.Rows {
	if warning == "" {
		return rows
	}
	return warnedRows{query.Wrap(rows), warning}
}

type warnedRows struct {
	query.Rows
	warning string
}

// Warnings implements query.Warned.
func (r warnedRows) Warnings() []string { return query.Texts(r.WarningNotes()) }

// WarningNotes implements query.Warned.
func (r warnedRows) WarningNotes() []query.Note {
	return append(r.Rows.WarningNotes(), query.Warnings(r.warning)...)
}
