package main

import (
	"bufio"
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"juno/internal/books/bookfile"
	"juno/internal/books/importer"
	"juno/internal/cli"
)

// Reading a file stops at its first open question, such as the order of its dates. To find the
// others, the file is checked again with the likeliest answer, until no question is left. Nothing
// is written under such an assumption: the user sees what it leads to, and gives the answers.

const (
	// questionsMax bounds these checks.
	questionsMax = 16
	// previewRows is how many entries a preview shows.
	previewRows = 5
)

// standInCurrency stands for an unknown currency in a rehearsal. Every ledger has it.
const standInCurrency = "XXX"

// tenths matches an amount of that currency with one decimal place, and a blank of its padding.
var tenths = regexp.MustCompile(` ?( -?\d+\.\d) ` + standInCurrency)

// openOptions can have the value bookfile.Unknown in a printed command, for an answer that only the
// user can choose. Their flags refuse it, so that the command writes nothing if it is pasted
// unchanged. The first also stands for the answers that are patterns.
var openOptions = []string{"balance-rows", "account", "columns", "post-status", "skip-status"}

func (i *importCall) lacksCurrency() bool {
	return slices.Contains(i.given, [2]string{"currency", bookfile.Unknown})
}

// errEnough ends the reading of a file for a preview.
var errEnough = errors.New("the preview is complete")

// questionIn returns the open question that an error asks, or nil.
func questionIn(err error) *bookfile.Error {
	if fault, ok := errors.AsType[*bookfile.Error](err); ok && len(fault.Answers) > 0 {
		return fault
	}
	return nil
}

// canReread reports whether the input can be read again, which a pipe with a name cannot.
func (i *importCall) canReread() bool {
	return !slices.ContainsFunc(i.files, func(name string) bool {
		info, err := os.Stat(name)
		return name != "-" && (err != nil || !info.Mode().IsRegular())
	})
}

// recall puts first, among the answers to a question, the one that the account's last reading has.
// That reading is of another layout, or it would have answered. recall returns a sentence that says
// so, or "".
func (i *importCall) recall(q *bookfile.Error) string {
	if len(i.readings) == 0 {
		return ""
	}
	last := i.readings[0]
	for _, line := range last.Options {
		name, _, _ := strings.Cut(line, " ")
		at := slices.IndexFunc(q.Answers, func(answer string) bool {
			// A file of charges fits both options for the signs, but its successor may not.
			return answer == line || answer == name+" "+bookfile.Unknown ||
				answer == "unmarked out" && line == "negate true"
		})
		if at >= 0 && !slices.Contains(i.given, [2]string{"new-reading", "true"}) {
			q.Answers = slices.Insert(slices.Delete(q.Answers, at, at+1), 0, line)
			q.Undecided = false
			return fmt.Sprintf("Import %s read another layout of the account, with %s.\n",
				last.Import, printable(bookfile.Flags(last.Options...)))
		}
	}
	return ""
}

// accept adds the lines of an answer to the flags.
func (i *importCall) accept(answer string) {
	for line := range strings.SplitSeq(answer, "\n") {
		name, value, _ := strings.Cut(line, " ")
		adds := slices.Contains(bookfile.RepeatableOptions, name)
		i.given = slices.DeleteFunc(i.given, func(f [2]string) bool {
			return f[0] == name && (f[1] == value || !adds)
		})
		i.given = append(i.given, [2]string{name, value})
	}
}

// rehearse checks the import with the current flags, and writes nothing. It returns a preview if
// the check passes. An unknown currency is left out of the preview.
func (i *importCall) rehearse(
	ctx context.Context, c cli.Console, path, name string,
) (_ string, err error) {
	s, err := i.begin(ctx, c, path, name, true)
	if err != nil {
		return "", err
	}
	defer func() { err = errors.Join(err, s.close()) }()
	plan, err := importer.Check(ctx, s.ledger, s.file, s.client, s.o, nil)
	if err != nil {
		return "", err
	}
	var b strings.Builder
	shown := 0
	err = s.file.Each(func(e *bookfile.Entry) error {
		p := &e.Postings[0]
		fmt.Fprintf(&b, "%s %14s  %s  %.50s\n", e.Date, bookfile.Money(p.Amount, p.Currency),
			printable(p.Account), printable(e.Memo))
		shown++
		if shown == previewRows {
			return errEnough
		}
		return nil
	})
	if err != nil && !errors.Is(err, errEnough) {
		return "", err
	}
	printTurnovers(&b, s.file, plan)
	for _, text := range plan.Balances {
		if i.lacksCurrency() { // the books have nothing in the stand-in, so they always agree
			text, _, _ = strings.Cut(text, ", and the books")
		}
		fmt.Fprintf(&b, "balance: %s\n", text)
	}
	if ignored := s.file.Ignored(); ignored != "" {
		fmt.Fprintf(&b, "ignored columns: %s\n", ignored)
	}
	if s.file.Skipped > 0 {
		fmt.Fprintf(&b, "%s: skipped\n", counted(s.file.Skipped, "row", "rows"))
	}
	preview := "  " + strings.ReplaceAll(strings.TrimSuffix(b.String(), "\n"), "\n", "\n  ") + "\n"
	if i.lacksCurrency() {
		preview = tenths.ReplaceAllString(preview, "${1}0")
		preview = strings.ReplaceAll(preview, " "+standInCurrency, "")
	}
	return preview, nil
}

