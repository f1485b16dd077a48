package importer

import (
	"encoding/csv"
	"fmt"
	"slices"
	"strings"
	"testing"

	"juno/internal/test/testenv"
)

// The columns of a plan that tests read or edit.
const descriptionColumn, verdictColumn, entriesColumn = 4, 5, 6

// plan returns the records of a plan, with its header.
func (b *bench) plan(text, options string) [][]string {
	b.t.Helper()
	b.decisions = ""
	file, o := b.read(text, options)
	defer file.Close()
	var plan strings.Builder
	if _, err := WritePlan(b.t.Context(), signed{b, o.As}, file, o.As, o, &plan); err != nil {
		b.t.Fatalf("%s: %v", text, err)
	}
	records, err := csv.NewReader(strings.NewReader(plan.String())).ReadAll()
	if err != nil {
		b.t.Fatal(err)
	}
	return records
}

// decide edits a plan. An edit is a verdict, and the references of entries; "" leaves a row alone.
func (b *bench) decide(plan [][]string, edits ...string) {
	var text strings.Builder
	out := csv.NewWriter(&text)
	for i, record := range plan {
		record = slices.Clone(record)
		if i > 0 && i <= len(edits) && edits[i-1] != "" {
			words := strings.Fields(edits[i-1])
			record[verdictColumn] = words[0]
			if len(words) > 1 {
				record[entriesColumn] = b.cells("SELECT log_index FROM entry_references WHERE " +
					"reference IN ('" + strings.Join(words[1:], "', '") + "')")
			}
		}
		_ = out.Write(record) // a builder does not fail
	}
	out.Flush()
	b.decisions = text.String()
}

func (b *bench) objection(text, options string) string {
	b.t.Helper()
	file, o := b.read(text, options)
	defer file.Close()
	all, err := Reconcile(b.t.Context(), signed{b, o.As}, file, o.As, o)
	if err != nil {
		b.t.Fatal(err)
	}
	return all[0].Objection
}

func (b *bench) wantObjection(text, want string) {
	b.t.Helper()
	b.decisions = ""
	if got := b.objection(text, ofBank); !strings.Contains(got, want) || want == "" && got != "" {
		b.t.Errorf("%s: the objection is %q, want %q", text, got, want)
	}
}

func TestDecisions(t *testing.T) {
	b := newShop(t)
	b.do(booked(`ref "a"`, "03-01", 10), booked(`ref "b"`, "03-01", 25),
		booked(`ref "c"`, "03-02", -12), booked(`ref "d"`, "03-10", -300))
	file := march("02,=1+1,35;03,Fee,-12;11,Ann,-100;25,Bob,-200;26,Tea,-2")
	plan := b.plan(file, ofBank)
	if got := fmt.Sprint(plan[1][descriptionColumn:entriesColumn]); got != "['=1+1 review]" {
		t.Errorf("the first row has %s", got)
	}
	for want, edits := range map[string][]string{
		"line 2 may be the sum of":              {},
		"plan.csv, line 2: the bank has 35.00":  {"link a"},
		"line 3: entry #…is no open item":       {"link", "link a"},
		"line 3: no entry accounts for the row": {"link", "known"},
		"the same several entries":              {"link a b", "link a b"},
	} {
		b.decide(plan, edits...)
		b.want(file, ofBank, want)
	}
	b.decide(plan, "link", "post", "link d", "link d", "skip")
	b.want(file+"\n", ofBank, "line 2: the statement…has changed")
	b.want(file, ofSavings, "how it is read, has changed")
	b.want(file, ofBank, "1 added…3 matched")
	b.want(file, ofBank, "0 added…0 matched")
	b.wantOpen("03-20", "-12 -200")
	b.wantOpen("03-31", "-12")
	b.wantCells("SELECT matched FROM imports", "3")
	b.decisions = ""
	b.want(file, ofBank, "1 added, 4 known")
	b.wantObjection(march("26,Tea,-2,-279"), "")
	if got, _ := b.restored().planned(file, ofBank); got != "post 0 link 0" {
		t.Errorf("after a snapshot: %s", got)
	}
}

func TestDecisionsAboutChangedEntriesAreRefused(t *testing.T) {
	b, file := newShop(t), march("02,Ann,10;03,Bob,7")
	b.do(booked(`ref "a"`, "03-01", 10))
	b.decide(b.plan(file, ofBank), "link")
	b.do(booked(`ref "b"`, "03-03", 7))
	b.want(file, ofBank, "line 3: the entries that the row may be have changed")
	b.do(`Reverse "a"`, `Reverse "b" date 2025-03-03`)
	b.want(file, ofBank, "line 2: entry…is no open item")
}

func TestADecisionPostsOneReversedRowAgain(t *testing.T) {
	b := newShop(t)
	const file = "Date,ID,Amount\n2025-03-02,a,-2\n2025-03-02,b,-3\n2025-03-02,c,-4\n"
	b.want(file, ofBank, "3 added")
	b.do(`Reverse "assets:bank/a" date 2025-03-02`, `Reverse "assets:bank/b" date 2025-03-02`)
	plan := b.plan(file, ofBank)
	b.decide(plan, "", "", "post")
	b.want(file, ofBank, "line 4: the row was imported before")
	b.decide(plan, "post")
	b.want(file, ofBank, "1 added")
	b.want(file, ofBank, "0 added")
	b.wantBooks("bank -6 suspense 6")
}

