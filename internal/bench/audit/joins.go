package audit

import (
	"cmp"
	"fmt"
	"maps"
	"math/rand"
	"slices"
	"strings"
)

// Join returns a random statement that joins tables, in either dialect.
func Join(rng *rand.Rand) string {
	d := &joinDraw{Rand: rng}
	d.dialect = d.pick("postgres", "juno")
	text := d.query()
	if d.with != nil {
		text = "WITH " + strings.Join(d.with, ", ") + " " + text
	}
	return "SET STATEMENT dialect = '" + d.dialect + "' FOR " + text
}

// joinDraw writes random joins.
type joinDraw struct {
	*rand.Rand
	dialect string
	with    []string
	named   *joinedTable // the last of those
}

func (d *joinDraw) pick(list ...string) string { return list[d.Intn(len(list))] }

// joinSide is a table of a join.
type joinSide struct {
	*joinedTable
	alias string
}

func (s joinSide) own(text string) string { return strings.ReplaceAll(text, "@", s.alias) }

// side returns a table or a subquery, its item of FROM, and some conditions of its own.
func (d *joinDraw) side(alias string) (s joinSide, item string, conditions []string) {
	switch {
	case d.named != nil && d.Intn(2) == 0:
		s = joinSide{d.named, alias}
	case d.Intn(3) == 0:
		s = joinSide{d.derived(), alias}
	default:
		return d.table(alias)
	}
	return s, s.name + " " + alias, []string{s.own(d.pick(s.conditions...))}
}

// indexedSubquery gets an automatic index, whose order for one key depends on the columns in use.
const indexedSubquery = "(SELECT log_index, account AS memo, op AS entry FROM postings LIMIT 200)"

// derived returns a subquery or a WITH query whose columns are the keys of a table.
func (d *joinDraw) derived() *joinedTable {
	s, from, where := d.table("x")
	t := &joinedTable{keys: map[string]string{}, conditions: []string{"true", "@.k0 IS NOT NULL"}}
	var results, positions []string
	for i, key := range slices.Sorted(maps.Keys(s.keys)) {
		e := strings.ReplaceAll(d.pick("#", computedKeys[key][0][1]), "#", s.own(s.keys[key]))
		results = append(results, fmt.Sprint(e, " AS k", i))
		positions, t.keys[key] = append(positions, fmt.Sprint(i+1)), fmt.Sprint("@.k", i)
		t.shown = append(t.shown, t.keys[key])
	}
	if s.keys["index"] != "" && d.Intn(6) == 0 {
		from += " JOIN " + d.pick("journal", indexedSubquery) + " y ON y.log_index = " +
			s.own(s.keys["index"])
		results = append(results, "y.memo", "y.entry")
		positions = append(positions, fmt.Sprint(len(results)-1), fmt.Sprint(len(results)))
		t.shown = append(t.shown, "@.entry", "@.entry")
	}
	if d.Intn(5) == 0 {
		results = append(results, "row_number() OVER () % 2 AS n")
		t.conditions = []string{"true", "@.n = 1"}
	}
	distinct := d.pick("", "", "", "", "DISTINCT ", "DISTINCT ON (2) ")
	q := "SELECT " + distinct + strings.Join(results, ", ") + " FROM " +
		from + " WHERE " + and(append(where, "true"))
	t.name = "(" + q + d.pick("", "", " LIMIT 100", " ORDER BY 2 DESC", " UNION ALL "+q,
		" UNION "+q, " GROUP BY "+strings.Join(positions, ", ")) + ")"
	if d.Intn(2) == 0 {
		name := fmt.Sprint("w", len(d.with))
		d.with = append(d.with, name+d.pick(" AS ", " AS ", " AS MATERIALIZED ")+t.name)
		t.name, d.named = name, t
	}
	return t
}

func and(conditions []string) string { return strings.Join(conditions, " AND ") }

