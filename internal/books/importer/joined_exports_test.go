package importer

import "testing"

func TestExportsThatEarlierReleasesJoinedAreKnown(t *testing.T) {
	const export = "log_index,op,transfer_id,account,currency,side,amount,actor,date,reference," +
		"memo,entry\n" +
		"70,0,70.0,a,USD,D,1,shop,2026-03-01,r1,,0\n70,1,70.0,b,USD,C,1,shop,2026-03-01,r1,,0\n" +
		"71,0,71.0,a,USD,D,2,shop,2026-03-02,r2,,0\n71,1,71.0,b,USD,C,2,shop,2026-03-02,r2,,0\n" +
		"72,0,72.0,a,USD,D,4,shop,2026-03-02,,,0\n72,1,72.0,b,USD,C,4,shop,2026-03-02,,,0\n"
	const later = "73,0,73.0,a,USD,D,4,shop,2026-03-02,r4,,0\n" +
		"73,1,73.0,b,USD,C,4,shop,2026-03-02,r4,,0\n"
	b := newBench(t)
	// Release 0.9.0 posted these two entries for the export.
	b.do("CreateCurrency USD 2", `Open "a" floor none`, `Open "b"`,
		`Post ref "70.0" date 2026-03-01 tag "reference" "r1" debit "a" 1 USD, credit "b" 1 USD`,
		`Post ref "71.0" date 2026-03-02 tag "reference" "r2" debit "a" 2 USD, credit "b" 2 USD, `+
			`debit "a" 4 USD, credit "b" 4 USD`)
	b.want(export, "", "0 added, 3 known")
	b.want(export+later, "", "1 added, 3 known")
	b.want(export+later, "", "0 added, 4 known")
	b.wantCells("SELECT balance FROM accounts WHERE name = 'b'", "11")
}
