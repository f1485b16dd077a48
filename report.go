package juno

import (
	"encoding/json"
	"fmt"
	"slices"
	"strings"
)

// NodeReport is the status that a node reports to operators. No other node confirms it. It is sent
// as a list of named facts (see Facts and ReadNodeReport), so that different releases understand
// each other: the reader ignores facts that it does not know.
//
// The names of the facts, with underscores for spaces, are the keys of juno status --format json,
// and do not change. docs/operate/METRICS.md explains them.
type NodeReport struct {
	Node    NodeID
	Version string // the version of its program
	Address string // the address that it listens on
	Role    string // "leader", "follower", "candidate", …
	Term    Term
	Leader  NodeID // the leader of Term
	Epoch   uint32
	// Observing says that the node does not vote, although the membership has a voter with its id.
	// One reason is that this voter has another key. The other is Forgotten: the node's key may
	// have signed something that is missing from its log, as after a restore from an old backup, so
	// new votes could contradict the lost ones. Both stay set if such a node becomes an observer
	// with the same key.
	Observing, Forgotten bool
	// Recalling says that the node has just started or become a voter, and does not vote until a
	// quorum has told it what it signed before. Under CometBFT it says that the node has yet to
	// find the end of the chain.
	Recalling bool

	Last      Index // newest entry of the log
	Committed Index
	Executed  Index
	// ExecutedTime is the time of the newest executed entry; Clock is the node's own time.
	ExecutedTime, Clock Millis
	StateAt             Index // the entry that State refers to
	State               Hash  // the hash of the state after entry StateAt
	Certified           Index // newest snapshot that a quorum has signed
	Fetching            Index // checkpoint whose state is being fetched; 0: none

	Reachable  bool // the node hears from a quorum of voters
	Halted     bool
	ModeChange uint64 // the nonce of the newest halt, resume or upgrade
	Evidence   int    // the proofs that the node holds of misbehaviour by other nodes
	Quarantine string // why the node has stopped voting; empty: it has not

	CommandsWaiting int64
	QueuedWrites    int
	QueuedJobs      int
	FramesDropped   uint64
	LogBytes        int64
	StateBytes      int64
	SnapshotBytes   int64
	DiskFreeBytes   int64 // -1: not known
	DiskWaitMillis  int64 // how long the write or sync that is under way has taken

	Inbound InboundReport
	Work    WorkReport

	// Rules is the rules version in force, and RulesMax the newest that the program executes.
	// Programs that know only versions up to 2 report neither.
	Rules, RulesMax int

	// Stalled says why writes do not complete at this node. It is empty if no stall has been
	// detected, or if the node's release does not report it. A halt does not count as a stall,
	// unless the node has halted itself.
	Stalled string
	// Voter says that the node's membership lists it as a voter. Voters and Quorum are the sizes of
	// that membership and of its quorum; 0: not reported.
	Voter          bool
	Voters, Quorum int

	// Witnesses is the number of witnesses in the node's settings. WitnessProblem says why some of
	// them did not cosign when they were last asked.
	Witnesses      int
	WitnessProblem string
	// Cosigned is the newest entry that a witness has cosigned, and Archived the newest that juno
	// archive has stored. The ages are the times since the last success of each; -1: there was
	// none.
	Cosigned, Archived                   Index
	CosignedAgeMillis, ArchivedAgeMillis int64

	Peers  []PeerReport  // at most reportPeersMax
	Alarms []AlarmReport // oldest first

	// InodesLow says that the disk will soon be unable to hold another file.
	InodesLow bool
	// ClockOffsetMillis is how far the time of the newest entry was ahead of the node's clock when
	// it arrived; negative if it was behind. It is 0 if no new entry has arrived for a minute.
	ClockOffsetMillis int64

	Storage StorageReport

	// DeadlinesHeld says that no pending entry expires or is captured by time.
	DeadlinesHeld bool
	History       HistoryReport

	// CommitLatencyMicros is the median time from the submission of a command at this node to its
	// result, over the newest ones; 0: not measured.
	CommitLatencyMicros int64
	// Engine is the setting engine; empty: not reported.
	Engine string
}

