package objects

import (
	"cmp"
	"context"
	"crypto/x509"
	"errors"
	"fmt"
	"net/url"
	"reflect"
	"strings"
	"sync"
	"time"

	"github.com/aws/aws-sdk-go-v2/aws"
	awshttp "github.com/aws/aws-sdk-go-v2/aws/transport/http"
	"github.com/aws/aws-sdk-go-v2/config"
	"github.com/aws/aws-sdk-go-v2/credentials/ec2rolecreds"
	"github.com/aws/smithy-go/logging"
	"github.com/minio/minio-go/v7/pkg/credentials"

	"juno/internal/text/redact"
)

const (
	// endpointDefault is where buckets are, unless the settings name an endpoint. The client
	// replaces it with the host of the bucket's region.
	endpointDefault = "https://s3.amazonaws.com"
	// regionDefault is where a role is assumed if the settings name no region.
	regionDefault = "us-east-1"
	// credentialsTimeout bounds one attempt to obtain credentials.
	credentialsTimeout = time.Minute
	// anonymousFor is how long requests stay unsigned before the machine's role is looked up again.
	anonymousFor = time.Minute
)

// settings has the S3 configuration from AWS's environment variables and shared files.
type settings struct {
	aws.Config
	endpoint *url.URL
	region   string // empty: the server is asked for the bucket's region
}

// loadSettings reads the settings with AWS's own loader. It sends no request.
func loadSettings(ctx context.Context) (s settings, err error) {
	env, err := config.NewEnvConfig()
	if err != nil {
		return s, err
	}
	quiet := config.WithLogger(logging.Nop{})
	if s.Config, err = config.LoadDefaultConfig(ctx, quiet); err != nil {
		return s, err
	}
	if s.region = s.Region; s.region == "" {
		s.Config, err = config.LoadDefaultConfig(ctx, quiet, config.WithRegion(regionDefault))
		if err != nil {
			return s, err
		}
	}
	endpoint, fromEnv := configuredEndpoint(ctx, &s.Config, env)
	// The region of a profile need not be this bucket's. So unless the environment names a region,
	// the server is asked for it in two cases. The first is Amazon's main partition, which reports
	// the right region. The second is a server whose endpoint and keys are both in the environment,
	// and which thus has nothing to do with the profile.
	atAmazon := endpoint == "" && inMainPartition(s.region)
	allFromEnv := fromEnv && env.Credentials.HasKeys()
	if env.Region == "" && (atAmazon || allFromEnv) {
		s.region = ""
	}
	s.endpoint, err = url.Parse(cmp.Or(endpoint, endpointDefault))
	if err != nil || s.endpoint.Host == "" ||
		s.endpoint.Scheme != "http" && s.endpoint.Scheme != "https" {
		return s, fmt.Errorf("AWS_ENDPOINT_URL or endpoint_url is %s: want https://HOST[/PATH]",
			redact.URL(endpoint))
	}
	return s, nil
}

// configuredEndpoint applies AWS's order of precedence: the environment comes before the profile,
// and in each the endpoint for S3 comes before the endpoint for all services.
func configuredEndpoint(
	ctx context.Context, c *aws.Config, env config.EnvConfig,
) (endpoint string, fromEnv bool) {
	if ignore, _, _ := config.GetIgnoreConfiguredEndpoints(ctx, c.ConfigSources); ignore {
		return "", false
	}
	endpoint, _, _ = env.GetServiceBaseEndpoint(ctx, "S3") // these getters never fail
	if endpoint = cmp.Or(endpoint, env.BaseEndpoint); endpoint != "" {
		return endpoint, true
	}
	endpoint, _, _ = profileOf(c).GetServiceBaseEndpoint(ctx, "S3")
	return cmp.Or(endpoint, aws.ToString(c.BaseEndpoint)), false
}

// profileOf returns what the shared files say about the chosen profile.
func profileOf(c *aws.Config) config.SharedConfig {
	for _, source := range c.ConfigSources {
		if profile, ok := source.(config.SharedConfig); ok {
			return profile
		}
	}
	return config.SharedConfig{}
}

