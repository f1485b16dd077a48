package parse

import (
	"strconv"
	"strings"
)

// ParamName returns the name of a parameter such as :a, or "" if it goes by position.
func ParamName(e *Expr) string {
	if e.Number > 0 || e.Text == "?" {
		return ""
	}
	return e.Text[1:]
}

// paramStyle returns a value that differs between the styles ?, ?1 and :name.
func paramStyle(e *Expr) [2]bool { return [2]bool{e.Number > 0, e.Text == "?"} }

// Bind returns, for each parameter, the position of its argument. names has the names of the
// arguments, which are empty for positional ones. Every parameter must have an argument, and every
// argument must be used. Like the parser, it panics on an error.
func Bind(params []*Expr, names []string) []int {
	positions, used := make([]int, len(params)), make([]bool, len(names))
	byName := map[string]int{}
	for i, name := range names {
		byName[name] = i
	}
	for i, e := range params {
		name, label, found := ParamName(e), e.Text, false
		checkStyle(e, params[0], names)
		switch {
		case name != "":
			positions[i], found = byName[name]
		case e.Number > 0:
			positions[i], found = e.Number-1, e.Number <= len(names)
		default:
			positions[i], found, label = i, i < len(names), "?"+strconv.Itoa(i+1)
		}
		if !found {
			hint := Nearest(name, names)
			if len(names) == 0 {
				hint = `values go beside the text: Query.Args, \bind in the shell, --arg`
			}
			Fail(NoParameter, e.At, hint, "parameter %s has no value (%s given)", label,
				Plural(len(names), "argument"))
		}
		used[positions[i]] = true
	}
	for i := range used {
		if !used[i] {
			failUnused(params, names[i], i)
		}
	}
	return positions
}

// checkStyle requires a parameter to have the same style as the first parameter and as the
// arguments.
func checkStyle(e, first *Expr, names []string) {
	name := ParamName(e)
	switch {
	case paramStyle(e) != paramStyle(first):
		Fail(SyntaxError, e.At, "all of them ?, or all ?1, or all :name",
			"parameters of two styles: %s and %s", first.Text, e.Text)
	case len(names) == 0:
	case name == "" && names[0] != "":
		Fail(NoParameter, e.At, "", "parameter %s goes by position, and the arguments have names",
			e.Text)
	case name != "" && names[0] == "":
		Fail(NoParameter, e.At, "", "parameter %s goes by name, and the arguments have none",
			e.Text)
	}
}

func failUnused(params []*Expr, name string, i int) {
	has := "no :" + name
	if name == "" {
		name = strconv.Itoa(i + 1)
		has = "no ?" + name
	}
	if len(params) == 0 || params[0].Text == "?" {
		has = Plural(len(params), "parameter")
	}
	Fail("42P18", -1, "", "argument %s is not used: the statement has %s", name, has)
}

// Plural returns "no arguments", "1 argument" or "2 arguments".
func Plural(n int, noun string) string {
	switch n {
	case 0:
		return "no " + noun + "s"
	case 1:
		return "1 " + noun
	}
	return strconv.Itoa(n) + " " + noun + "s"
}

// Nearest returns a hint naming the known word that a mistyped one is closest to, or "". The word
// may differ from it by one edit, or by one for every three letters if that is more.
func Nearest(word string, known []string) string {
	const tooLong = 64 // nobody mistypes a longer name
	if len(word) < 2 || len(word) > tooLong {
		return ""
	}
	best, bestDistance := "", max(2, len(word)/3+1)
	word = strings.ToLower(word)
	for _, k := range known {
		if len(k) > 2*tooLong {
			continue
		}
		if d := distance(word, strings.ToLower(k)); d < bestDistance {
			best, bestDistance = k, d
		}
	}
	if best == "" {
		return ""
	}
	return "did you mean " + best + "?"
}

// distance returns the edit distance of two words: the fewest bytes to insert, drop, change or swap
// with their neighbour. It keeps only the last three rows of the usual table.
func distance(a, b string) int {
	rows := [3][]int{make([]int, len(b)+1), make([]int, len(b)+1), make([]int, len(b)+1)}
	for j := range rows[1] {
		rows[1][j] = j
	}
	for i := range len(a) {
		before, last, now := rows[i%3], rows[(i+1)%3], rows[(i+2)%3]
		now[0] = i + 1
		for j := range len(b) {
			cost := 1
			if a[i] == b[j] {
				cost = 0
			}
			now[j+1] = min(last[j]+cost, last[j+1]+1, now[j]+1)
			if i > 0 && j > 0 && a[i] == b[j-1] && a[i-1] == b[j] {
				now[j+1] = min(now[j+1], before[j-1]+1)
			}
		}
	}
	return rows[(len(a)+1)%3][len(b)]
}
