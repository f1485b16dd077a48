package serve

import (
	"flag"
	"time"

	"juno/internal/access/proxy"
	"juno/internal/write/transaction"
)

// Flags are the settings that every program that serves a ledger takes.
type Flags struct {
	// Postgres is the address of the PostgreSQL port. If it is empty, that port is not served.
	Postgres string
	// Tokens is the path of the token file. If it is empty, Start serves only its own system user
	// and root, and only on loopback addresses. With StartBooks each book has its own file.
	Tokens string
	// AcceptOldTokens lets a copy admit tokens while it cannot read the revocations in its archive.
	// Only juno gateway has this flag.
	AcceptOldTokens bool
	// Cert and Key are the paths of the TLS certificate and its key. Both are empty without TLS.
	Cert, Key string
	// Hosts lists the host names that the HTTP port accepts besides IP addresses and localhost,
	// separated by commas. It needs tokens. If it is empty, a port with tokens accepts every name.
	Hosts string
	// SignAs is the client whose key signs the unsigned commands of callers. It may be empty.
	SignAs string
	// RecordCallers adds the name of the caller's token to each command that is signed as SignAs.
	RecordCallers bool
	// RequireTLS makes the start fail unless both ports accept only TLS.
	RequireTLS bool
	// Plaintext lets a port that other machines can reach go without TLS. With a certificate, it
	// lets PostgreSQL clients choose.
	Plaintext bool
	// Transactions is the setting juno.transactions of new PostgreSQL sessions.
	Transactions transaction.Mode
	// Trust names the reverse proxies in front of the HTTP port.
	Trust proxy.Trust
	// AccessLog adds reads and logins to the log.
	AccessLog bool
	// LogSlow is how long a statement or a lock wait lasts before it is logged. With 0, none is
	// logged.
	LogSlow time.Duration
	// WriteTimeout limits how long a write waits for a quorum and for its outcome. 0 means no
	// limit, or client.DefaultTimeout for a gateway that connects to a cluster.
	WriteTimeout time.Duration
}

// Add defines the flags.
func (f *Flags) Add(set *flag.FlagSet) {
	set.StringVar(&f.Postgres, "pg", "",
		"also serve the PostgreSQL protocol at this `host:port`")
	set.StringVar(&f.Tokens, "tokens", "", "`file` of authentication tokens and their permissions")
	set.StringVar(&f.Cert, "tls-cert", "", "TLS certificate `file`")
	set.StringVar(&f.Key, "tls-key", "", "TLS private key `file`")
	set.BoolVar(&f.RequireTLS, "require-tls", false,
		"do not start unless both ports accept only TLS, as they do with a certificate")
	set.BoolVar(&f.Plaintext, "plaintext", false,
		"let tokens and payments cross the network without TLS")
	set.StringVar(&f.Hosts, "host", "", "with tokens, accept only these host `names`, such as "+
		"a.example,b.example")
	set.StringVar(&f.SignAs, "sign-as", "",
		"sign unsigned commands as this `client`; any caller with write access can spend its funds")
	set.BoolVar(&f.RecordCallers, "record-callers", false,
		"with --sign-as, record the name of each write's token in the ledger, permanently")
	set.Var(&f.Transactions, "transactions", transaction.ModeUsage)
	set.Var(&f.Trust.Proxies, "trusted-proxy",
		"accept X-Forwarded headers from these `addresses`, such as 127.0.0.1,10.0.0.0/24")
	set.Var(&f.Trust.UserHeader, "user-header",
		"`header` in which a trusted proxy names the user, a line of the tokens file")
	set.BoolVar(&f.AccessLog, "access-log", false, "also log reads, logins and failed logins")
	set.DurationVar(&f.LogSlow, "log-slow", 5*time.Second,
		"log statements and lock waits that last longer than this `duration`; 0 logs none")
	set.DurationVar(&f.WriteTimeout, "write-timeout", 0,
		"stop waiting for a write after this `duration`; a write that found no quorum in that "+
			"time is not sent (default: no limit, or 30s with --connect)")
}

// AddToNode defines the flags of a node, which serves HTTP only where --gateway says.
func (o *Options) AddToNode(set *flag.FlagSet) {
	set.StringVar(&o.HTTP, "gateway", "",
		"also serve HTTP at this `host:port`; see juno help gateway")
	o.Add(set)
}
