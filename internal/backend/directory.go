package backend

import (
	"context"
	"errors"
	"path/filepath"

	"juno"
	"juno/datadir"
	"juno/embedded"
	"juno/internal/cosign"
	"juno/shell"
)

// Directory is a ledger's directory as the shell sees it. It is only read until the first command,
// so that questions add nothing to the ledger, hold up nobody, and need no more than to read the
// files. The first command starts the node, which has the directory for itself until the end.
type Directory struct {
	Languages
	options  Options
	path     string
	name     string // of the client to act as; empty: nobody, and unsigned says why
	unsigned error
	request  juno.RequestID
	Cosign   *cosign.Sender // of commands; nil: none
	identity shell.Identity
	open     *Port // nil until it is needed
	writing  bool
}

var _ shell.Numbered = (*Directory)(nil)

// NewDirectory finds out who speaks. An empty name stands for the only client whose key is there,
// and may be nobody: reading needs no key.
func NewDirectory(o Options, path, name string, first juno.RequestID) (*Directory, error) {
	dir, err := datadir.Open(path)
	if err != nil {
		return nil, err
	}
	d := &Directory{options: o, path: path, name: name, request: first}
	d.identity.Ledger = filepath.Base(path)
	if d.name, err = SignerName(dir, name); err != nil {
		d.unsigned = err
		return d, nil
	}
	key, err := dir.ClientKey(d.name)
	if _, next := dir.NextKey(d.name); next == nil && errors.Is(err, datadir.ErrNoKey) {
		// The client is new, and its key not in its place yet: opening the ledger puts it there.
		if _, err = d.started(); err == nil {
			key, err = dir.ClientKey(d.name)
		}
	}
	if name == "" && errors.Is(err, datadir.ErrDamagedKey) {
		d.name, d.unsigned = "", err
		return d, nil
	}
	if err != nil {
		return nil, errors.Join(err, d.Close())
	}
	d.identity.Client, d.identity.Key = d.name, key.Public().ID()
	return d, nil
}

// Reading returns the ledger with everything that was written up to now.
func (d *Directory) Reading() (*Port, error) {
	if d.open != nil {
		return d.open, d.open.Refresh()
	}
	ledger, err := OpenReader(d.options, d.path)
	if err != nil {
		return nil, err
	}
	d.open = &Port{Ledger: ledger}
	return d.open, nil
}

// started returns the ledger with its node running.
func (d *Directory) started() (*Port, error) {
	if d.writing {
		return d.open, nil
	}
	ledger, err := OpenLedger(d.options, d.path)
	if err != nil {
		return nil, err
	}
	next := &Port{Ledger: ledger, unsigned: d.unsigned, request: d.request}
	if d.name != "" {
		next.client, err = ledger.Client(d.name)
	}
	if errors.Is(err, embedded.ErrReadOnly) { // which it says to whoever sends a command
		next.unsigned, err = err, nil
	}
	if err == nil && d.open != nil {
		err = d.open.Close()
	}
	if err != nil {
		return nil, errors.Join(err, ledger.Close())
	}
	d.open, d.writing = next, true
	return next, nil
}

// Close ends what is open.
func (d *Directory) Close() error {
	if d.open == nil {
		return nil
	}
	return d.open.Close()
}

// Identity implements shell.Ledger.
func (d *Directory) Identity() shell.Identity { return d.identity }

// Head implements shell.Ledger.
func (d *Directory) Head() juno.Head {
	if d.open == nil {
		return juno.Head{}
	}
	return d.open.Head()
}

// Query implements shell.Ledger.
func (d *Directory) Query(ctx context.Context, q juno.Query) (juno.Rows, error) {
	p, err := d.Reading()
	if err != nil {
		return nil, err
	}
	return p.Query(ctx, q)
}

// Submit implements shell.Ledger.
func (d *Directory) Submit(
	ctx context.Context, texts []string, mode juno.Mode, progress juno.Progress,
) ([]juno.Outcome, error) {
	if d.Cosign.Needed() {
		first := d.request
		if first != 0 {
			d.request += juno.RequestID(len(texts))
		}
		return d.Cosign.Submit(ctx, d, first, texts)
	}
	if d.name == "" {
		return nil, d.unsigned
	}
	p, err := d.started()
	if err != nil {
		return nil, err
	}
	return p.Submit(ctx, texts, mode, progress)
}

// SetRequest implements shell.Numbered.
func (d *Directory) SetRequest(first juno.RequestID) {
	if d.request = first; d.open != nil {
		d.open.request = first
	}
}

// Author implements cosign.Ledger.
func (d *Directory) Author() (cosign.Author, error) {
	if d.name == "" {
		return nil, d.unsigned
	}
	p, err := d.started()
	if err == nil && p.client == nil {
		err = p.unsigned
	}
	if err != nil {
		return nil, err
	}
	return p.client, nil
}

// Accounts implements shell.Ledger.
func (d *Directory) Accounts(ctx context.Context, prefix string, limit int) ([]string, error) {
	p, err := d.Reading()
	if err != nil {
		return nil, err
	}
	return p.Accounts(ctx, prefix, limit)
}

// Receipt implements shell.Ledger. The certificate of an entry is written when the ledger is idle
// or closed: after a crash the node has to start, so that it is.
func (d *Directory) Receipt(ctx context.Context, index juno.Index) ([]byte, error) {
	p, err := d.Reading()
	if err != nil {
		return nil, err
	}
	text, err := p.Receipt(ctx, index)
	if !errors.Is(err, embedded.ErrNotFinal) || d.writing {
		return text, err
	}
	if p, errStart := d.started(); errStart == nil {
		return p.Receipt(ctx, index)
	}
	return nil, err
}

// Verify implements shell.Ledger.
func (d *Directory) Verify(
	ctx context.Context, from, to juno.Index, progress juno.Progress,
) ([]juno.Finding, error) {
	p, err := d.Reading()
	if err != nil {
		return nil, err
	}
	return p.Verify(ctx, from, to, progress)
}

// Snapshot implements shell.Ledger.
func (d *Directory) Snapshot(
	ctx context.Context, progress juno.Progress,
) (juno.SnapshotInfo, error) {
	p, err := d.started()
	if err != nil {
		return juno.SnapshotInfo{}, err
	}
	return p.Snapshot(ctx, progress)
}

// Status implements shell.Ledger.
func (d *Directory) Status(ctx context.Context) ([]juno.Fact, error) {
	p, err := d.Reading()
	if err != nil {
		return nil, err
	}
	return p.Status(ctx)
}