func (d *joinDraw) table(alias string) (s joinSide, item string, conditions []string) {
	s = joinSide{&joinedTables[d.Intn(len(joinedTables))], alias}
	if d.Intn(2) == 0 {
		s.joinedTable = otherTable(d.pick(strings.Split(strings.TrimSpace(otherTables), "\n")...))
	}
	if strings.HasPrefix(s.name, "unnest") {
		alias += "(value)"
	}
	if strings.Contains(s.name, "(") {
		return s, s.name + " " + alias, []string{d.pick("true", s.own(s.conditions[0]))}
	}
	item = s.name + d.pick("", "", "", "", "", "", "", "", " AS OF 100",
		" AS OF (SELECT max(log_index) FROM postings WHERE amount < 40)") + " " + alias
	for n := d.Intn(5) / 2; n > 0; n-- {
		c := s.own(d.pick(s.conditions...))
		if d.dialect == "postgres" {
			c = strings.Replace(c, " REGEXP ", " ~ ", 1)
		}
		conditions = append(conditions, c)
	}
	if !strings.Contains(item, "AS OF") && d.Intn(16) == 0 {
		conditions = append(conditions, alias+".as_of = 100")
	}
	return s, item, conditions
}

// equalities returns the equalities of a join. The first one leaves few pairs of rows. If the sides
// lack its key, there are none.
func (d *joinDraw) equalities(a, b joinSide) (list []string, mayFail bool) {
	for _, key := range []string{
		d.pick("index", "index", "account", "amount", "text", "memo", "date"),
		d.pick("number", "currency", "date", "side", "amount", "", ""),
		d.pick("currency", "", "", "index"),
	} {
		if a.keys[key] != "" && b.keys[key] != "" {
			e := d.equality(key, a, b)
			// Beside a key that is a plain column, it depends on the hash table which rows get
			// there.
			if strings.Contains(e, "!") {
				return []string{strings.ReplaceAll(e, "!", "")}, true
			}
			list = append(list, e)
		} else if list == nil {
			return nil, false
		}
	}
	if a.keys["index"] != "" && b.keys["index"] != "" && d.Intn(5) == 0 {
		list = append(list, a.own(a.keys["index"])+d.pick(" < ", " + 9 < ")+b.own(b.keys["index"]))
	}
	if a.keys["index"] != "" && b.name == "accounts" && d.Intn(2) == 0 {
		list = append(list, b.alias+".as_of = "+a.own(a.keys["index"]))
	}
	return list, false
}

func (d *joinDraw) equality(key string, a, b joinSide) string {
	group := []string{"#"}
	if groups := computedKeys[key]; d.Intn(3) > 0 {
		group = groups[d.Intn(2)*d.Intn(len(groups))]
	}
	operand := func(s joinSide) string {
		return strings.ReplaceAll(d.pick(group...), "#", s.own(s.keys[key]))
	}
	return operand(a) + " = " + operand(b)
}

// mixed returns the conditions of a join in any order. Some equalities let NULL match, and some
// have an alternative among others.
func (d *joinDraw) mixed(on, own, others []string) string {
	all := slices.Concat(on, own)
	a, b, _ := strings.Cut(on[0], " = ")
	switch kind := d.Intn(20); {
	case kind < 2:
		all[0] = "(" + a + " IS NOT DISTINCT FROM " + b + ")"
	case kind == 2:
		all[0] = fmt.Sprintf("(%s OR (%s) IS NULL AND (%s) IS NULL)", on[0], a, b)
	case kind == 3:
		all[0] = fmt.Sprintf("%s IN (%s, coalesce(%[2]s, %[2]s))", a, b)
	case kind < 8 && others != nil && !strings.Contains(and(others), "as_of"):
		all[0] = "(" + on[0] + " OR " + and(others) + ")"
	}
	d.Shuffle(len(all), func(i, k int) { all[i], all[k] = all[k], all[i] })
	return and(all)
}

