package dataset

import (
	"bufio"
	"bytes"
	"context"
	"encoding/hex"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"maps"
	"slices"

	"juno"
	"juno/internal/archive/objects"
)

// ManifestName is the name of the manifest in a dataset's directory or bucket.
const ManifestName = "manifest.json"

const (
	manifestFormat = "juno dataset 1"
	// manifestBytesMax bounds what is read as a manifest: the largest receipt, and a million files.
	manifestBytesMax = juno.ReceiptBytesMax + 256<<20
)

// Manifest lists the files of a dataset, and proves its head.
type Manifest struct {
	Ledger   juno.ClusterID
	Software string
	// From is the first entry. The dataset has the rows of entries [From, Head.Index], and the
	// state after Head.
	From juno.Index
	Head juno.Pos
	// EntriesPerFile is the number of entries that a full file covers.
	EntriesPerFile uint64
	// Decimals is the scale of the DECIMAL columns that accompany the columns of exact amounts.
	Decimals int
	Files    []File
	// Receipt proves that Head is committed.
	Receipt json.RawMessage
	// Key has signed everything but the receipt, which needs no signature. It is zero if the
	// manifest is not signed.
	Key       juno.PublicKey
	Signature juno.Signature
}

// File is one file of a dataset.
type File struct {
	Path  string
	Table string
	// The file has the rows of entries [From, To). If From is 0, it has the state after entry To-1.
	From, To juno.Index
	Rows     int64
	Bytes    int64
	SHA256   juno.Hash
}

// manifestVersion is the version of the encoding that is signed.
const manifestVersion = 1

// appendBody appends the bytes that are signed, with these sizes in bytes: version (1), software,
// from (8), head (40), entries per file (8), decimals (4), number of files, and for each file its
// path, table, from (8), to (8), rows (8), bytes (8) and hash (32). The fields without a size are
// encoded by juno.AppendText and juno.AppendUvarint.
func (m *Manifest) appendBody(b []byte) []byte {
	b = juno.AppendText(append(b, manifestVersion), m.Software)
	b = juno.AppendPos(juno.AppendU64(b, uint64(m.From)), m.Head)
	b = juno.AppendU32(juno.AppendU64(b, m.EntriesPerFile), uint32(m.Decimals))
	b = juno.AppendUvarint(b, uint64(len(m.Files)))
	for i := range m.Files {
		f := &m.Files[i]
		b = juno.AppendText(juno.AppendText(b, f.Path), f.Table)
		b = juno.AppendU64(juno.AppendU64(b, uint64(f.From)), uint64(f.To))
		b = juno.AppendU64(juno.AppendU64(b, uint64(f.Rows)), uint64(f.Bytes))
		b = append(b, f.SHA256[:]...)
	}
	return b
}

func (m *Manifest) sign(key juno.PrivateKey) {
	m.Key = key.Public()
	m.Signature = juno.Seal(key, m.Ledger, juno.KindDataset, m.appendBody(nil)).Signature
}

// envelope returns what Key has signed.
func (m *Manifest) envelope() juno.Envelope {
	return juno.Envelope{
		Kind: juno.KindDataset, Key: m.Key.ID(), Body: m.appendBody(nil), Signature: m.Signature,
	}
}

type manifestJSON struct {
	Format         string          `json:"format"`
	Ledger         string          `json:"ledger"`
	Software       string          `json:"software"`
	From           juno.Index      `json:"from"`
	Head           juno.Index      `json:"head"`
	HeadHash       string          `json:"head_hash"`
	EntriesPerFile uint64          `json:"entries_per_file"`
	Decimals       int             `json:"decimals"`
	Key            string          `json:"key,omitempty"`
	Signature      string          `json:"signature,omitempty"`
	Files          []fileJSON      `json:"files"`
	Receipt        json.RawMessage `json:"receipt"`
}

type fileJSON struct {
	Path   string     `json:"path"`
	Table  string     `json:"table"`
	From   juno.Index `json:"from"`
	To     juno.Index `json:"to"`
	Rows   int64      `json:"rows"`
	Bytes  int64      `json:"bytes"`
	SHA256 string     `json:"sha256"`
}

func (m *Manifest) format() ([]byte, error) {
	j := manifestJSON{
		Format: manifestFormat, Ledger: m.Ledger.String(), Software: m.Software, From: m.From,
		Head: m.Head.Index, HeadHash: m.Head.Hash.String(), EntriesPerFile: m.EntriesPerFile,
		Decimals: m.Decimals, Receipt: m.Receipt, Files: make([]fileJSON, len(m.Files)),
	}
	if m.Key != (juno.PublicKey{}) {
		j.Key, j.Signature = m.Key.String(), hex.EncodeToString(m.Signature[:])
	}
	for i, f := range m.Files {
		j.Files[i] = fileJSON{f.Path, f.Table, f.From, f.To, f.Rows, f.Bytes, f.SHA256.String()}
	}
	var text bytes.Buffer
	e := json.NewEncoder(&text)
	e.SetEscapeHTML(false)
	e.SetIndent("", " ")
	err := e.Encode(&j)
	return text.Bytes(), err
}

// ErrManifest is wrapped by the error of Read for a manifest that is malformed or too long.
var ErrManifest = errors.New(ManifestName)

// Read returns the manifest of a dataset. The error is fs.ErrNotExist if there is none.
func Read(ctx context.Context, from objects.Store) (*Manifest, error) {
	r, err := from.Open(ctx, ManifestName, manifestBytesMax)
	if tooLong(err) {
		return nil, fmt.Errorf("%w: %w", ErrManifest, err)
	}
	if err != nil {
		return nil, err
	}
	defer r.Close()
	size, err := r.Size()
	if err != nil {
		return nil, err
	}
	return parseManifest(bufio.NewReader(io.NewSectionReader(r, 0, size)))
}

// tooLong reports whether a store has refused to open a file for its length.
func tooLong(err error) bool { return errors.As(err, new(interface{ TooLong() })) }

// tables returns the sorted names of the dataset's log tables.
func (m *Manifest) tables() []string {
	has := map[string]bool{}
	for i := range m.Files {
		if m.Files[i].From > 0 {
			has[m.Files[i].Table] = true
		}
	}
	return slices.Sorted(maps.Keys(has))
}

// known returns the manifest of a dataset, or nil if there is none yet.
func known(ctx context.Context, from objects.Store) (*Manifest, error) {
	m, err := Read(ctx, from)
	if errors.Is(err, fs.ErrNotExist) {
		return nil, nil
	}
	return m, err
}

func (m *Manifest) write(ctx context.Context, to objects.Store) error {
	text, err := m.format()
	if err != nil {
		return err
	}
	return objects.WriteFile(ctx, to, ManifestName, text)
}
