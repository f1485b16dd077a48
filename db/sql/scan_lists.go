package sql

import (
	"juno"
	"juno/db/internal/books"
	"juno/internal/command/journal"
)

// The log has no index in the order of references or accounts, but the state has. A scan with a
// range or a prefix of either lists the matching entries or accounts from the state, and passes
// that list to the view, unless the list turns out to be long.

// listView is a View that can restrict a scan to a list of entries or accounts.
type listView interface {
	// ReferenceIndex returns the references of all clients with their log entries. They only narrow
	// scans, and no reader is shown them.
	ReferenceIndex(names books.Keys) (Cursor[books.Reference], error)
	PostingsIn(PostingScan, *books.Lists) (Cursor[PostingRow], error)
	TransfersIn(TransferScan, *books.Lists) (Cursor[TransferRow], error)
}

// A list is short enough if it has at most one item for every so many log entries of the scan, plus
// Limits.ListMin references or half as many accounts.
const (
	entriesPerReference, entriesPerAccount = 128, 16384
	// entriesPerHistory is entriesPerAccount for accounts_history. Its rows come from the histories
	// of the listed balances, and its scan of column blocks has no filter.
	entriesPerHistory = 512
	listedAccountsMax = 4096
)

func (s *keyRange) isBounded() bool { return s.nameFrom != "" && s.nameTo != "" }

// listsFor returns the restrictions that the view can use for this scan: the entries of its range
// of references, the accounts of its range of accounts, its tag, and whether it wants only reversed
// entries. It returns nil if there are none, or if the scan is too short to need them.
func (s *scan) listsFor(v View) (_ *books.Lists, err error) {
	own, ok := v.(listView)
	entries, listMin := int(s.To-s.From), s.run.limits.ListMin
	if !ok || listMin == 0 || entries <= listMin {
		return nil, nil
	}
	a := books.Lists{Reversed: s.rare, Tag: s.tag}
	if s.references != (keyRange{}) && s.entries.Reference == "" {
		rows, err := s.referencesIn(own, s.references)
		a.Entries, err = shortList(rows, err, listMin+entries/entriesPerReference,
			func(r *books.Reference) juno.Index { return r.LogIndex })
		if err != nil {
			return nil, err
		}
	}
	if s.account == "" {
		if a.Accounts, err = s.accountsIn(v, s.accounts, entriesPerAccount); err != nil {
			return nil, err
		}
	}
	if a.Entries == nil && a.Accounts == nil && !a.Reversed && a.Tag.Key == "" {
		return nil, nil
	}
	return &a, nil
}

// accountsIn lists the accounts of a range. It returns nil if they are more than one for every so
// many log entries of the scan, or if the view or the scan has no use for a list.
func (s *scan) accountsIn(v View, names keyRange, entriesPerName int) ([]string, error) {
	_, ok := v.(listView)
	entries, listMin := int(s.To-s.From), s.run.limits.ListMin
	// The transit account, through which several accounts pay several others, has transfers but no
	// history of its own. So a range that includes it cannot be turned into a list.
	if !ok || listMin == 0 || entries <= listMin || names == (keyRange{}) ||
		(books.Keys{From: names.nameFrom, To: names.nameTo}).Covers(journal.Transit) {
		return nil, nil
	}
	limit := min(listMin/2+entries/entriesPerName, listedAccountsMax)
	if own, ok := v.(nameView); ok {
		rows, err := s.accountNamesIn(own, names)
		return shortList(rows, err, limit, func(name *string) string { return *name })
	}
	rows, err := accountsByPrefix(v, &scan{run: s.run, keyRange: names},
		onlyBalances(AccountScan{NameTo: names.nameTo}))
	return shortList(rows, err, limit, func(r *AccountRow) string { return r.Name })
}

// accountNamesIn reads the names of a range of accounts.
func (s *scan) accountNamesIn(v nameView, names keyRange) (Cursor[string], error) {
	keys := &scan{run: s.run, keyRange: names}
	return byPrefix(keys, func(name *string) string { return *name },
		func(from string) (Cursor[string], error) {
			return v.AccountNames(keys.keysFrom(from)), nil
		})
}

// referencesIn reads a range of the index of references.
func (s *scan) referencesIn(v listView, names keyRange) (Cursor[books.Reference], error) {
	keys := &scan{run: s.run, keyRange: names}
	return byPrefix(keys, func(r *books.Reference) string { return r.Reference },
		func(from string) (Cursor[books.Reference], error) {
			return v.ReferenceIndex(keys.keysFrom(from))
		})
}

// shortList applies item to each row, and returns the results without immediate repetitions. It
// returns nil if there are more than limit, and an empty list that is not nil if there are none.
// err is the error of opening the cursor.
func shortList[R any, T comparable](
	rows Cursor[R], err error, limit int, item func(*R) T,
) ([]T, error) {
	if err != nil {
		return nil, err
	}
	defer rows.Close()
	for list := []T{}; len(list) <= limit; {
		row, err := rows.Next()
		if row == nil || err != nil {
			return list, err
		}
		if next := item(row); len(list) == 0 || list[len(list)-1] != next {
			list = append(list, next)
		}
	}
	return nil, nil
}

// postings opens the scan of postings.
func (s *scan) postings(v View, postings PostingScan) (Cursor[PostingRow], error) {
	lists, err := s.listsFor(v)
	switch {
	case err != nil:
		return nil, err
	case lists != nil:
		return v.(listView).PostingsIn(postings, lists)
	}
	return v.Postings(postings)
}

// transfers opens the scan of transfers.
func (s *scan) transfers(v View, transfers TransferScan) (Cursor[TransferRow], error) {
	// A range of references is not worth listing beside another index.
	if s.looksUp() {
		s.references = keyRange{}
	}
	lists, err := s.listsFor(v)
	switch {
	case err != nil:
		return nil, err
	case lists != nil:
		return v.(listView).TransfersIn(transfers, lists)
	}
	return v.Transfers(transfers)
}
