package explorer

import (
	"fmt"
	"html"
	"html/template"
	"strings"
)

// A page can have thousands of cells, and a template takes several microseconds for each. So cells,
// rows and other long lists are written here. Every text goes through html.EscapeString, and every
// address comes from visit.address.

// nameHTML returns the name of an account, which may wrap after each separator.
func nameHTML(name string) template.HTML {
	wrapping := strings.ReplaceAll(html.EscapeString(name), separator, separator+"<wbr>")
	return template.HTML("<bdi>" + wrapping + "</bdi>")
}

// linked puts markup into a link, unless href is empty.
func linked(href, markup string) string {
	if href == "" {
		return markup
	}
	return `<a href="` + html.EscapeString(href) + `">` + markup + "</a>"
}

// isolated returns a text whose writing direction does not affect its surroundings.
func isolated(text string) string { return "<bdi>" + html.EscapeString(text) + "</bdi>" }

// optionsHTML returns the values that an input suggests.
func optionsHTML(values []string) template.HTML {
	var b strings.Builder
	for _, value := range values {
		b.WriteString(`<option value="` + html.EscapeString(value) + `">`)
	}
	return template.HTML(b.String())
}

// HTML returns the links as items of a list.
func (g navGroup) HTML() template.HTML {
	var b strings.Builder
	for _, link := range g.Links {
		b.WriteString(`<li><a href="` + html.EscapeString(link.Href) + `"`)
		if link.Here {
			b.WriteString(` aria-current="page"`)
		}
		b.WriteString(">" + html.EscapeString(link.Title) + "</a></li>\n")
	}
	return template.HTML(b.String())
}

// attribute writes an attribute of an element, unless its value is empty.
func attribute(b *strings.Builder, name, value string) {
	if value != "" {
		b.WriteString(" " + name + `="` + html.EscapeString(value) + `"`)
	}
}

// Body returns the rows of the table.
func (t Table) Body() template.HTML {
	var b strings.Builder
	for _, row := range t.Rows {
		b.WriteString("<tr>")
		for i, c := range row {
			b.WriteString("<td")
			attribute(&b, "class", c.Class)
			if t.Stack {
				attribute(&b, "data-label", t.Columns[i].Text)
			}
			b.WriteString(">" + string(c.HTML()) + "</td>")
		}
		b.WriteString("</tr>\n")
	}
	return template.HTML(b.String())
}

// HTML returns the content of the cell.
func (c Cell) HTML() template.HTML {
	var markup string
	switch {
	case c.Parts != nil:
		parts := make([]string, len(*c.Parts))
		for i, part := range *c.Parts {
			parts[i] = string(part.HTML())
		}
		markup = strings.Join(parts, ", ")
	case c.Text == "":
	case c.Badge != "":
		markup = `<span class="badge ` + c.Badge + `">` + html.EscapeString(c.Text) + "</span>"
	case c.Time != "":
		markup = `<time datetime="` + html.EscapeString(c.Time) + `">` + html.EscapeString(c.Text) +
			"</time>"
	case c.Href != "":
		markup = linked(c.Href, string(nameHTML(c.Text)))
	default:
		markup = isolated(c.Text)
	}
	if c.Pad != "" {
		markup += `<span class="pad" aria-hidden="true">` + c.Pad + "</span>"
	}
	return template.HTML(markup)
}

// HTML returns the amount with its link and its currency.
func (c amountCell) HTML() template.HTML {
	markup := linked(c.Href, html.EscapeString(c.Text))
	if c.Unit != "" {
		markup += ` <span class="unit">` + html.EscapeString(c.Unit) + "</span>"
	}
	return template.HTML(markup)
}

// HTML returns a table row for each line. The name spans them all.
func (r *treeRow) HTML() template.HTML {
	var b strings.Builder
	for i, line := range r.Lines {
		if i == 0 {
			r.writeName(&b)
		} else {
			b.WriteString(`<tr class="` + r.Role + ` continued">`)
		}
		if r.Units {
			b.WriteString(`<td class="unit">` + html.EscapeString(line.Currency) + "</td>")
		}
		for _, c := range line.Cells {
			b.WriteString(`<td class="num"`)
			attribute(&b, "data-label", c.Label)
			b.WriteString(">" + string(c.HTML()) + "</td>")
		}
		b.WriteString("</tr>\n")
	}
	return template.HTML(b.String())
}

// writeName begins the first table row, and writes its heading.
func (r *treeRow) writeName(b *strings.Builder) {
	class := r.Role
	if r.Note {
		class += " note"
	}
	fmt.Fprintf(b, `<tr class="%s" data-depth="%d"><th scope="row" rowspan="%d">`, class, r.Depth,
		len(r.Lines))
	if r.Parent() {
		fmt.Fprintf(b, `<button type="button" class="fold" value="%s/%s" aria-expanded="true" `+
			`aria-label="Subaccounts of %[2]s"></button>`, html.EscapeString(r.Section),
			html.EscapeString(r.Full))
	}
	b.WriteString(linked(r.Href, string(nameHTML(r.Text))) + "</th>")
}
