package importer

import "testing"

func (b *bench) wantOpen(day, want string) {
	b.t.Helper()
	b.wantCells("SELECT amount FROM open_items('assets:bank', '2025-"+day+"')", want)
}

func TestOpenItems(t *testing.T) {
	b := newShop(t)
	b.do(booked("", "01-01", 100), booked(`ref "inv-1"`, "03-02", 50),
		booked(`ref "chk-1"`, "03-09", -7), booked(`ref "wrong"`, "03-10", 3),
		`Reverse "wrong" date 2025-03-12`, booked(`ref "inv-2"`, "03-22", 20))
	b.wantOpen("03-31", "100 50 -7 20")
	b.want(march("01,Fee,-1;04,inv-1,50;20,inv-2,20"), ofBank, "1 added…2 matched")
	b.wantOpen("03-03", "50")
	b.wantOpen("03-10", "-7 3")
	b.wantOpen("03-21", "-7 -20")
	b.wantOpen("03-31", "-7")
	b.wantCells("SELECT reference, cleared_on FROM open_items('assets:bank', '2025-03-03')",
		"inv-1 2025-03-04")
	b.undo(b.last, "2 unlinked")
	b.wantOpen("03-31", "100 50 -7 20")
}
