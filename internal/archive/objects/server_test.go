package objects

import (
	"flag"
	"fmt"
	"io"
	"log"
	"net/http"
	"net/http/httptest"
	"net/http/httputil"
	"net/url"
	"os"
	"testing"
	"time"

	"github.com/johannesboyne/gofakes3"
	"github.com/johannesboyne/gofakes3/backend/s3mem"
	"github.com/minio/minio-go/v7"

	"juno/internal/test/awstest"
)

var services = flag.Bool("services", false, "use the MinIO server in PATH (make test-services)")

// realServer is the address of MinIO, with -services.
var realServer *url.URL

func TestMain(m *testing.M) {
	flag.Parse()
	awstest.Isolate()
	if *services {
		address, stop, err := awstest.StartMinIO()
		if err != nil {
			fmt.Fprintln(os.Stderr, "MinIO (see .ci/setup services):", err)
			os.Exit(1)
		}
		defer stop()
		realServer = address
	}
	m.Run()
}

// serve runs a handler on loopback until the test ends, and returns its URL.
func serve(t *testing.T, h http.Handler) string {
	s := httptest.NewServer(h)
	t.Cleanup(s.Close)
	return s.URL
}

// useServer points the environment at a server with these empty buckets: MinIO with -services,
// otherwise one in memory. It returns a handler that passes requests to that server.
func useServer(t *testing.T, buckets ...string) http.Handler {
	t.Helper()
	var h http.Handler
	if *services {
		proxy := httputil.NewSingleHostReverseProxy(realServer)
		// MinIO closes the connection of a refused upload, which the proxy would log.
		proxy.ErrorLog = log.New(io.Discard, "", 0)
		h = proxy
		t.Setenv("AWS_ENDPOINT_URL", realServer.String())
	} else {
		h = gofakes3.New(s3mem.New()).Server()
		t.Setenv("AWS_ENDPOINT_URL", serve(t, h))
	}
	for _, name := range buckets {
		client := mustOpen(t, name).client
		if *services { // that of the test before
			_ = client.RemoveBucketWithOptions(t.Context(), name,
				minio.RemoveBucketOptions{ForceDelete: true})
		}
		if err := client.MakeBucket(t.Context(), name, minio.MakeBucketOptions{}); err != nil {
			t.Fatal(err)
		}
	}
	return h
}

// mustOpen opens a bucket that pauses only briefly between attempts.
func mustOpen(t *testing.T, address string) *bucket {
	t.Helper()
	b, err := openBucket(address)
	if err != nil {
		t.Fatal(err)
	}
	b.pause = time.Microsecond
	return b
}
