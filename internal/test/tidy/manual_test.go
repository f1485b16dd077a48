package tidy

import (
	"go/ast"
	"go/token"
	"path"
	"regexp"
	"strings"
	"testing"
)

// TestSearchTerms checks that a reader who searches for a common term finds the right section: the
// first line of the manual's index that has the term links to it, and its heading has the term.
func TestSearchTerms(t *testing.T) {
	index := strings.Split(page(t, "README.md"), "\n")
	for term, want := range map[string]string{
		"idempotency":       "CONCEPTS.md#idempotency",
		"atomic":            "CONCEPTS.md#atomicity",
		"isolation":         "CONCEPTS.md#isolation",
		"authentication":    "reference/HTTP.md#authentication",
		"tls":               "reference/HTTP.md#tls",
		"backup":            "operate/BACKUP.md#backup",
		"failover":          "operate/FAILOVER.md#failover",
		"disaster recovery": "operate/RECOVERY.md#disaster-recovery",
		"upgrade":           "operate/OPERATIONS.md#restart-and-upgrade",
		"p99":               "reference/BENCHMARKS.md#p50-and-p99-latency",
	} {
		got := ""
		for _, line := range index {
			if strings.Contains(strings.ToLower(line), term) {
				if m := linkTarget.FindStringSubmatch(line); m != nil {
					got = m[1]
				}
				break
			}
		}
		if got != want {
			t.Errorf("%q first leads to %q in docs/README.md, want %s", term, got, want)
		}
		name, anchor, _ := strings.Cut(want, "#")
		if !readPage(page(t, name)).anchors[anchor] || !strings.Contains(anchor, anchorOf(term)) {
			t.Errorf("%q: docs/%s is not a heading with that term", term, want)
		}
	}
}

// jargon maps private terms that have no other use in the manual to the standard ones.
var jargon = map[*regexp.Regexp]string{
	word("(?i)doors?"):                     "interface",
	word("(?i)mend(s|ed|ing)?"):            "fix",
	word("(?i)(half|99 of 100) within"):    "p50, p99",
	word("(?i)one sitting"):                "small",
	word("(?i)verbs?"):                     "subcommand, built-in command",
	word("(?i)moments? of the past"):       "point in time",
	word("(?i)together or not at all"):     "atomically",
	word("(?i)liars?"):                     "Byzantine node",
	word("(?i)believ(e|es|ed|ing)"):        "trust, accept",
	word("(?i)somebody's word"):            "unverified claim",
	word("(?i)strangers?"):                 "unauthenticated peer, third party",
	word("(?i)carriers?"):                  "export file",
	word("(?i)computed again"):             "rebuilt by replay",
	word("(?i)(takes?|took|taking) turns"): "alternate, rotate",
	word("(?i)second opinion"):             "differential test",
	word("(?i)pages for people"):           "web UI",
	word("(?i)half as fast again"):         "1.5 times as fast",
}

// checkJargon reports the private terms in a text, even if a line break divides them.
func checkJargon(t *testing.T, where, text string) {
	t.Helper()
	text = strings.Join(strings.Fields(text), " ")
	for pattern, standard := range jargon {
		if found := pattern.FindString(text); found != "" {
			t.Errorf("%s: %q; fix: use the standard term: %s", where, found, standard)
		}
	}
}

// TestJargonInHelp reads the summaries, help texts and flag descriptions of the command line and of
// the shell from their source.
func TestJargonInHelp(t *testing.T) {
	texts := 0
	for _, s := range readModule(t).sources {
		if s.Test || s.Package != "shell" && !strings.Contains(s.Text, `"juno/internal/cli"`) {
			continue
		}
		ast.Inspect(s.AST, func(n ast.Node) bool {
			if !isHelp(n) {
				return true
			}
			texts++
			checkJargon(t, s.Fset.Position(n.Pos()).String(), literals(n))
			return false
		})
	}
	if texts < 200 {
		t.Errorf("found %d help texts, want 200 or more", texts)
	}
}

var helpName = regexp.MustCompile(`^(About|Summary|\w*[Hh]elp\w*)$`)

// isHelp reports whether a node is a field or constant with help, or the definition of a flag.
func isHelp(n ast.Node) bool {
	switch n := n.(type) {
	case *ast.KeyValueExpr:
		key, ok := n.Key.(*ast.Ident)
		return ok && helpName.MatchString(key.Name)
	case *ast.ValueSpec:
		return helpName.MatchString(n.Names[0].Name)
	case *ast.CallExpr:
		if method, ok := n.Fun.(*ast.SelectorExpr); ok {
			receiver, ok := method.X.(*ast.Ident)
			return ok && receiver.Name == "set" && len(n.Args) >= 3
		}
	}
	return false
}

// literals joins the string literals in a node.
func literals(n ast.Node) string {
	var b strings.Builder
	ast.Inspect(n, func(n ast.Node) bool {
		if lit, ok := n.(*ast.BasicLit); ok && lit.Kind == token.STRING {
			b.WriteString(lit.Value[1:len(lit.Value)-1] + " ")
		}
		return true
	})
	return b.String()
}

// TestJargonInPages skips code and link targets, which quote messages and names of files.
func TestJargonInPages(t *testing.T) {
	for _, file := range readModule(t).texts {
		if path.Ext(file.Path) != ".md" || file.Path == "CONTRIBUTING.md" {
			continue
		}
		text := strings.Join(prose(file.Text), "\n")
		text = linkTarget.ReplaceAllString(codeSpan.ReplaceAllString(text, "…"), "]")
		checkJargon(t, file.Path, text)
	}
}
