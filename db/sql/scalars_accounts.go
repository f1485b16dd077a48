package sql

import (
	"strings"

	"juno/db/internal/books"
	"juno/internal/command/journal"
)

// The executor can replace a join with accounts by calls of account_kind(name) and
// account_tags(name), if the query reads nothing else from that table (foldKeyJoins in package
// execute).

func accountKindFunc(c *caller, a arguments, o *result) error {
	kind, _, err := c.run.accountTerms(a.text(0))
	o.text(kind)
	return err
}

func accountTagsFunc(c *caller, a arguments, o *result) error {
	_, tags, err := c.run.accountTerms(a.text(0))
	o.text(tags)
	return err
}

// directoryView is a View that may have the kinds and tags of all accounts in memory. If listed is
// false, it does not have this answer, and the account must be read from the table.
type directoryView interface {
	ListedAccount(name string) (kind journal.Kind, tags string, listed bool, _ error)
}

// accountTerms returns the kind and the tags of an account, or empty texts if it does not exist.
func (r *run) accountTerms(name string) (kind, tags string, _ error) {
	if name == "" {
		return "", "", nil
	}
	// The head is the right moment, because no join is replaced in a statement that reads a
	// transaction's writes.
	v, err := r.view(r.head.Index)
	if err != nil {
		return "", "", err
	}
	defer r.release(v)
	if d, ok := v.View.(directoryView); ok {
		if kind, tags, listed, err := d.ListedAccount(name); listed || err != nil {
			return kind.String(), tags, err
		}
	}
	scan := AccountScan{Name: strings.Clone(name), NoOwner: true, NoFloor: true, NoUpdated: true}
	rows, err := r.accounts.read(r, v.View, scan)
	err = books.ForEach(rows, err, func(row *AccountRow) error {
		kind, tags = row.Kind, row.Tags
		return nil
	})
	return kind, tags, err
}
