package main

import (
	"fmt"
	"net/http"
	"net/http/httptest"
	"net/http/httputil"
	"net/url"
	"os"
	"path"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/minio/minio-go/v7"
	"github.com/minio/minio-go/v7/pkg/credentials"
	"github.com/minio/minio-go/v7/pkg/lifecycle"

	"juno/internal/test/awstest"
)

// lockedBucket is a site whose processes use a bucket with object lock, and therefore versions.
type lockedBucket struct {
	site
	server *url.URL
	client *minio.Client
	name   string
}

func newLockedBucket(t *testing.T, server *url.URL, name string) *lockedBucket {
	b := &lockedBucket{site: newSite(t), server: server, name: name}
	b.env = append(os.Environ(), "AWS_ENDPOINT_URL="+server.String())
	var err error
	b.client, err = minio.New(server.Host, &minio.Options{
		Creds: credentials.NewStaticV4(awstest.AccessKey, awstest.SecretKey, ""),
	})
	b.must(err)
	b.must(b.client.MakeBucket(t.Context(), name, minio.MakeBucketOptions{ObjectLocking: true}))
	b.must(b.client.SetObjectLockConfig(t.Context(), name, new(minio.Governance), new(uint(1)),
		new(minio.Days)))
	b.create("east")
	return b
}

func (b *lockedBucket) address() string { return "s3://" + b.name + "/books" }

func (b *lockedBucket) pay(reference string) {
	b.run("shell", "east", "-c",
		fmt.Sprintf(`Post ref %q debit "cash" 1 USD, credit "shop" 1 USD`, reference))
}

// keys returns the visible keys that match a pattern, ascending.
func (b *lockedBucket) keys(pattern string) (all []string) {
	o := minio.ListObjectsOptions{Recursive: true}
	for object := range b.client.ListObjectsIter(b.t.Context(), b.name, o) {
		if b.must(object.Err); regexp.MustCompile(pattern).MatchString(object.Key) {
			all = append(all, object.Key)
		}
	}
	return all
}

func (b *lockedBucket) hide(key string) {
	b.must(b.client.RemoveObject(b.t.Context(), b.name, key, minio.RemoveObjectOptions{}))
}

func (b *lockedBucket) put(key, text string) {
	_, err := b.client.PutObject(b.t.Context(), b.name, key, strings.NewReader(text),
		int64(len(text)), minio.PutObjectOptions{SendContentMd5: true})
	b.must(err)
}

// wantRefusals requires that a restore, a verification and the promotion of west fail with a text.
// It then does what the command in the restore's message does.
func (b *lockedBucket) wantRefusals(text string) {
	b.t.Helper()
	b.fails(3, text, "verify", b.address(), "--unpinned")
	b.fails(1, text, "promote", "west")
	out := b.fails(3, text+".*", "restore", b.address(), "refused")
	deletion := regexp.MustCompile(`delete-object --bucket (\S+) --key '(.+)' --version-id='(.+?)'`)
	if m := deletion.FindStringSubmatch(out); m != nil {
		b.must(b.client.RemoveObject(b.t.Context(), m[1], m[2],
			minio.RemoveObjectOptions{VersionID: m[3]}))
		return
	}
	m := regexp.MustCompile(`copy-object --bucket (\S+) --key '(.+)' --copy-source ` +
		`'(.+?)/(.+)\?versionId=(.+?)'`).FindStringSubmatch(out)
	_, err := b.client.CopyObject(b.t.Context(), minio.CopyDestOptions{Bucket: m[1], Object: m[2]},
		minio.CopySrcOptions{Bucket: m[3], Object: m[4], VersionID: m[5]})
	b.must(err)
}

// wantPayments restores the archive, and requires a number of payments besides the setup.
func (b *lockedBucket) wantPayments(want int, flags ...string) {
	b.t.Helper()
	copied := b.t.TempDir()
	b.run(append([]string{"restore", b.address(), copied}, flags...)...)
	got := b.run("shell", copied, "--format", "csv", "-c", "SELECT count(*) AS n FROM transfers")
	if got != fmt.Sprintf("n\n%d\n", want) {
		b.t.Errorf("got %q, want %d payments", got, want)
	}
}

func TestBucketWithVersions(t *testing.T) {
	if !*servicesFlag {
		t.Skip("only with -services: make test-services")
	}
	server, stop, err := awstest.StartMinIO()
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(stop)
	for name, test := range map[string]func(*lockedBucket){
		"parts": testAlteredParts, "tail": testHiddenTail, "unlisted": testUnlistedVersions,
		"trimmed": testTrimmedTail, "tokens": testHiddenRevocation, "expiring": testExpiringTail,
	} {
		t.Run(name, func(t *testing.T) { test(newLockedBucket(t, server, name)) })
	}
}

func testExpiringTail(b *lockedBucket) {
	expire := func(prefix string) {
		b.must(b.client.SetBucketLifecycle(b.t.Context(), b.name, &lifecycle.Configuration{
			Rules: []lifecycle.Rule{{
				ID: "cleanup", Status: "Enabled", RuleFilter: lifecycle.Filter{Prefix: prefix},
				Expiration: lifecycle.Expiration{Days: 30},
			}},
		}))
	}
	expire("books/")
	b.fails(1, `lifecycle rule "cleanup" would delete`, "gateway", "east", "--listen=127.0.0.1:0",
		"--archive", b.address())
	expire("logs/")
	b.serve("gateway", "east", "--archive", b.address()).mustPay(b.t, "a")
}

