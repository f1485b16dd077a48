package importer

import "testing"

func TestAReferenceCanHaveTheNumberOfACheque(t *testing.T) {
	for _, prefix := range []string{"chq-", "cheque ", ""} {
		b := newOpenedShop(t)
		b.book(prefix+"1002", "Rent", "03-24", -90)
		b.want(march("26,CHEQUE 1001,-90,10"), ofBank, "may be entry")
		b.book(prefix+"1001", "Rent", "03-02", -90)
		b.want(march("26,Check no. 001001,-90,10"), ofBank, "0 added…1 matched")
		b.wantCells("SELECT reference FROM open_items('assets:bank', '2025-03-31')", prefix+"1002")
	}
}
