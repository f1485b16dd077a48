package unpack

import "os"

// Unlimited is a node.Options.Lookup for a ledger that only a subcommand queries. The
// limits in the settings protect a service from its users, and must not end a restore or a
// failover. Unlimited therefore raises a query's limits on time and rows, and takes all other
// variables from the environment.
func Unlimited(name string) (string, bool) {
	switch name {
	case "JUNO_QUERY_TIME":
		return "24h", true
	case "JUNO_QUERY_ROWS_MAX":
		return "1000000000", true
	}
	return os.LookupEnv(name)
}
