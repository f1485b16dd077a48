package tidy

import (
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
		"authentication":    "HTTP.md#authentication",
		"tls":               "HTTP.md#tls",
		"backup":            "RECOVERY.md#backup",
		"disaster recovery": "RECOVERY.md#disaster-recovery",
		"upgrade":           "OPERATIONS.md#restart-and-upgrade",
		"p99":               "BENCHMARKS.md#durable-transfers-throughput-p50-and-p99-latency",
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

// TestJargonInPages skips code and link targets, which quote messages and names of files.
// CONTRIBUTING.md explains the terms that remain in the source.
func TestJargonInPages(t *testing.T) {
	for _, file := range readHouse(t).texts {
		if path.Ext(file.Path) != ".md" || file.Path == "CONTRIBUTING.md" {
			continue
		}
		text := strings.Join(prose(file.Text), "\n")
		text = linkTarget.ReplaceAllString(codeSpan.ReplaceAllString(text, "…"), "]")
		checkJargon(t, file.Path, text)
	}
}
