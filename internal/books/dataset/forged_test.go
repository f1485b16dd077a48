package dataset

import (
	"bytes"
	"crypto/sha256"
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/parquet-go/parquet-go"

	"juno"
	"juno/internal/archive/objects"
	"juno/internal/sys/vfs"
)

// whole returns a ledger with its dataset.
func whole(t *testing.T) (*books, objects.Store, *Manifest) {
	b := openBooks(t)
	b.pay(5)
	to := storeOf(t, vfs.NewMem())
	o := b.options(to)
	o.EntriesPerFile, o.AsOf = 100, []juno.Index{4}
	if _, err := Update(t.Context(), o); err != nil {
		t.Fatal(err)
	}
	m, err := Read(t.Context(), to)
	if err != nil {
		t.Fatal(err)
	}
	return b, to, m
}

// refused signs a manifest with a key of nobody's, and wants a certain fault to be found.
func refused(t *testing.T, to objects.Store, m *Manifest, c Checks, want string) {
	t.Helper()
	slices.SortFunc(m.Files, func(a, b File) int { return strings.Compare(a.Path, b.Path) })
	m.sign(juno.NewPrivateKey([juno.SeedBytes]byte{9}))
	if err := m.write(t.Context(), to); err != nil {
		t.Fatal(err)
	}
	if text := problem(t, to, c); !strings.Contains(text, want) {
		t.Errorf("%q, want %q", text, want)
	}
}

// forgeries are rows that somebody has written himself, and signed. Only a ledger to compare with
// finds those of tables that are not the log.
var forgeries = []struct {
	table  string
	change func(*juno.FixedRows)
	want   string
}{
	{"log", func(r *juno.FixedRows) { r.Cells[1][5].Text = zeros }, "does not follow on entry 1"},
	{"log", func(r *juno.FixedRows) { relink(r.Cells[len(r.Cells)-1]) }, "in log/ end at"},
	{"log", func(r *juno.FixedRows) { r.Cells = r.Cells[1:] }, "does not follow on"},
	{"log", func(r *juno.FixedRows) { r.Cells = r.Cells[:3] }, "it ends before entry 4"},
	{"log", func(r *juno.FixedRows) { r.Add(r.Cells[0]...) }, "it goes on after entry"},
	{"log", func(r *juno.FixedRows) { r.Shape[1].Name = "T" }, "its columns are"},
	{"transfers", func(r *juno.FixedRows) { r.Shape[1].Name = "T" }, "wrong: columns transfer_id"},
	{"transfers", func(r *juno.FixedRows) { r.Cells = r.Cells[1:] }, "wrong: row 1, column"},
	{"transfers", func(r *juno.FixedRows) { r.Cells = r.Cells[:2] }, "another number of rows"},
	{"transfers", func(r *juno.FixedRows) { r.Add(r.Cells[0]...) }, "another number of rows"},
}

var zeros = juno.Hash{}.String()

// relink gives a row of the log another payload, and the hash that follows from it.
func relink(row []juno.Value) {
	var h juno.EntryHeader
	h.Term, _ = juno.ParseTerm(row[1].Text)
	h.Type, _ = juno.ParseEntryType(row[3].Text)
	prev, _ := juno.ParseHash(row[6].Text)
	h.Time, _ = juno.ParseMillis(row[8].Text)
	row[4].Text, row[5].Text = zeros, h.Chain(prev, juno.Index(row[0].Integer)).String()
}

func TestForgedRows(t *testing.T) {
	b, to, m := whole(t)
	for _, forged := range forgeries {
		before := *m
		m.Files = slices.Clone(m.Files)
		f := &m.Files[m.find(forged.table+"/000000000001.parquet")]
		text, rows := content(t, to, f.Path), b.rows(f)
		forged.change(rows)
		rewrite(t, to, f, Table{Name: f.Table, Ledger: m.Ledger, Decimals: m.Decimals}, rows)
		checks := Checks{Against: b}
		if forged.table == "log" {
			checks = Checks{}
		}
		refused(t, to, m, checks, forged.want)
		replace(t, to, f.Path, text)
		*m = before
	}
}

// rows returns what the ledger has for a file.
func (b *books) rows(f *File) *juno.FixedRows {
	b.t.Helper()
	in, err := b.Query(b.t.Context(), f.query())
	if err != nil {
		b.t.Fatal(err)
	}
	defer in.Close()
	rows := &juno.FixedRows{Shape: slices.Clone(in.Columns()), At: in.Head()}
	for row, ok := in.Next(); ok; row, ok = in.Next() {
		rows.Add(slices.Clone(row)...)
	}
	return rows
}

