package importer

import (
	"fmt"
	"regexp"
	"strings"
	"testing"

	"juno/internal/books/bookfile"
)

const (
	movedRules  = withoutRole + "; columns date=tag,metadata=tags,refund_of=reverses"
	movedHeader = "payment_id,date,source,target,amount,metadata,refund_of\n"
	movedRefund = movedHeader + "p1,2025-03-02,ann,shop,40,{},\nr1,2025-03-02,shop,ann,40,{},p1\n"
)

// The second option columns stands for the flag, which is set after the rules file.
func TestLaterColumnsKeepTheRoleReverses(t *testing.T) {
	for flag, refunded := range map[string]string{
		"metadata=-":                  "p1 40",
		"refund_of=tag":               "p1 40",
		"refund_of=reverses":          "p1 40",
		"Refund_Of=-":                 "",
		"metadata=tag,refund_of=memo": "",
	} {
		b := newBench(t)
		b.want(movedRefund, movedRules+"; columns "+flag, "2 added")
		b.wantCells(refundedSQL, refunded)
	}
	b := newBench(t)
	b.want(movedHeader+"p1,2025-03-02,ann,shop,40,no JSON,\n", movedRules+"; columns metadata=-",
		"1 added")
	b.wantCells("SELECT tags->>'date' FROM transfers", "2025-03-02")
}

func TestAListOfRolesCannotDropReverses(t *testing.T) {
	const list = "id,date,source,target,amount,-"
	for _, c := range [][3]string{
		{"refund_of=reverses", list, list + ",reverses"},
		{list + ",reverses", "metadata=-", "metadata=-,refund_of=reverses"},
	} {
		var o Options
		if err := o.Set("columns", c[0]); err != nil {
			t.Fatal(err)
		}
		if o.Set("columns", c[1]) == nil {
			t.Errorf("%s has replaced %s", c[1], c[0])
		}
		if err := o.Set("columns", c[2]); err != nil {
			t.Error(err)
		}
	}
}

func TestAdviceKeepsTheColumnsInForce(t *testing.T) {
	const text = "date,source,target,amount,fee,metadata\n2025-03-02,ann,shop,40,none,{}\n"
	wantUnread(t, text, withoutRole+"; columns metadata=tags",
		`give --columns "metadata=tags,fee=-"`)
	newBench(t).want(text, withoutRole+"; columns metadata=tags,fee=-", "1 added")
	wantUnread(t, "date,amount,status,x\n2025-03-02,1,odd,y\n", "account a; columns x=memo",
		`--columns "x=memo,status=-"`)
}

func TestATimeWithoutADateNeedsANewExport(t *testing.T) {
	wantUnread(t, movedHeader+"p1,42:42.4,ann,shop,40,{},\n", movedRules,
		"not a date; a spreadsheet may have…export the file again…reverses,NAME=date")
}

func TestAWrongTotalKeepsCurrenciesApart(t *testing.T) {
	wantUnread(t, "date,amount,currency\n2025-03-02,1.50,USD\n2025-03-03,700,JPY\nTotal,9,\n",
		"account a", "the rows add up to 700 JPY and 1.50 USD$")
}

// hasParts reports whether got has the parts of want, which "…" separates.
func hasParts(got, want string) bool {
	return regexp.MustCompile(strings.ReplaceAll(want, "…", ".*")).MatchString(got)
}

// wantUnread is like bench.want, for a file that is refused before any ledger is asked.
func wantUnread(t *testing.T, text, options, want string) {
	t.Helper()
	var o Options
	for item := range strings.SplitSeq("currency USD; "+options, "; ") {
		name, value, _ := strings.Cut(item, " ")
		if err := o.Set(name, value); err != nil {
			t.Fatal(err)
		}
	}
	_, err := bookfile.Read(t.Context(), strings.NewReader(text), o.File)
	if !hasParts(fmt.Sprint(err), want) {
		t.Errorf("%q: got %v, want %s", text, err, want)
	}
}
