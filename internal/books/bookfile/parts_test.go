package bookfile

import (
	"strings"
	"testing"
)

func TestJoinedCellOfALaterPart(t *testing.T) {
	const header = "entry,date,account,amount\n"
	data := archiveOf(t, "== a.csv\n"+header+"1,2026-03-01,a,1\n1,2026-03-01,b,-1\n"+
		"== b.csv\n"+header+"2,2026-03-02,a,1\n2,2026-03-02,b,-1\n"+
		"2,2026-03-02,a,2\n2,2026-03-02,b,-2\n")
	f, err := Read(t.Context(), strings.NewReader(string(data)), optionsOf(t, "currency EUR"))
	if err != nil {
		t.Fatal(err)
	}
	defer f.Close()
	err = f.Each(func(e *Entry) error {
		if e.Joined != nil {
			return f.Errorf(*e.Joined, "joined")
		}
		return nil
	})
	if err == nil || !strings.Contains(err.Error(), "line 4 of b.csv") {
		t.Errorf("got %v, want line 4 of b.csv", err)
	}
}
