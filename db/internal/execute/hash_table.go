package execute

import (
	"encoding/binary"
	"math/bits"
	"slices"
	"sort"
)

// hashTable holds rows by the hashes of their keys, and the rows of one hash in their input order,
// unless sortBy sets another. It is a spool that is sorted by hash, so a probe of a spilled table
// reads only one part of the file. Rows are added, then seal is called, and then the table can be
// probed. The table compares only hashes, so the caller must compare the keys.
//
// A row may have a position, such as its log index or its date. A probe can then ask for only the
// rows in a range of positions.
type hashTable struct {
	memory
	slots []*value
	// order, unless it is empty, has slots by which the rows of one hash are sorted.
	order []*value
	// pending sorts the rows until seal. Each of its rows has a hash, a record, and the values of
	// order.
	pending *sorter
	row     []value
	buffer  []byte
	count   int
	// rows has the sorted records. A record has these fields:
	//   - the hash and the position;
	//   - its number in the input order, for inOrder;
	//   - the size of unhashed when it was added, which places it among the unhashed rows;
	//   - the values of the slots.
	rows *spool
	// starts has the offset in rows of each bucket. The bucket of a hash is hash >> shift.
	starts []int64
	shift  int
	// marks has the offsets of evenly spaced records, to search for a position in a long bucket.
	marks []int64
	// unordered is true if the positions do not ascend in the input order, as dates may not. zones
	// has the range of the positions from each mark to the next. A probe of an unordered table
	// skips the zones that lie outside its range.
	unordered bool
	zones     []zone
	// unhashed has the rows whose key is a deferred error. They are candidates for every probe.
	unhashed *spool
	// listed has all rows in their input order, once inOrder has been called.
	listed *spool
}

// zone is the least and the greatest position of the records from one mark to the next.
type zone struct{ low, high uint64 }

const hashBytes = 4

func (m *machine) newHashTable(slots []*value) *hashTable {
	return &hashTable{
		memory: memory{m: m}, slots: slots, rows: m.newSpool(), unhashed: m.newSpool(),
		listed: m.newSpool(), pending: m.newSorter(2, ascending([]*collation{bytewise})),
		row: make([]value, 2),
	}
}

// sortBy adds a slot to the order. It must be called before the first row is added.
func (t *hashTable) sortBy(slot *value, k sortKey) {
	k.column, t.row, t.order = len(t.row), append(t.row, value{}), append(t.order, slot)
	t.pending.keys, t.pending.rows.width = append(t.pending.keys, k), len(t.row)
}

// add adds the row in the slots. Positions must not decrease from row to row, unless the table is
// unordered.
func (t *hashTable) add(hash uint32, position uint64) {
	t.buffer = binary.AppendUvarint(binary.LittleEndian.AppendUint32(t.buffer[:0], hash), position)
	t.buffer = binary.AppendUvarint(t.buffer, uint64(t.count))
	t.buffer = t.m.appendSlots(binary.AppendUvarint(t.buffer, uint64(t.unhashed.size())), t.slots)
	t.addPending(int64(hash), stringOf(t.buffer))
	t.count++
}

func (t *hashTable) addPending(key int64, record string) {
	t.row[0], t.row[1] = integer(key), blob(record)
	save(t.row[2:], t.order)
	t.pending.add(t.row)
}

// splitRecord returns the hash and the position of a record, and its remaining fields.
func splitRecord(record string) (hash uint32, position uint64, row string) {
	position, row = readUvarint(record[hashBytes:])
	return binary.LittleEndian.Uint32([]byte(record[:hashBytes])), position, row
}

// seal sorts the rows and builds the buckets. It must be called after the last row is added.
func (t *hashTable) seal() {
	const rowsPerMark = 16
	// There is about one bucket for each row, as far as the memory allows. With fewer buckets the
	// marks are further apart, so that there are fewer marks than buckets too. every is the number
	// of records from one mark to the next.
	width := bits.Len(uint(min(t.count, int(t.m.WorkBytes/leastShare/4))))
	buckets, n := 1<<width, 0
	every := rowsPerMark + t.count/buckets
	t.charge(8 * (buckets + 3*t.count/every))
	t.starts, t.shift = make([]int64, 0, buckets+1), 32-width
	// reach sets the start of all buckets up to the given one that have none yet to the current end
	// of the records.
	reach := func(bucket int) {
		for len(t.starts) <= bucket {
			t.starts = append(t.starts, t.rows.size())
		}
	}
	t.pending.drain(func(row []value) bool {
		reach(int(row[0].n >> t.shift))
		_, position, _ := splitRecord(row[1].text())
		if n%every == 0 {
			t.marks, t.zones = append(t.marks, t.rows.size()),
				append(t.zones, zone{position, position})
		}
		n++
		z := &t.zones[len(t.zones)-1]
		z.low, z.high = min(z.low, position), max(z.high, position)
		t.rows.addRecord(row[1].text())
		return true
	})
	reach(buckets)
}

