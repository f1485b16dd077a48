package bookfile

import (
	"cmp"
	"fmt"
	"strings"
	"testing"
)

// openText reads a text with options that are written "name value; name value".
func openText(t *testing.T, text, options string) (*File, error) {
	t.Helper()
	var o Options
	for item := range strings.SplitSeq(options, "; ") {
		name, value, _ := strings.Cut(item, " ")
		if err := o.Set(name, value); err != nil {
			t.Fatal(err)
		}
	}
	f, err := Read(t.Context(), strings.NewReader(text), o)
	if err == nil {
		t.Cleanup(func() { _ = f.Close() })
	}
	return f, err
}

func TestRoleReverses(t *testing.T) {
	const list = "id,date,source,target,amount,of\nr,2025-03-02,shop,ann,5,"
	const postings = "id,date,account,amount,of\nr,2025-03-02,shop,5,%s\nr,2025-03-02,ann,-5,%s\n"
	for _, c := range []struct{ text, options, want string }{
		{list + "p1\n", "", "[p1]"},
		{list + "\\N\n", "", "[]"},
		{list + "17.0\n", "", `line 2, column 6 (of), value "17.0": not a payment id`},
		{fmt.Sprintf(postings, "", "p1"), "", "[p1]"},
		{fmt.Sprintf(postings, "p1", "p1"), "", "[p1]"},
		{fmt.Sprintf(postings, "p1", "p2"), "", `value "p2": entry r refunds "p1" already`},
		{"date,amount,of\n2025-03-02,1,p1\n", "; account ann", "for a payment list or a journal"},
	} {
		f, err := openText(t, c.text, "currency USD; columns of=reverses"+c.options)
		got := ""
		if err == nil {
			err = f.Each(func(e *Entry) error {
				got += "[" + e.Reverses + "]"
				return nil
			})
		}
		if got = cmp.Or(got, fmt.Sprint(err)); !strings.Contains(got, c.want) {
			t.Errorf("%q: got %s, want %s", c.text, got, c.want)
		}
	}
}
