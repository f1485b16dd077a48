package sql

// callersTable defines the table callers, which has the rows of commands that name a caller.
func callersTable() *tableInfo {
	type row = CommandRow
	return table(tableInfo{
		name: "callers", doc: "every command that names the caller for whom it was signed",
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
	}, func(v View, s *scan) (Cursor[row], error) {
		return v.Commands(CommandScan{Range: s.Range, Client: s.client, NoKind: true, Called: true})
	})
}
