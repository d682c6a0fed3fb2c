// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/common/base/api_error.h"
#include "cluster/common/base/url.h"
#include "cluster/common/tls/system_authorities.h"
#include "cluster/control/client/channels_internal.h"
#include "cluster/control/client/grpc_tls_internal.h"
#include "cluster/control/client/identify_internal.h"
#include "cluster/control/client/keep_alive.h"
#include "cluster/control/client/pem_files_internal.h"
#include "cluster/control/client/read_only_internal.h"
#include "cluster/control/client/tls_probe_internal.h"
#include "proto/etcd/rpc.grpc.pb.h"

#include <absl/synchronization/mutex.h>
#include <grpc/support/log.h>
#include <grpcpp/client_context.h>
#include <grpcpp/create_channel.h>
#include <grpcpp/security/credentials.h>
#include <grpcpp/security/tls_certificate_provider.h>
#include <grpcpp/security/tls_certificate_verifier.h>
#include <grpcpp/security/tls_credentials_options.h>
#include <grpcpp/version_info.h>

#define RAFTARIUM_GRPC_LOGS_WITH_ABSEIL (GRPC_CPP_VERSION_MAJOR > 1 || GRPC_CPP_VERSION_MINOR >= 65)
#if RAFTARIUM_GRPC_LOGS_WITH_ABSEIL
#include <absl/log/globals.h>
#endif

#include <algorithm>
#include <atomic>
#include <cctype>
#include <chrono>
#include <cstdlib>
#include <mutex>
#include <string_view>
#include <utility>

