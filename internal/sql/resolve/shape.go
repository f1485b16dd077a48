package resolve

import "juno/internal/sql/types"

// shape sums up the field types of a record, or of the records in an array, at all depths. Records
// can be compared only if these are the same and all have an order.
type shape struct {
	hash      uint64     // 0: not known
	unordered types.Type // a field type without an order, or 0
	mixed     bool       // the types differ from one value to the next
	parts     []facts    // of the fields
}

func holdsRecords(t types.Type) bool { return t == types.Record || t.Element() == types.Record }

// shapeOf returns the shape of a record with some fields.
func shapeOf(fields []value) shape {
	const basis, prime = 14695981039346656037, 1099511628211 // of FNV-1a
	s := shape{hash: basis}
	for _, f := range fields {
		s.hash = ((s.hash^uint64(f.Type))*prime ^ f.shape.hash) * prime
		s.mixed, s.unordered = s.mixed || f.shape.mixed, max(s.unordered, f.shape.unordered)
		s.parts = append(s.parts, facts{shape: f.shape, collation: f.collation.ofColumn()})
		if isUnordered(f.Type) {
			s.unordered = f.Type
		}
	}
	return s
}

// or returns the shape of a value that has one of two shapes.
func (s shape) or(other shape) shape {
	if s.parts == nil {
		s.parts = other.parts
	}
	return shape{
		parts: s.parts,
		hash:  max(s.hash, other.hash), unordered: max(s.unordered, other.unordered),
		mixed: s.mixed || other.mixed || s.hash != 0 && other.hash != 0 && s.hash != other.hash,
	}
}

// checkRecords refuses a comparison of records that have no equality, or different field types.
func (r *resolver) checkRecords(values []value, at int) {
	var all shape
	for _, v := range values {
		r.needOrder(v, "an equality")
		if all = all.or(v.shape); all.mixed {
			r.fail(stateMismatch, at, "", "cannot compare records of different column types")
		}
	}
}

// comparesElements reports whether a function compares the values in its polymorphic arguments.
func comparesElements(s *types.Signature) bool {
	switch s.Name {
	case "@>", "<@", "&&", "array_position", "array_positions", "array_remove", "array_replace",
		"min", "max", "mode", "percentile_disc":
		return true
	}
	return false
}