// inMainPartition reports whether endpointDefault knows the buckets of a region.
func inMainPartition(region string) bool {
	return !strings.HasPrefix(region, "cn-") && !strings.HasPrefix(region, "eusc-") &&
		!strings.Contains(region, "-gov-") && !strings.Contains(region, "-iso")
}

// roots returns the certificates of AWS_CA_BUNDLE or ca_bundle, or nil.
func (s *settings) roots() *x509.CertPool {
	if c, ok := s.HTTPClient.(*awshttp.BuildableClient); ok {
		return c.GetTransport().TLSClientConfig.RootCAs
	}
	return nil
}

// awsCredentials gives the credentials of AWS's loader to the S3 client. A configured source that
// fails is an error. If no source is configured, the loader asks for the role of the EC2 machine.
// Requests are anonymous only if that fails and has never succeeded before.
type awsCredentials struct {
	mu sync.Mutex
	// source caches and renews the credentials. profile is what the shared files said when it was
	// made, because the source never reads them again.
	source  aws.CredentialsProvider
	profile config.SharedConfig
	// signed is true once source has given credentials.
	signed bool
	// missing is the reason why requests are anonymous, or nil. Before the time until, they stay
	// anonymous, and source is not asked again.
	missing error
	until   time.Time
}

// RetrieveWithCredContext implements credentials.Provider.
func (c *awsCredentials) RetrieveWithCredContext(
	call *credentials.CredContext,
) (credentials.Value, error) {
	c.mu.Lock()
	defer c.mu.Unlock()
	anonymous := credentials.Value{SignerType: credentials.SignatureAnonymous}
	if time.Now().Before(c.until) {
		return anonymous, nil
	}
	ctx := context.Background()
	if call != nil && call.Context != nil {
		ctx = call.Context
	}
	ctx, cancel := context.WithTimeout(ctx, credentialsTimeout)
	defer cancel()
	got, err := c.source.Retrieve(ctx)
	// A role cannot be assumed once the keys of its source profile have expired.
	if err != nil && c.reload(ctx) {
		got, err = c.source.Retrieve(ctx)
	}
	switch {
	case err == nil:
		c.signed, c.missing = true, nil
		return credentials.Value{
			AccessKeyID: got.AccessKeyID, SecretAccessKey: got.SecretAccessKey,
			SessionToken: got.SessionToken, SignerType: credentials.SignatureV4,
		}, nil
	case !c.signed && ctx.Err() == nil && isMachineRole(c.source):
		c.missing, c.until = err, time.Now().Add(anonymousFor)
		return anonymous, nil
	case strings.Contains(err.Error(), "parse failed of process output"): // it quotes the secrets
		err = errors.New("the output of credential_process is not valid JSON")
	}
	return credentials.Value{}, fmt.Errorf("AWS credentials: %w", redact.Error(err))
}

// reload replaces the source if another program has changed the profile in the shared files, and
// reports whether it has. It sends no request. The caller holds c.mu.
func (c *awsCredentials) reload(ctx context.Context) bool {
	s, err := loadSettings(ctx)
	// A file that is being rewritten may be empty, and the loader then falls back to the machine.
	if err != nil || reflect.DeepEqual(profileOf(&s.Config), c.profile) ||
		isMachineRole(s.Credentials) {
		return false
	}
	c.source, c.profile, c.until = s.Credentials, profileOf(&s.Config), time.Time{}
	return true
}

func isMachineRole(source aws.CredentialsProvider) bool {
	return aws.IsCredentialsProvider(source, (*ec2rolecreds.Provider)(nil))
}

// Retrieve implements credentials.Provider.
func (c *awsCredentials) Retrieve() (credentials.Value, error) {
	return c.RetrieveWithCredContext(nil)
}

// IsExpired implements credentials.Provider. The source decides when to renew.
func (*awsCredentials) IsExpired() bool { return true }

// whyAnonymous returns why requests are unsigned, or nil if they are signed.
func (c *awsCredentials) whyAnonymous() error {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.missing
}
