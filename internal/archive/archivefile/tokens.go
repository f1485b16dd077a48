package archivefile

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"path"
	"strconv"
	"strings"

	"juno"
	"juno/internal/archive/objects"
)

// TokenList says which lines the primary's token file had at one time. Each change adds a list with
// a higher number, as in LEDGER/tokens-000000000003, and only the newest one counts.
type TokenList struct {
	Number uint64 `json:"-"`
	// Lines has only the hashes of the lines, so it reveals no secret.
	Lines []string `json:"lines"`
	// Complete says that every other line is revoked. Otherwise Revoked has the revoked lines.
	Complete bool     `json:"complete,omitempty"`
	Revoked  []string `json:"revoked,omitempty"`
	// Named has a word for each revocation of a name; see package revocations.
	Named []string `json:"named,omitempty"`
	// Closed says that a book has no token file that it can use.
	Closed bool `json:"closed,omitempty"`
	// Encrypted has the file itself, if the book's root has a master key; see package bookarchive.
	Encrypted []byte `json:"encrypted,omitempty"`
}

const tokenListBytesMax = 64 << 20

func tokenListPrefix(ledger juno.ClusterID) string { return ledger.String() + "/tokens-" }

func tokenListName(ledger juno.ClusterID, number uint64) string {
	return fmt.Sprintf("%s%012d", tokenListPrefix(ledger), number)
}

// NewestTokenList returns the newest list of a ledger, or nil if the archive has none.
func NewestTokenList(
	ctx context.Context, at objects.Store, ledger juno.ClusterID,
) (*TokenList, error) {
	number, err := LastTokenList(ctx, at, ledger)
	if err != nil || number == 0 {
		return nil, err
	}
	return ReadTokenList(ctx, at, ledger, number)
}

// ErrListTaken means that another process has stored another list under the same number.
var ErrListTaken = errors.New("another process has archived other tokens meanwhile")

// PutTokenList stores a list under its number. hasTail says that the archive can have a tail.
func PutTokenList(
	ctx context.Context, at objects.Store, ledger juno.ClusterID, l *TokenList, hasTail bool,
) error {
	content, err := json.Marshal(l)
	if err != nil {
		return err
	}
	put := Put
	if hasTail {
		put = PutOnce
	}
	if err := put(ctx, at, tokenListName(ledger, l.Number), content); err != nil {
		return err
	}
	stored, err := objects.ReadFile(ctx, at, tokenListName(ledger, l.Number), tokenListBytesMax)
	if err == nil && !bytes.Equal(stored, content) {
		return ErrListTaken
	}
	return err
}

// LastTokenList returns the highest number of a ledger's lists, or 0 if there is none.
func LastTokenList(
	ctx context.Context, at objects.Store, ledger juno.ClusterID,
) (last uint64, _ error) {
	prefix := tokenListPrefix(ledger)
	err := scan(ctx, at, ledger.String(), prefix, func(name string) bool {
		digits, isList := strings.CutPrefix(name, prefix)
		number, _ := strconv.ParseUint(digits, 10, 63)
		if name == tokenListName(ledger, number) {
			last = max(last, number)
		}
		return isList
	})
	return last, err
}

// HasTokenList reports whether a ledger has the list with a number. It fails if the folder of the
// ledger is missing, as it is in an archive that is not mounted.
func HasTokenList(
	ctx context.Context, at objects.Store, ledger juno.ClusterID, number uint64,
) (bool, error) {
	folder := objects.FolderOf(unwrap(at), ledger.String())
	_, err := folder.Read(ctx, path.Base(tokenListName(ledger, number)), tokenListBytesMax)
	if errors.Is(err, fs.ErrNotExist) {
		return false, nil
	}
	return err == nil, err
}

// ErrListDamaged is wrapped by the error for a list that was read, and cannot be decoded.
var ErrListDamaged = errors.New("is damaged")

// ReadTokenList returns the list of a ledger that has a number.
func ReadTokenList(
	ctx context.Context, at objects.Store, ledger juno.ClusterID, number uint64,
) (*TokenList, error) {
	name := tokenListName(ledger, number)
	content, err := objects.ReadFile(ctx, at, name, tokenListBytesMax)
	if err != nil {
		return nil, err
	}
	l := &TokenList{Number: number}
	if err := json.Unmarshal(content, l); err != nil {
		return nil, fmt.Errorf("%s %w: %w", name, ErrListDamaged, err)
	}
	return l, nil
}
