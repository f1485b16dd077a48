package main

import (
	"juno/internal/cli"
	"juno/internal/sql/parse"
)

// suggest returns advice for a mistyped subcommand, or for one that other databases have.
func suggest(word string, verbs []cli.Verb) string {
	switch word {
	case "serve", "start", "run", "web", "ui":
		return "juno gateway serves a ledger, and juno server runs a node of a cluster"
	case "sql", "query", "psql", "repl", "console", "exec":
		return "juno shell DIR -c 'SELECT …' runs a query"
	case "create", "new":
		return "juno init DIR creates a ledger"
	case "failover", "switchover", "takeover":
		return "juno help promote says how a standby takes over; see docs/operate/FAILOVER.md"
	case "standby", "replica", "follow":
		return "juno gateway DIR --archive ARCHIVE --standby keeps a standby, and juno promote " +
			"lets it take over; see docs/operate/FAILOVER.md"
	case "dump", "copy":
		return "juno help export lists the ways to copy data out"
	}
	var names []string
	for _, v := range verbs {
		names = append(names, v.Name)
	}
	return parse.Nearest(word, names)
}
