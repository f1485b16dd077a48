package backend

import (
	"context"
	"fmt"

	"juno"
	"juno/client"
)

// Verify implements Backend. One node checks its own copy, so each finding names that node. An
// auditor who trusts no node runs juno verify on an export instead. If to is 0, from is ignored
// and all checks run. Otherwise the chain, the signatures and the proofs of the range are
// checked.
func (k *Remote) Verify(
	ctx context.Context, from, to juno.Index, _ juno.Progress,
) (all []juno.Finding, err error) {
	text := "SELECT * FROM verify_all()"
	if to != 0 {
		text = fmt.Sprintf("SELECT * FROM verify_chain(%d, %d) UNION ALL "+
			"SELECT * FROM verify_signatures(%[1]d, %d) UNION ALL "+
			"SELECT * FROM verify_proofs(%[1]d, %d)", from, to)
	}
	rows, err := k.Client.Query(ctx, juno.Query{Text: text}, client.Local)
	if err != nil {
		return nil, err
	}
	defer rows.Close()
	const columns = 9 // one for each field of the finding below
	for r, ok := rows.Next(); ok && len(r) >= columns; r, ok = rows.Next() {
		all = append(all, juno.Finding{
			Check: r[0].Text, From: juno.Index(r[1].Integer), To: juno.Index(r[2].Integer),
			Items: uint64(r[3].Integer), OK: r[4].Integer != 0, FirstBad: juno.Index(r[5].Integer),
			Expected: r[6].Text, Actual: r[7].Text, Detail: r[8].Text,
		})
	}
	if err := rows.Err(); err != nil {
		return nil, err
	}
	node := juno.NodeNames(rows.Proof().Nodes)
	if len(all) == 0 {
		return nil, fmt.Errorf("%s reported no checks", node)
	}
	for i := range all {
		all[i].Check += " on " + node
	}
	return all, nil
}
