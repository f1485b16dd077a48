package backend

import (
	"context"
	"errors"
	"reflect"
	"strings"
	"testing"

	"juno"
	"juno/internal/access/scope"
)

// untouchable panics at every call, except those that a guard needs to decide.
type untouchable struct{ Backend }

func (untouchable) ClientOf(context.Context, juno.KeyID) (string, error) { return "bank", nil }

func (untouchable) Signer(string) (Signer, error) { return bankSigner{}, nil }

type bankSigner struct{ Signer }

func (bankSigner) Name() string { return "bank" }

// TestGuardRefusesAllButDeclaredMethods: a new method is refused, or is listed here as safe.
func TestGuardRefusesAllButDeclaredMethods(t *testing.T) {
	safe := make(map[string]bool)
	for name := range strings.FieldsSeq(`Genesis Epochs Head AwaitExecuted Certified Failed Err
		Signer Name Query QueryReceipt Receipt Schema Describe Accounts Verdict
		ConfirmsByDefault Confirm Stale Writers`) {
		safe[name] = true
	}
	shop, err := scope.New([]string{"shop"})
	if err != nil {
		t.Fatal(err)
	}
	c := juno.Command{Request: 1, Text: "ObserveAccounts", Language: juno.LanguageHoplite}
	c.Sign(juno.NewPrivateKey([juno.SeedBytes]byte{1}), juno.ClusterID{})
	guarded := Guard(untouchable{})
	signer, err := guarded.Signer("bank")
	if err != nil {
		t.Fatal(err)
	}
	for _, limit := range []scope.Scope{shop, shop.For("shop")} {
		for _, v := range []reflect.Value{
			reflect.ValueOf(&guarded).Elem(), reflect.ValueOf(&signer).Elem(),
		} {
			for i := range v.NumMethod() {
				name, method := v.Type().Method(i).Name, v.Method(i)
				if safe[name] {
					continue
				}
				args := []reflect.Value{reflect.ValueOf(scope.With(t.Context(), limit))}
				for in := 1; in < method.Type().NumIn(); in++ {
					arg := reflect.Zero(method.Type().In(in))
					// A text can carry the limits of the token, so a signer must see one without.
					if arg.Type() == reflect.TypeFor[[]string]() {
						arg = reflect.ValueOf([]string{c.Text})
					}
					args = append(args, arg)
				}
				if name == "Carry" {
					args[1] = reflect.ValueOf(c.Payload())
				}
				out := method.Call(args)
				err, _ := out[len(out)-1].Interface().(error)
				if !errors.Is(err, scope.ErrForbidden) {
					t.Errorf("%s in the scope %s: %v", name, limit, err)
				}
			}
		}
	}
}
