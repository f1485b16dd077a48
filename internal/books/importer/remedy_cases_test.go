package importer

import (
	"cmp"
	"fmt"
	"os"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"juno"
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
		case "then":
			c.query, c.cells, _ = strings.CutLast(rest, " = ")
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
	query, cells  string // a further check after the second month
}

// followed is a remedy that was taken from a message and applied.
type followed struct{ message, remedy string }

// remedyUser imports the files of a remedyCase. Its options stay from month to month, as in a rules
// file, except for those that concern one file.
type remedyUser struct {
	*bench
	options  []string
	text     string // the month's file
	template string
	earlier  []string // the ids of the imports that have prepared the books
}

var (
	byMonth     = regexp.MustCompile(`\{([^{}~]*)~([^{}~]*)\}`)
	printedRule = regexp.MustCompile(`"([a-z-]+ [^"]*)"|--([a-z-]+)(?: "([^"]*)"| (-?[^-\s]\S*))?`)
	onceOptions = []string{
		"balance", "on", "post-opening", "match", "repost", "recategorize", "reconcile", "undo",
		"new-reading",
	}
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
		u := &remedyUser{bench: newShop(t), template: c.file}
		u.set("account assets:bank", "currency USD", "create")
		u.set(strings.Split(c.options, "; ")...)
		u.prepare(c.setup)
		u.verbatim, u.resumes = true, c.query != "" // prices are set although all rows are known
		for month, want := range bank {
			if u.text = monthFile(c.file, month); month > 0 {
				u.decisions = ""
			}
			message := u.load()
			for ; len(steps) > 0; steps = steps[1:] {
				remedy, ok := u.apply(steps[0], message)
				if !ok {
					break
				}
				all, message = append(all, followed{message, remedy}), u.load()
			}
			if month > 0 && u.option("payment-label") == "" {
				if _, asked := u.apply(`"payment-label [^"]*"`, message); asked {
					message = u.load()
				}
			}
			if !strings.Contains(message, " added, ") {
				t.Fatalf("month %d with %q: %s\n%s", month+1, u.options, message, u.text)
			}
			u.wantCells("SELECT ifnull(sum(net_debit), 0) FROM balances('2199-01-01') WHERE "+
				"lower(account) LIKE '%bank%' OR account LIKE 'liabilities:%'", want)
			u.set(strings.Split("no "+strings.Join(onceOptions, ",no "), ",")...)
		}
		if c.query != "" {
			u.wantCells(c.query, c.cells)
		}
		if len(steps) > 0 || len(bank) != 2 {
			t.Errorf("no message has %q, or the line lacks a month", steps)
		}
	})
	return all
}

func (u *remedyUser) prepare(setup [][2]string) {
	for _, step := range setup {
		options, text, _ := strings.Cut(step[1], ": ")
		switch text = monthFile(text, 0); {
		case step[1] == "RESTORE":
			u.bench = u.restored()
		case step[1] == "OPEN":
			u.bench = newBenchOf(u.t, juno.RulesVersion(), true)
		case step[1] == "OPERATOR":
			u.addOperator("eve")
		case step[0] == "do":
			u.do(step[1])
		case strings.HasPrefix(options, "plan "):
			old, edited, _ := strings.Cut(options[len("plan "):], "→")
			u.decide(u.plan(text, u.flags()))
			u.decisions = regexp.MustCompile(old).ReplaceAllString(u.decisions, edited)
		default:
			asRelease9(func() { u.want(text, "create; "+options, " added, ") })
			u.earlier = append(u.earlier, u.last)
		}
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

// load runs the month's commands until one of them objects, and returns its message.
func (u *remedyUser) load() string {
	u.last = ""
	if n := u.option("undo"); n != "" {
		if err := u.undoEarlier(n, cmp.Or(u.option("as"), "bank")); err != nil {
			return err.Error()
		}
		u.set("no undo", "no as")
	}
	if u.option("reconcile") != "" && u.decisions == "" {
		if said := u.objection(u.text, u.flags()); said != "" {
			return said
		}
	}
	return u.run(u.text, u.flags())
}

// option returns the value of an option, "true" if it has none, or "" if it is not set.
func (u *remedyUser) option(name string) string {
	for _, option := range u.options {
		if own, value, _ := strings.Cut(option, " "); own == name {
			return cmp.Or(value, "true")
		}
	}
	return ""
}

// flags returns the options that are the importer's own.
func (u *remedyUser) flags() string {
	own := without(u.options, func(option string) bool { return option == "reconcile" })
	return strings.ReplaceAll(strings.Join(own, "; "), "AND ", "")
}

// undoEarlier undoes the nth import that has prepared the books.
func (u *remedyUser) undoEarlier(nth, signer string) error {
	n, err := strconv.Atoi(nth)
	if err == nil {
		_, err = Undo(u.t.Context(), signed{u.bench, signer}, signer, u.earlier[n-1], Options{})
	}
	return err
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
	if u.last != "" && actions[0][1] != "DO" && !strings.Contains(step, "--prices all") {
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
	case old == "UNDO":
		_, signer, _ := strings.Cut(printed, "--as ")
		if err := u.undoEarlier(replacement, cmp.Or(signer, "bank")); err != nil {
			u.t.Error(err)
		}
	case old == "PATH":
		u.folder = u.t.TempDir()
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
	case old == "AGAIN":
		u.text, replacement = monthFile(u.template, 0), u.text
		if said := u.load(); !strings.Contains(said, " added, ") {
			u.t.Errorf("the first month again: %s", said)
		}
		u.text = replacement
	case old == "SET":
		u.set(replacement)
	case strings.Contains(printed, "--plan"):
		u.decide(u.plan(u.text, u.flags()), strings.Split(old, ",")...)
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
