package sql

import (
	"strconv"

	"juno"
	"juno/internal/command/journal"
)

// The rows of the tables, as a Source hands them over. Most columns show empty text, zero indexes,
// zero times and zero hashes as NULL, but not a zero amount. Scale is the number of decimal places
// that the currency fixes, ScaleNone if it fixes none; the *_minor columns come from it.

// ScaleNone says that a currency fixes no number of decimal places.
const ScaleNone int8 = -1

// AccountRow is one account in one currency.
type AccountRow struct {
	Name         string
	Currency     string
	Balance      juno.Amount
	Scale        int8
	OwnerKey     juno.KeyID
	Floor        juno.Amount    // the balance must not go below it
	HasFloor     bool           // false: the account may be overdrawn without limit
	Guard        string         // who may spend from it instead of OwnerKey; empty: no guard
	Status       string         // "open", "blocked", "frozen", "closed"
	OwnStatus    journal.Status // without AccountScan.StatusAbove, the same as Status
	OpenedIndex  juno.Index
	OpenedAt     juno.Millis
	UpdatedIndex juno.Index
	UpdatedAt    juno.Millis
	Version      uint64      // how many changes the balance has seen; 0 without a balance
	Kind         string      // "asset", "liability", "equity", "income", "expense"; empty: none
	Ceiling      juno.Amount // the balance must not go above it
	HasCeiling   bool
	Bounds       journal.Bounds // its min and its max
	Tags         string         // a JSON object; empty: none
	Currencies   string         // the currencies that it takes, as a JSON array; empty: all
	// PendingDebits and PendingCredits are the sums of its open pending entries.
	PendingDebits, PendingCredits juno.Amount
}

// AccountChangeRow is an account right after one change of it.
type AccountChangeRow struct {
	AccountRow
	Change      string      // "created" or "changed"
	Delta       juno.Amount // balance after minus balance before
	LogIndex    juno.Index
	Actor       string // who signed the command
	CommittedAt juno.Millis
}

// CurrencyRow is one currency.
type CurrencyRow struct {
	Name         string
	Scale        int8
	Issuer       string // the issuance account; empty: it is hidden, and so is Supply
	Supply       juno.Amount
	CreatedIndex juno.Index
	IssuerGuard  string // who may issue it
}

// TransferRow is one movement from one account to another.
type TransferRow struct {
	LogIndex    juno.Index
	Op          uint32 // position within its command, from 0
	Source      string
	Target      string
	Currency    string
	Amount      juno.Amount
	Scale       int8
	Kind        string
	Reference   string
	Memo        string
	Actor       string
	CommittedAt juno.Millis
	Date        string // accounting date, YYYY-MM-DD
	Entry       uint32 // position of its journal entry within the command, from 0
	ID          string // payment_id; empty if that is TransferID
}

// TransferID returns the name of the movement.
func (r *TransferRow) TransferID() string {
	return string(AppendTransferID(nil, r.LogIndex, r.Op))
}

// AppendTransferID appends the name of a movement: its entry and its place in the command, as in
// "4711.0".
func AppendTransferID(b []byte, index juno.Index, op uint32) []byte {
	return strconv.AppendUint(append(strconv.AppendUint(b, uint64(index), 10), '.'), uint64(op), 10)
}

// PostingRow is a debit or a credit. Per journal entry and currency debits equal credits.
type PostingRow struct {
	LogIndex     juno.Index
	Op           uint32
	Account      string
	Currency     string
	Side         byte // 'D' or 'C'
	Amount       juno.Amount
	BalanceAfter juno.Amount
	Actor        string
	CommittedAt  juno.Millis
	Date         string // accounting date, YYYY-MM-DD
	Reference    string
	Memo         string
	Entry        uint32 // position of its journal entry within the command, from 0
	// TransferShift is the Op of the posting's transfer minus its own Op: a posting with Op 3 and
	// TransferShift -1 belongs to the transfer "INDEX.2". NoTransfer is set if the posting belongs
	// to no single transfer.
	TransferShift int32
	NoTransfer    bool
}

// CommandRow is one client command and what became of it.
type CommandRow struct {
	LogIndex    juno.Index
	Client      string
	KeyID       juno.KeyID
	RequestID   juno.RequestID
	Kind        string
	Body        string
	Status      string // "applied" or "refused"
	ErrorCode   string
	Result      string
	Cost        uint64
	CommittedAt juno.Millis
	// Cosigners is the clients that cosigned an applied command, as a JSON array; empty for none.
	Cosigners string
	// Authority says for whom the client has signed the command, and under which limits.
	journal.Authority
}

// LogRow is one entry of the log.
type LogRow struct {
	LogIndex    juno.Index
	Term        juno.Term
	Leader      juno.NodeID
	Kind        string
	PayloadHash juno.Hash
	Hash        juno.Hash // chain hash at this entry
	PrevHash    juno.Hash
	Bytes       int // the length of the payload
	CommittedAt juno.Millis
	Payload     string // the bytes that PayloadHash is the hash of
	// Description says what the entry records. It is empty unless LogScan.Describe asks for it.
	Description string
	// Concealed is set if the reader may not see Payload, PayloadHash and Bytes.
	Concealed bool
}

// ProofRow is one node's signature over a position of the chain.
type ProofRow struct {
	LogIndex   juno.Index
	CoversFrom juno.Index // the signature covers entries [CoversFrom, LogIndex]
	Node       juno.NodeID
	KeyID      juno.KeyID
	SignedHash juno.Hash
	Signature  juno.Signature
}

// KeyRow is one key and the part of the log it is valid in.
type KeyRow struct {
	KeyID        juno.KeyID
	Subject      string
	Role         string
	PublicKey    juno.PublicKey
	ValidFrom    juno.Index
	ValidTo      juno.Index // first index it is no longer valid at; 0: valid
	IntroducedBy juno.KeyID
	RevokedBy    juno.KeyID
}

// NodeRow is one member of the cluster as this node sees it.
type NodeRow struct {
	Node         juno.NodeID
	Address      string
	Role         string
	Voting       bool
	Term         juno.Term
	CommitIndex  juno.Index
	AppliedIndex juno.Index
	Hash         juno.Hash
	StateHash    juno.Hash // after the entry StateIndex
	StateIndex   juno.Index
	LastSeen     juno.Millis
	Lag          uint64 // entries behind this node's commit index
}

// EvidenceRow is a proof of misbehaviour, such as two signed statements that an honest node would
// never both make.
type EvidenceRow struct {
	EvidenceID string
	Kind       string
	Node       juno.NodeID
	LogIndex   juno.Index
	StatementA []byte
	StatementB []byte
	FoundAt    juno.Millis
}

// DeniedRow is a command that was refused before it reached the log.
type DeniedRow struct {
	At          juno.Millis
	Client      string
	Reason      string
	CommandHash juno.Hash
}

// SettingRow is one setting of the ledger.
type SettingRow struct {
	Name     string
	Value    string
	SetIndex juno.Index
}