// membership returns IN or NOT IN for the first equalities of a join.
func (d *joinDraw) membership(item string, on, own []string) string {
	var row, results []string
	for _, condition := range on {
		left, right, ok := strings.Cut(condition, " = ")
		if ok && !strings.Contains(left, "as_of") {
			row, results = append(row, left), append(results, right)
		}
	}
	return "(" + strings.Join(row, ", ") + d.pick(") IN", ") NOT IN") + " (SELECT " +
		strings.Join(results, ", ") + " FROM " + item + " WHERE " + and(append(own, "true")) + ")"
}

// parenthesized joins a side with a further one in parentheses, if they have a common key. It
// returns the new item of FROM, and a column of either side.
func (d *joinDraw) parenthesized(s joinSide, item, value string) (string, string) {
	partner, other, own := d.side(s.alias + "p")
	on, _ := d.equalities(s, partner)
	if on == nil {
		return item, value
	}
	item += d.pick(" JOIN ", " LEFT JOIN ") + other + " ON " + d.mixed(on, own, nil)
	return "(" + item + ")", d.pick(value, partner.own(d.pick(partner.shown...)))
}

func (d *joinDraw) query() string {
	first, from, where := d.side("a")
	sides, shown := []joinSide{first}, []string{first.own(d.pick(first.shown...))}
	joins := 1 + d.Intn(5)/4
	for n := joins; n > 0; {
		s, item, own := d.side(fmt.Sprint("t", n))
		on, _ := d.equalities(sides[d.Intn(len(sides))], s)
		if on == nil {
			continue
		}
		n--
		others, mayFail := d.equalities(sides[d.Intn(len(sides))], s)
		for i := 1; mayFail && i < len(on); i++ {
			on[i] = "true" // a plain key would decide which rows reach the failing one
		}
		switch kind, value := d.Intn(10), s.own(d.pick(s.shown...)); kind {
		case 0, 1:
			where = append(where, d.pick("", "NOT ")+"EXISTS (SELECT 1 FROM "+item+" WHERE "+
				d.mixed(on, own, others)+")")
		case 2:
			where = append(where, d.membership(item, on, own))
		case 3:
			order := " ORDER BY " + s.own(cmp.Or(s.keys["index"], value))
			shown = append(shown, "(SELECT "+value+" FROM "+item+" WHERE "+d.mixed(on, own, others)+
				d.pick("", order, order+" DESC")+" LIMIT 1)")
		case 9:
			shown = append(shown, "(SELECT "+d.pick("count", "max")+"("+value+") FROM "+item+
				" WHERE "+d.mixed(on, own, others)+")")
		default:
			if d.Intn(3) == 0 {
				where, own = append(where, own...), nil
			}
			join := d.pick(" JOIN ", " LEFT JOIN ")
			present := !strings.Contains(and(slices.Concat(on, own, where)), "as_of")
			if kind == 4 && present {
				join = d.pick(" FULL JOIN ", " RIGHT JOIN ")
			}
			if joins == 1 && present && d.Intn(5) == 0 { // four tables take the plain path too long
				item, value = d.parenthesized(s, item, value)
			}
			from += join + item + " ON " + d.mixed(on, own, others)
			sides, shown = append(sides, s), append(shown, value)
		}
	}
	body := " FROM " + from + " WHERE " + and(append(where, "true"))
	if d.Intn(3) > 0 {
		return "SELECT " + strings.Join(shown, ", ") + body + d.pick("", "", " ORDER BY 1") +
			" LIMIT 3000"
	}
	last, key := sides[len(sides)-1], d.pick(shown...)
	groups := "1"
	aggregates := "count(*), count(DISTINCT " + d.pick(shown...) + ")"
	if amount := last.keys["amount"]; amount != "" && d.Intn(2) == 0 {
		key += ", " + last.own(last.keys["currency"])
		groups += ", 2"
		aggregates += ", max(" + last.own(amount) + ")"
	}
	return "SELECT " + key + ", " + aggregates + body + " GROUP BY " + groups
}