func testAlteredParts(b *lockedBucket) {
	for _, reference := range strings.Fields("a b c d") {
		b.pay(reference)
		b.run("archive", "east", "--to", b.address())
	}
	b.run("restore", b.address(), "west", "--keys", "east")
	b.must(os.WriteFile(b.path("west/juno.conf"), []byte("archive = "+b.address()), 0o600))
	parts := b.keys(`\.juno$`)
	b.hide(parts[2])
	b.hide(parts[3])
	b.fails(3, "hides", "restore", b.address(), "refused", "--accept-loss")
	b.fails(1, "hides", "promote", "west", "--accept-loss")
	last := regexp.MustCompile(`-0*(\d+)\.juno$`).FindStringSubmatch(parts[1])[1]
	b.wantPayments(2, "--to", last)
	b.wantRefusals("altered in 2 files: a delete marker hides")
	b.wantRefusals("altered: a delete marker hides")
	b.wantPayments(4)

	b.put(parts[3], "other bytes")
	b.wantRefusals("another version has replaced")
	b.wantPayments(4)
	b.run("verify", b.address(), "--unpinned")
}

func testHiddenTail(b *lockedBucket) {
	const numbered = `/tail/.*/\d+$`
	east := b.serve("gateway", "east", "--archive", b.address(), "--archive-every", "1h")
	b.until("a round", func() bool { return len(b.keys(`\.juno$`)) > 0 })
	b.run("restore", b.address(), "west", "--keys", "east")
	before := len(b.keys(numbered))
	b.pay("a")
	b.pay("b")
	east.Kill()
	objects := b.keys(numbered)
	for _, key := range objects[before:] {
		b.hide(key)
	}
	for range objects[before:] {
		b.wantRefusals("a delete marker hides")
	}
	b.wantPayments(2)

	last := objects[len(objects)-1]
	original, err := b.client.StatObject(b.t.Context(), b.name, last, minio.StatObjectOptions{})
	b.must(err)
	b.put(last, "other bytes")
	b.fails(3, path.Base(last), "verify", b.address(), "--unpinned")
	b.fails(3, path.Base(last), "restore", b.address(), "refused")
	b.fails(1, path.Base(last), "promote", "west")
	_, err = b.client.CopyObject(b.t.Context(), minio.CopyDestOptions{Bucket: b.name, Object: last},
		minio.CopySrcOptions{Bucket: b.name, Object: last, VersionID: original.VersionID})
	b.must(err)

	// Only the objects at the end count, and no other name of the tail does.
	folder := path.Dir(objects[0])
	b.put(folder+"/probe", "another text")
	b.hide(folder + "/probe")
	b.wantPayments(2)
	b.run("promote", "west")
	if found := b.references("west"); !found["a"] || !found["b"] {
		b.t.Errorf("the new primary has only %v", found)
	}
}

// testTrimmedTail pays until the primary has deleted old objects of its tail.
func testTrimmedTail(b *lockedBucket) {
	const payments = 1010 // a primary deletes a thousand objects at a time
	east := b.serve("gateway", "east", "--archive", b.address(), "--archive-every", "1s")
	for range payments {
		status, answer := east.call("POST", "/v1/commands",
			`{"text": "Post debit \"cash\" 1 USD, credit \"shop\" 1 USD"}`)
		if status != http.StatusOK {
			b.t.Fatalf("status %d: %s", status, answer)
		}
	}
	b.until("the deletion", func() bool { return len(b.keys(`/tail/`)) < payments/2 })
	b.wantPayments(payments)
	b.run("verify", b.address(), "--unpinned")
	b.run("restore", b.address(), "west", "--keys", "east")
	b.run("promote", "west")
}

// testUnlistedVersions reads through a proxy that answers as if the credentials lacked the rights
// to list versions, and to ask whether there are any.
func testUnlistedVersions(b *lockedBucket) {
	b.pay("a")
	b.run("archive", "east", "--to", b.address())
	server := httputil.NewSingleHostReverseProxy(b.server)
	proxy := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.URL.Query().Has("versions") || r.URL.Query().Has("versioning") {
			w.WriteHeader(http.StatusForbidden)
		} else {
			server.ServeHTTP(w, r)
		}
	}))
	b.t.Cleanup(proxy.Close)
	b.env = slices.Concat(b.env, []string{"AWS_ENDPOINT_URL=" + proxy.URL})
	b.fails(1, "s3:ListBucketVersions", "restore", b.address(), "refused")
	b.wantPayments(1, "--accept-loss")

	// A bucket without versions needs no such right.
	b.name = "plain"
	b.must(b.client.MakeBucket(b.t.Context(), b.name, minio.MakeBucketOptions{}))
	b.run("archive", "east", "--to", b.address())
	b.wantPayments(1)
}

// Accepting the loss of a hidden file must not bring a revoked token back.
func testHiddenRevocation(b *lockedBucket) {
	b.addBook("north")
	b.run("archive", "--books", "tenants", "--to", b.address())
	b.run("backup", "--books", "tenants", "monday")
	b.must(os.WriteFile(b.path("tenants/north/tokens"), nil, 0o600))
	b.run("archive", "--books", "tenants", "--to", b.address())
	b.hide(b.keys(`/tokens-`)[1])
	restore := strings.Fields("restore --books monday new --accept-loss --from " + b.address())
	b.fails(1, "hides", restore...)
}
