package dataset

import (
	"cmp"
	"encoding/hex"
	"encoding/json"
	"errors"
	"fmt"
	"io"

	"juno"
	"juno/internal/text/newer"
)

const (
	// filesMax bounds the files of a dataset.
	filesMax = 1_000_000
	// itemBytesMax bounds one file or other field of a manifest, except the receipt. A file takes
	// about 230 bytes.
	itemBytesMax = 4 << 10
)

// manifestParser reads a manifest one item at a time, and stops at the first bad one. It needs
// memory only for the valid files and for one item.
type manifestParser struct {
	in       io.Reader
	at, end  int64 // the offset reached, and the limit for the current item
	failed   error // a read error of in
	decoder  *json.Decoder
	manifest Manifest
}

// Read implements io.Reader for the decoder. It fails at the limit that allow has set.
func (p *manifestParser) Read(b []byte) (int, error) {
	if p.at >= p.end {
		return 0, errors.New("an item is too long")
	}
	n, err := p.in.Read(b[:min(int64(len(b)), p.end-p.at)])
	if p.at += int64(n); err != nil && err != io.EOF {
		p.failed = err
	}
	return n, err
}

// allow limits the next item to the given number of bytes.
func (p *manifestParser) allow(bytes int64) { p.end = p.decoder.InputOffset() + bytes }

// parseManifest reads a manifest, and checks its form. It verifies neither the signature nor the
// receipt. The error for malformed text wraps ErrManifest.
func parseManifest(in io.Reader) (*Manifest, error) {
	p := &manifestParser{in: in}
	p.decoder = json.NewDecoder(p)
	p.decoder.DisallowUnknownFields()
	var j manifestJSON
	err := p.fields(&j)
	if p.failed != nil {
		return nil, p.failed
	}
	// Report a newer format first, because it would explain any other error.
	err = cmp.Or(newer.Format(j.Format, manifestFormat), err)
	if err == nil {
		err = p.manifest.take(&j)
	}
	if err != nil {
		return nil, fmt.Errorf("%w: %w", ErrManifest, err)
	}
	m := p.manifest // a copy, so that the decoder's buffer is freed
	return &m, nil
}

// fields reads the manifest's JSON object. It appends the files to p.manifest, and puts the other
// fields into j.
func (p *manifestParser) fields(j *manifestJSON) error {
	fields := map[string]any{
		"format": &j.Format, "ledger": &j.Ledger, "software": &j.Software, "from": &j.From,
		"head": &j.Head, "head_hash": &j.HeadHash, "entries_per_file": &j.EntriesPerFile,
		"decimals": &j.Decimals, "key": &j.Key, "signature": &j.Signature, "files": nil,
		"receipt": &j.Receipt,
	}
	err := p.delimiter('{')
	for err == nil && p.more() {
		var token json.Token
		if token, err = p.decoder.Token(); err != nil {
			break
		}
		name, _ := token.(string)
		to, known := fields[name]
		delete(fields, name)
		switch {
		case !known:
			err = fmt.Errorf("field %.40q is unknown, or comes twice", name)
		case name == "files":
			err = p.files()
		case name == "receipt":
			p.allow(juno.ReceiptBytesMax)
			fallthrough
		default:
			err = p.decoder.Decode(to)
		}
	}
	if err == nil {
		err = p.delimiter('}')
	}
	if err != nil {
		return err
	}
	p.allow(itemBytesMax)
	if _, err := p.decoder.Token(); err != io.EOF {
		return errors.New("something follows its end")
	}
	return nil
}

func (p *manifestParser) more() bool {
	p.allow(itemBytesMax)
	return p.decoder.More()
}

func (p *manifestParser) delimiter(want json.Delim) error {
	p.allow(itemBytesMax)
	got, err := p.decoder.Token()
	if err == nil && got != want {
		err = fmt.Errorf("want %s before byte %d", want, p.decoder.InputOffset())
	}
	return err
}

// files reads the JSON array of files into p.manifest.
func (p *manifestParser) files() error {
	if err := p.delimiter('['); err != nil {
		return err
	}
	m := &p.manifest
	for p.more() {
		var f fileJSON
		var hash juno.Hash
		err := p.decoder.Decode(&f)
		if err == nil {
			hash, err = juno.ParseHash(f.SHA256)
		}
		if err == nil && (f.Path == "" || f.Table == "" || f.Rows < 0 || f.Bytes <= 0) {
			err = errors.New("want a path, a table, rows and bytes")
		}
		if err == nil {
			err = checkFileCount(len(m.Files) + 1)
		}
		if err != nil {
			return fmt.Errorf("file %d: %w", len(m.Files), err)
		}
		m.Files = append(m.Files, File{f.Path, f.Table, f.From, f.To, f.Rows, f.Bytes, hash})
	}
	return p.delimiter(']')
}

func checkFileCount(n int) error {
	if n > filesMax {
		return fmt.Errorf("a dataset has at most %d files: write one with more entries per file",
			filesMax)
	}
	return nil
}

// take checks the fields other than the files, and puts them into the manifest.
func (m *Manifest) take(j *manifestJSON) error {
	if j.Format != manifestFormat {
		return fmt.Errorf("format %.40q: want %q", j.Format, manifestFormat)
	}
	m.Software, m.From, m.Head.Index, m.Receipt = j.Software, j.From, j.Head, j.Receipt
	m.EntriesPerFile, m.Decimals = j.EntriesPerFile, j.Decimals
	var errs [5]error
	m.Ledger, errs[0] = juno.ParseHash(j.Ledger)
	m.Head.Hash, errs[1] = juno.ParseHash(j.HeadHash)
	if j.Key != "" || j.Signature != "" {
		m.Key, errs[2] = juno.ParsePublicKey(j.Key)
		b, err := hex.DecodeString(j.Signature)
		if copy(m.Signature[:], b); err != nil || len(b) != juno.SignatureBytes {
			errs[3] = fmt.Errorf("signature %.40q: want %d hexadecimal digits", j.Signature,
				2*juno.SignatureBytes)
		}
	}
	if m.From == 0 || m.Head.Index < m.From || m.EntriesPerFile == 0 || m.Decimals < 0 ||
		m.Decimals > decimalDigitsMax {
		errs[4] = fmt.Errorf("entries %d to %d, %d a file, %d decimals: out of range", m.From,
			m.Head.Index, m.EntriesPerFile, m.Decimals)
	}
	return errors.Join(errs[:]...)
}
