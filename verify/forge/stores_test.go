package forge

import (
	"bytes"
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"flag"
	"fmt"
	"maps"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"juno"
	"juno/internal/archive"
	"juno/internal/archive/objects"
	"juno/internal/books/dataset"
	"juno/internal/sys/vfs"
	"juno/internal/test/testenv"
	"juno/snapshot"
	"juno/verify/files"
)

var storesFlag = flag.Uint64("stores", 150, "how many archives, and datasets, are forged")

// stored are the files of an archive or a dataset, in the hands of a forger without the ledger's
// keys.
type stored struct {
	t     *testing.T
	rng   *rand.Rand
	files map[string][]byte
	notes []string
}

func filesIn(t *testing.T, s objects.Store) map[string][]byte {
	names, err := s.List(t.Context())
	must(t, err)
	all := map[string][]byte{}
	for _, name := range names {
		all[name], err = objects.ReadFile(t.Context(), s, name, 1<<30)
		must(t, err)
	}
	return all
}

func (s *stored) store() objects.Store {
	to := storeOn(s.t, vfs.NewMem())
	for name, b := range s.files {
		must(s.t, objects.WriteFile(s.t.Context(), to, name, b))
	}
	return to
}

// name draws a file, and notes what is done to it.
func (s *stored) name(what string) string {
	names := slices.Sorted(maps.Keys(s.files))
	name := names[s.rng.IntN(len(names))]
	s.notes = append(s.notes, what+" "+name)
	return name
}

// damage changes a file without understanding it.
func (s *stored) damage() {
	switch s.rng.IntN(4) {
	case 0:
		name := s.name("flip")
		s.files[name] = append(bytes.Clone(s.files[name]), 0)[:max(len(s.files[name]), 1)]
		s.files[name][s.rng.IntN(len(s.files[name]))] ^= 1 << s.rng.IntN(8)
	case 1:
		name := s.name("cut")
		s.files[name] = s.files[name][:s.rng.IntN(len(s.files[name])+1)]
	case 2:
		s.files[s.name("replace")] = s.files[s.name("by")]
	default:
		delete(s.files, s.name("remove"))
	}
}

// partContents is a decoded part.
type partContents struct {
	snapshot.Receiver // these ledgers have one epoch, and their archives no state
	genesis           *juno.Genesis
	entries           []juno.Entry
	records           []juno.Record
}

func (p *partContents) Genesis(g *juno.Genesis) error { p.genesis = g; return nil }
func (p *partContents) End() error                    { return nil }

func (p *partContents) Entries(all []juno.Entry) error {
	p.entries = append(p.entries, all...)
	return nil
}

func (p *partContents) Record(r juno.Record) error {
	p.records = append(p.records, r)
	return nil
}

func yieldAll[T any](all []T) func(func(T, error) bool) {
	return func(yield func(T, error) bool) {
		for i := 0; i < len(all) && yield(all[i], nil); i++ {
			continue
		}
	}
}

func rangeOfPart(name string) (from, last juno.Index) {
	_, file, _ := strings.Cut(name, "/")
	_, _ = fmt.Sscanf(file, "%d-%d", &from, &last)
	return from, last
}

// rewritePart encodes a part again, with valid checksums and other contents.
func (s *stored) rewritePart() {
	name, p := s.name("rewrite"), &partContents{}
	from, _ := rangeOfPart(name)
	if snapshot.Continue(s.t.Context(), bytes.NewReader(s.files[name]), from-1, p, nil) != nil {
		return // it is damaged already
	}
	e, other := &p.entries[s.rng.IntN(len(p.entries))], &p.entries[s.rng.IntN(len(p.entries))]
	switch s.rng.IntN(4) {
	case 0:
		e.Payload = bytes.ReplaceAll(e.Payload, []byte("USD"), []byte("EUR"))
	case 1:
		e.Payload, other.Payload = other.Payload, e.Payload
	case 2:
		e.Time++
	default:
		e.Time, p.records = e.Time+1, nil
	}
	var out bytes.Buffer
	must(s.t, snapshot.Export(s.t.Context(), &out, snapshot.Cargo{
		Genesis: p.genesis, After: from - 1, Entries: yieldAll(p.entries),
		Records: yieldAll(p.records),
	}))
	s.files[name] = out.Bytes()
}

