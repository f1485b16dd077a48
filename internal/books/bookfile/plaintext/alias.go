package plaintext

import (
	"fmt"
	"regexp"
	"slices"
	"strings"

	"juno/internal/text/lazy"
)

// alias is an alias directive. It renames the account old and the accounts below it, or, if pattern
// is not nil, replaces what the pattern matches.
type alias struct {
	old, replacement string
	pattern          *regexp.Regexp
}

var (
	patternAlias  = lazy.Regexp(`^/(.+?)/\s*=\s*(.*)$`)
	backreference = lazy.Regexp(`\\(\d)`)
)

// readAlias reads "OLD = NEW" or "/PATTERN/ = NEW".
func (p *parser) readAlias(at Place, text string) (alias, error) {
	if p.aliases++; p.aliases > aliasesMax || len(text) > nameBytesMax {
		return alias{}, at.fault("a journal has at most %d aliases, of %d bytes each", aliasesMax,
			nameBytesMax)
	}
	m := patternAlias().FindStringSubmatch(text)
	if m == nil {
		old, replacement, _ := strings.Cut(text, "=")
		a := alias{old: strings.TrimSpace(old), replacement: strings.TrimSpace(replacement)}
		if a.old == "" || a.replacement == "" {
			return a, at.fault("%.60q is no alias such as OLD = NEW", text)
		}
		return a, nil
	}
	// hledger uses POSIX patterns, in which \d and \< mean something else than in Go. So a pattern
	// must be valid in both syntaxes, apart from \b, which both programs know.
	_, err := regexp.CompilePOSIX(strings.ReplaceAll(m[1], `\b`, ""))
	pattern, other := regexp.Compile("(?i)" + m[1])
	if err != nil || other != nil || strings.Contains(m[1], `\<`) || strings.Contains(m[1], `\>`) {
		return alias{}, at.unsupported(fmt.Sprintf("the pattern %.60q", m[1]), "")
	}
	pattern.Longest()
	// Write the groups \1 and so on as Go does, ${1}, and keep a literal $.
	replacement := backreference().ReplaceAllString(strings.ReplaceAll(m[2], "$", "$$"), "$${$1}")
	return alias{replacement: replacement, pattern: pattern}, nil
}

func (a alias) apply(name string) string {
	if a.pattern != nil {
		return a.pattern.ReplaceAllString(name, a.replacement)
	}
	if rest, ok := strings.CutPrefix(name, a.old); ok && (rest == "" || rest[0] == ':') {
		return a.replacement + rest
	}
	return name
}

// rename prefixes name with the accounts of the open "apply account" directives, and then applies
// the aliases, the latest first.
func (s *scope) rename(at Place, name string) (string, error) {
	name = strings.Join(append(slices.Clone(s.parents), name), ":")
	for i := len(s.aliases) - 1; i >= 0 && len(name) <= nameBytesMax; i-- {
		name = s.aliases[i].apply(name)
	}
	if name == "" || len(name) > nameBytesMax {
		return "", at.fault("the name of an account has 1 to %d bytes", nameBytesMax)
	}
	return name, nil
}

// account returns the account that a posting names. It refuses a name that an alias would rename in
// Ledger but not in hledger (parser.disputed).
func (p *parser) account(at Place, written string, s *scope) (string, error) {
	if name, ok := s.names[written]; ok {
		return name, nil
	}
	name, err := s.rename(at, written)
	if err != nil {
		return "", err
	}
	for _, a := range p.disputed {
		if other := a.apply(name); a.pattern == nil && other != name {
			return "", at.fault("%.60q is %.60q to Ledger and not to hledger: write the name in "+
				"full, or put the directive alias into this file", name, other)
		}
	}
	if s.names == nil {
		s.names = map[string]string{}
	}
	s.names[written] = name
	return name, nil
}
