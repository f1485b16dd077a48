package dataset

import "juno"

// A writer with Table.Reserve ends a batch and a row group when their values have these sizes. Long
// values would otherwise make one of them larger than a server's memory.
const reservedBatchBytes, reservedGroupBytes = 256 << 10, 16 << 20

// These estimates of a writer's memory follow measurements of the live heap.
const (
	// compressorBytes is the state of the compression.
	compressorBytes = 16 << 20
	// fieldBytes is the buffers of one column of the file, which the library allocates in full.
	fieldBytes = 768 << 10
	// chunkBytes is what the footer keeps for one column of a row group, without its bounds.
	chunkBytes = 512
	// nameCopies is how many copies of a column's name the schema and the footer have.
	nameCopies = 8
	// groupCopies is the memory for each byte of a row group. A long value has a page to itself,
	// and is also kept as the least and as the greatest value of that page.
	groupCopies = 3
	// valueCopies is the memory for each byte of a value that is being written. It passes through
	// several buffers of its column, which stay as large as the longest value has made them.
	valueCopies = 16
)

// parquetMemory estimates the memory of a tableWriter for Table.Reserve.
type parquetMemory struct {
	reserve func(bytes int) error // nil if nothing is reserved
	// kept is the memory that stays until the file ends, and footer is by how much each row group
	// adds to that, without its bounds.
	kept, footer int
	// batch and group are the sizes of the values of the current batch and row group.
	batch, group int
	// longest has the length of each column's longest value, and widest is their sum.
	longest []int
	widest  int
}

// begin reserves the memory of a writer that has no rows yet.
func (m *parquetMemory) begin(columns []juno.Column) error {
	if m.reserve == nil {
		return nil
	}
	m.kept, m.longest = compressorBytes, make([]int, len(columns))
	for _, c := range columns {
		fields := 1
		if c.Kind == juno.Exact {
			fields = 2 // it may have a DECIMAL column too
		}
		m.kept += fields * (fieldBytes + nameCopies*len(c.Name))
		m.footer += fields * (chunkBytes + len(c.Name))
	}
	return m.reserve(m.kept)
}

// reserve reserves the memory for a further row. It first ends a batch or a row group that is full.
func (w *tableWriter) reserve(row []juno.Value) error {
	m := &w.memory
	if m.reserve == nil {
		return nil
	}
	if m.batch >= reservedBatchBytes {
		if err := w.writeBatch(); err != nil {
			return err
		}
		m.batch = 0
	}
	if m.batch == 0 && m.group >= reservedGroupBytes {
		if err := w.out.Flush(); err != nil {
			return err
		}
		// The footer keeps the least and the greatest value of each column.
		m.kept, m.group = m.kept+m.footer+2*m.widest, 0
	}
	const numberBytes = 8
	for i := range row {
		size := numberBytes + len(row[i].Text) + 2*len(row[i].Blob)
		m.batch, m.group = m.batch+size, m.group+size
		if size > m.longest[i] {
			m.widest, m.longest[i] = m.widest+size-m.longest[i], size
		}
	}
	return m.reserve(m.kept + groupCopies*m.group + valueCopies*(reservedBatchBytes+m.widest))
}
