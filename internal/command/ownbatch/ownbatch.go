// Package ownbatch lets package embedded propose a batch that it has just signed, without parsing
// and hashing the commands again.
//
// Package cluster does not export that function, because every other caller needs the checks. The
// validator of the log checks all batches alike (ADR 0094).
package ownbatch

import "juno"

// NewProposal is cluster.NewBatchProposal for the results of juno.SignBatch or
// juno.SignAtomicBatch, whose commands have passed submit.Commands and submit.CheckMode. Package
// cluster sets it, and the result is a *cluster.Proposal.
var NewProposal func(head *juno.BatchHead, commands []juno.Command, payloads [][]byte) any
