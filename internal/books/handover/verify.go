package handover

import (
	"bytes"
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"maps"
	"slices"
	"strconv"
	"strings"

	"juno"
	"juno/internal/text/newer"
)

// ErrInvalid means that a folder is not a package as Write made it. Other errors of Verify give no
// such verdict: for example, a file could not be read, or the context has ended.
var ErrInvalid = errors.New("not a valid audit package")

// manifestBytesMax is far above the length of any manifest.
const manifestBytesMax = 4 << 10

// Verify checks the package at path, without a connection to a ledger. pinned is the ID of the
// ledger that the package must belong to, or zero for any. If path is a zip file with a chain,
// Verify checks all its packages and returns the report of the last.
func Verify(
	ctx context.Context, path string, pinned juno.ClusterID, progress Progress,
) (*Report, error) {
	chain, err := VerifyChain(ctx, []string{path}, Checks{Pinned: pinned, Progress: progress})
	if err != nil {
		return nil, err
	}
	return chain[len(chain)-1], nil
}

// verify builds the package again from its receipts, or from Checks.Against if it has none, and
// compares the files. A file that the build does not produce makes the package invalid, unless it
// has one of incidentalNames.
func (c *checker) verify(ctx context.Context, checks Checks) (*Report, error) {
	claim, err := c.claim()
	if err != nil {
		return nil, err
	}
	claim.Path, claim.ignored, claim.compared = c.path, c.ignored, checks.Against != nil
	var b *builder
	if claim.unsigned {
		c.basis = "the ledger gives"
		if b, err = c.unsignedBuilder(ctx, claim, checks); err != nil {
			return nil, err
		}
	} else {
		c.basis = "the receipts give"
		b = newBuilder(ctx, c, claim, checks.Progress)
		b.pinned, b.against = checks.Pinned, checks.Against
	}
	report, err := b.build()
	if err != nil {
		return nil, err
	}
	return report, c.checkAllRead()
}

// checkAllRead refuses a file that a complete build has not used.
func (c *checker) checkAllRead() error {
	if len(c.unread) == 0 {
		return nil
	}
	return c.wrong(fmt.Errorf("%q was added", slices.Min(slices.Collect(maps.Keys(c.unread)))))
}

// checker implements folder for an existing package: it reads the stored receipts, and compares the
// files instead of writing them.
type checker struct {
	path    string
	unread  map[string]opener // by name, the files that the build has not used yet
	ignored []string          // the names of files that a file manager added
	// unsignedAt is the position of a folder without receipts, once claim has read it, and
	// unsignedOf the hash of its ledger.
	unsignedAt juno.Pos
	unsignedOf string
	// basis says in an error where the expected line is from, such as "the receipts give".
	basis string
}

func (*checker) wrong(err error) error { return fmt.Errorf("%w: %w", ErrInvalid, err) }

func (c *checker) open(name string) (io.ReadCloser, error) {
	if c.unread[name] == nil {
		return nil, c.wrong(fmt.Errorf("%s is missing", name))
	}
	return c.unread[name]()
}

// read returns the contents of a file, but at most limit+1 bytes, so that a longer file is noticed.
func (c *checker) read(name string, limit int64) ([]byte, error) {
	f, err := c.open(name)
	if err != nil {
		return nil, err
	}
	defer f.Close()
	return io.ReadAll(io.LimitReader(f, limit+1))
}

// claim reads the manifest and returns the writer's choices, such as the period and the version.
// They are not trusted until the build has confirmed them.
func (c *checker) claim() (p Report, _ error) {
	text, err := c.read(manifestName, manifestBytesMax)
	if err != nil {
		return p, err
	}
	var m manifest
	err = json.Unmarshal(text, &m)
	newest := formatName(Version)
	for version := 1; version <= Version; version++ {
		if m.Format == formatName(version) {
			p.Version = version
		}
	}
	switch err = cmp.Or(newer.Format(m.Format, newest), err); {
	case err != nil:
	case p.Version == 0:
		err = fmt.Errorf("format %.40q, this program knows %q", m.Format, newest)
	case p.Version > 1:
		p.Currency = m.Currency
		p.After, err = parsePosition(m.After)
	}
	// Without receipts, only the manifest has the position.
	if p.unsigned = m.Unsigned; err == nil && p.unsigned {
		c.unsignedOf = m.Ledger
		c.unsignedAt, err = parsePosition(m.Position)
	}
	if err == nil {
		p.Period, err = ParsePeriod(m.From, m.To)
		p.Zone, p.First = m.Zone, max(m.Skipped+1, 1) // the sum may overflow
	}
	if err != nil {
		return p, c.wrong(fmt.Errorf("%s: %w", manifestName, err))
	}
	return p, nil
}

// parsePosition undoes positionText.
func parsePosition(text string) (p juno.Pos, _ error) {
	if text == "" {
		return p, nil
	}
	index, hash, _ := strings.Cut(text, "/")
	n, err := strconv.ParseUint(index, 10, 63)
	if err == nil {
		p.Index = juno.Index(n)
		p.Hash, err = juno.ParseHash(hash)
	}
	return p, err
}

func (c *checker) receipt(_ context.Context, name string, _ *question) (*juno.QueryReceipt, error) {
	text, err := c.read(name, juno.ReceiptBytesMax)
	if err != nil {
		return nil, err
	}
	delete(c.unread, name)
	r, err := juno.ParseQueryReceipt(text)
	if err != nil {
		return nil, c.wrong(fmt.Errorf("%s: %w", name, err))
	}
	return r, nil
}

func (c *checker) create(name string) (io.WriteCloser, error) {
	f, err := c.open(name)
	delete(c.unread, name)
	return &comparison{checker: c, name: name, file: f}, err
}

// comparison is a writer that receives the bytes which a file should hold, and fails at the first
// place where the stored file differs.
type comparison struct {
	*checker
	name  string
	file  io.ReadCloser
	lines int    // the number of lines that were equal so far
	found []byte // a buffer for the stored bytes
}

// Write implements io.Writer.
func (c *comparison) Write(want []byte) (int, error) {
	c.found = slices.Grow(c.found[:0], len(want))[:len(want)]
	n, err := io.ReadFull(c.file, c.found)
	if err != nil && !errors.Is(err, io.EOF) && !errors.Is(err, io.ErrUnexpectedEOF) {
		return 0, err
	}
	same := 0
	for same < n && c.found[same] == want[same] {
		same++
	}
	if c.lines += bytes.Count(want[:same], []byte("\n")); same == len(want) {
		return same, nil
	}
	// Quote the line that differs, from at most 100 bytes before the difference.
	start := max(bytes.LastIndexByte(want[:same], '\n')+1, same-100)
	line := func(b []byte) []byte {
		b, _, _ = bytes.Cut(b[start:], []byte("\n"))
		return b
	}
	return same, c.wrong(fmt.Errorf("%s, line %d: found %.200q, %s %.200q", c.name,
		c.lines+1, line(c.found[:n]), c.basis, line(want)))
}

// Close closes the stored file, and fails if it has more bytes than were written.
func (c *comparison) Close() error {
	n, err := io.ReadFull(c.file, make([]byte, 1))
	if n > 0 {
		err = c.wrong(fmt.Errorf("%s, line %d: %s no such line", c.name, c.lines+1, c.basis))
	} else if errors.Is(err, io.EOF) {
		err = nil
	}
	return cmp.Or(err, c.file.Close())
}