// HistoryReport says which entries a node retains. A node may drop old entries from its log once an
// archive, a copy in a folder or a bucket, has them. The report is zero if the node does not send
// it.
type HistoryReport struct {
	// LogFrom is the first entry of the node's log, and From the first that it can query.
	LogFrom, From Index
	// Rebuild describes the rebuild of the entries before From; empty: none is under way.
	Rebuild string
	// LogKept and Archive are the settings log_kept and archive.
	LogKept, Archive string
	// Verified is the newest entry that was read back from an archive; 0: none was.
	Verified Index
	// ArchiveProblem says why the archive cannot be read or what it lacks, or names a successor of
	// the ledger.
	ArchiveProblem string
	// Primary says that the node commits its entries in the archive, and Standby that it follows
	// the entries which another directory commits there.
	Primary, Standby bool
	// Uploads counts the objects that a primary has committed since its start, UploadFailures its
	// failed attempts, and UploadMicros the time of both.
	Uploads, UploadFailures, UploadMicros int64
	// StandbyLagMillis is the time since a standby last had every committed entry.
	StandbyLagMillis int64
	// StandbyProblem says why a standby could not be promoted; empty: no reason is known.
	StandbyProblem string
}

// StorageReport is what a node knows of damage to its files.
type StorageReport struct {
	// Damage says what is damaged and not repaired yet; empty: nothing is known to be.
	Damage string
	// Found and Repaired count since the node started. Repair describes the newest repair.
	Found, Repaired uint64
	Repair          string
	// Scrubs counts the complete passes in which the node has reread its directory to find damage.
	// ScrubAgeMillis is the age of the newest; -1: there was none.
	Scrubs         uint64
	ScrubAgeMillis int64
	// ScrubbedBytes of about ScrubBytes have been read in the pass that is under way.
	ScrubbedBytes, ScrubBytes int64
}

// InboundReport counts the connections to a node's port, and what the node has refused there since
// the port was opened. A connection begins with the transport's handshake, such as ZeroMQ's CURVE,
// and then a hello, the message in which the other side says who it is. Later messages are frames.
type InboundReport struct {
	Newcomers, NewcomersMax int // connections without a valid hello
	Clients, ClientsMax     int // connections of clients
	Admins, AdminsMax       int // connections of administrators

	Handshakes uint64 // refused: no CURVE handshake, or a key that is not admitted
	Hellos     uint64 // refused: malformed, for another cluster, or of another identity
	Silent     uint64 // connections closed for a late or missing hello, or as too many
	Conns      uint64 // refused: too many connections of one key, or of all
	Frames     uint64 // refused: too long, over the rate of their key, or unauthorized
}

// PostgresReport counts the activity at the PostgreSQL port since it was opened.
type PostgresReport struct {
	Open       int64  // connections that are open
	Accepted   uint64 // connections accepted in total
	Refused    uint64 // accepted connections whose startup or login failed
	Statements uint64 // statements executed
	Errors     uint64 // errors sent to clients, not counting the ones that end a connection
	Received   uint64 // bytes received from clients after their startup messages
	Sent       uint64 // bytes sent
}

// Refused returns the number of all refusals.
func (i InboundReport) Refused() uint64 {
	return i.Handshakes + i.Hellos + i.Silent + i.Conns + i.Frames
}

// WorkReport counts a node's work since it started. It shows what commands cost, independently of
// the machine's speed.
type WorkReport struct {
	Syncs       uint64 // syncs of the log, which must precede votes and answers
	Messages    uint64 // messages sent to other members
	SyncReplies uint64 // the part of Messages that were sync replies, by which members catch up
	Signed      uint64 // signatures made
	Verified    uint64 // signatures checked
}

// PeerReport is one node's view of another member, its peer.
type PeerReport struct {
	Node      NodeID
	Connected bool   // whether this node reaches the peer
	Problem   string // why it does not reach the peer
	Version   string // the version of the peer's program
	// HeardMillis is the age of the peer's newest vote, which shows that the peer reaches this
	// node; -1: no vote has arrived in this run. Another engine than Juno's own uses other signs of
	// life than votes.
	HeardMillis int64
	Committed   Index  // the commit index in that vote
	Refused     uint64 // how many of the peer's messages were refused
	Refusal     string // why its newest refused message was refused
	// RoundTripMicros is how long its answers to probes take; 0: it has not answered lately.
	RoundTripMicros int64
}

// AlarmReport is something that an operator should look at.
type AlarmReport struct {
	Time Millis
	Text string
}

