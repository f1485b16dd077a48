package handover

// Version 3 of the format adds the callers.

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
)

func (b *builder) callers() error { return b.copyRows(&callersFile, callersStatement) }
