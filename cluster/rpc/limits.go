package rpc

import "time"

// Version is the version of all frames.
const Version = 1

// Limits of the protocol. A frame that breaks one is refused as malformed.
const (
	// FrameBytesMax bounds every frame: a batch of 1 MiB of commands fits with its head, and so
	// does the genesis with the most clients, or the largest end of an epoch.
	FrameBytesMax = 4 << 20
	// RequestBytesMax bounds a request that comes in parts: the largest atomic batch fits, and so
	// does a query with the writes of a transaction.
	RequestBytesMax = 24 << 20
	// PartBytes is how much of it one Part holds. Other requests wait behind PartsAhead of them.
	PartBytes, PartsAhead = 256 << 10, 4
	// SubmitItemsMax bounds the things that one frame submits.
	SubmitItemsMax = 4096
	// AskRequestsMax bounds the requests that one frame asks about.
	AskRequestsMax = 4096
	// QueryBytesMax bounds a query: what one command may have.
	QueryBytesMax = 64 << 10
	// CellBytesMax bounds one cell of an answer, and with it a row of few columns.
	CellBytesMax = 1 << 20
	// ColumnsMax is SQLite's limit for the columns of an answer.
	ColumnsMax = 2000
	// rowsMax bounds the rows of one frame; StreamFrameBytes is reached long before.
	rowsMax = 1 << 16
	// StreamFrameBytes is how much a frame of a stream holds, if no row is larger.
	StreamFrameBytes = 64 << 10
	// CreditFirst is how many frames a stream may send before its first Credit.
	CreditFirst = 8
	// CreditMax bounds what may be granted ahead.
	CreditMax = 1024
	// NamesMax bounds the names of one completion.
	NamesMax = 1000
	// EpochsMax bounds the ends of epochs in one Info.
	EpochsMax = 64
	// epochsBytesMax is where a server stops adding ends of epochs to an Info.
	epochsBytesMax = 256 << 10
	// textBytesMax bounds words for people, and names of facts.
	textBytesMax = 16 << 10
	// factsMax bounds the facts of a status.
	factsMax = 4096
	// snapshotsMax bounds the snapshots of a list.
	snapshotsMax = 1000
	// adminBytesMax bounds what administrators hand in.
	adminBytesMax = 1 << 20
	// TimeoutMax bounds how long a request may take, whatever its client says.
	TimeoutMax = 10 * time.Minute
	// SessionLease is how long a session stays open without a request.
	SessionLease = 15 * time.Second
)

// Limits of what one session can have under way.
const (
	// sessionRequestsMax bounds the requests of a session that are being answered, streams
	// included: what a shell, or a program with a few threads, has at once.
	sessionRequestsMax = 32
	// sessionCommandsMax bounds the commands of a session that have no outcome: the request window
	// of a client, and a few batches that come again.
	sessionCommandsMax = 16 << 10
	// sessionBytesMax bounds the bytes of those commands.
	sessionBytesMax = 16 << 20
	// clientSessionsMax bounds the sessions of one key.
	clientSessionsMax = 64
	// sessionsMax bounds the sessions of a server.
	sessionsMax = 4096
)

// What a server answers at once, commands apart. Each request is a goroutine, and most of them are
// a statement of SQL, which may take all the time that it has. So what takes none has slots of its
// own, and so do administrators: they have to halt a ledger whose clients use up everything.
const (
	requestsMax      = 256 // of all clients
	keyRequestsMax   = 64  // of one key, in all of its sessions
	briefMax         = 256 // that only look at what the node has at hand
	keyBriefMax      = 32
	adminRequestsMax = 64 // of administrators
)

// Limits of the requests that come in parts, from the first part until they are answered.
const (
	keyPartsBytesMax = 2 * RequestBytesMax // of one key, in all of its sessions
	partsBytesMax    = 8 * RequestBytesMax // of all keys
	// keyPartRate is how many bytes of one key's parts are answered in a second: half of the rate
	// at which a transport ends the connections of that key.
	keyPartRate = 32 << 20
)
