package plaintext

import (
	"fmt"
	"io/fs"
	"path"
	"slices"
	"strings"

	"juno/internal/text/lazy"
)

// cutWord splits a text at its first blank.
func cutWord(text string) (word, rest string) {
	if at := strings.IndexAny(text, " \t"); at >= 0 {
		return text[:at], strings.TrimSpace(text[at:])
	}
	return text, ""
}

func withoutComment(text string) string {
	text, _, _ = strings.Cut(text, ";")
	return strings.TrimSpace(text)
}

var yearDirective = lazy.Regexp(`^(?:Y|year|apply year)\s*(\d{4})$`)

// readDirective reads a block that is no transaction. Ledger allows ! or @ before a directive.
func (p *parser) readDirective(b *block, s *scope) (err error) {
	head := strings.TrimLeft(b.head, "!@")
	word, rest := cutWord(head)
	switch {
	case word == "account":
		return p.readAccount(b, rest, s)
	case word == "commodity":
		return p.readCommodity(b, rest)
	// Declarations of payees and tags change no transaction.
	case word == "payee" || word == "tag":
		return nil
	// A periodic transaction is only a forecast or a budget. An automated one (=) adds postings to
	// other transactions, so it cannot be skipped.
	case b.head[0] == '~':
		p.skipped[skippedPeriodic]++
		return nil
	case b.head[0] == '=':
		return b.unsupported("an automated transaction", "--auto ")
	}
	// The remaining directives have no subdirectives. An indented line below one is probably a
	// posting of a transaction whose date is mistyped.
	if i := slices.IndexFunc(b.lines, func(line string) bool { return line[0] != ';' }); i >= 0 {
		return b.at(i).fault("%.60q is indented, and follows no transaction: %.40q is no date",
			b.lines[i], word)
	}
	switch year, value := yearDirective().FindStringSubmatch(withoutComment(head)),
		withoutComment(rest); {
	case year != nil:
		if s.year = year[1]; word == "apply" {
			s.applied = append(s.applied, "year")
		}
	case word == "P":
		p.addPrice(b.Place, value, s)
	// N only tells Ledger to ignore a commodity's prices.
	case word == "N":
	// D sets the commodity of the amounts that have none.
	case word == "D":
		s.commodity, err = p.declare(b.Place, value)
	case word == "decimal-mark" && (value == "." || value == ","):
		s.mark = value
	case word == "alias":
		var a alias
		a, err = p.readAlias(b.Place, rest)
		s.aliases = append(s.aliases, a)
	case word == "apply":
		return s.apply(b.Place, value)
	case word == "end":
		return s.end(b.Place, value)
	case word == "include":
		return p.include(b.Place, rest, s)
	default:
		return b.unsupported(fmt.Sprintf("the directive %.40q", word), "")
	}
	return err
}

// apply opens a directive "apply account" or "apply tag".
func (s *scope) apply(at Place, text string) error {
	kind, value := cutWord(text)
	switch {
	case len(s.applied) >= depthMax || len(value) > nameBytesMax:
		return at.fault("at most %d apply directives are open, of %d bytes each", depthMax,
			nameBytesMax)
	case kind == "account" && value != "":
		s.parents = append(s.parents, value)
	case kind == "tag":
		s.tags = append(s.tags, value)
	default:
		return at.unsupported(fmt.Sprintf("the directive %.40q", "apply "+kind), "")
	}
	s.applied = append(s.applied, kind)
	return nil
}

// end handles "end aliases", or closes the innermost apply directive.
func (s *scope) end(at Place, text string) error {
	if text == "aliases" {
		s.aliases = nil
		return nil
	}
	kind, n := strings.TrimSpace(strings.TrimPrefix(text, "apply")), len(s.applied)
	if n == 0 || kind != "" && kind != s.applied[n-1] {
		return at.fault("%.40q ends no open apply directive", "end "+text)
	}
	switch s.applied[n-1] {
	case "account":
		s.parents = s.parents[:len(s.parents)-1]
	case "tag":
		s.tags = s.tags[:len(s.tags)-1]
	}
	s.applied = s.applied[:n-1]
	return nil
}

var (
	typeTag  = lazy.Regexp(`;(?:.*[\s,])?type: *(\w+)`)
	scaleTag = lazy.Regexp(`^; scale: (\w+)$`)
)

