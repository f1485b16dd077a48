package db

import (
	"strings"
	"testing"

	"juno"
)

// TestTextsThatReleasedClientsParse: released gateways and libraries decide by these texts whether
// to retry, and which statement failed. Package query pins those about missing history.
func TestTextsThatReleasedClientsParse(t *testing.T) {
	w := newestBookWriter()
	w.text("%s", payment(`ref "r"`, "plain", "income", 1))
	e := newRehearsal(t, &bookDraw{writer: w}).engine
	const refused = "the writes of the transaction are refused: "
	for _, c := range []struct{ text, writes, want string }{
		{
			"SELECT 1", payment(`ref "r"`, "plain", "income", 2),
			refused + `E-REFERENCE: reference "r" was used by entry 8 `,
		},
		{
			"SELECT 1", `Group { Open "x"; Reverse "y" }`,
			refused + "E-REFERENCE: statement 2 of the group: ",
		},
	} {
		got, _ := answerOf(t, e, attach(juno.Query{Text: c.text}, "alice", c.writes))
		if !strings.HasPrefix(got, "error: "+c.want) {
			t.Errorf("got %q, want %q", got, c.want)
		}
	}
	if got := juno.ErrTooOld.Error(); !strings.Contains(got, "too old") {
		t.Errorf("ErrTooOld is %q", got)
	}
}