// DiskLowBytes is the amount of free space below which a node warns. A node stops when 128 MiB are
// left, and an operator needs time to react before then.
const DiskLowBytes = 1 << 30

// reportPeersMax limits the peers in a report. It allows for all voters and some observers.
const reportPeersMax = 2 * VotersMax

// reportField is a field of a report with its name.
type reportField struct {
	name string
	at   any // pointer to the field
}

// fields lists all fields except Peers and Alarms, in the order in which they are shown.
func (r *NodeReport) fields() []reportField {
	return slices.Concat([]reportField{
		{"node", &r.Node},
		{"version", &r.Version},
		{"address", &r.Address},
		{"role", &r.Role},
		{"observing", &r.Observing},
		{"votes forgotten", &r.Forgotten},
		{"votes asked for", &r.Recalling},
		{"term", &r.Term},
		{"leader", &r.Leader},
		{"epoch", &r.Epoch},
		{"last index", &r.Last},
		{"commit index", &r.Committed},
		{"executed index", &r.Executed},
		{"executed time", &r.ExecutedTime},
		{"clock", &r.Clock},
		{"state hash at", &r.StateAt},
		{"state hash", &r.State},
		{"certified snapshot", &r.Certified},
		{"fetching snapshot", &r.Fetching},
		{"quorum reachable", &r.Reachable},
		{"halted", &r.Halted},
		{"mode change", &r.ModeChange},
		{"evidence", &r.Evidence},
		{"quarantine", &r.Quarantine},
		{"commands waiting", &r.CommandsWaiting},
		{"queued writes", &r.QueuedWrites},
		{"queued executions", &r.QueuedJobs},
		{"frames dropped", &r.FramesDropped},
		{"log bytes", &r.LogBytes},
		{"state bytes", &r.StateBytes},
		{"snapshot bytes", &r.SnapshotBytes},
		{"disk free bytes", &r.DiskFreeBytes},
		{"disk wait ms", &r.DiskWaitMillis},
		{"connections without hello", &r.Inbound.Newcomers},
		{"connections without hello max", &r.Inbound.NewcomersMax},
		{"client connections", &r.Inbound.Clients},
		{"client connections max", &r.Inbound.ClientsMax},
		{"administrator connections", &r.Inbound.Admins},
		{"administrator connections max", &r.Inbound.AdminsMax},
		{"refused handshakes", &r.Inbound.Handshakes},
		{"refused hellos", &r.Inbound.Hellos},
		{"refused connections", &r.Inbound.Conns},
		{"refused frames", &r.Inbound.Frames},
		{"closed without hello", &r.Inbound.Silent},
		{"syncs", &r.Work.Syncs},
		{"messages sent", &r.Work.Messages},
		{"sync replies sent", &r.Work.SyncReplies},
		{"signatures made", &r.Work.Signed},
		{"signatures checked", &r.Work.Verified},
		{"rules version", &r.Rules},
		{"rules version max", &r.RulesMax},
		{"stalled", &r.Stalled},
		{"voter", &r.Voter},
		{"voters", &r.Voters},
		{"quorum", &r.Quorum},
		{"witnesses", &r.Witnesses},
		{"witness problem", &r.WitnessProblem},
		{"cosigned index", &r.Cosigned},
		{"cosigned age ms", &r.CosignedAgeMillis},
		{"archived index", &r.Archived},
		{"archived age ms", &r.ArchivedAgeMillis},
		{"inodes low", &r.InodesLow},
		{"clock offset ms", &r.ClockOffsetMillis},
	}, r.Storage.fields(), []reportField{{"deadlines held", &r.DeadlinesHeld}}, r.History.fields(),
		[]reportField{{"commit latency us", &r.CommitLatencyMicros}, {"engine", &r.Engine}})
}

func (h *HistoryReport) fields() []reportField {
	return []reportField{
		{"log from", &h.LogFrom},
		{"history from", &h.From},
		{"history rebuild", &h.Rebuild},
		{"log kept", &h.LogKept},
		{"archive", &h.Archive},
		{"archive verified index", &h.Verified},
		{"archive problem", &h.ArchiveProblem},
		{"primary", &h.Primary},
		{"standby", &h.Standby},
		{"uploads", &h.Uploads},
		{"upload failures", &h.UploadFailures},
		{"upload us", &h.UploadMicros},
		{"standby lag ms", &h.StandbyLagMillis},
		{"standby problem", &h.StandbyProblem},
	}
}

