// Package raft is the name that the consensus core had in release 0.1.0 (commit 5d3b088). It has
// only aliases and forwarding functions, so values pass freely between it and the current packages.
// docs/releases/0.2.md lists the struct fields that have other names.
//
// This package is not for applications (docs/CLIENTS.md#go-packages). Its released names keep
// working, but it gets no new ones.
//
// Deprecated: use package juno/cluster/consensus, and package juno for records and certificates.
package raft

import (
	"juno"
	"juno/cluster/consensus"
)

// Deprecated: use [consensus.Accepted].
type Accepted = consensus.Accepted

// Deprecated: use [consensus.Alarm].
type Alarm = consensus.Alarm

// Deprecated: use [consensus.Append].
type Append = consensus.Append

// Deprecated: use [consensus.Cause].
type Cause = consensus.Cause

// Deprecated: use [consensus.Checked].
type Checked = consensus.Checked

// Deprecated: use [consensus.Checkpoint].
type Checkpoint = consensus.Checkpoint

// Deprecated: use [juno.CheckpointCertificate].
type CheckpointCertificate = juno.CheckpointCertificate

// Deprecated: use [juno.CheckpointVote].
type CheckpointVote = juno.CheckpointVote

// Deprecated: use [consensus.Committed].
type Committed = consensus.Committed

// Deprecated: use [consensus.Config].
type Config = consensus.Config

// Deprecated: use [consensus.Core].
type Core = consensus.Core

// Deprecated: use [consensus.Durable].
type Durable = consensus.Durable

// Deprecated: use [consensus.ElectionCertificate].
type Election = consensus.ElectionCertificate

// Deprecated: use [juno.EpochRecord].
type EpochRecord = juno.EpochRecord

// Deprecated: use [consensus.Evidence].
type Evidence = consensus.Evidence

// Deprecated: use [consensus.EvidenceKind].
type EvidenceKind = consensus.EvidenceKind

// Deprecated: use [consensus.Halt].
type Halt = consensus.Halt

// Deprecated: use [consensus.HardState].
type HardState = consensus.HardState

// Deprecated: use [consensus.AppendHeader].
type Header = consensus.AppendHeader

// Deprecated: use [consensus.HighQC].
type High = consensus.HighQC

// Deprecated: use [consensus.Keys].
type Keys = consensus.Keys

// Deprecated: use [consensus.Leave].
type Leave = consensus.Leave

// Deprecated: use [consensus.LeaveReason].
type LeaveReason = consensus.LeaveReason

// Deprecated: use [consensus.Limits].
type Limits = consensus.Limits

// Deprecated: use [consensus.Log].
type Log = consensus.Log

// Deprecated: use [consensus.Message].
type Message = consensus.Message

// Deprecated: use [consensus.MessageKind].
type MessageKind = consensus.MessageKind

// Deprecated: use [consensus.Out].
type Out = consensus.Out

// Deprecated: use [consensus.Pool].
type Pool = consensus.Pool

// Deprecated: use [consensus.Ports].
type Ports = consensus.Ports

// Deprecated: use [consensus.Rand].
type Rand = consensus.Rand

// Deprecated: use [juno.Rank].
type Rank = juno.Rank

// Deprecated: use [consensus.Ready].
type Ready = consensus.Ready

// Deprecated: use [juno.Record].
type Record = juno.Record

// Deprecated: use [juno.RecordKind].
type RecordKind = juno.RecordKind

// Deprecated: use [consensus.NewTerm].
type Report = consensus.NewTerm

// Deprecated: use [consensus.Revolution].
type Revolution = consensus.Revolution

// Deprecated: use [consensus.Role].
type Role = consensus.Role

// Deprecated: use [consensus.RoleChange].
type RoleChange = consensus.RoleChange

// Deprecated: use [consensus.Signer].
type Signer = consensus.Signer

// Deprecated: use [consensus.SnapshotOffer].
type SnapshotOffer = consensus.SnapshotOffer

// Deprecated: use [consensus.SnapshotRequest].
type SnapshotRequest = consensus.SnapshotRequest