namespace raftarium::client {

namespace {

using Clock = std::chrono::system_clock;  // the clock of gRPC's deadlines
constexpr std::chrono::milliseconds kSlice{50};
// Servers close a connection that sends pings more often than every five seconds.
constexpr std::int64_t kProbeEveryMs = 6000, kProbeAnswerMs = 5000;
std::atomic<int> probeEveryMs = kProbeEveryMs, probeAnswerMs = kProbeAnswerMs;  // see keep_alive.h
constexpr unsigned kLookAtFilesEverySeconds = 5;
// A distant server needs three round trips or four, and is not reached at all if an attempt may take less.
constexpr std::int64_t kAttemptShortestMs = 1500;
constexpr std::int64_t kMinIdentifyTimeoutMs = 500;
// gRPC backs off exponentially, with jitter, up to these delays.
constexpr int kMaxReconnectDelayMs = 250, kMaxGroupReconnectDelayMs = 3000;

base::Errc codeOf(grpc::StatusCode code) {
    switch (code) {
        case grpc::StatusCode::INVALID_ARGUMENT:
            return base::Errc::invalidArgument;
        case grpc::StatusCode::NOT_FOUND:
            return base::Errc::notFound;
        case grpc::StatusCode::ALREADY_EXISTS:
            return base::Errc::exists;
        case grpc::StatusCode::OUT_OF_RANGE:
            return base::Errc::outOfRange;
        case grpc::StatusCode::UNAVAILABLE:
            return base::Errc::unavailable;
        case grpc::StatusCode::DEADLINE_EXCEEDED:
            return base::Errc::timeout;
        case grpc::StatusCode::RESOURCE_EXHAUSTED:
            return base::Errc::noSpace;
        case grpc::StatusCode::DATA_LOSS:
            return base::Errc::corruption;
        case grpc::StatusCode::UNIMPLEMENTED:
            return base::Errc::unimplemented;
        case grpc::StatusCode::ABORTED:
        case grpc::StatusCode::CANCELLED:
        case grpc::StatusCode::FAILED_PRECONDITION:
            return base::Errc::aborted;
        default:
            return base::Errc::internal;
    }
}

bool isOnThisMachine(const std::string& target) {
    for (const char* beginning : {"127.", "localhost:", "[::1]:", "unix:"})
        if (target.rfind(beginning, 0) == 0) return true;
    return false;
}

std::shared_ptr<grpc::Channel> openChannel(const std::string& target,
                                           const std::shared_ptr<grpc::ChannelCredentials>& credentials, Probe probe,
                                           std::int64_t dialTimeoutMs, const Credentials& settings) {
    // Debian's Abseil is built with its debugging aids, so every lock in gRPC would update a global graph.
    absl::SetMutexDeadlockDetectionMode(absl::OnDeadlockCycle::kIgnore);
    // With its last channel, gRPC also destroys its thread pool, which blocks for up to a second. So this channel,
    // which never connects, is never destroyed. LeakSanitizer reports it if the compiler drops the pointer.
    [[maybe_unused, gnu::used]] static const auto* const kUnused =
        new std::shared_ptr<grpc::Channel>(grpc::CreateChannel("unix:/dev/null", grpc::InsecureChannelCredentials()));
    const bool inGroup = settings.maxRequestsPerSecond > 0;
    grpc::ChannelArguments arguments;
    arguments.SetInt(GRPC_ARG_INITIAL_RECONNECT_BACKOFF_MS, 100);
    // Whatever its name says, this is how long an attempt to connect may take at least. A name may have a second
    // address: where the first is silent, a quarter of the time is left for that.
    const std::int64_t attemptMs = std::max(dialTimeoutMs * 3 / 4, kAttemptShortestMs);
    arguments.SetInt(GRPC_ARG_MIN_RECONNECT_BACKOFF_MS, static_cast<int>(std::min<std::int64_t>(attemptMs, INT32_MAX)));
    arguments.SetInt(GRPC_ARG_MAX_RECONNECT_BACKOFF_MS, inGroup ? kMaxGroupReconnectDelayMs : kMaxReconnectDelayMs);
    // gRPC would resend a call, with its token, on a new connection whose cluster ID has not been checked.
    if (inGroup) arguments.SetInt(GRPC_ARG_ENABLE_RETRIES, 0);
    arguments.SetInt(GRPC_ARG_ENABLE_HTTP_PROXY, 0);
    // Channels with the same arguments would share one connection.
    arguments.SetInt(GRPC_ARG_USE_LOCAL_SUBCHANNEL_POOL, 1);
    arguments.SetMaxReceiveMessageSize(-1);
    // Recent versions of gRPC would expect the socket's path in the server's certificate.
    if (target.starts_with("unix:")) arguments.SetString(GRPC_ARG_DEFAULT_AUTHORITY, "localhost");
    if (isOnThisMachine(target)) {
        // There is no way whose length must be filled. A client that stops reading is soon noticed by its server,
        // instead of some megabytes later.
        arguments.SetInt(GRPC_ARG_HTTP2_BDP_PROBE, 0);
        arguments.SetInt(GRPC_ARG_HTTP2_STREAM_LOOKAHEAD_BYTES, 16 * 1024);
    }
    if (probe == Probe::yes) {
        arguments.SetInt(GRPC_ARG_KEEPALIVE_TIME_MS, probeEveryMs);
        arguments.SetInt(GRPC_ARG_KEEPALIVE_TIMEOUT_MS, probeAnswerMs);
        arguments.SetInt(GRPC_ARG_HTTP2_MAX_PINGS_WITHOUT_DATA, 0);  // a watch sends no data while it waits
    }
    if (settings.readOnly)
        return openReadOnlyChannel(target, credentials, arguments, inGroup ? LoggedReads::reject : LoggedReads::allow);
    return grpc::CreateCustomChannel(target, credentials, arguments);
}

// Of the system, where no file is given. gRPC would look for it itself, but does not know SSL_CERT_FILE, nor all
// systems.
std::string defaultAuthorities() {
    const bool askGrpc = std::getenv("GRPC_DEFAULT_SSL_ROOTS_FILE_PATH") != nullptr;
    return askGrpc && std::getenv("SSL_CERT_FILE") == nullptr ? std::string() : tls::systemAuthorities();
}

// gRPC has deprecated the only functions that its older versions have for this.
void setProvider(auto& options, const auto& provider, bool hasRoots, bool hasIdentity) {
    if constexpr (requires { options.set_root_certificate_provider(provider); }) {
        if (hasRoots) options.set_root_certificate_provider(provider);
        if (hasIdentity) options.set_identity_certificate_provider(provider);
    } else {
        options.set_certificate_provider(provider);
        if (hasRoots) options.watch_root_certs();
        if (hasIdentity) options.watch_identity_key_cert_pairs();
    }
}

// With files that are read again when they have changed: a client may run longer than its certificate is valid.
std::shared_ptr<grpc::ChannelCredentials> secure(const Credentials& credentials) {
    std::string ca = credentials.caFile.empty() ? defaultAuthorities() : credentials.caFile;
    if (credentials.skipVerify) ca.clear();
    namespace tls = grpc::experimental;
    tls::TlsChannelCredentialsOptions options;
    if (!ca.empty() || !credentials.certFile.empty()) {
        const auto provider = std::make_shared<tls::FileWatcherCertificateProvider>(
            credentials.keyFile, credentials.certFile, ca, kLookAtFilesEverySeconds);
        setProvider(options, provider, !ca.empty(), !credentials.certFile.empty());
    }
    if (credentials.skipVerify) {
        options.set_verify_server_certs(false);
        options.set_check_call_host(false);
        options.set_certificate_verifier(std::make_shared<tls::NoOpCertificateVerifier>());
    }
    return tls::TlsCredentials(options);
}

// gRPC writes each handshake that fails to standard error. Here the error says it, once.
void quietHandshakes() {
    static std::once_flag once;
    if (std::getenv("GRPC_VERBOSITY") != nullptr) return;
#if RAFTARIUM_GRPC_LOGS_WITH_ABSEIL
    std::call_once(once, [] { absl::SetMinLogLevel(absl::LogSeverityAtLeast::kFatal); });
#else
    std::call_once(once, [] { gpr_set_log_function([](gpr_log_func_args*) {}); });
#endif
}

// As etcd's client reads them: http is never TLS, https and unixs always are; the others if the credentials say so.
bool wantsTls(const std::string& address, const base::Url& url, bool secureByDefault) {
    const bool open = url.scheme == "unix" || address.find("://") == std::string::npos;
    return url.isTls() || (open && secureByDefault);
}

// What gRPC says of a connection that the server closed after it had been made.
bool saysClosed(const std::string& text) {
    for (const char* end : {"Socket closed", "FD Shutdown", "FD shutdown", "Connection reset by peer", "Broken pipe",
                            "Endpoint read failed"})
        if (text.find(end) != std::string::npos) return true;
    return false;
}

}  // namespace

void setKeepAlive(std::int64_t timeMs, std::int64_t answerMs) {
    probeEveryMs = static_cast<int>(std::clamp<std::int64_t>(timeMs, kProbeEveryMs, INT32_MAX));
    probeAnswerMs = static_cast<int>(std::clamp<std::int64_t>(answerMs, 1, INT32_MAX));
}

bool awaitConnected(grpc::Channel& channel, Clock::time_point deadline, const std::stop_token& stop) {
    for (;;) {
        const grpc_connectivity_state state = channel.GetState(true);
        if (state == GRPC_CHANNEL_READY) return true;
        if (state == GRPC_CHANNEL_TRANSIENT_FAILURE || state == GRPC_CHANNEL_SHUTDOWN) return false;
        if (stop.stop_requested()) return false;
        const auto until = std::min(deadline, Clock::now() + kSlice);
        if (!channel.WaitForStateChange(state, until) && Clock::now() >= deadline) return false;
    }
}

// Only a call returns the reason.
std::string whyUnreachable(const Endpoint& endpoint) {
    grpc::ClientContext context;
    context.set_deadline(Clock::now() + kSlice);
    etcdserverpb::StatusResponse answer;
    const auto stub = etcdserverpb::Maintenance::NewStub(endpoint.channel);
    const grpc::Status status = stub->Status(&context, etcdserverpb::StatusRequest(), &answer);
    if (status.error_code() != grpc::StatusCode::UNAVAILABLE) return "it is not responding";
    constexpr std::string_view kWhy = "Failed to connect to remote host: ";
    std::string text = status.error_message();
    const std::size_t at = text.rfind(kWhy);
    if (at == std::string::npos && endpoint.tls) {
        if (std::string why = whyTlsFails(endpoint.target, *endpoint.tls); !why.empty()) return why;
    } else if (at == std::string::npos && saysClosed(text)) {
        return "it closed the connection; if it uses TLS, start the endpoint with https://";
    }
    if (at != std::string::npos) text = text.substr(at + kWhy.size());
    if (text.size() > 1 && std::islower(static_cast<unsigned char>(text[1])) != 0)
        text[0] = static_cast<char>(std::tolower(static_cast<unsigned char>(text[0])));
    return text;
}

base::Error errorOf(const grpc::Status& status, const std::string& where) {
    if (status.error_message() == kReadOnlyMessage)
        return base::sayError(base::Errc::unimplemented,
                              {RAFTARIUM_TEXT("Client",
                                              "the request was not sent because the connection to {0} is read-only: "
                                              "allow writes in the app's menu first"),
                               {where}});
    if (status.error_message() == kLoggedReadMessage)
        return base::sayError(base::Errc::unimplemented,
                              {RAFTARIUM_TEXT("Client",
                                              "the request was not sent because etcd would add it to the log, and the "
                                              "connection to {0} is read-only: allow writes in the app's menu first"),
                               {where}});
    base::Error error{codeOf(status.error_code()), status.error_message()};
    if (status.error_code() == grpc::StatusCode::DEADLINE_EXCEEDED) error.text = "timed out waiting for a response";
    if (status.error_code() == grpc::StatusCode::UNAVAILABLE && saysClosed(error.text))
        error.text = "it closed the connection before it responded";
    if (error.text.empty()) error.text = "gRPC status " + std::to_string(status.error_code()) + " without a message";
    // The path of a node's own socket means nothing to the user.
    const bool isOwnSocket = where.starts_with("unix:") && !where.starts_with("unix://");
    const bool isRefusal = status.error_message().starts_with("cannot ");  // from the node, and not from gRPC
    // Errors of etcd's API are complete; errors of the connection need the endpoint.
    if (error.text.rfind("etcdserver:", 0) != 0 && !(isOwnSocket && isRefusal)) error.text = where + ": " + error.text;
    const base::ApiError refusal = base::apiErrorNamed(status.error_message());
    error.api = static_cast<int>(refusal);
    error.said = refusalInWords(refusal);
    const bool isSilent = (status.error_code() == grpc::StatusCode::UNAVAILABLE && !isRefusal) ||
                          status.error_code() == grpc::StatusCode::DEADLINE_EXCEEDED;
    if (!error.said && isSilent && isOwnSocket)
        error.said =
            base::sayError(error.code,
                           {RAFTARIUM_TEXT("Client", "the node did not respond; it may be down or frozen"), {}})
                .said;
    return error;
}

base::Error otherClusterError(const std::string& where) {
    return base::sayError(base::Errc::invalidArgument,
                          {RAFTARIUM_TEXT("Client", "the server at {0} belongs to a different cluster"), {where}});
}

base::Result<Dialer> Dialer::create(const Credentials& credentials) {
    const auto files = readPemFiles(credentials);
    if (!files.ok()) return files.error();
    Dialer dialer;
    dialer.m_secureByDefault = credentials.given();
    dialer.m_credentials = std::make_shared<const Credentials>(credentials);
    dialer.m_secure = secure(credentials);
    return dialer;
}

base::Result<Endpoint> Dialer::dial(const std::string& address, Probe probe, std::int64_t dialTimeoutMs) const {
    const auto url = base::Url::parseEndpoint(address);
    if (!url.ok()) return url.error();
    const bool tls = wantsTls(address, *url, m_secureByDefault && !(url->isUnix() && m_credentials->plainUnixSockets));
    if (tls) {
        quietHandshakes();
        widenGrpcTlsOffer();
    }
    const std::string target = url->address();
    return Endpoint{
        target, tls ? m_credentials : nullptr,
        openChannel(target, tls ? m_secure : grpc::InsecureChannelCredentials(), probe, dialTimeoutMs, *m_credentials)};
}

Endpoints::Endpoints(const Servers& servers, Probe probe, std::int64_t dialTimeoutMs)
    : m_group(ClientGroup::of(servers)),
      m_session(servers.credentials, servers.endpoints.size() > 1, m_group),
      m_servers(servers.endpoints.size()) {
    if (servers.endpoints.empty()) m_bad = "no endpoint specified";
    const auto dialer = Dialer::create(servers.credentials);
    if (!dialer.ok()) m_bad = dialer.error().text;
    for (const std::string& address : servers.endpoints) {
        if (!m_bad.empty()) return;
        auto endpoint = dialer->dial(address, probe, dialTimeoutMs);
        if (endpoint.ok())
            m_endpoints.push_back(std::move(*endpoint));
        else
            m_bad = endpoint.error().text;
    }
}

base::Result<const Endpoint*> Endpoints::choose(std::int64_t timeoutMs, const std::stop_token& stop) {
    if (!m_bad.empty()) return base::Error{base::Errc::invalidArgument, m_bad};
    const auto deadline = Clock::now() + std::chrono::milliseconds(std::max<std::int64_t>(timeoutMs, 1));
    const std::size_t first = m_preferred.load();
    for (bool again = true; again;) {
        again = Clock::now() < deadline && !stop.stop_requested();
        for (std::size_t i = 0; i < m_endpoints.size(); ++i) {
            const std::size_t at = (first + i) % m_endpoints.size();
            // An endpoint that neither answers nor refuses must not use the time of the others.
            const auto share = m_endpoints.size() > 1 ? std::min(deadline, Clock::now() + 4 * kSlice) : deadline;
            grpc::Channel& channel = *m_endpoints[at].channel;
            if (channel.GetState(false) != GRPC_CHANNEL_READY) m_servers[at] = Server::unchecked;
            if (!awaitConnected(channel, share, stop)) continue;
            if (!isOwnCluster(at, timeoutMs / std::ssize(m_endpoints), stop)) continue;
            m_preferred = at;
            return &m_endpoints[at];
        }
        // All refused. Wait until the first of them is tried again.
        if (again) {
            auto& channel = *m_endpoints[first % m_endpoints.size()].channel;
            channel.WaitForStateChange(channel.GetState(false), std::min(deadline, Clock::now() + kSlice));
        }
    }
    if (stop.stop_requested()) return base::Error{base::Errc::unavailable, "stopped"};
    return nobody();
}

bool Endpoints::isOwnCluster(std::size_t index, std::int64_t timeoutMs, const std::stop_token& stop) {
    if (!m_group || m_group->clusterId() == 0) return true;
    if (const Server known = m_servers[index]; known != Server::unchecked) return known == Server::ownCluster;
    const auto& channel = m_endpoints[index].channel;
    Session anonymous = Session::anonymous(m_group);
    const auto run = [&](const PreparedCall& call) {
        return anonymous.run(channel, std::max(timeoutMs, kMinIdentifyTimeoutMs), call, true, stop);
    };
    Identity identity;
    if (!identify(channel, anonymous, run, identity).ok()) return false;
    const bool own = identity.header.clusterId == m_group->clusterId();
    m_servers[index] = own ? Server::ownCluster : Server::otherCluster;
    return own;
}

std::string Endpoints::whyUnusable(std::size_t index) const {
    if (m_servers[index] == Server::otherCluster) return "it belongs to a different cluster";
    return whyUnreachable(m_endpoints[index]);
}

base::Error Endpoints::nobody() const {
    if (m_endpoints.size() == 1) {
        const Endpoint& only = m_endpoints.front();
        return base::sayError(base::Errc::unavailable,
                              {RAFTARIUM_TEXT("Client", "cannot connect to {0}: {1}"), {only.target, whyUnusable(0)}});
    }
    std::string all;
    for (std::size_t i = 0; i < m_endpoints.size(); ++i)
        all += (all.empty() ? "" : "; ") + m_endpoints[i].target + ": " + whyUnusable(i);
    return base::sayError(base::Errc::unavailable,
                          {RAFTARIUM_TEXT("Client", "no endpoint is reachable ({0}): is the cluster running?"), {all}});
}

void Endpoints::avoid(const Endpoint* endpoint) {
    std::size_t at = static_cast<std::size_t>(endpoint - m_endpoints.data());
    m_preferred.compare_exchange_strong(at, (at + 1) % m_endpoints.size());
}

}  // namespace raftarium::client
