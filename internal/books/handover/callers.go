package handover

import "juno"

// Version 3 of the format adds the callers, and version 4 the limits of their commands.

var (
	callersStatement = statement{
		text: "SELECT log_index, actor, caller FROM callers WHERE " + inPage +
			" ORDER BY log_index LIMIT :rows",
		columns: 3, ofLog: true,
	}
	callersFile = file{
		"callers.csv", "the caller of every command that names one, also outside the period",
		[]column{indexColumn, actorColumn, {"caller", "text", "name for which the actor signed"}},
	}
	limitsStatement = statement{
		text: "SELECT log_index, actor, caller, plain, within FROM callers WHERE " + inPage +
			" ORDER BY log_index LIMIT :rows",
		columns: 5, ofLog: true,
	}
	limitsFile = file{
		callersFile.name, "every command that names its caller or limits, also outside the period",
		[]column{
			indexColumn,
			actorColumn,
			{"caller", "text", "name for which the actor signed, or empty"},
			{"plain", "boolean", "whether it ran without the rights of an operator"},
			{"within", "text", "account prefixes that limited it, as a JSON array, or empty"},
		},
	}
	// capturesStatement links a capture to the command that has authorized it. A scheduled payment
	// has no command of its own, and so no other caller.
	capturesStatement = statement{
		text: "SELECT log_index, entry, (SELECT p.log_index FROM pending_entries p " +
			"WHERE p.reference = j.captures_reference AND p.actor = j.captures_actor) AS placed " +
			"FROM journal j WHERE " + inPage + inPeriod + " AND captures_reference IS NOT NULL " +
			"ORDER BY log_index, entry LIMIT :rows",
		columns: 3, ofLog: true,
	}
	capturesFile = file{
		"captures.csv", "where the pending entry of each capture in entry_links.csv was placed",
		[]column{
			indexColumn,
			entryColumn,
			{"placed_index", "integer", "log index of the command that placed the pending entry"},
		},
	}
)

// callers returns the statement and the columns of callers.csv in the package's version.
func (r *Report) callers() (statement, *file) {
	if r.Version > limitlessVersion {
		return limitsStatement, &limitsFile
	}
	return callersStatement, &callersFile
}

func (b *builder) callers() error {
	s, f := b.report.callers()
	return b.table(f, func(t *table) error {
		return b.each(f.name, s, func(row []juno.Value) error {
			// Version 3 has no place for a command that carries only the limits of its caller.
			if b.report.Version == limitlessVersion && row[2].Kind == juno.Null {
				return nil
			}
			return t.add(row...)
		})
	})
}

func (b *builder) captures() error {
	return b.table(&capturesFile, func(t *table) error {
		return b.eachListed(capturesFile.name, capturesStatement,
			func(row []juno.Value) error { return t.add(row...) })
	})
}
