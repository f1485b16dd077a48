package revocations

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"strconv"
	"strings"

	"juno/objects"
)

const listPrefix = "revoked-"

// list is an object such as tail/LEDGER/revoked-000000000003. Only the newest one counts.
type list struct {
	Lines []string `json:"lines"`
}

// lists is the lists in the folder of a tail.
type lists struct {
	folder objects.Folder
	// listed says that the folder was listed. Later lists are read by name, which costs less.
	listed bool
	// number is the newest known list, or 0, and newest has its sorted hashes.
	number uint64
	newest []string
}

var errListTaken = errors.New("another directory has added a list meanwhile")

func listName(number uint64) string { return fmt.Sprintf("%s%012d", listPrefix, number) }

// update reads the newest list.
func (l *lists) update(ctx context.Context) error {
	next := l.number + 1
	if !l.listed {
		names, err := l.folder.Names(ctx, listPrefix)
		if err != nil {
			return err
		}
		for _, name := range names {
			number, _ := strconv.ParseUint(strings.TrimPrefix(name, listPrefix), 10, 63)
			if name == listName(number) {
				next = max(next, number)
			}
		}
	}
	for ; ; next++ {
		content, err := l.folder.Read(ctx, listName(next), bytesMax)
		if errors.Is(err, fs.ErrNotExist) {
			l.listed = true
			return nil
		} else if err != nil {
			return err
		}
		var read list
		if err := json.Unmarshal(content, &read); err != nil {
			return fmt.Errorf("%s/%s is damaged: %w. Remove it, and delete the revoked tokens "+
				"from every token file", l.folder, listName(next), err)
		}
		l.number, l.newest = next, union(read.Lines, nil)
	}
}

// add stores the next list, or returns errListTaken.
func (l *lists) add(ctx context.Context, lines []string) error {
	content, err := json.Marshal(list{lines})
	if err == nil {
		err = l.folder.CreateOnce(ctx, listName(l.number+1), content)
	}
	if errors.Is(err, fs.ErrExist) {
		return errListTaken
	} else if err == nil {
		l.number, l.newest = l.number+1, lines
	}
	return err
}
