package tidy

import (
	"go/ast"
)

// Evidence reports code outside the packages of quorums that asks a membership how many voters are
// a quorum, or how many may be faulty: it would decide by itself what is proven. Tests may ask.
// Packages of the table that ask are noted in asking.
func Evidence(s *Source, asking map[string]bool) []Fault {
	if s.Test && s.Package != "verify/forge" {
		return nil
	}
	var faults []Fault
	ast.Inspect(s.AST, func(n ast.Node) bool {
		call, ok := n.(*ast.CallExpr)
		if !ok || len(call.Args) != 0 {
			return true
		}
		called, ok := call.Fun.(*ast.SelectorExpr)
		if !ok || called.Sel.Name != "Quorum" && called.Sel.Name != "Faulty" {
			return true
		}
		if _, allowed := quorums[s.Package]; allowed {
			asking[s.Package] = true
			return true
		}
		faults = append(faults, s.fault(n.Pos(),
			"ask a verify.ProvenMembership: Quorum, Correct",
			"package %s asks for %s() and counts by itself", s.Package, called.Sel.Name))
		return true
	})
	return faults
}