// readAccount reads the declaration of an account: its type, and the subdirectives below it.
func (p *parser) readAccount(b *block, text string, s *scope) error {
	name, comment := cutName(text)
	name, err := s.rename(b.Place, name)
	if err != nil {
		return err
	}
	// The loop begins with the comment on the head, so line i is b.lines[i-1].
	for i, line := range append([]string{comment}, b.lines...) {
		if m := typeTag().FindStringSubmatch(line); m != nil {
			p.Types[name] = m[1]
		}
		switch word, rest := cutWord(line); word {
		case "alias":
			// Only Ledger applies an alias that is a subdirective.
			a, err := p.readAlias(b.at(i-1), rest+"="+name)
			if p.disputed = append(p.disputed, a); err != nil {
				return err
			}
		case "payee", "default", "eval":
			return b.at(i-1).unsupported(fmt.Sprintf("the subdirective %q", word), "")
		}
	}
	return nil
}

// readCommodity reads the declaration of a commodity: its decimal mark and its scale.
func (p *parser) readCommodity(b *block, text string) (err error) {
	text = withoutComment(text)
	name := strings.Trim(text, `"`)
	// A text with digits is a sample amount, such as 1,000.00 USD, unless it is one quoted name.
	if strings.ContainsAny(text, "0123456789") && len(name) != len(text)-2 {
		name, err = p.declare(b.Place, text)
	}
	for i := 0; err == nil && i < len(b.lines); i++ {
		if m := scaleTag().FindStringSubmatch(b.lines[i]); m != nil {
			p.Scales[name] = m[1]
		}
		switch word, rest := cutWord(b.lines[i]); word {
		case "format":
			_, err = p.declare(b.at(i), withoutComment(rest))
		case "alias":
			err = b.at(i).unsupported("the alias of a commodity", "")
		}
	}
	return err
}

// include reads the files that a pattern names, in the order of their names.
func (p *parser) include(at Place, pattern string, s *scope) error {
	pattern = strings.TrimPrefix(pattern, "journal:")
	full := path.Join(path.Dir(s.path[len(s.path)-1]), pattern)
	switch {
	case p.options.Folder == nil:
		return at.fault("standard input cannot include a file, nor can a member of a zip " +
			"archive: give the journal's path")
	case path.IsAbs(pattern) || strings.HasPrefix(pattern, "~") || !fs.ValidPath(full):
		return at.unsupported("a file outside the journal's folder", "")
	case strings.Contains(pattern, "**"):
		return at.unsupported("the pattern **", "")
	}
	names := []string{full}
	if strings.ContainsAny(pattern, "*?[") {
		names, _ = fs.Glob(p.options.Folder, full)
		// A pattern matches neither the file that has it nor a hidden file.
		names = slices.DeleteFunc(names, func(name string) bool {
			return name == s.path[len(s.path)-1] || path.Base(name)[0] == '.'
		})
	}
	if len(names) == 0 {
		return at.fault("no file in the journal's folder matches %.100q", pattern)
	}
	for _, name := range names {
		if err := p.includeFile(at, name, *s); err != nil {
			return err
		}
	}
	return nil
}

var otherFormats = []string{".csv", ".tsv", ".ssv", ".timeclock", ".timedot"}

// includeFile reads an included file with a copy of the scope, so that its changes to the scope end
// with it.
func (p *parser) includeFile(at Place, name string, s scope) error {
	switch p.files++; {
	case slices.Contains(s.path, name):
		return at.fault("%.100q includes itself", name)
	case len(s.path) > depthMax || p.files > filesMax:
		return at.fault("a journal includes at most %d files, %d deep", filesMax, depthMax)
	case slices.Contains(otherFormats, path.Ext(name)):
		return at.unsupported("an included "+path.Ext(name)+" file", "")
	}
	text, err := p.options.Load(name)
	if err != nil {
		return at.fault("cannot include %.100q: %v", name, err)
	}
	s.path, s.aliases = append(slices.Clone(s.path), name), slices.Clone(s.aliases)
	s.parents, s.tags = slices.Clone(s.parents), slices.Clone(s.tags)
	s.applied = slices.Clone(s.applied)
	return p.readFile(text, s)
}
