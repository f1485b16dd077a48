package serve

import (
	"encoding/base64"
	"encoding/json"
	"fmt"
	"strings"
	"testing"

	"juno"
	"juno/internal/command/calltag"
	"juno/internal/command/submit"
	"juno/internal/serve/backend"
)

// wantRelayed sends a command of alice as a library does, and compares the reason of a conflict.
func (w *world) wantRelayed(request juno.RequestID, want string) {
	w.Helper()
	dir := w.ledger.Directory()
	key, err := dir.ClientKey("alice")
	w.must(err)
	commands, err := submit.Commands([]string{"(+ 1 2)"})
	w.must(err)
	c := &commands[0]
	c.Request, c.Expires = request, juno.Index(calltag.Automatic(7))
	c.Sign(key, dir.Genesis.ID())
	body := fmt.Sprintf(`{"command":%q}`, base64.StdEncoding.EncodeToString(c.Payload()))
	var got struct{ Reason string }
	answer := w.request("ann", "/v1/commands", strings.NewReader(body))
	w.must(json.NewDecoder(answer.Body).Decode(&got))
	if got.Reason != want {
		w.Errorf("request %d: the reason is %q, want %q", request, got.Reason, want)
	}
}

func TestAMarkerPrecedesBatchesUnderASharedKey(t *testing.T) {
	w := newWorld(t, false, "ann submit")
	conn := w.session("ann")
	insert := func(name string, wantMarkers int64) {
		t.Helper()
		w.wantSQL(conn, fmt.Sprintf("INSERT INTO accounts (name) VALUES ('%s1'), ('%[1]s2')", name),
			"")
		got, err := backend.OneInteger(t.Context(), w.ledger, juno.Query{
			Text: "SELECT count(*) FROM commands WHERE status = 'applied' AND body = ?",
			Args: juno.Args(juno.TextValue(markerText)),
		})
		if err != nil || got != wantMarkers {
			t.Errorf("after %s: %d markers, %v; want %d", name, got, err, wantMarkers)
		}
	}
	insert("alone", 0)
	w.wantRelayed(100, "")
	insert("shared", 1)
	w.wantRelayed(101, "")
	insert("again", 1)
	for range stuckAfter {
		w.wantRelayed(100+markerAhead, "number_used")
	}
	w.wantRelayed(100+markerAhead+markerGap, "")
	insert("passed", 2)
}

func TestALibraryThatIsStuckAtABatchMaySignAgain(t *testing.T) {
	w := newWorld(t, false, "ann submit")
	w.wantSQL(w.session("ann"), "INSERT INTO accounts (name) VALUES ('a'), ('b')", "")
	for range stuckAfter - 1 {
		w.wantRelayed(2, "number_used")
	}
	w.wantRelayed(2, "number_too_old")
}
