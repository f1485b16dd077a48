package sql

import "encoding/json/v2"

// callersTable defines the table callers, which has the commands with a journal.Authority.
func callersTable() *tableInfo {
	type row = CommandRow
	return table(tableInfo{
		name: "callers", doc: "every command that names its caller, or the limits of that caller",
		key: "log_index, as_of", order: []string{"log_index"}, backward: true,
		unique: [][]string{{"log_index"}}, evidence: true,
	}, []field[row]{
		f("log_index", kindIndex, pushIndex, "entry that holds the command",
			func(o *result, r *row) { o.index(r.LogIndex) }),
		f("caller", kindText, pushNone, "the token or user that sent it to the signer",
			func(o *result, r *row) { o.text(r.Caller) }),
		f("actor", kindText, pushClient, "client that signed it, and vouches for the caller",
			func(o *result, r *row) { o.text(r.Client) }),
		f("committed_at", kindInstant, pushTime, "commit time of the entry",
			func(o *result, r *row) { o.time(r.CommittedAt) }),
		hidden(f("plain", kindBoolean, pushNone, "it ran without the rights of an operator",
			func(o *result, r *row) { o.bool(r.Plain) })),
		hidden(f("within", kindText, pushNone, "account prefixes that limited it, as a JSON array",
			func(o *result, r *row) { o.text(prefixesOf(r)) })),
	}, func(v View, s *scan) (Cursor[row], error) {
		return v.Commands(CommandScan{Range: s.Range, Client: s.client, NoKind: true, Called: true})
	})
}

// prefixesOf returns the prefixes of a command's clause "within" as a JSON array, or "".
func prefixesOf(r *CommandRow) string {
	if !r.Within.Limited() {
		return ""
	}
	text, _ := json.Marshal(r.Within.Prefixes()) // names are valid UTF-8
	return string(text)
}
