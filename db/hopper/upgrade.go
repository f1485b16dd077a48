package hopper

import "slices"

// compatible fails unless the module after can replace the module before: public functions must
// keep their signatures, and stored rows must still be readable. It does not check whether other
// modules pin the old text.
func (m *machine) compatible(pos Pos, before, after *module) {
	for _, fn := range inOrder(before.functions) {
		if !fn.public {
			continue
		}
		next := after.functions[fn.name]
		if next == nil || !next.public || !sameSignature(fn, next) { // rule: upgrade-function
			m.fail(pos, CodeUpgrade,
				"%s is called by others: it has to keep its parameters and its "+
					"result", fn.title())
		}
	}
	for _, t := range inOrder(before.tables) {
		next := after.tables[t.name]
		stays := next != nil && next.data.name == t.data.name
		if !stays || next.data.resource != t.data.resource { // rule: upgrade-table
			m.fail(pos, CodeSchema, "table %s has to stay, with rows of %s", t.name, t.data.name)
		}
	}
	for _, d := range inOrder(before.types) {
		if why := grown(before, d, after.types[d.name]); why != "" { // rule: upgrade-type
			m.fail(pos, CodeSchema, "%s: %s", d.name, why)
		}
	}
}

func sameSignature(a, b *function) bool {
	return slices.EqualFunc(a.params, b.params, func(p, q param) bool {
		return p.implicit == q.implicit && alike(p.typ, q.typ)
	}) && alike(a.result, b.result)
}

// alike reports whether two types from different versions of a module are the same. It compares
// declared types by name.
func alike(t, u *typ) bool {
	if (t.data == nil) != (u.data == nil) ||
		t.data != nil && (t.data.name != u.data.name || t.data.module != u.data.module) {
		return false
	}
	return t.kind == u.kind && t.index == u.index && slices.EqualFunc(t.parts, u.parts, alike)
}

// grown returns the reason why the type old of the module before cannot be replaced by its next
// version, or "" if it can. next is nil if the type was removed.
//
// A public type (see share) must stay as it is. Any other type may grow in two ways. A sum may gain
// variants at its end. A record or a resource that is no field of another type may gain optional
// fields at its end, which are none in old rows.
func grown(before *module, old, next *data) string {
	if next == nil || next.sum != old.sum || next.resource != old.resource {
		return "the type has to stay what it is"
	}
	public := before.public[old]
	if len(next.ctors) < len(old.ctors) || public && len(next.ctors) > len(old.ctors) {
		return "its variants have to stay"
	}
	for i, k := range old.ctors {
		l := next.ctors[i]
		if l.name != k.name || len(l.fields) < len(k.fields) {
			return "variants and fields have to stay, in their order"
		}
		for j, f := range l.fields {
			switch {
			case j < len(k.fields):
				if f.name != k.fields[j].name || !alike(f.typ, k.fields[j].typ) {
					return "field " + k.fields[j].name + " has to stay what it is"
				}
			case old.sum || public || before.parts[old] || f.typ.kind != kindOption:
				return "new fields are options at the end of a record that only a table has"
			}
		}
	}
	return ""
}

// share fills m.public and m.parts. A type is public if it occurs, directly or within another type,
// in the signature of a public function.
func (m *module) share() {
	m.public, m.parts = make(map[*data]bool), make(map[*data]bool)
	for _, fn := range m.functions { // order: it fills a set
		if fn.public {
			fn.result.collect(m.public)
			for i := range fn.params {
				fn.params[i].typ.collect(m.public)
			}
		}
	}
	for _, d := range m.types { // order: it fills a set
		d.collectParts(m.parts)
	}
}

// collect adds the declared types in a type to a set, with all that they are made of.
func (t *typ) collect(all map[*data]bool) {
	if t.data != nil && !all[t.data] {
		all[t.data] = true
		t.data.collectParts(all)
	}
	for _, p := range t.parts {
		p.collect(all)
	}
}

// collectParts is collect for the types of all fields of d.
func (d *data) collectParts(all map[*data]bool) {
	for _, k := range d.ctors {
		for i := range k.fields {
			k.fields[i].typ.collect(all)
		}
	}
}