// Deprecated: use [consensus.Statement].
type Statement = consensus.Statement

// Deprecated: use [consensus.Status].
type Status = consensus.Status

// Deprecated: use [consensus.Stored].
type Stored = consensus.Stored

// Deprecated: use [consensus.SyncReply].
type SyncReply = consensus.SyncReply

// Deprecated: use [consensus.SyncRequest].
type SyncRequest = consensus.SyncRequest

// Deprecated: use [consensus.Validator].
type Validator = consensus.Validator

// Deprecated: use [consensus.Verifier].
type Verifier = consensus.Verifier

// Deprecated: use [consensus.Vote].
type Vote = consensus.Vote

// Deprecated: use [consensus.TermChange].
type Wish = consensus.TermChange

const (
	// Deprecated: use [consensus.EvidenceTwoChains].
	EvidenceTwoChains = consensus.EvidenceTwoChains
	// Deprecated: use [consensus.EvidenceInvalid].
	EvidenceInvalid = consensus.EvidenceInvalid
	// Deprecated: use [consensus.EvidenceTwoVotes].
	EvidenceTwoVotes = consensus.EvidenceTwoVotes
	// Deprecated: use [consensus.KindTermChange].
	KindWish = consensus.KindTermChange
	// Deprecated: use [consensus.KindNewTerm].
	KindReport = consensus.KindNewTerm
	// Deprecated: use [consensus.KindAppend].
	KindAppend = consensus.KindAppend
	// Deprecated: use [consensus.KindVote].
	KindVote = consensus.KindVote
	// Deprecated: use [consensus.KindSyncRequest].
	KindSyncRequest = consensus.KindSyncRequest
	// Deprecated: use [consensus.KindSyncReply].
	KindSyncReply = consensus.KindSyncReply
	// Deprecated: use [consensus.KindCheckpoint].
	KindCheckpoint = consensus.KindCheckpoint
	// Deprecated: use [consensus.KindEvidence].
	KindEvidence = consensus.KindEvidence
	// Deprecated: use [consensus.KindLeave].
	KindLeave = consensus.KindLeave
	// Deprecated: use [consensus.KindHalt].
	KindHalt = consensus.KindHalt
	// Deprecated: use [consensus.KindRevolution].
	KindRevolution = consensus.KindRevolution
	// Deprecated: use [consensus.LeaveContradicted].
	LeaveContradicted = consensus.LeaveContradicted
	// Deprecated: use [consensus.LeaveState].
	LeaveState = consensus.LeaveState
	// Deprecated: use [consensus.LeaveInvalid].
	LeaveInvalid = consensus.LeaveInvalid
	// Deprecated: use [consensus.Follower].
	Follower = consensus.Follower
	// Deprecated: use [consensus.Candidate].
	Candidate = consensus.Candidate
	// Deprecated: use [consensus.Leader].
	Leader = consensus.Leader
	// Deprecated: use [consensus.Observer].
	Observer = consensus.Observer
	// Deprecated: use [consensus.Quarantined].
	Quarantined = consensus.Quarantined
	// Deprecated: use [juno.RecordHardState].
	RecordHardState = juno.RecordHardState
	// Deprecated: use [juno.RecordAccepted].
	RecordAccepted = juno.RecordAccepted
	// Deprecated: use [juno.RecordHighQC].
	RecordHigh = juno.RecordHighQC
	// Deprecated: use [juno.RecordHeaders].
	RecordHeaders = juno.RecordHeaders
	// Deprecated: use [juno.RecordProof].
	RecordProof = juno.RecordProof
	// Deprecated: use [juno.RecordEpoch].
	RecordEpoch = juno.RecordEpoch
	// Deprecated: use [juno.RecordCheckpoint].
	RecordCheckpoint = juno.RecordCheckpoint
	// Deprecated: use [juno.RecordEvidence].
	RecordEvidence = juno.RecordEvidence
	// Deprecated: use [consensus.MessageBytesMax].
	MessageBytesMax = consensus.MessageBytesMax
	// Deprecated: use [consensus.CauseTimeout].
	CauseTimeout = consensus.CauseTimeout
	// Deprecated: use [consensus.CauseEvidence].
	CauseEvidence = consensus.CauseEvidence
	// Deprecated: use [consensus.CauseRevolution].
	CauseRevolution = consensus.CauseRevolution
	// Deprecated: use [consensus.CauseResign].
	CauseResign = consensus.CauseResign
	// Deprecated: use [consensus.CauseJoin].
	CauseJoin = consensus.CauseJoin
	// Deprecated: use [consensus.CauseHalt].
	CauseHalt = consensus.CauseHalt
	// Deprecated: use [consensus.CauseEnd].
	CauseEnd = consensus.CauseEnd
)

