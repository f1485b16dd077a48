package tidy

import (
	"go/ast"
)

// Evidence reports code that asks a membership for its quorum or its number of faulty voters,
// outside the packages in the table quorums. Such code would decide by itself what is proven. Tests
// may ask, except in verify/forge. The packages of the table that do ask are added to asking.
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
