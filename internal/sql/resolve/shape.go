package resolve

import "juno/internal/sql/types"

// shape summarizes the field types of a record, or of the records in an array, including nested
// records. The type Record alone does not tell ROW(1, 'a') from ROW(1, 2). Two records can be
// compared only if their field types are the same, and all of those types have an order.
type shape struct {
	// hash is a hash of the field types, or 0 if they are not known.
	hash      uint64
	unordered types.Type // a field type without an order, or 0
	mixed     bool       // the types differ from one value to the next
	// parts has the shape and the collation of each field.
	parts []facts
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

// or returns the shape of a value that has one of two shapes, such as the result of a CASE. max
// selects a hash or a type that is not 0.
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
