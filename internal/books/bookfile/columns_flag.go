package bookfile

import (
	"errors"
	"fmt"
	"slices"
	"strings"
)

func (c columnOption) String() string {
	if c.tagging != noTags {
		return c.name + "=" + taggingNames[c.tagging]
	}
	return c.name + "=" + roleNames[c.role]
}

// listOf returns some columns as the value of --columns.
func listOf(columns []columnOption) string {
	var items []string
	for _, c := range columns {
		items = append(items, strings.TrimPrefix(c.String(), "="))
	}
	return strings.Join(items, ",")
}

func (c columnOption) reverses() bool { return c.role == roleReverses }

// setColumns sets the option columns. A later list, such as the flag after a rules file, normally
// replaces an earlier one. But if it dropped the role reverses, the refunds would not be linked to
// their payments, which could then be refunded again. In that case the later list changes only the
// columns that it names, and it is refused if either list is by position.
func (o *Options) setColumns(list string) error {
	later, err := parseColumns(list)
	if err != nil {
		return err
	}
	if !slices.ContainsFunc(o.columns, columnOption.reverses) ||
		slices.ContainsFunc(later, columnOption.reverses) {
		o.columns = later
		return nil
	}
	if o.positional() || later[0].name == "" {
		return errors.New("--columns would drop the role reverses of the earlier option columns, " +
			"and refunds would not count against their payments: give that role in --columns too")
	}
	kept := slices.DeleteFunc(slices.Clone(o.columns), func(earlier columnOption) bool {
		return slices.ContainsFunc(later, func(c columnOption) bool {
			// A column keeps its role when it becomes a tag.
			return sameName(c.name, earlier.name) &&
				(c.tagging == noTags || earlier.tagging != noTags)
		})
	})
	o.columns = append(kept, later...)
	return nil
}

// ColumnsFlag returns the flag that gives roles such as "id=-", for use in advice. The flag
// replaces the option of a rules file, so it repeats the columns that are in force.
func (f *File) ColumnsFlag(roles string) string {
	switch all := f.options.columnsWith(roles); {
	case f.options.positional():
		return roles + " as a change to the list in --columns"
	case all != roles || strings.ContainsAny(all, " #()"):
		return fmt.Sprintf("--columns %q", all)
	}
	return "--columns " + roles
}

// columnsWith returns a value for --columns that consists of the current items and then roles. It
// leaves out the current items that roles contradicts: those for the same column, and those with
// the same role, unless several columns can have that role. An item that makes a column a tag is
// always kept.
func (o *Options) columnsWith(roles string) string {
	advised, _ := parseColumns(roles) // a name with a comma contradicts no item
	var items []string
	for _, c := range o.columns {
		contradicts := func(a columnOption) bool {
			return sameName(a.name, c.name) ||
				a.role == c.role && a.role != roleNone && a.role < rolePayee
		}
		if c.tagging != noTags || !slices.ContainsFunc(advised, contradicts) {
			items = append(items, c.String())
		}
	}
	return strings.Join(append(items, roles), ",")
}

// roleFlag returns the flag that gives column i the role to, for use in advice. If the column's
// name cannot identify it, or --columns is a list by position already, the advice names its
// position.
func (f *File) roleFlag(i int, to role) string {
	name, ok := f.optionName(i)
	if !ok {
		return fmt.Sprintf("--columns as a list with %q in place %d", roleNames[to], i+1)
	}
	return fmt.Sprintf("--columns %q", f.options.columnsWith(name+"="+roleNames[to]))
}

// optionName returns the name of column i in --columns, and whether that identifies the column.
func (f *File) optionName(i int) (name string, ok bool) {
	name = strings.NewReplacer(",", "", "=", "").Replace(f.columns[i].name)
	return name, name != "" && !f.options.positional() && f.columnNamed(name) == i
}