// listQuestions completes refusal, which asks the first open question, with the other questions, a
// preview, and the command that answers them all.
func (i *importCall) listQuestions(
	ctx context.Context, c cli.Console, path, name string, refusal error,
) error {
	var b strings.Builder
	preview, err := "", refusal
	var answers []string
	var undecided []*bookfile.Error
	recalled := ""
	for n := 0; n < questionsMax && questionIn(err) != nil; n++ {
		q := questionIn(err)
		recalled = cmp.Or(i.recall(q), recalled)
		if slices.Contains(answers, q.Answers[0]) {
			break
		}
		answers = append(answers, q.Answers[0])
		i.accept(q.Answers[0])
		if q.Undecided {
			undecided = append(undecided, q)
		}
		if n == 1 {
			b.WriteString("\nFurther questions:")
		}
		if n > 0 {
			fmt.Fprintf(&b, "\n  %v", q)
		}
		preview, err = i.rehearse(ctx, c, path, name)
	}
	if fault, ok := errors.AsType[*bookfile.Error](err); ok {
		err = fault
	}
	if err != nil {
		fmt.Fprintf(&b, "\nWith the answers below, the file is still refused:\n  %v\n", err)
	} else {
		fmt.Fprintf(&b, "\nWith the answers below, the file reads:\n%s", preview)
	}
	b.WriteString(recalled + i.leaveOpen(undecided))
	b.WriteString("Check these answers, correct any that is wrong, and run:\n  " + i.command(path))
	return fmt.Errorf("%w%s", refusal, b.String())
}

// leaveOpen replaces the assumed answers to some questions with bookfile.Unknown. It returns the
// text that lists the answers to choose from, or "" if there is no such question.
func (i *importCall) leaveOpen(questions []*bookfile.Error) (text string) {
	for _, q := range questions {
		i.given = slices.DeleteFunc(i.given, func(f [2]string) bool {
			return f[0]+" "+f[1] == q.Answers[0]
		})
		option, _, _ := strings.Cut(q.Answers[0], " ")
		option = openOptions[max(0, slices.Index(openOptions, option))]
		i.given = append(i.given, [2]string{option, bookfile.Unknown})
		text += fmt.Sprintf("Only you can answer the question about line %s. Replace %s with "+
			"your answer (the first was assumed above):\n", printable(q.LineInFile()),
			bookfile.Flags(option+" "+bookfile.Unknown))
		for _, answer := range q.Answers {
			text += "  " + printable(bookfile.Flags(answer)) + "\n"
		}
	}
	return text
}

// command returns the command line of the import with the current flags.
func (i *importCall) command(path string) string {
	words := []string{"juno import", i.placeOf(path)}
	for _, name := range i.files {
		words = append(words, shellWord(name))
	}
	lines := [][2]string{{"rules", i.rules}, {"plan", i.plan}, {"decisions", i.decisions}}
	lines = slices.DeleteFunc(lines, func(f [2]string) bool { return f[1] == "" })
	for _, f := range append(lines, i.given...) {
		if f[1] == "true" && slices.ContainsFunc(importSwitches, func(s [2]string) bool {
			return s[0] == f[0]
		}) {
			f[1] = ""
		}
		words = append(words, bookfile.Flags(f[0]+" "+f[1]))
	}
	return printable(strings.Join(words, " "))
}

// ask puts each open question to the person at a terminal, beginning with the one of refusal. It
// returns nil once the person has accepted the preview.
func (i *importCall) ask(
	ctx context.Context, c cli.Console, path, name string, refusal error,
) (err error) {
	in, preview := bufio.NewReader(c.In), ""
	for err = refusal; questionIn(err) != nil; {
		fmt.Fprint(c.Err, i.recall(questionIn(err)))
		answer := choose(in, c.Err, questionIn(err))
		if answer == "" {
			return refusal
		}
		i.accept(answer)
		preview, err = i.rehearse(ctx, c, path, name)
	}
	if err != nil {
		return err
	}
	fmt.Fprintf(c.Err, "The file reads:\n%sIs that right? [y/N] ", preview)
	line, _ := in.ReadString('\n') // the end of the input means no
	if said := strings.ToLower(strings.TrimSpace(line)); said != "y" && said != "yes" {
		return fmt.Errorf("nothing was written; the command with these answers is: %s",
			i.command(path))
	}
	return nil
}

// choose asks one question until it has a valid answer. It returns "" at the end of the input.
func choose(in *bufio.Reader, out io.Writer, q *bookfile.Error) string {
	option, value, _ := strings.Cut(q.Answers[0], " ")
	prompt, choices := "The number of the answer", q.Answers
	switch {
	case value == bookfile.Unknown:
		prompt, choices = "The value of --"+option, nil
	case slices.Contains([]string{"account", "currency", "encoding", "columns", "unit"}, option):
		prompt += ", or another value of --" + option
	default:
		option = ""
	}
	fmt.Fprintln(out, printable(q.Error()))
	for n, answer := range choices {
		fmt.Fprintf(out, "  %d) %s\n", n+1, printable(bookfile.Flags(answer)))
	}
	for {
		fmt.Fprintf(out, "%s: ", prompt)
		line, err := in.ReadString('\n')
		line = strings.TrimSpace(line)
		if err != nil {
			return ""
		}
		if n, err := strconv.Atoi(line); err == nil && 1 <= n && n <= len(choices) {
			return choices[n-1]
		}
		if line != "" && new(importer.Options).Set(option, line) == nil {
			return option + " " + line
		}
	}
}
