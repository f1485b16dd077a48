package references

import (
	"slices"

	"juno"
)

// windowBytesMax bounds what a cursor reads ahead.
const windowBytesMax = 64 << 10

// runCursor reads the records of a run in order.
type runCursor struct {
	run *run
	// audited, if not nil, makes the cursor check that a lookup would find what it returns.
	audited *audit

	partition  int    // the current partition
	indexBytes []byte // its index; empty if none has been read
	index      []byte // the part of indexBytes after the current block
	block      block  // the current block
	records    []byte // the unread records of the current block

	// window holds the bytes that were read at the offset windowAt. ahead is the desired size of
	// the next read. It doubles, up to windowBytesMax, while the cursor reads sequentially.
	window   []byte
	windowAt int64
	ahead    int
}

// audit holds the partition's filter and the previous record, against which a cursor checks the
// next record.
type audit struct {
	filter filter
	last   Record
}

// seek implements source.
func (c *runCursor) seek(key []byte, index juno.Index, r *Record) (ok bool, err error) {
	c.ahead = 0
	if c.audited != nil {
		c.audited.last.Key = c.audited.last.Key[:0]
	}
	if ok, err = c.enter(c.run.search(key, index)); !ok {
		return false, err
	}
	// Find the first block whose last record is not before the position.
	for passed := true; passed; passed = c.block.last.compare(key, index) < 0 {
		if err := c.nextBlock(); err != nil {
			return false, err
		}
	}
	if err := c.readBlock(); err != nil {
		return false, err
	}
	for {
		if ok, err = c.next(r); !ok || r.compare(key, index) >= 0 {
			return ok, err
		}
	}
}

// next implements source.
func (c *runCursor) next(r *Record) (ok bool, err error) {
	if len(c.records) == 0 {
		if len(c.index) == 0 {
			if ok, err := c.enter(c.partition + 1); !ok {
				return false, err
			}
		}
		if err = c.nextBlock(); err == nil {
			err = c.readBlock()
		}
		if err != nil {
			return false, err
		}
	}
	if c.records, ok = r.cut(c.records); !ok {
		return false, c.run.corrupt(c.block.offset, "malformed block")
	}
	if c.audited != nil {
		err = c.check(r)
	}
	return err == nil, err
}

// enter positions the cursor before the first block of partition i. It reports false if there is no
// such partition.
func (c *runCursor) enter(i int) (ok bool, err error) {
	if i == len(c.run.partitions) {
		return false, nil
	}
	p := &c.run.partitions[i]
	if i != c.partition || len(c.indexBytes) == 0 {
		c.indexBytes, err = c.run.read(c.indexBytes, p.index)
		if err == nil && c.audited != nil {
			_, err = c.run.read(c.audited.filter[:], p.filter)
		}
		if err != nil {
			c.indexBytes = nil
			return false, err
		}
	}
	c.partition, c.index, c.block = i, c.indexBytes, block{extent: extent{offset: p.offset}}
	return true, nil
}

func (c *runCursor) nextBlock() (err error) {
	c.block, c.index, err = c.run.cutBlock(&c.run.partitions[c.partition], c.index, c.block.end())
	return err
}

// readBlock verifies the current block and makes its records the unread ones. It reads the file
// only if the window lacks the block, and never reads beyond the partition's blocks.
func (c *runCursor) readBlock() error {
	e := c.block.extent
	if e.offset < c.windowAt || e.end() > c.windowAt+int64(len(c.window)) {
		left := c.run.partitions[c.partition].index.offset - e.offset
		n := int(min(int64(max(int(e.length), c.ahead)), left))
		c.window, c.windowAt = slices.Grow(c.window[:0], n)[:n], e.offset
		c.ahead = min(2*n, windowBytesMax)
		if err := c.run.readAt(c.window, e.offset); err != nil {
			c.window = nil
			return err
		}
	}
	c.records = c.window[e.offset-c.windowAt:][:e.length]
	return c.run.verify(c.records, e)
}

// check verifies that a lookup would find the record r. Checksums cannot show that, because whoever
// wrote a wrong file could compute them too.
func (c *runCursor) check(r *Record) error {
	a, p, wrong := c.audited, &c.run.partitions[c.partition], ""
	endsBlock := len(c.records) == 0
	switch {
	case a.last.compare(r.Key, r.Index) >= 0:
		wrong = "a record is out of order"
	case r.Index <= c.run.after.Index || r.Index < c.run.base || r.Index > c.run.last.Index:
		wrong = "a record is of an entry outside of the run"
	case !a.filter.passes(probeFor(r.Key)):
		wrong = "the filter hides a record"
	case endsBlock && c.block.last.compare(r.Key, r.Index) != 0:
		wrong = "the index names another last record"
	case endsBlock && len(c.index) == 0 &&
		(p.last.compare(r.Key, r.Index) != 0 || c.block.end() != p.index.offset):
		wrong = "the root names another last record"
	default:
		a.last.Key, a.last.Index = append(a.last.Key[:0], r.Key...), r.Index
		return nil
	}
	return c.run.corrupt(c.block.offset, wrong)
}
