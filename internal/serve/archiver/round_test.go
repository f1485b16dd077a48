package archiver

import (
	"context"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"testing"

	"juno"
	"juno/datadir"
	"juno/internal/archive/archivefile"
	"juno/internal/archive/objects"
	"juno/internal/node"
	"juno/internal/node/health"
	"juno/internal/sys/vfs"
)

// site is a running ledger with the rounds of its service.
type site struct {
	*testing.T
	*Archiver
	path, vault string
	// beforeUpload, unless nil, runs before each file is created.
	beforeUpload func()
	accounts     int
}

// siteStore is the archive of a site.
type siteStore struct {
	objects.Store
	site *site
}

func (s siteStore) CreateNew(ctx context.Context, name string) (objects.Writer, error) {
	if s.site.beforeUpload != nil {
		s.site.beforeUpload()
	}
	return s.Store.CreateNew(ctx, name)
}

func newSite(t *testing.T, settings string) *site {
	s := &site{T: t, path: t.TempDir() + "/books", vault: t.TempDir() + "/vault"}
	_, err := datadir.Create(s.path, datadir.Options{Clients: []string{"bank"}, Open: true})
	s.must(err)
	settings += "archive = " + s.vault + "\n"
	s.must(os.WriteFile(filepath.Join(s.path, "juno.conf"), []byte(settings), 0o600))
	ledger, err := node.Open(s.path, node.Options{})
	s.must(err)
	t.Cleanup(func() { s.must(ledger.Close()) })
	store, err := objects.Open(s.vault, vfs.OS{})
	s.must(err)
	s.Archiver, err = New(ledger, Options{
		Address: s.vault, Store: siteStore{store, s}, Repeats: true, inService: true,
		Output: Output{io.Discard, io.Discard, func(string) {}, func(string) {}},
	})
	s.must(err)
	return s
}

func (s *site) must(err error) {
	s.Helper()
	if err != nil {
		s.Fatal(err)
	}
}

// commit adds an entry to the ledger, and returns its index.
func (s *site) commit() juno.Index {
	client, err := s.ledger.Client("bank")
	s.must(err)
	s.accounts++
	text := fmt.Sprint("CreateAccount a", s.accounts)
	outcomes, err := client.SubmitEach(s.Context(), []string{text}, juno.Single, nil)
	s.must(err)
	return outcomes[0].Index
}

// Release 0.9.0 repaired a lost file by writing all entries from the gap on, so that the last entry
// of its round is only in a file with an early name.
func TestRoundsContinueAfterALongFile(t *testing.T) {
	s := newSite(t, "")
	for range 8 {
		s.commit()
		s.must(s.Round(s.Context()))
	}
	s.commit()
	last, err := s.ledger.Certified(s.Context())
	s.must(err)
	long, err := os.Create(filepath.Join(s.vault, archivefile.New(s.o.ID, 1, last+1, false).Name))
	s.must(err)
	s.must(s.ledger.ExportPart(s.Context(), long, 0, last))
	s.must(long.Close())
	s.must(s.tracker.Reach(last))

	want := s.commit()
	s.must(s.Round(s.Context()))
	if got := health.Archive.Last(vfs.OS{}, s.path).Index; got != want {
		t.Errorf("the round has recorded entry %d, want %d", got, want)
	}
}

func TestEntriesDuringARoundDoNotFailIt(t *testing.T) {
	s := newSite(t, "log_kept = archived\n")
	s.beforeUpload = func() { s.commit() }
	for range 3 {
		want := s.commit()
		s.must(s.Round(s.Context()))
		permitted, err := s.ledger.Directory().Archived()
		s.must(err)
		recorded := health.Archive.Last(vfs.OS{}, s.path).Index
		if recorded != want || permitted.To.Index != want {
			t.Errorf("recorded %d, and read back %d; want %d", recorded, permitted.To.Index, want)
		}
	}
}
