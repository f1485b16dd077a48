package dataset

import (
	"errors"
	"io"
	"slices"
	"strings"
	"testing"

	"juno"
	"juno/internal/archive/objects"
	"juno/internal/sys/vfs"
)

// edited returns a copy of a dataset without some files, whose manifest a key has signed; nil for
// none.
func edited(
	t *testing.T, disk *vfs.Mem, key *juno.PrivateKey, change func(*Manifest), drop func(File) bool,
) objects.Store {
	t.Helper()
	to := storeOf(t, disk.Clone())
	m, err := Read(t.Context(), to)
	if err != nil {
		t.Fatal(err)
	}
	m.Files = slices.DeleteFunc(m.Files, func(f File) bool {
		return drop(f) && to.Remove(t.Context(), f.Path) == nil
	})
	change(m)
	if m.Key = (juno.PublicKey{}); key != nil {
		m.sign(*key)
	}
	if err := m.write(t.Context(), to); err != nil {
		t.Fatal(err)
	}
	return to
}

// Without a signer that the ledger knows, only a complete dataset verifies, and only row by row.
func TestUnknownSigner(t *testing.T) {
	b, disk := openBooks(t), vfs.NewMem()
	b.pay(2)
	b.update(storeOf(t, disk))
	stranger := juno.NewPrivateKey([juno.SeedBytes]byte{9})
	keep, none := func(*Manifest) {}, func(File) bool { return false }
	table := func(name string) func(File) bool {
		return func(f File) bool { return f.Table == name }
	}
	for _, key := range []*juno.PrivateKey{nil, &stranger} {
		for _, c := range []struct {
			change  func(*Manifest)
			drop    func(File) bool
			against Ledger
			want    string
		}{
			{keep, none, nil, "signature: the manifest is"},
			{keep, none, b, ""},
			{keep, table("transfers"), b, "lacks the table transfers"},
			{keep, table("journal"), b, "lacks the table journal"},
			{keep, table("accounts"), b, "lacks accounts.parquet"},
			{func(m *Manifest) { m.Files[0].Rows++ }, none, b, "rows, the manifest says"},
			{func(m *Manifest) { m.Files[0].Bytes-- }, none, b, "rows: accounts.parquet"},
			{
				func(m *Manifest) { m.From = 5 }, func(f File) bool { return f.From == 1 }, b,
				"lacks the entries before 5",
			},
		} {
			got := problem(t, edited(t, disk, key, c.change, c.drop), Checks{Against: c.against})
			if !strings.Contains(got, c.want) || (got == "") != (c.want == "") {
				t.Errorf("signed %t: %q, want %q", key != nil, got, c.want)
			}
		}
	}
	// The next round must not put the node's signature under what somebody else has edited.
	b.pay(1)
	b.update(edited(t, disk, nil, keep, none))
	_, err := Update(t.Context(), b.options(edited(t, disk, nil, keep, table("transfers"))))
	if err == nil || !strings.Contains(err.Error(), "does not verify") {
		t.Errorf("an edited dataset was continued: %v", err)
	}
}

func TestUnlistedFiles(t *testing.T) {
	b, disk := openBooks(t), vfs.NewMem()
	b.tables = []string{"log", "transfers"}
	b.update(storeOf(t, disk))
	for name, read := range map[string]bool{
		"transfers/part-2": true, "transfers/000000000001.parquet.bak": true,
		"transfers/000000000005.parquet.part": true, "transfers/more/rows": true,
		"postings/rows": true, "accounts_as_of/as_of=3/rows": true, "log/.hidden.parquet": true,
		"transfers/.DS_Store": false, "README": false, "notes/today.txt": false,
	} {
		to := storeOf(t, disk.Clone())
		replace(t, to, name, []byte("PAR1"))
		if got := problem(t, to, Checks{}); strings.Contains(got, name) != read ||
			!read && got != "" {
			t.Errorf("%s: %q", name, got)
		}
	}
}

// endless repeats a text, and counts what is read.
type endless struct {
	text string
	read int
}

func (e *endless) Read(b []byte) (int, error) {
	if e.read > 1<<20 {
		return 0, io.EOF
	}
	for i := range b {
		b[i] = e.text[(e.read+i)%len(e.text)]
	}
	e.read += len(b)
	return len(b), nil
}

func TestManifestIsRefusedAtTheFirstBadItem(t *testing.T) {
	for _, c := range [][2]string{
		{`{"files":[`, `{},`},
		{`{"files":[`, `{"sha256":"` + zeros + `"},`},
		{`{"files":[`, `[`},
		{`{"files":[{"path":"`, `x`},
		{`{"software":"`, `x`},
		{`{"`, `x`},
		{`{`, `"files":[],`},
		{`{"files":[`, ` `},
		{`{}`, `{}`},
	} {
		rest := &endless{text: c[1]}
		_, err := parseManifest(io.MultiReader(strings.NewReader(c[0]), rest))
		if !errors.Is(err, ErrManifest) || rest.read > 2*itemBytesMax {
			t.Errorf("%s%s…: %v, after %d bytes", c[0], c[1], err, rest.read)
		}
	}
}

func TestManifestLimits(t *testing.T) {
	if checkFileCount(filesMax) != nil || checkFileCount(filesMax+1) == nil {
		t.Errorf("the limit is not %d files", filesMax)
	}
	for length, ok := range map[int]bool{itemBytesMax - 32: true, itemBytesMax: false} {
		m := Manifest{Software: strings.Repeat("x", length), From: 1, EntriesPerFile: 1}
		m.Head.Index = 1
		text, err := m.format()
		if err != nil {
			t.Fatal(err)
		}
		if _, err := parseManifest(strings.NewReader(string(text))); (err == nil) != ok {
			t.Errorf("a field of %d bytes: %v", length, err)
		}
	}
}
