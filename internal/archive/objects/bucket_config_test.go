package objects

import (
	"encoding/pem"
	"fmt"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"juno/internal/sys/vfs"
	"juno/internal/test/awstest"
)

// configure replaces the test's endpoint, region and keys with a config file and variables.
// Instance metadata stays off.
func configure(t *testing.T, config string, variables ...string) {
	t.Helper()
	file := filepath.Join(t.TempDir(), "config")
	if err := os.WriteFile(file, []byte(config), 0o600); err != nil {
		t.Fatal(err)
	}
	for _, variable := range append([]string{
		"AWS_CONFIG_FILE=" + file, "AWS_ENDPOINT_URL", "AWS_REGION", "AWS_ACCESS_KEY_ID",
		"AWS_SECRET_ACCESS_KEY",
	}, variables...) {
		name, value, set := strings.Cut(variable, "=")
		if t.Setenv(name, value); !set {
			_ = os.Unsetenv(name)
		}
	}
}

const profileKeys = "aws_access_key_id = " + awstest.AccessKey + "\naws_secret_access_key = " +
	awstest.SecretKey + "\n"

// TestSettings resolves endpoint and region, and sends no request.
func TestSettings(t *testing.T) {
	const config = "[default]\nregion = eu-west-1\n" + profileKeys +
		"[profile china]\nregion = cn-north-1\n" + profileKeys +
		"[profile own]\nregion = attic\nendpoint_url = http://127.0.0.1:1/p\n" + profileKeys +
		"[profile split]\nendpoint_url = http://127.0.0.1:1\nservices = mine\n" + profileKeys +
		"[services mine]\ns3 =\n  endpoint_url = http://127.0.0.1:2\n"
	const all, s3 = "AWS_ENDPOINT_URL=http://127.0.0.1:3", "AWS_ENDPOINT_URL_S3=http://127.0.0.1:4"
	for variables, want := range map[string]string{
		"":                             endpointDefault + " ",
		"AWS_REGION=us-west-2":         endpointDefault + " us-west-2",
		"AWS_DEFAULT_REGION=us-west-2": endpointDefault + " us-west-2",
		"AWS_PROFILE=china":            endpointDefault + " cn-north-1",
		"AWS_PROFILE=own":              "http://127.0.0.1:1/p attic",
		"AWS_PROFILE=split":            "http://127.0.0.1:2 ",
		"AWS_PROFILE=split " + all:     "http://127.0.0.1:3 ",
		all + " " + s3:                 "http://127.0.0.1:4 eu-west-1",

		all + " AWS_ACCESS_KEY_ID=a AWS_SECRET_ACCESS_KEY=b":       "http://127.0.0.1:3 ",
		"AWS_PROFILE=own AWS_IGNORE_CONFIGURED_ENDPOINT_URLS=true": endpointDefault + " ",
	} {
		t.Run(variables, func(t *testing.T) {
			configure(t, config, strings.Fields(variables)...)
			s, err := loadSettings(t.Context())
			if got := fmt.Sprint(s.endpoint, " ", s.region); err != nil || got != want {
				t.Errorf("got %q, %v, want %q", got, err, want)
			}
		})
	}
}

// A profile alone describes a private server, with its certificate authority.
func TestProfile(t *testing.T) {
	server := httptest.NewTLSServer(useServer(t, "books"))
	defer server.Close()
	bundle := filepath.Join(t.TempDir(), "ca.pem")
	if err := os.WriteFile(bundle, pem.EncodeToMemory(&pem.Block{
		Type: "CERTIFICATE", Bytes: server.Certificate().Raw,
	}), 0o600); err != nil {
		t.Fatal(err)
	}
	configure(t, "[profile own]\nendpoint_url = "+server.URL+"\nca_bundle = "+bundle+"\n"+
		profileKeys, "AWS_PROFILE=own")
	b := mustOpen(t, "books")
	if got := b.client.EndpointURL().String(); got != server.URL {
		t.Fatalf("endpoint %s, want %s", got, server.URL)
	}
	write(t, b, "a", []byte("text"))
	if got := read(t, b, "a"); string(got) != "text" {
		t.Errorf("got %q", got)
	}
}