// rewrite puts other rows into a file, and makes the manifest fit.
func rewrite(t *testing.T, to objects.Store, f *File, table Table, rows *juno.FixedRows) {
	t.Helper()
	var out bytes.Buffer
	var err error
	if f.Rows, err = WriteParquet(&out, table, rows); err != nil {
		t.Fatal(err)
	}
	f.Bytes, f.SHA256 = int64(out.Len()), sha256.Sum256(out.Bytes())
	replace(t, to, f.Path, out.Bytes())
}

// A file says of which ledger and table it is, and readers may go by that.
func TestMetadata(t *testing.T) {
	b, to, m := whole(t)
	f := &m.Files[m.find("log/000000000001.parquet")]
	rewrite(t, to, f, Table{Name: f.Table, Ledger: juno.ClusterID{1}, Decimals: m.Decimals},
		b.rows(f))
	refused(t, to, m, Checks{}, "its juno.ledger is")
	f.SHA256[0]++
	refused(t, to, m, Checks{}, "the manifest says")
}

// A second file with the same rows would be read by whoever reads all of a table.
func TestTransfersTwice(t *testing.T) {
	b, to, m := whole(t)
	f := m.Files[m.find("transfers/000000000001.parquet")]
	text := content(t, to, f.Path)
	f.Path, f.From = "transfers/000000000002.parquet", 0
	replace(t, to, f.Path, text)
	m.Files = append(m.Files, f)
	refused(t, to, m, Checks{Against: b}, "want that in")
}

// Balances of another moment are not the newest ones.
func TestOldBalances(t *testing.T) {
	b, to, m := whole(t)
	f := m.Files[m.find("accounts_as_of/as_of=4/accounts.parquet")]
	text := content(t, to, f.Path)
	f.Path = "accounts.parquet"
	replace(t, to, f.Path, text)
	m.Files[m.find(f.Path)] = f
	refused(t, to, m, Checks{Against: b}, "want that in")
}

// refusedLog puts other rows in the place of the log.
func refusedLog[Row any](t *testing.T, to objects.Store, m *Manifest, rows []Row, want string) {
	f := &m.Files[m.find("log/000000000001.parquet")]
	var out bytes.Buffer
	w := parquet.NewGenericWriter[Row](&out, parquet.KeyValueMetadata(keyTable, "log"),
		parquet.KeyValueMetadata(keyLedger, m.Ledger.String()),
		parquet.KeyValueMetadata(keyIndex, fmt.Sprint(f.To-1)))
	if _, err := w.Write(rows); err != nil {
		t.Fatal(err)
	}
	w.Close()
	f.Rows = int64(len(rows))
	f.Bytes, f.SHA256 = int64(out.Len()), sha256.Sum256(out.Bytes())
	replace(t, to, f.Path, out.Bytes())
	refused(t, to, m, Checks{}, want)
}

// A column that has others in it moves the values of a row: the chain would be followed in rows
// that nobody reads.
func TestNestedLog(t *testing.T) {
	_, to, m := whole(t)
	text := content(t, to, "log/000000000001.parquet")
	in, err := openParquet(bytes.NewReader(text), int64(len(text)))
	if err != nil {
		t.Fatal(err)
	}
	type G struct {
		Z, I          int64
		T, K, P, V, H string
		C             int64
	}
	type Row struct {
		G G      `parquet:"a_group"`
		I int64  `parquet:"log_index"`
		T string `parquet:"term"`
		K string `parquet:"kind"`
		P string `parquet:"payload_hash"`
		V string `parquet:"prev_hash"`
		H string `parquet:"hash"`
		C int64  `parquet:"committed_at"`
	}
	var all []Row
	for row, err := in.row(); row != nil; row, err = in.row() {
		if err != nil {
			t.Fatal(err)
		}
		s := func(n string) string { return string(row[in.columns[n]].ByteArray()) }
		n := func(n string) int64 { return row[in.columns[n]].Int64() }
		decoy := G{
			0, n("log_index"), s("term"), s("kind"), s("payload_hash"), s("prev_hash"), s("hash"),
			n("committed_at"),
		}
		all = append(all, Row{
			I: n("log_index"), T: "9.9", K: "FORGED", P: "0", V: "0", H: "0", G: decoy,
		})
	}
	refusedLog(t, to, m, all, "has others in it")
}

// Columns of other types are an error, and no panic.
func TestOtherColumns(t *testing.T) {
	_, to, m := whole(t)
	type Row struct {
		I int64 `parquet:"log_index,optional"`
		T int64 `parquet:"term,optional"`
		K int64 `parquet:"kind,optional"`
		P int64 `parquet:"payload_hash,optional"`
		V int64 `parquet:"prev_hash,optional"`
		H int64 `parquet:"hash,optional"`
		C int64 `parquet:"committed_at,optional"`
	}
	refusedLog(t, to, m, []Row{{1, 5, 5, 5, 5, 5, 5}}, "its columns are")
}
