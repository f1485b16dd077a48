package native

import (
	"strings"

	"juno/internal/sql/types"
)

// usages is the help for the functions of this package. Each line has the call, two blanks, and a
// description of the result. The parts in square brackets may be left out, and … stands for any
// number of further arguments.
const usages = `
acos(x)  arc cosine, floating point
acosh(x)  inverse hyperbolic cosine, floating point
add(x, y)  x + y, exact
approx(x)  an amount as a floating-point number
asin(x)  arc sine, floating point
asinh(x)  inverse hyperbolic sine, floating point
atan(x)  arc tangent, floating point
atan2(y, x)  angle of the point (x, y), floating point
atanh(x)  inverse hyperbolic tangent, floating point
balance(account [, index [, currency]])  balance of an account, now or right after an entry
ceil(x)  the next integer that is not below x
ceiling(x)  the same as ceil
char([code, …])  the characters with these Unicode numbers
concat(x, …)  the arguments as one text; NULL counts as empty
concat_ws(separator, x, …)  the arguments that are not NULL, joined by a separator
cos(x)  cosine, floating point
cosh(x)  hyperbolic cosine, floating point
count([x])  rows of a group, or those where x is not NULL
cume_dist()  part of the rows up to this one, a window function
date([time, modifier, …])  the day of a time, '2026-03-31'; modifiers such as '-1 month'
datetime([time, modifier, …])  a time as '2026-03-31 23:59:59'
degrees(x)  radians as degrees, floating point
dense_rank()  place in the order without gaps, a window function
div(x, y)  x divided by y, exact: div(1, 3) is 1%3
ed25519_verify(key, message, signature)  1 if the signature is valid
end_of_day(time)  the last millisecond of its day
exact(x)  an integer, a text such as '12.50' or a floating-point number as an amount
exp(x)  e to the power of x, floating point
first_value(x)  x of the first row of the window
fixed(x, places)  an amount as text with so many decimal places, or those of a currency, rounded
floor(x)  the next integer that is not above x
format(layout [, x, …])  the same as printf
glob(pattern, text)  1 if the text fits a pattern with * ? and [a-z]
group_concat(x [, separator])  the texts of a group in one, with commas or the separator
hex(x)  bytes as hexadecimal digits
hopper(function [, x, …])  what a function of a contract returns, without doing anything
index_at(time)  the last entry committed at or before a time
instant(x)  a text, or milliseconds since 1970, as a time
instr(text, part)  where the part begins, counted from 1; 0 if it is not there
json(x)  JSON without needless blanks, or an error
json_array([x, …])  a JSON array
json_array_length(json [, path])  how many elements an array has
json_error_position(x)  where a text stops being JSON; 0 if it is JSON
json_extract(json, path, …)  what stands at a path, '$.a[0]'
json_group_array(x)  a group as a JSON array
json_group_object(name, value)  a group as a JSON object
json_insert(json [, path, value, …])  with values at paths that are new
json_object([name, value, …])  a JSON object
json_pretty(json [, indent])  JSON over several lines
json_quote(x)  a value as JSON
json_remove(json [, path, …])  without what stands at the paths
json_replace(json [, path, value, …])  with other values at paths that exist
json_set(json [, path, value, …])  with values at paths, new or not
json_type(json [, path])  object, array, integer, real, text, true, false or null
json_valid(x [, flags])  1 if it is JSON
jsonb(x)  JSON in SQLite's binary form
jsonb_array([x, …])  as json_array, in binary form
jsonb_extract(json, path, …)  as json_extract, in binary form
jsonb_group_array(x)  as json_group_array, in binary form
jsonb_group_object(name, value)  as json_group_object, in binary form
jsonb_insert(json [, path, value, …])  as json_insert, in binary form
jsonb_object([name, value, …])  as json_object, in binary form
jsonb_remove(json [, path, …])  as json_remove, in binary form
jsonb_replace(json [, path, value, …])  as json_replace, in binary form
jsonb_set(json [, path, value, …])  as json_set, in binary form
julianday([time, modifier, …])  days since noon of 24 November 4714 BC, floating point
lag(x [, offset [, default]])  x of an earlier row of the window
last_index()  the newest entry that the statement sees
last_value(x)  x of the last row of the window
lead(x [, offset [, default]])  x of a later row of the window
like(pattern, text [, escape])  1 if the text fits a pattern with % and _
like_case(text, pattern [, escape])  LIKE in which upper and lower case differ
ln(x)  natural logarithm, floating point
log([base,] x)  logarithm to base 10 or another, floating point
log10(x)  logarithm to base 10, floating point
log2(x)  logarithm to base 2, floating point
max(x, …)  the greatest of a group, or of several arguments
median(x)  the middle value of a group, exact
min(x, …)  the least of a group, or of several arguments
mul(x, y)  x * y, exact
neg(x)  -x, exact
nth_value(x, n)  x of the n-th row of the window
ntile(n)  which of n equal parts the row is in, a window function
percent_rank()  (rank - 1) / (rows - 1), a window function
percentile(x, p)  the value below which p percent of a group lie, exact
pow(x, y)  x to the power of y, floating point
power(x, y)  the same as pow
printf(layout [, x, …])  a text made by a layout: %s %d %f %,d %05d; amounts by %s only
quote(x)  a value as a literal of SQL
radians(x)  degrees as radians, floating point
random()  a random integer of 64 bits
randomblob(n)  n random bytes
rank()  place in the order, equal ones share it, a window function
regexp(pattern, text)  1 if a part of the text matches, RE2 syntax
round(x [, places])  rounded to decimal places, half away from zero
row_number()  number of the row in the window
sha256(x)  SHA-256 of a text or blob, hexadecimal
sign(x)  -1, 0 or 1
sin(x)  sine, floating point
sinh(x)  hyperbolic sine, floating point
soundex(text)  how an English word sounds
sqrt(x)  square root, floating point
strftime(layout [, time, modifier, …])  a time by a layout: %Y %m %d %H %M %S %W
sub(x, y)  x - y, exact
substr(text, start [, length])  a part, counted from 1; from the end if start is negative
substring(text, start [, length])  the same as substr
sum(x)  sum of a group, exact; NULL without values
tan(x)  tangent, floating point
tanh(x)  hyperbolic tangent, floating point
time([time, modifier, …])  the time of day, '23:59:59'
timediff(a, b)  the time from b to a, '+0000-01-02 03:04:05.000'
to_integer(x)  an amount without its decimal places
total(x)  sum of a group, exact; 0 without values
trim(text [, characters])  without blanks, or other characters, at both ends
trunc(x)  the integer part of x
typeof(x)  null, integer, real, text or blob; amounts and times are text
unhex(text [, ignored])  hexadecimal digits as bytes
unicode(text)  Unicode number of the first character
unistr(text)  with \u00e9 and the like replaced by their characters
unixepoch([time, modifier, …])  seconds since 1970
zeroblob(n)  n zero bytes
`

// describe gives the first signature of each name its usage.
func describe(signatures []*types.Signature) {
	lines := map[string]string{}
	for line := range strings.SplitSeq(strings.TrimSpace(usages), "\n") {
		name, _, _ := strings.Cut(line, "(")
		lines[name] = line
	}
	for _, s := range signatures {
		s.Usage, s.Doc, _ = strings.Cut(lines[s.Name], "  ")
		delete(lines, s.Name)
	}
}
