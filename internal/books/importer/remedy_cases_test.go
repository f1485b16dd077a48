package importer

import (
	"fmt"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"

	"juno/internal/test/testenv"
)

// TestEveryRemedyOverTwoMonths follows the remedies that the importer prints, as
// testdata/remedies.txt describes, and requires a case for each advice in the source.
func TestEveryRemedyOverTwoMonths(t *testing.T) {
	testenv.Slow(t)
	data, err := os.ReadFile("testdata/remedies.txt")
	if err != nil {
		t.Fatal(err)
	}
	unfollowed := listAdvice(t)
	var c remedyCase
	var exceptions []string
	for line := range strings.Lines(strings.ReplaceAll(string(data), "\n  ", "")) {
		switch word, rest, _ := strings.Cut(strings.TrimSpace(line), " "); word {
		case "", "#":
		case "case":
			c = remedyCase{options: rest}
		case "do", "before":
			c.setup = append(c.setup, [2]string{word, rest})
		case "file":
			c.file = rest
		case "follow":
			for _, f := range c.follow(t, rest) {
				unfollowed = slices.DeleteFunc(unfollowed, func(a advice) bool {
					return a.isIn(f.message) && strings.Contains(f.remedy, a.option)
				})
			}
		case "except":
			exceptions = append(exceptions, rest)
		default:
			t.Fatalf("unknown line %q", line)
		}
	}
	for _, exception := range exceptions {
		option, part, _ := strings.Cut(exception, " ")
		before := len(unfollowed)
		unfollowed = slices.DeleteFunc(unfollowed, func(a advice) bool {
			return (option == "*" || option == a.option) &&
				(strings.Contains(a.text, part) || part == `"`+a.text+`"`)
		})
		if len(unfollowed) == before {
			t.Errorf("remove the needless line: except %s", exception)
		}
	}
	for _, a := range unfollowed {
		t.Errorf("%s: add a case to testdata/remedies.txt that follows %s in %q", a.position,
			a.option, a.text)
	}
}

// remedyCase is a job that imports a file of one layout in two months.
type remedyCase struct {
	options, file string
	setup         [][2]string
}

// followed is a remedy that was taken from a message and applied.
type followed struct{ message, remedy string }

// remedyUser imports the files of a remedyCase. Its options stay from month to month, as in a rules
// file, except for those that concern one file.
type remedyUser struct {
	*bench
	options []string
	text    string // the month's file
}

var (
	byMonth     = regexp.MustCompile(`\{([^{}~]*)~([^{}~]*)\}`)
	printedRule = regexp.MustCompile(`"([a-z-]+ [^"]*)"|--([a-z-]+)(?: "([^"]*)"| (-?[^-\s]\S*))?`)
	onceOptions = []string{"balance", "on", "post-opening", "match", "repost", "recategorize"}
)

func monthFile(template string, month int) string {
	text := byMonth.ReplaceAllString(template, fmt.Sprintf("${%d}", month+1))
	return strings.NewReplacer("MM", fmt.Sprintf("%02d", 3+month), "¶", "\n", `\xe9`, "\xe9").
		Replace(text) + "\n"
}

// follow runs the job with the remedies of one line "follow", and compares the books with the bank
// after each month.
func (c remedyCase) follow(t *testing.T, line string) (all []followed) {
	at := strings.LastIndex(line, " = ")
	steps, bank := strings.Split(line[:at], " ; "), strings.Fields(line[at+3:])
	t.Run(line[:at], func(t *testing.T) {
		u := &remedyUser{bench: newShop(t)}
		u.set("account assets:bank", "currency USD", "create")
		u.set(strings.Split(c.options, "; ")...)
		u.prepare(c.setup)
		u.verbatim = true
		for month, want := range bank {
			u.text, u.decisions = monthFile(c.file, month), ""
			message := u.load()
			for ; len(steps) > 0; steps = steps[1:] {
				remedy, ok := u.apply(steps[0], message)
				if !ok {
					break
				}
				all, message = append(all, followed{message, remedy}), u.load()
			}
			if !strings.Contains(message, " added, ") {
				t.Fatalf("month %d with %q: %s\n%s", month+1, u.options, message, u.text)
			}
			u.wantCells("SELECT ifnull(sum(net_debit), 0) FROM balances('2199-01-01') WHERE "+
				"lower(account) LIKE '%bank%' OR account LIKE 'liabilities:%'", want)
			u.set(strings.Split("no "+strings.Join(onceOptions, ",no "), ",")...)
		}
		if len(steps) > 0 || len(bank) != 2 {
			t.Errorf("no message has %q, or the line lacks a month", steps)
		}
	})
	return all
}

func (u *remedyUser) prepare(setup [][2]string) {
	for _, step := range setup {
		if step[0] == "do" {
			u.do(step[1])
			continue
		}
		options, text, _ := strings.Cut(step[1], ": ")
		u.want(monthFile(text, 0), "create; "+options, " added, ")
	}
}

// set replaces options, and removes those that are written "no NAME". Rules with patterns add up.
func (u *remedyUser) set(options ...string) {
	for _, option := range options {
		item, remove := strings.CutPrefix(option, "no ")
		name, _, _ := strings.Cut(item, " ")
		u.options = slices.DeleteFunc(u.options, func(old string) bool {
			return strings.HasPrefix(old+" ", name+" ") && !strings.ContainsAny(old, "^>")
		})
		if !remove && item != "" {
			u.options = append(u.options, item)
		}
	}
}

func (u *remedyUser) load() string {
	u.last = ""
	return u.run(u.text, strings.Join(u.options, "; "))
}

// apply does what a message says in the parts that a step selects. It does nothing, and reports
// false, if the message lacks such a part. If the message is a note, it first undoes the import.
func (u *remedyUser) apply(step, message string) (remedies string, ok bool) {
	var actions [][]string
	for part := range strings.SplitSeq(step, " & ") {
		words := append(strings.Split(part, " / "), "", "")
		printed := regexp.MustCompile(words[0]).FindString(message)
		if printed == "" {
			return "", false
		}
		actions, remedies = append(actions, []string{printed, words[1], words[2]}), remedies+printed
	}
	if u.last != "" {
		u.undo(u.last, "<nil>")
	}
	for _, a := range actions {
		u.act(a[0], a[1], a[2])
	}
	return remedies, true
}

// act applies a printed remedy. old and replacement are what the user must supply.
func (u *remedyUser) act(printed, old, replacement string) {
	_, commands, isCommand := strings.Cut(printed, "run: ")
	_, id, isUndo := strings.Cut(printed, "--undo ")
	switch {
	case isCommand:
		u.do(strings.Split(commands, "; ")...)
	case isUndo:
		u.undo(id, "<nil>")
	case old == "EDIT":
		before, after, _ := strings.Cut(replacement, "→")
		after = strings.ReplaceAll(after, "¶", "\n")
		u.text = regexp.MustCompile(before).ReplaceAllString(u.text, after)
	case old == "DO":
		u.do(replacement)
	case old == "SET":
		u.set(replacement)
	case strings.Contains(printed, "--plan"):
		u.decide(u.plan(u.text, strings.Join(u.options, "; ")), strings.Split(old, ",")...)
	default:
		if old != "" {
			printed = regexp.MustCompile(old).ReplaceAllString(printed, replacement)
		}
		for _, m := range printedRule.FindAllStringSubmatch(printed, -1) {
			if m[2] != "rules" {
				u.set(strings.TrimSpace(m[1] + m[2] + " " + m[3] + m[4]))
			}
		}
	}
}