var (
	// Deprecated: use [juno.ErrHalted].
	ErrHalted = juno.ErrHalted
	// Deprecated: use [consensus.ErrObeyed].
	ErrObeyed = consensus.ErrObeyed
	// Deprecated: use [consensus.ErrUnknownEpoch].
	ErrUnknownEpoch = consensus.ErrUnknownEpoch
)

// Deprecated: use [consensus.AloneRecords].
func AloneRecords(proof *juno.QuorumCertificate) []Record { return consensus.AloneRecords(proof) }

// Deprecated: use [consensus.AppendMessage].
func AppendMessage(b []byte, m Message) []byte { return consensus.AppendMessage(b, m) }

// Deprecated: use [consensus.Check].
func Check(m Message, v Verifier) (Checked, error) { return consensus.Check(m, v) }

// Deprecated: use [consensus.Decode].
func Decode(b []byte) (Message, error) { return consensus.Decode(b) }

// Deprecated: use [consensus.DefaultLimits].
func DefaultLimits() Limits { return consensus.DefaultLimits() }

// Deprecated: use [consensus.Describe].
func Describe(m Message) string { return consensus.Describe(m) }

// Deprecated: use [consensus.Encode].
func Encode(m Message) []byte { return consensus.Encode(m) }

// Deprecated: use [consensus.New].
func New(cfg Config, st *Stored, ports Ports, now juno.Millis) (*Core, error) {
	return consensus.New(cfg, st, ports, now)
}

// Deprecated: use [consensus.NewDurable].
func NewDurable(id juno.NodeID, st *Stored) (*Durable, error) {
	return consensus.NewDurable(id, st)
}

// Deprecated: use [consensus.NewKeys].
func NewKeys(cluster juno.ClusterID, config *juno.EpochConfig) (*Keys, error) {
	return consensus.NewKeys(cluster, config)
}

// Deprecated: use [consensus.ParseAccepted].
func ParseAccepted(b []byte) (Accepted, error) { return consensus.ParseAccepted(b) }

// Deprecated: use [juno.ParseCheckpointCertificate].
func ParseCheckpointCertificate(b []byte) (*CheckpointCertificate, error) {
	return juno.ParseCheckpointCertificate(b)
}

// Deprecated: use [juno.ParseEpochRecord].
func ParseEpochRecord(b []byte) (*EpochRecord, error) { return juno.ParseEpochRecord(b) }

// Deprecated: use [consensus.ParseEvidence].
func ParseEvidence(b []byte) (*Evidence, error) { return consensus.ParseEvidence(b) }

// Deprecated: use [consensus.ParseHardState].
func ParseHardState(b []byte) (HardState, error) { return consensus.ParseHardState(b) }

// Deprecated: use [consensus.ParseHeaders].
func ParseHeaders(b []byte) ([]Header, error) { return consensus.ParseHeaders(b) }

// Deprecated: use [consensus.ParseHighQC].
func ParseHigh(b []byte) (High, error) { return consensus.ParseHighQC(b) }

// Deprecated: use [juno.ParseProof].
func ParseProof(b []byte) (*juno.QuorumCertificate, error) { return juno.ParseProof(b) }

// Deprecated: use [consensus.Sign].
func Sign(m Message, s Signer) Checked { return consensus.Sign(m, s) }