// The path of an endpoint is sent and signed. The server takes it for the name of its bucket.
func TestEndpointPath(t *testing.T) {
	useServer(t, "books")
	direct, endpoint := mustOpen(t, "books"), os.Getenv("AWS_ENDPOINT_URL")
	t.Setenv("AWS_ENDPOINT_URL", endpoint+"/books/")
	b := mustOpen(t, "inner/x y")
	write(t, b, "a", []byte("one"))
	if err := createNew(t.Context(), b, "b+ü", []byte("two")); err != nil {
		t.Fatal(err)
	}
	got := string(read(t, direct, "inner/x y/a")) + string(read(t, b, "b+ü")) +
		string(read(t, mustOpen(t, "books"), "inner/x y/b+ü")) // the bucket is not named twice
	if got != "onetwotwo" {
		t.Errorf("got %q", got)
	}
}

// Settings that are wrong are reported without their secrets, and no request goes out instead.
func TestSettingsErrors(t *testing.T) {
	endpoint := "AWS_ENDPOINT_URL=" + serve(t, http.HandlerFunc(
		func(_ http.ResponseWriter, r *http.Request) { t.Errorf("request for %s", r.URL) }))
	const config = "[profile fails]\ncredential_process = exit 7\n" +
		"[profile garbled]\ncredential_process = echo SECRET\n" +
		"[profile role]\nrole_arn = arn:aws:iam::1:role/r\nsource_profile = fails\n"
	for variable, want := range map[string]string{
		"AWS_PROFILE=mistyped":                      "mistyped",
		"AWS_PROFILE=fails":                         "exit status 7",
		"AWS_PROFILE=role":                          "exit status 7",
		"AWS_PROFILE=garbled":                       "not valid JSON",
		"AWS_ENDPOINT_URL=ftp://a:SECRET@127.0.0.1": "want https://",
	} {
		t.Run(want, func(t *testing.T) {
			configure(t, config, endpoint, variable)
			s, err := Open("s3://books", vfs.NewMem())
			if err == nil {
				_, err = s.List(t.Context())
			}
			if got := fmt.Sprint(err); !strings.Contains(got, want) ||
				strings.Contains(got, "SECRET") {
				t.Errorf("got %s, want %s", got, want)
			}
		})
	}
}

// Without credentials a public bucket can be read, and a refusal says that there were none.
func TestAnonymous(t *testing.T) {
	direct, _ := behindProxy(t, func(w http.ResponseWriter, r *http.Request, next http.Handler) {
		if r.Header.Get("Authorization") != "" {
			t.Error("a signed request")
		}
		if r.Method == http.MethodGet || *services {
			next.ServeHTTP(w, r)
		} else {
			refuse(w, r, http.StatusForbidden, "AccessDenied")
		}
	})
	write(t, direct, "a", []byte("text"))
	if *services {
		if err := direct.client.SetBucketPolicy(t.Context(), "books", `{"Version":"2012-10-17",
			"Statement":[{"Effect":"Allow","Principal":"*","Action":"s3:GetObject",
			"Resource":"arn:aws:s3:::books/*"}]}`); err != nil {
			t.Fatal(err)
		}
	}
	configure(t, "", "AWS_ENDPOINT_URL="+os.Getenv("AWS_ENDPOINT_URL"))
	b := mustOpen(t, "books")
	if got := read(t, b, "a"); string(got) != "text" {
		t.Errorf("got %q", got)
	}
	err := createNew(t.Context(), b, "b", []byte("text"))
	if !strings.Contains(fmt.Sprint(err), "no AWS credentials") {
		t.Errorf("got %v, want the missing credentials named", err)
	}
}
