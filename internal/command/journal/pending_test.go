package journal

import (
	"bytes"
	"encoding/hex"
	"strings"
	"testing"

	"juno"
)

var pendingTexts = []string{
	`Post ref "a" memo "m" pending until "2027-01-08T12:00:00.5Z" holder "shop" then capture ` +
		`debit "ann" 50 USD, credit "shop" 50 USD`,
	`Post ref "a" pending for 90 seconds debit "ann" 50 USD, credit "shop" 50 USD`,
	`Capture "a" of "ann" id "i" ref "c" date 2027-01-01 tag "k" "v" amount 30 USD keep`,
	`Capture "a" debit "ann" 5 USD, credit "shop" 5 USD keep`,
	`Adjust "a" ref "b" amount 70 USD for 7 days`,
	`Group { Void "a" of "ann"; Tag "a" "k" "" of "ann" ref "t"; Reverse "c" amount 1 USD }`,
	`SetAccount "a" status blocked currencies EUR, USD`,
	`Open "a" currencies any`,
}

func TestPendingTextsAreCanonical(t *testing.T) {
	for _, text := range pendingTexts {
		if c, err := Parse(text); err != nil || c.String() != text {
			t.Errorf("%s: %v, %v", text, c, err)
		}
		if err := new(Command).ParseUnder(juno.RulesJournal, text); err == nil ||
			err.Code != juno.CodeSyntax {
			t.Errorf("%s under rules 3: %v", text, err)
		}
	}
}

func TestPendingErrors(t *testing.T) {
	const pay = ` debit "a" 1 USD, credit "b" 1 USD`
	for text, want := range map[string]string{ // order: independent cases
		`Post pending` + pay:                                "needs a ref",
		`Post ref "r" date 2027-01-01 pending` + pay:        "no date and no id",
		`Post ref "r" pending then capture` + pay:           "needs a deadline",
		`Post ref "r" pending for 0 days` + pay:             "from 1 second",
		`Post ref "r" pending for 2 weeks` + pay:            "seconds, minutes",
		`Post ref "r" pending until "2027-01-08"` + pay:     "no time with its zone",
		`Post ref "r" pending run (f)`:                      "debit or credit",
		`Post ref "r"` + pay + ` pending`:                   "a comma",
		`Capture "r" keep`:                                  "keep needs",
		`Capture "r" amount -1 USD`:                         "no sign",
		`Capture "r" amount 1 USD` + pay:                    "want one amount",
		`Adjust "r"`:                                        "needs an amount",
		`Adjust "r" for 1 day until "2027-01-08T12:00:00Z"`: "given twice",
		`Void "r" amount 1 USD`:                             "want of, index, ref or memo",
		`Tag "r" "k" "v" date 2027-01-01`:                   "no id, date or tag",
		`Open "a" currencies USD, USD`:                      "given twice",
		`Group { Expire "r" }`:                              "want Do, Open",
	} {
		if _, err := Parse(text); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: %v, want %s", text, err, want)
		}
	}
}

func TestParseTime(t *testing.T) {
	for text, want := range map[string]string{ // order: independent cases
		"2027-01-08T12:00:00Z":             "2027-01-08T12:00:00Z",
		"2027-01-08 12:00:00+00":           "2027-01-08T12:00:00Z",
		"2027-01-08T00:30:00.000001+05:30": "2027-01-07T19:00:00.001Z",
		"2027-01-08T23:00:00.25-0100":      "2027-01-09T00:00:00.25Z",
		"2027-01-08T12:00:00":              "",
		"2027-02-30T12:00:00Z":             "",
		"2027-01-08T24:00:00Z":             "",
		"1969-12-31T12:00:00Z":             "",
		"9999-12-31T23:59:59-01:00":        "",
	} {
		if at, err := ParseTime(text); err == nil != (want != "") ||
			err == nil && FormatTime(at) != want {
			t.Errorf("%s: %s, %v; want %s", text, FormatTime(at), err, want)
		}
	}
}

func pendingElements() [][]byte {
	five := juno.NewAmount(5)
	postings := []Posting{{Account: "a", Debit: true, Amount: five, Currency: "USD"}}
	return [][]byte{
		AppendPending(nil, &Pending{
			State: StateExpired, Scheduled: true, Holder: "b", Index: 7, Time: 8, Expires: 9,
			Ended: 10, Code: "E", Memo: "m", Tags: []Tag{{"k", "v"}}, Postings: postings,
			Captured: []juno.Amount{five},
		}),
		AppendHeld(nil, Held{five, five}),
		AppendName(nil, Name{"r", "c"}),
		AppendQueueKey(nil, Place{1, 2, 3}),
		AppendAnnotations(nil, []Annotation{{Tag{"k", "v"}, "c", 7}}),
		AppendReference(nil, &Reference{
			Index: 7, Posted: 9, Left: postings, Members: []string{"m"},
		}),
		AppendTerms(nil, &Terms{Status: StatusBlocked, Currencies: []string{"USD"}}),
	}
}

func TestPendingElementBytes(t *testing.T) {
	const posting = "01 0161 01 010005 03555344"
	want := []string{
		"01 04 01 0162 0708090a 0145 016d 01016b0176" + posting + "010005",
		"01 010005 010005",
		"01 0172 0163",
		"6f71 0000000000000001 0000000000000002 00000003",
		"01 01 016b 0176 0163 07",
		"02 09" + posting + "01016d 0000 00 07000000" + strings.Repeat("00", 20) + "000000",
		"0004 000000 000000 0103555344",
	}
	for i, got := range pendingElements() {
		if hex.EncodeToString(got) != strings.ReplaceAll(want[i], " ", "") {
			t.Errorf("%x, want %s", got, want[i])
		}
	}
}

func FuzzPendingElements(f *testing.F) {
	for _, b := range pendingElements() {
		f.Add(b)
	}
	one := []juno.Amount{juno.NewAmount(1)}
	f.Add(AppendReference(nil, &Reference{Weights: one}))
	f.Add(AppendPending(nil, &Pending{
		State: StatePending, Holder: "b", Postings: []Posting{{Account: "a", Currency: "X"}},
		Captured: one, Weights: one, Shared: one,
	}))
	f.Fuzz(func(t *testing.T, b []byte) {
		check := func(again []byte, err error) {
			if err == nil && len(b) > 0 && !bytes.Equal(again, b) {
				t.Errorf("%x is written as %x", b, again)
			}
		}
		p, err := ParsePending(b)
		check(AppendPending(nil, &p), err)
		h, err := ParseHeld(b)
		check(AppendHeld(nil, h), err)
		n, err := ParseName(b)
		check(AppendName(nil, n), err)
		all, err := ParseAnnotations(b)
		check(AppendAnnotations(nil, all), err)
	})
}
