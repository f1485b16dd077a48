package node

import (
	"errors"
	"fmt"
	"os"
	"testing"
	"time"

	"juno"
	"juno/datadir"
	"juno/db"
	"juno/internal/archive"
	"juno/internal/archive/objects"
	"juno/internal/directory/copymark"
	"juno/internal/recovery/takeover"
	"juno/internal/sys/vfs"
	"juno/internal/test/testenv"
)

// TestStandbyShortensItsLog follows a primary whose log has many small segments.
func TestStandbyShortensItsLog(t *testing.T) {
	testenv.Slow(t)
	check := func(err error) {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
	}
	top, ctx := t.TempDir(), t.Context()
	east, west, vault := top+"/east", top+"/west", top+"/vault"
	dir, err := datadir.Create(east, datadir.Options{Clients: []string{"bank"}, Open: true})
	check(err)
	check(os.WriteFile(east+"/juno.conf", []byte("log_kept = archived\narchive = "+vault), 0o600))
	check(os.CopyFS(west, os.DirFS(east)))
	check(copymark.Set(vfs.OS{}, west))
	o := Options{SegmentBytes: 4 << 10}
	primary, err := Open(east, o)
	check(err)
	defer primary.Close()
	store, err := objects.Open(vault, vfs.OS{})
	check(err)
	round := func() juno.Index {
		last, err := archive.Update(ctx,
			&archive.Options{Ledger: primary, ID: dir.Genesis.ID(), To: store})
		check(err)
		return last
	}
	check(primary.Internal().BeginTail(ctx, round()))
	ledger, err := OpenFor(takeover.Follow, west, o)
	check(err)
	standby, err := ledger.Internal().Standby()
	check(err)
	_, err = standby.Poll(ctx)
	check(err)
	client, err := primary.Client("bank")
	check(err)
	for n := range db.LogKeptMin + 300 {
		_, err := client.SubmitEach(ctx, []string{fmt.Sprint("CreateAccount a", n)}, juno.Single,
			nil)
		check(err)
	}
	archived := round()

	standby.tidied = time.Time{}
	_, err = standby.Poll(ctx)
	check(err)
	if dropped := ledger.Dropped(); dropped < 100 || dropped > archived {
		t.Errorf("the standby has dropped %d of %d archived entries", dropped, archived)
	}
	check(errors.Join(standby.Promote(ctx), ledger.Close()))
	ledger, err = Open(west, o)
	check(err)
	if got := ledger.Head().Index; got <= archived {
		t.Errorf("the promoted standby ends with entry %d, want more than %d", got, archived)
	}
	check(ledger.Close())
}