func (s *StorageReport) fields() []reportField {
	return []reportField{
		{"damage", &s.Damage},
		{"damage found", &s.Found},
		{"damage repaired", &s.Repaired},
		{"last repair", &s.Repair},
		{"scrubs", &s.Scrubs},
		{"scrub age ms", &s.ScrubAgeMillis},
		{"scrubbed bytes", &s.ScrubbedBytes},
		{"scrub bytes", &s.ScrubBytes},
	}
}

func (p *PeerReport) fields() []reportField {
	return []reportField{
		{"node", &p.Node},
		{"connected", &p.Connected},
		{"problem", &p.Problem},
		{"version", &p.Version},
		{"heard ms", &p.HeardMillis},
		{"commit index", &p.Committed},
		{"refused", &p.Refused},
		{"refusal", &p.Refusal},
		{"round trip us", &p.RoundTripMicros},
	}
}

func (a *AlarmReport) fields() []reportField {
	return []reportField{{"time", &a.Time}, {"text", &a.Text}}
}

// value returns the field as the value of a fact: an Integer for a number, and otherwise a Text.
func (f *reportField) value() Value {
	switch at := f.at.(type) {
	case *bool:
		if *at {
			return TextValue("yes")
		}
		return TextValue("no")
	case *string:
		return TextValue(*at)
	case *NodeID:
		if *at == 0 {
			return TextValue("")
		}
		return TextValue(at.String())
	case *Term:
		return TextValue(at.String())
	case *Hash:
		return TextValue(at.String())
	case *Millis:
		return TextValue(at.String())
	case *Index:
		return IntegerValue(int64(*at))
	case *uint64:
		return IntegerValue(int64(*at))
	case *uint32:
		return IntegerValue(int64(*at))
	case *int64:
		return IntegerValue(*at)
	case *int:
		return IntegerValue(int64(*at))
	}
	panic(fmt.Sprintf("field %q of a report has type %T", f.name, f.at))
}

// set is the inverse of value. A text that does not parse leaves the field unchanged, because the
// reporting node is not trusted.
func (f *reportField) set(v *Value) {
	switch at := f.at.(type) {
	case *bool:
		*at = v.Text == "yes"
	case *string:
		*at = v.Text
	case *NodeID:
		setParsed(at, v.Text, ParseNodeID)
	case *Term:
		setParsed(at, v.Text, ParseTerm)
	case *Hash:
		setParsed(at, v.Text, ParseHash)
	case *Millis:
		setParsed(at, v.Text, ParseMillis)
	case *Index:
		*at = Index(v.Integer)
	case *uint64:
		*at = uint64(v.Integer)
	case *uint32:
		*at = uint32(v.Integer)
	case *int64:
		*at = v.Integer
	case *int:
		*at = int(v.Integer)
	}
}

func setParsed[T any](at *T, text string, parse func(string) (T, error)) {
	if v, err := parse(text); err == nil {
		*at = v
	}
}

// Names of the lists. The facts of their elements are named "peer 1 node", "alarm 3 text".
const (
	peerFacts  = "peer"
	alarmFacts = "alarm"
)

// Facts returns the report as facts, in the order to be shown.
func (r *NodeReport) Facts() []Fact {
	var all []Fact
	add := func(prefix string, fields []reportField) {
		for i := range fields {
			all = append(all, Fact{Name: prefix + fields[i].name, Value: fields[i].value()})
		}
	}
	add("", r.fields())
	for i := range r.Peers[:min(len(r.Peers), reportPeersMax)] {
		add(fmt.Sprintf("%s %d ", peerFacts, i+1), r.Peers[i].fields())
	}
	for i := range r.Alarms {
		add(fmt.Sprintf("%s %d ", alarmFacts, i+1), r.Alarms[i].fields())
	}
	return all
}

