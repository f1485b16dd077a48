package resolve

import (
	"slices"
	"strings"

	"juno/internal/sql/builtin"
)

// equivalents are functions of other databases, and what does the same here.
var equivalents = map[string]string{
	"year": "extract(year FROM t)", "month": "extract(month FROM t)", "nvl": "coalesce(x, y)",
	"isnull": "coalesce(x, y)", "len": "length(x)", "getdate": "now()",
}

// nearestFunction is Nearest for the functions of the profile.
func (r *resolver) nearestFunction(name string) string {
	if same := equivalents[name]; same != "" {
		return "write " + same
	}
	names := []string{"coalesce", "greatest", "least", "nullif"}
	for _, s := range builtin.Signatures() {
		if s.Refused == "" && (s.Only == nil || s.Only == r.Profile) {
			names = append(names, s.Name)
		}
	}
	slices.Sort(names)
	return Nearest(name, slices.Compact(names))
}

// Nearest returns a hint naming the known word that a mistyped one is closest to, or "".
func Nearest(word string, known []string) string {
	const tooLong = 64 // longer than any name that is suggested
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

// distance counts the letters to insert, drop, change or swap with their neighbour.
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
