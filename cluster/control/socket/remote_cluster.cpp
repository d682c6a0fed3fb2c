// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/control/socket/remote_cluster.h"

#include "cluster/common/base/byte_text.h"
#include "cluster/common/base/json_limits.h"
#include "cluster/control/action/action_needs.h"
#include "cluster/control/client/receipt.h"
#include "cluster/control/progress.h"
#include "cluster/control/socket/line_socket.h"
#include "cluster/control/socket/rewind_protocol.h"
#include "cluster/control/socket/supervisor_protocol.h"
#include "cluster/control/spec/login.h"
#include "cluster/control/spec/paths.h"
#include "cluster/control/store/node_access.h"
#include "cluster/control/store/store_actions.h"
#include "cluster/control/supervisor/node_command.h"
#include "cluster/control/why_not.h"

#include <nlohmann/json.hpp>

#include <algorithm>
#include <cerrno>
#include <chrono>
#include <filesystem>
#include <limits>
#include <sys/socket.h>
#include <sys/time.h>

namespace raftarium::control {
namespace {

using nlohmann::json;

// Longer than the slowest call: stopping nodes that ignore SIGTERM, settings of nodes that do not answer.
constexpr std::chrono::seconds kAnswerWithin{60};
constexpr std::chrono::seconds kGreetingWithin{5};  // a supervisor greets at once, however busy its cluster is
constexpr std::chrono::hours kManyKeysWithin{1};  // a supervisor that ends closes the socket sooner

base::Error gone(const std::string& cluster) {
    return base::sayError(
        base::Errc::unavailable,
        {RAFTARIUM_TEXT("Control", "the supervisor of cluster {0} has exited: open the cluster again"), {cluster}});
}

base::Error unanswered(const std::string& cluster, std::chrono::seconds within) {
    return base::sayError(
        base::Errc::timeout,
        {RAFTARIUM_TEXT(
             "Control",
             "the supervisor of cluster {0} has not responded for {1} seconds; the request may still complete"),
         {cluster, within.count()}});
}

std::chrono::seconds answerWithin(const Action& action) {
    const bool many = std::holds_alternative<PutBackKeys>(action) || std::holds_alternative<RestoreCluster>(action);
    return many ? kManyKeysWithin : kAnswerWithin;
}

// Zero means no timeout.
void setReadTimeout(const Fd& socket, std::chrono::seconds within) {
    const timeval limit{.tv_sec = within.count(), .tv_usec = 0};
    ::setsockopt(socket.get(), SOL_SOCKET, SO_RCVTIMEO, &limit, sizeof limit);
}

// Leaves `within` as the socket's timeout.
base::Result<std::string> readSupervisorLine(const Fd& socket, LineReader& reader, const std::string& cluster,
                                             std::chrono::seconds within) {
    setReadTimeout(socket, within);
    errno = 0;
    if (std::string line; reader.next(line)) return line;
    return errno == EAGAIN ? unanswered(cluster, within) : gone(cluster);
}

base::Status readGreeting(const Fd& socket, LineReader& reader, const std::string& cluster,
                          std::chrono::seconds within) {
    const auto line = readSupervisorLine(socket, reader, cluster, within);
    return line ? checkGreeting(*line, cluster) : base::Status(line.error());
}

}  // namespace

std::optional<base::Error> RemoteCluster::versionError(const std::string& name, const std::string& socket) {
    if (socket.empty()) return std::nullopt;
    const auto connection = connectUnix(socket);
    if (!connection) return std::nullopt;
    LineReader reader(connection->get());
    const base::Status greeted = readGreeting(*connection, reader, name, kGreetingWithin);
    if (greeted || greeted.error().code != base::Errc::unimplemented) return std::nullopt;
    return greeted.error();
}

base::Status RemoteCluster::stopAnyVersion(const std::string& name, const std::string& socket) {
    const auto connection = connectUnix(socket);
    if (!connection) return gone(name);
    LineReader reader(connection->get());
    const base::Status greeted = readGreeting(*connection, reader, name, kGreetingWithin);
    if (!greeted && greeted.error().code != base::Errc::unimplemented) return greeted;
    if (!sendAll(connection->get(), std::string(kStopRequest) + '\n')) return gone(name);
    const auto line = readSupervisorLine(*connection, reader, name, kAnswerWithin);
    if (!line) return line.error();
    const auto response = readAnswer(*line);
    return response ? base::Status() : base::Status(response.error());
}

base::Result<std::unique_ptr<Cluster>> RemoteCluster::join(const ClusterSpec& spec, const std::string& socket) {
    std::unique_ptr<RemoteCluster> cluster(new RemoteCluster(spec, socket));
    if (auto subscribed = cluster->subscribe(); !subscribed) return subscribed.error();
    if (auto opened = cluster->openClock(); !opened) return opened.error();
    return std::unique_ptr<Cluster>(std::move(cluster));
}

RemoteCluster::RemoteCluster(ClusterSpec spec, std::string socket)
    : m_spec(std::move(spec)), m_path(std::move(socket)) {}

RemoteCluster::~RemoteCluster() {
    m_events.onEnded({});  // that we leave does not end the cluster
    if (m_subscription) ::shutdown(m_subscription.get(), SHUT_RDWR);
    if (m_reader.joinable()) m_reader.join();
}

base::Status RemoteCluster::subscribe() {
    auto socket = connectUnix(m_path);
    if (!socket) return socket.error();
    m_subscription = std::move(*socket);
    auto reader = std::make_shared<LineReader>(m_subscription.get());
    if (auto greeted = readGreeting(m_subscription, *reader, m_spec.name, kGreetingWithin); !greeted) return greeted;
    std::string line;
    if (!sendAll(m_subscription.get(), toLine({{"op", "subscribe"}})) || !reader->next(line)) return gone(m_spec.name);
    if (auto accepted = readAnswer(line); !accepted) return accepted.error();
    setReadTimeout(m_subscription, {});
    m_reader = std::thread([this, reader] {
        std::string event;
        const auto noteEchoes = [this](std::uint64_t count) {
            const std::lock_guard lock(m_echoMutex);
            m_echoesReceived = count;
            m_echoed.notify_all();
        };
        for (std::uint64_t echoes = 0; reader->next(event);) {
            if (event == kEchoLine) noteEchoes(++echoes);
            if (auto decoded = decodeEvent(event)) m_events.post(std::move(*decoded));
        }
        m_events.postEnded();
        noteEchoes(std::numeric_limits<std::uint64_t>::max());
    });
    return {};
}

base::Status RemoteCluster::openClock() {
    const auto answer = call({{"op", "clock"}});
    if (!answer) return answer.error();
    const json file = answer->value("file", json());
    if (!file.is_string() || file.get<std::string>().empty()) return {};
    auto opened = clock::ClusterClock::open(file.get<std::string>());
    if (!opened) return opened.error();
    m_clock = std::move(*opened);
    return {};
}

base::Result<json> RemoteCluster::call(const json& request) { return call(request, kAnswerWithin); }

base::Result<json> RemoteCluster::call(const json& request, std::chrono::seconds within) {
    auto socket = connectUnix(m_path);
    if (!socket) return gone(m_spec.name);
    LineReader reader(socket->get());
    if (auto greeted = readGreeting(*socket, reader, m_spec.name, within); !greeted) return greeted.error();
    std::string line;
    json sent = request;
    if (client::Receipt::current().isAwaited()) sent["receipt"] = true;
    if (!sendAll(socket->get(), toLine(sent))) return gone(m_spec.name);
    // An action may wait for a quorum, which takes longer on a slow or paused clock.
    const bool followsClock = request.at("op") == "apply" && m_clock->isShared();
    const base::Nanoseconds deadlineNs = m_clock->monotonicNow() + within.count() * base::kSecond;
    while (true) {
        errno = 0;
        if (!reader.next(line)) {
            if (errno != EAGAIN) return gone(m_spec.name);
            if (followsClock && !m_clock->hasReached(deadlineNs)) continue;
            return unanswered(m_spec.name, within);
        }
        if (line == R"({"receipt":true})") {
            client::Receipt::current().confirm();
            continue;
        }
        if (!line.starts_with("{\"progress\":")) return readAnswer(line);
        const json told = base::parseLimitedJson<json>(line);
        const auto count = [&told](const char* path) {
            const json::json_pointer field(path);
            return told.contains(field) && told[field].is_number_integer() ? told[field].get<std::int64_t>() : 0;
        };
        if (!tellProgress(count("/progress/done"), count("/progress/all"))) ::shutdown(socket->get(), SHUT_WR);
    }
}

base::Result<ClusterStatus> RemoteCluster::askStatus() {
    const auto answer = call({{"op", "status"}});
    if (!answer) return answer.error();
    auto status = statusFromJson(answer->value("status", json()));
    if (status) status->clock = m_clock;
    return status;
}

ClusterStatus RemoteCluster::status() {
    auto status = askStatus();
    if (status) {
        status->spec.writesAllowed = writesAllowed();
        return std::move(*status);
    }
    ClusterStatus out;
    out.spec = m_spec;
    out.running = status.error().code != base::Errc::unavailable;  // the nodes exit with their supervisor
    const auto state = out.running ? observe::ProcessState::unreachable : observe::ProcessState::stopped;
    for (const NodeSpec& node : m_spec.nodes)
        out.nodes.push_back({node, state, 0, "", logFile(m_spec.directory, node.name)});
    out.diskBytes = diskUse(m_spec.directory);
    out.problem = status.error().text;
    return out;
}

// The supervisor is notified afterward, so that it lists the action among those taken.
base::Result<ActionOutcome> RemoteCluster::performHere(const Action& action) {
    auto now = askStatus();
    if (!now) return now.error();
    now->spec.writesAllowed = writesAllowed();
    const auto perform = [&]() -> base::Result<ActionOutcome> {
        if (const auto refused = whyNot(action, *now)) return *refused;
        const NodeAccess access = realNodeAccess();
        const StoreActions store(*now, access);
        return std::visit(
            [&]<typename T>(const T& one) -> base::Result<ActionOutcome> {
                if constexpr (StoreAction<T>)
                    return store.perform(one);
                else
                    return base::Error{base::Errc::internal, "only the supervisor can perform this action"};
            },
            action);
    };
    auto outcome = perform();
    json done{{"op", "done"}, {"by", program_invocation_short_name}, {"action", actionToJson(action)}};
    if (!outcome) done["error"] = outcome.error().text;
    (void)call(done);
    return outcome;
}

base::Result<ActionOutcome> RemoteCluster::apply(const Action& action) {
    if (isClockAction(action) && !m_clock->isShared()) return rejectClockAction(action, status());
    // The supervisor's own handle on a joined cluster stays read-only when this one is allowed to write.
    const bool onStore = std::visit([]<typename T>(const T&) { return StoreAction<T>; }, action);
    if (std::holds_alternative<ImportKeys>(action) || (onStore && writesAllowed())) return performHere(action);
    json request{{"op", "apply"}, {"by", program_invocation_short_name}, {"action", actionToJson(action)}};
    if (isProgressAsked()) request["progress"] = true;
    if (const Login login = Logins::of(m_spec.name); !login.user.empty()) {
        request["user"] = login.user;
        request["password"] = login.password;
    }
    const auto answer = call(request, answerWithin(action));
    if (!answer) return answer.error();
    return outcomeFromJson(answer->value("outcome", json::object()));
}

base::Result<std::vector<observe::Message>> RemoteCluster::held() {
    const auto answer = call({{"op", "held"}});
    if (!answer) return answer.error();
    return messagesFromJson(answer->value("messages", json::array()));
}

// If the supervisor has exited, only this handle's observer gets the report.
void RemoteCluster::reportClient(const observe::Event& status) {
    json request = base::parseLimitedJson<json>(encodeEvent(status));
    if (!request.is_object()) return;
    request["op"] = "client";
    if (!call(request)) m_events.post(status);
}

base::Nanoseconds RemoteCluster::stampClientEvent(bool isRequest) {
    const auto answer = call({{"op", "stamp"}, {"request", isRequest}});
    const json stamp = answer ? answer->value("stampNs", json()) : json();
    return stamp.is_number_integer() ? stamp.get<base::Nanoseconds>() : m_clock->stamp();
}

base::Result<Past> RemoteCluster::past() {
    const auto answer = call({{"op", "past"}}, kManyKeysWithin);
    if (!answer) return answer.error();
    return pastFromJson(answer->value("past", json()));
}

base::Status RemoteCluster::callAndWait(const json& request) {
    const auto answer = call(request, kManyKeysWithin);
    return answer ? base::Status() : base::Status(answer.error());
}

base::Status RemoteCluster::rewind(const RewindRequest& request) {
    return callAndWait({{"op", "rewind"},
                        {"toNs", request.toNs},
                        {"branch", request.branch},
                        {"mayUndoOthersWrites", request.mayUndoOthersWrites},
                        {"restart", request.restart}});
}

base::Status RemoteCluster::deleteBranch(int number) {
    return callAndWait({{"op", "deleteBranch"}, {"number", number}});
}

base::Status RemoteCluster::renameBranch(int number, const std::string& title) {
    return callAndWait({{"op", "renameBranch"}, {"number", number}, {"title", base::byteText(title)}});
}

base::Status RemoteCluster::saveSituation(const std::string& path) {
    std::error_code error;
    return callAndWait({{"op", "save"}, {"file", base::byteText(std::filesystem::absolute(path, error).string())}});
}

void RemoteCluster::onEvent(std::function<void(observe::Event)> callback) { m_events.onEvent(std::move(callback)); }
void RemoteCluster::onEnded(std::function<void()> callback) { m_events.onEnded(std::move(callback)); }

// The supervisor's events travel on another connection than its responses.
void RemoteCluster::awaitEcho() {
    std::unique_lock lock(m_echoMutex);
    if (!sendAll(m_subscription.get(), std::string(kEchoLine) + '\n')) return;
    m_echoed.wait_for(lock, kAnswerWithin, [this, sent = ++m_echoesSent] { return m_echoesReceived >= sent; });
}

// The nodes exit with their supervisor, so without it there is nothing to mark.
EventMarker RemoteCluster::markEvents() {
    const auto answer = call({{"op", "mark"}});
    const auto marker = answer ? markerFromJson(answer->value("marker", json())) : answer.error();
    if (marker) awaitEcho();
    m_events.flush();
    return marker ? *marker : Cluster::markEvents();
}

std::string RemoteCluster::logTail(const std::string& node, std::size_t bytes) {
    const auto isNode = [&](const auto& known) { return known.spec.name == node; };
    const auto nodes = status().nodes;
    if (std::none_of(nodes.begin(), nodes.end(), isNode)) return {};
    return readTail(logFile(m_spec.directory, node), bytes);
}

}  // namespace raftarium::control
