package sql

import "juno"

// accountReads remembers accounts that a statement looks up by name. A join of all transfers with
// their accounts reads the same few balances over and over, and the state at an index never
// changes. A statement that reads few accounts pays nothing for it.
type accountReads struct {
	reads int // the number of lookups so far
	rows  map[accountRead][]AccountRow
	bytes int64 // the memory counted for rows
}

// accountRead is one lookup. It has the whole request, so that no field can be left out of the key.
type accountRead struct {
	at   juno.Index
	scan AccountScan
}

const (
	// readsBefore is how many lookups a statement makes before it begins to cache them.
	readsBefore = 16
	// readBytesMax bounds the memory of the cached rows. Each takes about accountRowBytes.
	readBytesMax    = 12 << 20
	accountRowBytes = 448
)

// read returns the accounts of one name, and of one currency if the scan has it.
func (c *accountReads) read(r *run, v View, s AccountScan) (Cursor[AccountRow], error) {
	c.reads++
	// The substitute executor of the tests must not depend on the cache.
	if c.reads <= readsBefore || r.plan.substitute != nil {
		return v.Accounts(s)
	}
	key := accountRead{v.Index(), s}
	if rows, known := c.rows[key]; known {
		return &inMemory[AccountRow]{rows}, nil
	}
	cursor, err := v.Accounts(s)
	if err != nil {
		return nil, err
	}
	defer cursor.Close()
	var rows []AccountRow
	for {
		row, err := cursor.Next()
		if err != nil {
			return nil, err
		}
		if row == nil {
			break
		}
		rows = append(rows, *row)
	}
	// A full cache is emptied and begins again.
	if c.rows == nil || c.bytes > readBytesMax {
		r.drop(c.bytes)
		c.rows, c.bytes = map[accountRead][]AccountRow{}, 0
	}
	n := int64((len(rows)+1)*accountRowBytes + len(s.Name) + len(s.Currency) +
		len(s.NameFrom) + len(s.NameTo))
	for i := range rows {
		n += int64(len(rows[i].Tags) + len(rows[i].Currencies))
	}
	// The cache only saves time, so it takes memory only while there is plenty.
	if r.memory.Spare() && r.take(n) == nil {
		c.rows[key] = rows
		c.bytes += n
	}
	return &inMemory[AccountRow]{rows}, nil
}

// onlyBalances returns a scan whose reader wants names, currencies and balances alone.
func onlyBalances(s AccountScan) AccountScan {
	s.NoOwner, s.NoDetails, s.NoUpdated = true, true, true
	return s
}
