package hopper

import (
	"fmt"
	"strings"
	"unicode/utf8"

	"juno"
)

// Codes of errors. The code, the position and the gas used are part of the outcome that nodes agree
// on. The message is for people and may change between releases.
const (
	// The reader.
	CodeSyntax   = juno.CodeSyntax
	CodeLiteral  = juno.CodeLiteral
	CodeNest     = juno.Code("E-NEST") // forms or stored values nested too deeply
	CodeSize     = juno.CodeSize
	CodeReserved = juno.CodeReserved

	// Names.
	CodeUnbound  = juno.Code("E-UNBOUND")
	CodeDup      = juno.Code("E-DUP")
	CodeArity    = juno.Code("E-ARITY")
	CodeNoModule = juno.Code("E-NOMODULE")
	CodePrivate  = juno.Code("E-PRIVATE")

	// Types.
	CodeType     = juno.Code("E-TYPE")
	CodeIndex    = juno.Code("E-INDEX")    // an asset of another currency, evidence of another key
	CodeMatch    = juno.Code("E-MATCH")    // a match with a clause missing, or one too many
	CodeEffect   = juno.Code("E-EFFECT")   // a function whose name has no ! would write
	CodeBoundary = juno.Code("E-BOUNDARY") // a public function takes or gives a function
	CodeStore    = juno.Code("E-STORE")    // a value that cannot be stored, such as a function
	CodeAmbient  = juno.Code("E-AMBIENT")  // signers inside of a module, a vault outside of one

	// Linear values: each is used exactly once on every path.
	CodeUnused  = juno.Code("E-LINEAR-UNUSED")
	CodeReused  = juno.Code("E-LINEAR-REUSED")
	CodeBranch  = juno.Code("E-LINEAR-BRANCH")
	CodeCapture = juno.Code("E-LINEAR-CAPTURE")
	CodeDiscard = juno.Code("E-LINEAR-DISCARD")
	CodePlace   = juno.Code("E-LINEAR-PLACE")

	// Authority.
	CodeAuth   = juno.CodeAuth
	CodeGovern = juno.Code("E-GOVERN") // the signers may not upgrade the module
	CodeGuard  = juno.Code("E-GUARD")  // a guard that cannot be, or refers to itself

	// The ledger.
	CodeAccount   = juno.CodeAccount
	CodeExists    = juno.CodeExists
	CodeCurrency  = juno.CodeCurrency
	CodeFunds     = juno.CodeFunds
	CodeAmount    = juno.CodeAmount
	CodeScale     = juno.CodeScale
	CodeNoRow     = juno.Code("E-NOROW")
	CodeRowExists = juno.Code("E-ROW-EXISTS")
	CodeIndexRun  = juno.Code("E-INDEX-RT") // as-currency met another currency
	CodeInvariant = juno.Code("E-INVARIANT")
	// CodeConserve means that money appeared or vanished, which is a bug in the interpreter.
	CodeConserve = juno.Code("E-CONSERVE")

	// Values.
	CodeDivide   = juno.Code("E-DIV0")
	CodeNegative = juno.Code("E-NEG")
	CodeRange    = juno.CodeRange
	CodeNumSize  = juno.CodeNumSize
	CodeTextSize = juno.Code("E-TEXT-SIZE")

	// Errors that the program raises itself.
	CodeRequire = juno.Code("E-REQUIRE")
	CodeFail    = juno.Code("E-FAIL")

	// Limits of a command.
	CodeGas    = juno.Code("E-GAS")
	CodeMemory = juno.Code("E-MEM")
	CodeDepth  = juno.Code("E-DEPTH")
	CodeWrites = juno.Code("E-WRITES")

	// Modules.
	CodePin     = juno.Code("E-PIN")
	CodeCycle   = juno.Code("E-CYCLE")
	CodeUpgrade = juno.Code("E-UPGRADE-SIG")
	CodeSchema  = juno.Code("E-SCHEMA")

	// The system.
	CodeInternal = juno.Code("E-INTERNAL")
)

// Pos is a place in a source text. Line and Column begin at 1; Column counts bytes.
type Pos struct {
	Source string // "cmd", or a module and its version: "escrow@3"
	Line   int
	Column int
}

// String returns "escrow@3:14:7".
func (p Pos) String() string { return fmt.Sprintf("%s:%d:%d", p.Source, p.Line, p.Column) }

// Call is a function that was running when an error happened, and where it was called.
type Call struct {
	Function string
	At       Pos
}

// Error is the reason why a program was refused or failed while it ran. None of the program's
// changes take effect.
type Error struct {
	Code    juno.Code
	Pos     Pos
	Message string
	Line    string // the source line that contains Pos
	Calls   []Call // innermost first
	Advice  string // a hint on how to fix the program, or ""
}

// Error returns "escrow@3:14:7 E-REQUIRE: only the arbiter may release".
func (e *Error) Error() string {
	return fmt.Sprintf("%s %s: %s", e.Pos, e.Code, e.Message)
}

// Explain formats the error for people, without its code: the position and the message, the source
// line with a mark below the position, the calls that led there, and the advice.
func (e *Error) Explain() string {
	var b strings.Builder
	fmt.Fprintf(&b, "%s: %s", e.Pos, e.Message)
	if e.Line != "" {
		line, column := window(e.Line, e.Pos.Column-1)
		indent := strings.Map(func(r rune) rune {
			if r == '\t' {
				return r
			}
			return ' '
		}, line[:column])
		fmt.Fprintf(&b, "\n%5d | %s\n      | %s^", e.Pos.Line, line, indent)
	}
	for _, c := range e.Calls {
		fmt.Fprintf(&b, "\n  in %s, called at %s", c.Function, c.At)
	}
	if e.Advice != "" {
		b.WriteString("\n  " + e.Advice)
	}
	return b.String()
}

// lineBytesMax bounds what is shown of a line: a command is often one long line.
const lineBytesMax = 100

// window returns the part of a line around a column, and where the column is in it.
func window(line string, column int) (part string, at int) {
	column = min(max(column, 0), len(line))
	from := 0
	if column > lineBytesMax/2 && len(line) > lineBytesMax {
		from = min(column-lineBytesMax/2, len(line)-lineBytesMax)
	}
	to := min(from+lineBytesMax, len(line))
	for from > 0 && !utf8.RuneStart(line[from]) {
		from--
	}
	for to < len(line) && !utf8.RuneStart(line[to]) {
		to++
	}
	return line[from:to], column - from
}

// messageBytesMax limits the length of a message. The message is stored with its command, and may
// quote values that the program computed.
const messageBytesMax = 1024

// failure returns an Error whose message is cut to messageBytesMax, so the arguments may have any
// length.
func failure(pos Pos, code juno.Code, format string, args ...any) *Error {
	message := fmt.Sprintf(format, args...)
	if len(message) > messageBytesMax {
		message = strings.ToValidUTF8(message[:messageBytesMax], "") + "…"
	}
	return &Error{Code: code, Pos: pos, Message: message}
}
