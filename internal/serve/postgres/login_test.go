package postgres

import (
	"crypto/ecdsa"
	"crypto/elliptic"
	"crypto/rand"
	"crypto/sha256"
	"crypto/tls"
	"crypto/x509"
	"math/big"
	"regexp"
	"testing"
	"time"

	"github.com/jackc/pgx/v5"
)

// certificate returns one that a server of this machine may have.
func certificate(t *testing.T) tls.Certificate {
	t.Helper()
	key, err := ecdsa.GenerateKey(elliptic.P256(), rand.Reader)
	if err != nil {
		t.Fatal(err)
	}
	template := &x509.Certificate{SerialNumber: big.NewInt(1), NotAfter: time.Now().Add(time.Hour)}
	der, err := x509.CreateCertificate(rand.Reader, template, template, &key.PublicKey, key)
	if err != nil {
		t.Fatal(err)
	}
	return tls.Certificate{Certificate: [][]byte{der}, PrivateKey: key}
}

func TestLogin(t *testing.T) {
	verifier, err := Verifier("secret")
	if err != nil {
		t.Fatal(err)
	}
	url := listen(t, open(t), Options{
		Logins: map[string]Login{
			"proves": {Verifier: verifier}, "sends": {Password: sha256.Sum256([]byte("secret"))},
		},
		TLS: &tls.Config{Certificates: []tls.Certificate{certificate(t)}},
	})
	port := regexp.MustCompile(`:(\d+)/`).FindStringSubmatch(url)[1]
	for _, c := range []struct{ options, want string }{
		{"user=proves password=secret sslmode=disable", ""},
		{"user=proves password=secret sslmode=require", ""},
		{"user=proves password=secret sslmode=require channel_binding=require", ""},
		{"user=proves password=secret sslmode=require sslnegotiation=direct", ""},
		{"user=proves password=secre sslmode=require", "28P01"},
		{"user=proves password=secret sslmode=disable channel_binding=require", "client"},
		{"user=sends password=secret sslmode=require", ""},
		{"user=sends password=secret sslmode=disable", ""},
		{"user=sends password=secrets sslmode=disable", "28P01"},
		{"user=nobody password=secret sslmode=require", "28P01"},
	} {
		conn, err := pgx.Connect(t.Context(), "host=127.0.0.1 port="+port+" "+c.options)
		got := stateOf(err)
		if got == "" && err != nil {
			got = "client"
		}
		if got != c.want {
			t.Errorf("%s: got %v, want %q", c.options, err, c.want)
		}
		if err == nil {
			if got, want := simple(t, conn, "SELECT 1"), "1\nSELECT 1\n"; got != want {
				t.Errorf("%s: got %q", c.options, got)
			}
			_ = conn.Close(t.Context())
		}
	}
}

func TestVerifier(t *testing.T) {
	for _, bad := range []string{
		"", "SCRAM-SHA-256$4096:a$b:c", "SCRAM-SHA-256$0:YQ==$YQ==:YQ==", "md5$1:YQ==$YQ==:YQ==",
	} {
		if CheckVerifier(bad) == nil {
			t.Errorf("%q is taken", bad)
		}
	}
}
