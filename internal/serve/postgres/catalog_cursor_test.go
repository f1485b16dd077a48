package postgres

import (
	"testing"

	"github.com/jackc/pgx/v5/pgproto3"
)

// A cursor of the catalog runs its query once, however it moves.
func TestCatalogCursorKeepsItsRows(t *testing.T) {
	conn := connect(t, listen(t, open(t), Options{}))
	wantAnswer(t, conn, "SET application_name = 'a'; BEGIN; DECLARE c SCROLL CURSOR FOR SELECT "+
		"set_config('application_name', concat(current_setting('application_name'), 'b'), "+
		"false); FETCH ALL FROM c", "SET\nBEGIN\nDECLARE CURSOR\nab\nFETCH 1\n")
	wantAnswer(t, conn, "FETCH FIRST FROM c; SHOW application_name", "ab\nFETCH 1\nab\nSHOW\n")
}

// A portal with a row limit goes on with its next row after a pause, though the catalog has
// changed.
func TestCatalogPortalSurvivesAPause(t *testing.T) {
	conn := connect(t, listen(t, open(t), Options{pause: 1}))
	wantAnswer(t, conn, "BEGIN; SET application_name = 'a,b,c'", "BEGIN\nSET\n")
	wire := conn.PgConn().Frontend()
	wire.Send(&pgproto3.Parse{
		Query: "SELECT unnest(string_to_array(current_setting('application_name'), ','))",
	})
	wire.Send(&pgproto3.Bind{DestinationPortal: "p"})
	wire.Send(&pgproto3.Execute{Portal: "p", MaxRows: 1})
	wire.Send(&pgproto3.Sync{})
	for err, ready := wire.Flush(), false; !ready; {
		var m pgproto3.BackendMessage
		if err == nil {
			m, err = wire.Receive()
		}
		if err != nil {
			t.Fatal(err)
		}
		_, ready = m.(*pgproto3.ReadyForQuery)
	}
	wantAnswer(t, conn, "SET application_name = 'b,c'", "SET\n")
	wantAnswer(t, conn, "FETCH ALL FROM p", "b\nc\nFETCH 2\n")
}
