package rpc

import "time"

// Version is the version of all frames.
const Version = 1

// These constants are the limits and times of the protocol. The parsers refuse a frame in which a
// field exceeds its limit, but do not enforce StreamFrameBytes and epochsBytesMax.
const (
	// FrameBytesMax bounds every frame. It is enough for a batch with 1 MiB of commands, for a
	// genesis with the maximum number of clients, and for the largest epoch change.
	FrameBytesMax = 4 << 20
	// RequestBytesMax bounds a request that is sent in parts. It is enough for the largest atomic
	// batch, and for a query with the writes of a transaction.
	RequestBytesMax = 24 << 20
	// PartBytes is the number of bytes in each Part but the last. A client sends at most PartsAhead
	// unanswered parts of a request, so that its other requests need not wait behind all of it.
	PartBytes, PartsAhead = 256 << 10, 4
	// SubmitItemsMax bounds the submissions in one Submit.
	SubmitItemsMax = 4096
	// AskRequestsMax bounds the requests that one frame asks about.
	AskRequestsMax = 4096
	// QueryBytesMax bounds the text of a query. It equals the limit for the text of a command.
	QueryBytesMax = 64 << 10
	// CellBytesMax bounds one cell of a query result.
	CellBytesMax = 1 << 20
	// ColumnsMax bounds the columns of a query result. It equals SQLite's limit.
	ColumnsMax = 2000
	// rowsMax bounds the rows of one frame. A frame reaches StreamFrameBytes long before that.
	rowsMax = 1 << 16
	// StreamFrameBytes bounds the data in one frame of a stream, unless a single row is larger.
	StreamFrameBytes = 64 << 10
	// CreditFirst is how many frames a stream may send before its first Credit.
	CreditFirst = 8
	// CreditMax bounds the frames that a stream may be granted and not have sent yet.
	CreditMax = 1024
	// NamesMax bounds the account names in the answer to one Complete.
	NamesMax = 1000
	// EpochsMax bounds the epoch changes in one Info.
	EpochsMax = 64
	// epochsBytesMax is the size at which a server stops adding epoch changes to an Info.
	epochsBytesMax = 256 << 10
	// textBytesMax bounds error messages, hints, warnings, and the names of columns and facts.
	textBytesMax = 16 << 10
	// factsMax bounds the facts of a status.
	factsMax = 4096
	// snapshotsMax bounds the snapshots of a list.
	snapshotsMax = 1000
	// adminBytesMax bounds the payload of an Admin request.
	adminBytesMax = 1 << 20
	// TimeoutMax bounds how long a request may take, whatever its client says.
	TimeoutMax = 10 * time.Minute
	// SessionLease is how long a session stays open without a request.
	SessionLease = 15 * time.Second
)

// These constants limit the sessions, and the work that one session can have in progress.
const (
	// sessionRequestsMax bounds the requests of a session that are being answered, including
	// streams. It is enough for a shell, or for a program with a few threads.
	sessionRequestsMax = 32
	// sessionCommandsMax bounds the commands of a session that have no outcome yet, apart from one
	// atomic batch that exceeds the limits by itself (see session.take). It is enough for the 4,096
	// request ids that a client may use at a time, and for a few batches that are sent again.
	sessionCommandsMax = 16 << 10
	// sessionBytesMax bounds the bytes of those commands.
	sessionBytesMax = 16 << 20
	// clientSessionsMax bounds the sessions of one key.
	clientSessionsMax = 64
	// sessionsMax bounds the sessions of a server.
	sessionsMax = 4096
)

// These constants limit the requests that a server answers at a time in goroutines of their own.
// Most of them are SQL statements, which may run until their timeout. So the brief requests, such
// as Hello and Position, have separate slots. So do administrators, who must be able to halt a
// ledger whose clients have used up all other slots.
const (
	requestsMax      = 256 // for all clients together
	keyRequestsMax   = 64  // for one key, in all of its sessions
	briefMax         = 256 // for the brief requests of all clients; see slotsFor
	keyBriefMax      = 32  // for the brief requests of one key
	adminRequestsMax = 64  // for all administrators together
)

// These constants limit the memory of requests that arrive in parts. A request counts from its
// first part until it is answered or, for a Submit, handed to the node.
const (
	keyPartsBytesMax = 2 * RequestBytesMax // for one key, in all of its sessions
	partsBytesMax    = 8 * RequestBytesMax // for all keys together
	// keyPartRate is how many bytes of one key's parts are acknowledged per second. Delaying the
	// acknowledgements slows the client down to half of the rate at which the transport would close
	// its connections (wire.RequestRateDefault).
	keyPartRate = 32 << 20
)