// probe loads each row with the given hash and a position from low to high, inclusive, and calls
// next. The unhashed rows are merged in at their places in the input order.
func (t *hashTable) probe(hash uint32, low, high uint64, next step) bool {
	bucket := hash >> t.shift
	r, others := t.rows.between(t.starts[bucket], t.starts[bucket+1]), t.unhashed.all()
	// mark is the next mark at which a zone is tested. Only an unordered table has any to test. In
	// an ordered table, a binary search finds the beginning of the range.
	mark := len(t.marks)
	if t.unordered {
		mark, _ = slices.BinarySearch(t.marks, r.from)
	} else if low > 0 {
		t.skip(&r, hash, low)
	}
	for r.more() {
		if mark < len(t.marks) && t.marks[mark] == r.from {
			mark = t.skipZones(&r, mark, low, high)
			continue
		}
		h, position, row := splitRecord(r.next())
		isPastRange := h == hash && position > high && !t.unordered
		if h > hash || isPastRange {
			break
		}
		if h < hash || position < low || position > high {
			continue
		}
		// Skip the number of the record, which only inOrder needs.
		_, row = readUvarint(row)
		if !t.load(row, &others, next) {
			return false
		}
	}
	return !others.more() || others.replayTo(others.to, t.slots, next)
}

// load takes the last two fields of a record. It first passes on the unhashed rows that were added
// before the record, and then the record's own row.
func (t *hashTable) load(fields string, others *spoolReader, next step) bool {
	before, row := readUvarint(fields)
	if before > 0 && !others.replayTo(int64(before), t.slots, next) {
		return false
	}
	decode(row, t.slots)
	return next()
}

// skipZones moves a reader from a mark to the first zone that overlaps a range, and returns the
// number of the mark after that.
func (t *hashTable) skipZones(r *spoolReader, mark int, low, high uint64) int {
	for ; mark < len(t.marks) && t.marks[mark] < r.to; mark++ {
		if z := t.zones[mark]; z.low <= high && low <= z.high {
			r.from, r.ahead = t.marks[mark],
				r.ahead[min(t.marks[mark]-r.from, int64(len(r.ahead))):]
			return mark + 1
		}
	}
	r.from = r.to
	return mark
}

// skip moves a reader to the last mark before a hash and a position.
func (t *hashTable) skip(r *spoolReader, hash uint32, position uint64) {
	n := sort.Search(len(t.marks), func(i int) bool {
		if t.marks[i] <= r.from || t.marks[i] >= r.to {
			return t.marks[i] > r.from
		}
		mark := t.rows.between(t.marks[i], r.to)
		if i+1 < len(t.marks) {
			mark.to = t.marks[i+1]
		}
		h, p, _ := splitRecord(mark.next())
		return h > hash || h == hash && p >= position
	})
	if n > 0 {
		r.from = max(r.from, t.marks[n-1])
	}
}

// each loads all rows, in no particular order.
func (t *hashTable) each(next step) bool {
	others := t.unhashed.all()
	for r := t.rows.all(); r.more(); {
		_, _, row := splitRecord(r.next())
		_, row = readUvarint(row)
		if !t.load(row, &others, next) {
			return false
		}
	}
	return others.replayTo(others.to, t.slots, next)
}

// inOrder loads all rows in the order in which they were added.
func (t *hashTable) inOrder(next step) bool {
	// On the first call, sort the records by their numbers, and merge in the unhashed rows.
	if t.listed.size() == 0 {
		for r := t.rows.all(); r.more(); {
			_, _, row := splitRecord(r.next())
			number, row := readUvarint(row)
			t.addPending(int64(number), row)
		}
		others := t.unhashed.all()
		list := func() bool {
			t.listed.add(t.slots)
			return true
		}
		t.pending.drain(func(row []value) bool { return t.load(row[1].text(), &others, list) })
		others.replayTo(others.to, t.slots, list)
	}
	return t.listed.replay(t.slots, next)
}

func (t *hashTable) sealed() bool { return t.starts != nil }

func (t *hashTable) reset() {
	t.pending.reset()
	t.rows.reset()
	t.unhashed.reset()
	t.listed.reset()
	t.release()
	t.count, t.starts, t.marks, t.zones = 0, nil, nil, nil
}