// ReadNodeReport reads what Facts returned, on another machine and perhaps in another version.
// Texts are made safe to show (Clean).
func ReadNodeReport(facts []Fact) *NodeReport {
	r := &NodeReport{DiskFreeBytes: -1, CosignedAgeMillis: -1, ArchivedAgeMillis: -1}
	r.Storage.ScrubAgeMillis = -1
	own := byName(r.fields())
	var element map[string]reportField // the fields of the peer or alarm that is being read
	var newest string                  // identifies that peer or alarm, such as "peer1"
	for i := range facts {
		name, v := facts[i].Name, facts[i].Value
		v.Text = Clean(v.Text)
		if f, ok := own[name]; ok {
			f.set(&v)
			continue
		}
		words := strings.SplitN(name, " ", 3)
		if len(words) < 3 {
			continue
		}
		// The facts of one peer or alarm are consecutive, so another prefix begins the next
		// element.
		if at := words[0] + words[1]; at != newest {
			newest = at
			switch words[0] {
			case peerFacts:
				r.Peers = append(r.Peers, PeerReport{HeardMillis: -1})
				element = byName(r.Peers[len(r.Peers)-1].fields())
			case alarmFacts:
				r.Alarms = append(r.Alarms, AlarmReport{})
				element = byName(r.Alarms[len(r.Alarms)-1].fields())
			default:
				element = nil
			}
		}
		if f, ok := element[words[2]]; ok {
			f.set(&v)
		}
	}
	return r
}

func byName(fields []reportField) map[string]reportField {
	all := make(map[string]reportField, len(fields))
	for _, f := range fields {
		all[f.name] = f
	}
	return all
}

// MarshalJSON returns an object with all fields, in their order: numbers and booleans as such,
// everything else as text.
func (r *NodeReport) MarshalJSON() ([]byte, error) {
	o := &jsonObject{}
	o.fields(r.fields())
	peers, alarms := []json.RawMessage{}, []json.RawMessage{}
	for i := range r.Peers {
		p := &jsonObject{}
		p.fields(r.Peers[i].fields())
		peers = append(peers, p.end())
	}
	for i := range r.Alarms {
		a := &jsonObject{}
		a.fields(r.Alarms[i].fields())
		alarms = append(alarms, a.end())
	}
	o.add("peers", peers)
	o.add("alarms", alarms)
	return o.end(), o.err
}

// jsonObject is an object whose members keep their order.
type jsonObject struct {
	b   []byte
	err error
}

// fields adds the fields of a report as members, with underscores for the spaces in their names.
func (o *jsonObject) fields(all []reportField) {
	for i := range all {
		var value any
		switch v := all[i].value(); {
		case v.Kind == Integer:
			value = v.Integer
		default:
			value = v.Text
			if is, ok := all[i].at.(*bool); ok {
				value = *is
			}
		}
		o.add(strings.ReplaceAll(all[i].name, " ", "_"), value)
	}
}

func (o *jsonObject) add(name string, value any) {
	b, err := json.Marshal(value)
	if err != nil && o.err == nil {
		o.err = err
	}
	separator := byte(',')
	if len(o.b) == 0 {
		separator = '{'
	}
	o.b = append(append(append(append(o.b, separator, '"'), name...), '"', ':'), b...)
}

func (o *jsonObject) end() json.RawMessage { return append(o.b, '}') }

// Finding is the outcome of one check, such as an audit makes, over the entries [From, To).
type Finding struct {
	Check    string // "chain", "signatures", "proofs", "state", "balances", …
	From, To Index
	Items    uint64 // how many things were checked
	OK       bool
	FirstBad Index // the first entry that is wrong; 0 if OK
	Expected string
	Actual   string
	Detail   string
}

// String describes the finding in one line, for people.
func (f *Finding) String() string {
	if f.OK {
		return fmt.Sprintf("%s of entries %d to %d: %d checked, ok. %s", f.Check, f.From, f.To-1,
			f.Items, f.Detail)
	}
	return fmt.Sprintf("%s: entry %d: %s (expected %s, found %s)", f.Check, f.FirstBad, f.Detail,
		orNothing(f.Expected), orNothing(f.Actual))
}

func orNothing(s string) string {
	if s == "" {
		return "nothing"
	}
	return s
}

// Fail records a fault at an entry, unless a fault at the same or an earlier entry is recorded
// already. The finding must have begun with OK set.
func (f *Finding) Fail(at Index, expected, actual, detail string) {
	if !f.OK && f.FirstBad <= at {
		return
	}
	f.OK, f.FirstBad = false, at
	f.Expected, f.Actual, f.Detail = expected, actual, detail
}