func TestASuspectedDuplicateIsNotReconciledUntilItIsDecided(t *testing.T) {
	b, file, next := newShop(t), march("03,Account fee,-7,-7"), march("30,Tea,-1,-8")
	b.do(byHand("c", "Cheque for stamps", "03-01", -7)[0])
	b.wantObjection(file, "a row may be in the books")
	b.wantOfRelease9(file, ofBank, "1 added")
	b.wantObjection(file, "booked twice")
	b.want(next, ofBank, "1 added")
	b.wantObjection(next, "booked twice")
	b.decide(b.plan(file, ofBank), "known")
	b.want(file, ofBank, "0 added")
	b.wantObjection(next, "")
	b.do(byHand("t", "Tea", "03-29", -1)[0])
	b.wantObjection(next, "booked twice")
}

func TestDecisionsAsSpreadsheetsSaveThem(t *testing.T) {
	const key = "r1-0123abcd-00000e12"
	const plain = "description,verdict,entries,key\n\"Caf\xe9, \"\"A\"\"\",link,#7 #12/1," +
		key + "\n"
	wide := "\xff\xfe"
	for _, b := range []byte(strings.ReplaceAll(plain, ",", "\t")) {
		wide += string([]byte{b, 0})
	}
	for text, want := range map[string]string{
		plain: "", wide: "", strings.ReplaceAll(plain, "\n", "\r"): "",
		"\ufeffsep=;\r\nMarch\r\nKey;Verdict ;Entries\r\n;;\r\n" + key + "; Link;12/1, 7\r\n": "",

		strings.Replace(plain, "link", "lnk", 1):  `line 2: the verdict is "lnk"`,
		strings.Replace(plain, "link", "", 1):     `line 2: the verdict is ""`,
		strings.Replace(plain, "#7", "inv", 1):    `"inv" is no entry`,
		strings.Replace(plain, "#7 #12/1", "", 1): "a link needs entries",
		strings.Replace(plain, key, "", 1):        "is not as --plan wrote it",
		plain + ",post,," + key:                   "line 3: line 2 has the same key",
		"PK\x03\x04\x14":                          "save it as CSV",
		"":                                        "no header",
	} {
		d, err := ReadDecisions("plan.csv", strings.NewReader(text))
		if want == "" && (err != nil || fmt.Sprint(d.all[0].entries) != "[#12/1 #7]") ||
			!strings.Contains(fmt.Sprint(err), want) {
			t.Errorf("%q: %v, want %q", text, err, want)
		}
	}
}

func TestDecisionsSizeBoundary(t *testing.T) {
	testenv.Slow(t)
	text := planHeader + "\n" + strings.Repeat("x", decisionsBytesMax)
	for _, extra := range []int{0, 1} {
		_, err := decisionsText(strings.NewReader(text[:decisionsBytesMax+extra]))
		if (err != nil) != (extra > 0) {
			t.Errorf("%d bytes beyond the limit: %v", extra, err)
		}
	}
}

func TestARowOfAClosedDayNeedsADecision(t *testing.T) {
	b, file := newShop(t), march("02,Fee,-1,-1")
	b.do("CloseBooks 2025-03-31")
	b.want(file, ofBank, "E-PERIOD…by hand on an open day…verdict link")
	b.do(booked(`ref "late"`, "04-01", -1))
	plan := b.plan(file, ofBank)
	if plan[1][verdictColumn] != "review" || !slices.Contains(plan[1], isClosed.name) {
		t.Errorf("the plan has %q", plan[1])
	}
	b.decide(plan, "link late")
	b.want(file, ofBank, "0 added…books agree")
}

func TestAMistypedSumIsDoubtful(t *testing.T) {
	testenv.Slow(t)
	for _, rows := range []string{
		"25,SEPA,-3906,-3906", "25,SEPA,-3286,-3286", "25,SEPA,-12951,-12951",
		"25,SEPA batch,-3333,-3333", "25,X,-1000,-1000;25,Y,-805,-1805",
	} {
		b := newShop(t)
		b.do(byHand("a", "Salary Ann", "03-24", -2101)[0], byHand("t", "Tools", "03-24", -77)[0],
			byHand("b", "Salary Bob", "03-24", -1085)[0])
		if got := b.plan(march("25,SEPA,-3744"), ofBank)[1][verdictColumn]; got != "post" {
			t.Errorf("an unrelated row has the verdict %s", got)
		}
		b.want(march(rows), ofBank, "line 2 may be…with a mistyped amount")
		b.wantOfRelease9(march(rows), ofBank, " added")
		b.wantObjection(march(rows), "booked twice")
	}
}

func TestADoubtfulLinkIsShownAndDecided(t *testing.T) {
	b, text := newShop(t), march("03,Rent,-900,-900")
	b.do(byHand("c", "Cheque 501", "03-01", -900)[0])
	file, o := b.read(text, ofBank)
	defer file.Close()
	all, err := Reconcile(t.Context(), signed{b, o.As}, file, o.As, o)
	if err != nil || all[0].Objection != "" || !strings.Contains(fmt.Sprint(all), "is a cheque") {
		t.Errorf("%+v, %v", all, err)
	}
	plan := b.plan(text, ofBank)
	if plan[1][verdictColumn] != "review" {
		t.Errorf("the plan has %q", plan[1])
	}
	b.decide(plan, "post")
	b.want(text, ofBank, "1 added…1 open item")
	b.wantObjection(text, "")
	b.want(march("20,Cheque 501,-900,-1800"), ofBank, "0 added…1 matched")
}