// TestForgedArchives wants a verified archive to be the true history, up to the end of every true
// part that is still there.
func TestForgedArchives(t *testing.T) {
	b, to := newRealBooks(t, 1), storeOn(t, vfs.NewMem())
	for range 6 {
		b.play(ledgerScripts[0])
		b.play(ledgerScripts[6])
		b.archiveTo(to)
	}
	truth, verified := filesIn(t, to), uint64(0)
	for seed := *fromFlag; seed < *fromFlag+*storesFlag; seed++ {
		s := &stored{t: t, rng: rand.New(rand.NewPCG(seed, 0xa7)), files: maps.Clone(truth)}
		for range 1 + s.rng.IntN(3) {
			switch s.rng.IntN(5) {
			case 0, 1:
				s.damage()
			case 2, 3:
				s.rewritePart()
			default:
				name := s.name("copy")
				from, last := rangeOfPart(name)
				s.files[fmt.Sprintf("%s/%012d-%012d.juno", b.id, from+juno.Index(s.rng.IntN(2)),
					last+juno.Index(s.rng.IntN(9)))] = s.files[name]
			}
		}
		a := files.NewExportAudit(files.Options{Pinned: b.id})
		v, err := a.Verdict(archive.Read(t.Context(), s.store(), b.id, a, nil))
		if err != nil || !v.Verified() {
			continue
		}
		verified++
		if want, err := b.Position(v.Held.Index); err != nil || v.Held != want || v.Head() != want {
			t.Errorf("seed %d, %q: verified up to %s, which is not true", seed, s.notes, v.Held)
		}
		for name, text := range truth {
			_, last := rangeOfPart(name)
			if bytes.Equal(s.files[name], text) && last > v.Held.Index {
				t.Errorf("seed %d, %q: verified without %s", seed, s.notes, name)
			}
		}
	}
	if verified > *storesFlag/2 {
		t.Errorf("%d of %d forgeries change nothing", verified, *storesFlag)
	}
}

// rewriteRows writes a file of a dataset with a row removed, repeated or changed.
func (s *stored) rewriteRows(b *realBooks, m *dataset.Manifest, f *dataset.File) {
	q := juno.Query{Text: "SELECT * FROM " + f.Table, At: f.To - 1}
	if f.From > 0 {
		q.Text += fmt.Sprintf(" WHERE log_index >= %d AND log_index < %d", f.From, f.To)
	}
	in, err := b.Query(s.t.Context(), q)
	must(s.t, err)
	defer in.Close()
	rows := &juno.FixedRows{Shape: slices.Clone(in.Columns()), At: in.Head()}
	for row, ok := in.Next(); ok; row, ok = in.Next() {
		rows.Add(slices.Clone(row)...)
	}
	if len(rows.Cells) == 0 {
		return
	}
	i, j := s.rng.IntN(len(rows.Cells)), s.rng.IntN(len(rows.Cells))
	switch column := s.rng.IntN(len(rows.Shape)); s.rng.IntN(4) {
	case 0:
		rows.Cells = slices.Delete(rows.Cells, i, i+1)
	case 1:
		rows.Add(rows.Cells[i]...)
	default:
		rows.Cells[i][column] = rows.Cells[j][column] // the same bytes, if it is the same value
	}
	var out bytes.Buffer
	f.Rows, err = dataset.WriteParquet(&out, dataset.Table{
		Name: f.Table, Ledger: m.Ledger, Decimals: m.Decimals,
	}, rows)
	must(s.t, err)
	s.files[f.Path], f.Bytes, f.SHA256 = out.Bytes(), int64(out.Len()), sha256.Sum256(out.Bytes())
}

