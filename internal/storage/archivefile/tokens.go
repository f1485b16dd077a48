package archivefile

import (
	"context"
	"encoding/json"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"juno"
	"juno/objects"
)

// TokenList says which lines a book's token file had at one time. It has only their hashes, so it
// reveals neither a name nor a secret. Each change of the file adds a list with the next number, as
// in LEDGER/tokens-000000000003, and only the newest one counts.
type TokenList struct {
	Lines []string `json:"lines"`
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
	number, err := lastTokenList(ctx, at, ledger)
	if err != nil || number == 0 {
		return nil, err
	}
	return readTokenList(ctx, at, tokenListName(ledger, number))
}

// PutTokenList makes a list the newest one of a ledger, unless the newest one is equal to it.
func PutTokenList(ctx context.Context, at objects.Store, ledger juno.ClusterID, l TokenList) error {
	number, err := lastTokenList(ctx, at, ledger)
	if err != nil {
		return err
	}
	if number > 0 {
		// A list that cannot be read, because it is damaged or cold, is followed by a new one.
		newest, err := readTokenList(ctx, at, tokenListName(ledger, number))
		if err == nil && slices.Equal(newest.Lines, l.Lines) {
			return nil
		}
	}
	content, err := json.Marshal(l)
	if err != nil {
		return err
	}
	name := tokenListName(ledger, number+1)
	if err := Put(ctx, at, name, content); err != nil {
		return err
	}
	// Put also succeeds if another archiver has taken the number.
	stored, err := readTokenList(ctx, at, name)
	if err == nil && !slices.Equal(stored.Lines, l.Lines) {
		return fmt.Errorf("another archiver has stored other tokens as %s", name)
	}
	return err
}

// lastTokenList returns the highest number of a ledger's lists, or 0 if there is none.
func lastTokenList(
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

func readTokenList(ctx context.Context, at objects.Store, name string) (*TokenList, error) {
	content, err := objects.ReadFile(ctx, at, name, tokenListBytesMax)
	if err != nil {
		return nil, err
	}
	l := new(TokenList)
	if err := json.Unmarshal(content, l); err != nil {
		return nil, fmt.Errorf("%s is damaged: %w", name, err)
	}
	return l, nil
}