// writeManifest writes a manifest with the old signature, with none, or with the forger's.
func (s *stored) writeManifest(m *dataset.Manifest) {
	var j map[string]any
	d := json.NewDecoder(bytes.NewReader(s.files[dataset.ManifestName]))
	d.UseNumber()
	must(s.t, d.Decode(&j))
	body := juno.AppendPos(juno.AppendU64(juno.AppendText([]byte{1}, ""), uint64(m.From)), m.Head)
	body = juno.AppendU32(juno.AppendU64(body, m.EntriesPerFile), uint32(m.Decimals))
	body = juno.AppendUvarint(body, uint64(len(m.Files)))
	listed := []any{}
	for _, f := range m.Files {
		listed = append(listed, map[string]any{
			"path": f.Path, "table": f.Table, "from": f.From, "to": f.To, "rows": f.Rows,
			"bytes": f.Bytes, "sha256": f.SHA256.String(),
		})
		body = juno.AppendText(juno.AppendText(body, f.Path), f.Table)
		for _, n := range []uint64{uint64(f.From), uint64(f.To), uint64(f.Rows), uint64(f.Bytes)} {
			body = juno.AppendU64(body, n)
		}
		body = append(body, f.SHA256[:]...)
	}
	j["files"], j["from"], j["receipt"] = listed, m.From, m.Receipt
	switch key := juno.NewPrivateKey([juno.SeedBytes]byte{66}); s.rng.IntN(5) {
	case 0, 1:
		delete(j, "key")
		delete(j, "signature")
	case 2, 3:
		signature := juno.Seal(key, m.Ledger, juno.KindDataset, body).Signature
		j["key"], j["signature"] = key.Public().String(), hex.EncodeToString(signature[:])
	}
	text, err := json.Marshal(j)
	must(s.t, err)
	s.files[dataset.ManifestName] = text
}

// forgeDataset changes a dataset, and makes its manifest fit.
func (s *stored) forgeDataset(b *realBooks, m dataset.Manifest) {
	m.Files = slices.Clone(m.Files)
	drop := func(unwanted func(dataset.File) bool) {
		m.Files = slices.DeleteFunc(m.Files, func(f dataset.File) bool {
			if unwanted(f) {
				delete(s.files, f.Path)
			}
			return unwanted(f)
		})
	}
	for range s.rng.IntN(3) {
		f, how := &m.Files[s.rng.IntN(len(m.Files))], s.rng.IntN(7)
		path, table := f.Path, f.Table
		s.notes = append(s.notes, fmt.Sprint("change ", how, " of ", path))
		switch how {
		case 0:
			drop(func(f dataset.File) bool { return f.Table == table })
		case 1:
			drop(func(f dataset.File) bool { return f.Path == path })
		case 2:
			m.From = 1 + juno.Index(m.EntriesPerFile)
			drop(func(f dataset.File) bool { return f.From == 1 })
		case 3:
			name := []string{"part-2", "old.parquet.bak", "1.parquet.part", "x/y"}[s.rng.IntN(4)]
			s.files[dataset.Tables[s.rng.IntN(len(dataset.Tables))]+"/"+name] = s.files[path]
		default:
			s.rewriteRows(b, &m, f)
		}
	}
	s.writeManifest(&m)
	if s.rng.IntN(5) == 0 {
		s.damage()
	}
}

// TestForgedDatasets wants a verified dataset to have exactly the true files.
func TestForgedDatasets(t *testing.T) {
	testenv.Long(t)
	b, to := newRealBooks(t, 2), storeOn(t, vfs.NewMem())
	for _, script := range ledgerScripts {
		b.play(script)
	}
	m := b.datasetTo(to, 20)
	truth, verified := filesIn(t, to), 0
	for seed := *fromFlag; seed < *fromFlag+*storesFlag; seed++ {
		s := &stored{t: t, rng: rand.New(rand.NewPCG(seed, 0xda)), files: maps.Clone(truth)}
		s.forgeDataset(b, *m)
		checks := dataset.Checks{Pinned: b.id}
		if seed%2 == 0 {
			checks.Against = b
		}
		r, err := dataset.Verify(t.Context(), s.store(), checks)
		if err != nil || !r.Verified() {
			continue
		}
		verified++
		s.files[dataset.ManifestName] = truth[dataset.ManifestName]
		if !maps.EqualFunc(s.files, truth, bytes.Equal) {
			t.Errorf("seed %d, %q: %s", seed, s.notes, r.Summary())
		}
	}
	if verified == 0 && *storesFlag >= 100 {
		t.Error("not even the unchanged datasets verify")
	}
}
