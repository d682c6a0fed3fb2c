// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/session/models/control/stage_clients.h"

#include "cluster/control/requests/named_clients.h"
#include "cluster/observe/availability.h"
#include "gui/session/models/node_knowledge.h"
#include "gui/session/models/text/say.h"

#include <span>

namespace raftarium::gui {
namespace {

// This is longer than a node's own timeout at classroom pace, so that the node's error is the one shown.
constexpr std::int64_t kStageRequestTimeoutMs = 15'000;
constexpr int kUsualClients = 4;  // beyond these, a client is added only for a role that has none
constexpr std::size_t kMaxEventsVisited = 100'000;

StageClients::Kind roleOf(StageClients::Kind kind) {
    return kind == StageClients::SerializableRead ? StageClients::Read : kind;
}

QString incremented(const QString& value) {
    bool isNumber = false;
    const qint64 number = value.toInt(&isNumber);
    return isNumber ? QString::number(number + 1) : value;
}

// A waiting write can be sent again after a rewind only if its node would not perform it a second time. A node that has
// restarted no longer knows the write, and the supervisor's request for a client that chose no node has no key.
bool wouldWriteTwice(const observe::History& history, const observe::ClientStatus& client) {
    if (client.verb != observe::ClientVerb::write) return false;
    const std::uint64_t requestId = client.findings.requestId;
    if (requestId != 0 && !history.live().calls.contains(requestId)) return true;
    using Reported = observe::Shared<observe::ClientStatus>;
    bool choseNode = true;
    history.visitBack(client.sentNs, observe::kindSet<Reported>(), kMaxEventsVisited, [&](const observe::Event& event) {
        choseNode = std::get<Reported>(event.kind)->node != 0;
        return false;
    });
    return !choseNode;
}

// A rewind can end between a node's death and the moment at which a reading client notices it.
bool hasLostItsRead(const observe::History& history, const observe::ClientStatus& client) {
    if (client.verb != observe::ClientVerb::read || client.phase != observe::ClientPhase::waiting) return false;
    using observe::ProcessChanged;
    bool hasStopped = false;
    history.visitBack(history.endNs(), observe::kindSet<ProcessChanged>(), kMaxEventsVisited,
                      [&](const observe::Event& event) {
                          if (event.atNs < client.sentNs) return false;
                          hasStopped = event.node == client.node &&
                                       std::get<ProcessChanged>(event.kind).state == observe::ProcessState::stopped;
                          return !hasStopped;
                      });
    return hasStopped;
}

}  // namespace

StageClients::StageClients(Actions& actions, const Roster& roster, const ClusterApi& api,
                           const observe::History* history)
    : m_actions(actions), m_roster(roster), m_api(api) {
    connect(&actions, &Actions::copyChanged, this, [this] { m_mirror.reset(); });
    reset(history);
}

StageClients::~StageClients() { cancelAll(); }

void StageClients::cancelAll() {
    for (auto& [client, request] : std::exchange(m_inFlight, {})) request.stop.request_stop();
}

void StageClients::runClient(const QString& client, std::function<void(const std::stop_token&)> work) {
    const std::stop_token stop = m_inFlight[client].stop.get_token();
    m_actions.queue().start(CommandQueue::JobKind::cancelableRequest, [this, client, stop, work = std::move(work)] {
        work(stop);
        return [this, client, stop] {
            if (stop.stop_requested()) return;
            collectResponses();
            m_inFlight.erase(client);
        };
    });
}

void StageClients::reset(const observe::History* history) {
    m_history = history;
    m_view = nullptr;
    cancelAll();
    m_key = QStringLiteral("x");
    m_value = QStringLiteral("1");
    m_lastRead.reset();
    m_writtenAt.clear();
    m_roles.clear();
    emit defaultsChanged();
}

void StageClients::resume() {
    // The client of the last write may have been cleared from the stage.
    using Reported = observe::Shared<observe::ClientStatus>;
    m_history->visitBack(
        m_history->endNs(), observe::kindSet<Reported>(), kMaxEventsVisited, [this](const observe::Event& event) {
            const observe::ClientStatus& status = *std::get<Reported>(event.kind);
            if (status.verb != observe::ClientVerb::write || status.operation.kind != observe::OperationKind::put ||
                status.changedNs != status.sentNs)
                return true;
            m_key = QString::fromStdString(status.operation.key);
            m_value = incremented(QString::fromStdString(status.operation.value));
            return false;
        });
    for (observe::ClientStatus status : m_history->live().clients) {
        const QString client = QString::fromStdString(status.name);
        // A wiped node has a new ID at the same address. A client without a node has lost its connection.
        const bool isCutOff = wouldWriteTwice(*m_history, status) || hasLostItsRead(*m_history, status);
        status.node = isCutOff ? 0 : m_roster.idOf(m_roster.nameOf(status.node));
        const auto continuation = m_actions.namedClients()->resume(status, kStageRequestTimeoutMs);
        if (status.verb == observe::ClientVerb::other) continue;  // the app itself
        m_roles[client] = status.verb == observe::ClientVerb::read    ? Read
                          : status.verb == observe::ClientVerb::watch ? Watch
                          : status.verb == observe::ClientVerb::lock  ? Lock
                                                                      : Write;

        // The next command waits for this one, because a client notices a node's death only if it is connected.
        if (continuation)
            runClient(client,
                      [continuation, owner = m_actions.namedClients()](const auto& stop) { continuation(stop); });
    }
    emit defaultsChanged();
}

const observe::ClusterState& StageClients::targetState() const {
    return m_view != nullptr && m_actions.rewindsFirst() ? *m_view : m_history->live();
}

std::vector<Roster::Node> StageClients::targetMembers() const {
    if (m_actions.rewindsFirst()) return m_roster.nodes();
    std::vector<Roster::Node> members;
    for (const Roster::Endpoint& member : m_roster.endpoints()) members.push_back({member.id, member.name});
    return members;
}

QString StageClients::leader() const {
    const observe::ClusterState& state = targetState();
    const auto rank = [&state](const Roster::Node& member) {
        return std::tuple(observe::canAcknowledge(state, member.id), observe::canCommit(state, member.id),
                          member.id == state.leader, observe::votersInReach(state, member.id).size());
    };
    const std::vector<Roster::Node> members = targetMembers();
    return members.empty() ? QString() : std::ranges::max(members, {}, rank).name;
}

QString StageClients::follower() const {
    const observe::ClusterState& state = targetState();
    const auto rank = [&state, except = leader()](const Roster::Node& member) {
        return std::tuple(observe::canAcknowledge(state, member.id),
                          std::ranges::count(state.configuration.voters, member.id), member.name != except,
                          observe::votersInReach(state, member.id).size());
    };
    const std::vector<Roster::Node> members = targetMembers();
    return members.empty() ? QString() : std::ranges::max(members, {}, rank).name;
}

std::optional<StageClients::Request> StageClients::nextRequestOf(const QString& client) const {
    const auto& own = m_actions.namedClients();
    const auto& shown = targetState().clients;
    const auto status = std::ranges::find(shown, client.toStdString(), &observe::ClientStatus::name);
    if (!own || status == shown.end() || status->verb == observe::ClientVerb::other) return std::nullopt;
    if (!own->statusOf(status->name) && !m_actions.rewindsFirst()) return std::nullopt;
    const auto& guarded = status->operation.transaction->success;
    const observe::BasicOperation& operation = guarded.empty() ? status->operation : guarded.front();
    Request request{client, m_roster.nameOf(status->node), Write, QString::fromStdString(operation.key), m_value};
    // The client chose no node, or its node has been removed.
    if (std::ranges::count(targetMembers(), request.node, &Roster::Node::name) == 0) request.node = leader();
    // The status has only a preview of a long or binary key.
    if (operation.key.empty() || operation.key.size() >= observe::kOperationPreviewBytes ||
        request.key.toStdString() != operation.key)
        request.key = m_key;
    if (status->verb == observe::ClientVerb::read) request.kind = status->serializable ? SerializableRead : Read;
    if (status->verb == observe::ClientVerb::lock) request.kind = Lock;
    if (status->verb == observe::ClientVerb::watch) {
        request.kind = Watch;
        request.fromRevision = status->revision > 0 ? status->revision + 1 : operation.revision;
    }
    return request;
}

// A client whose card shows a fault stays, so that it can be compared with the next request. Returns an empty
// string if all clients of this role are busy and no other can be added.
QString StageClients::chooseClient(const Request& request, bool mayMove) const {
    const auto& shown = m_history->live().clients;
    for (const observe::ClientStatus& status : shown) {
        const auto previous = nextRequestOf(QString::fromStdString(status.name));
        if (!previous || previous->kind != request.kind || m_inFlight.contains(previous->client)) continue;
        const bool inDoubt = status.isUnanswered() && status.findings.fate != observe::EntryFate::committed &&
                             status.findings.fate != observe::EntryFate::overwritten;
        const bool sameNode = previous->node == request.node;
        if (request.kind == Write ? !inDoubt && (sameNode || mayMove) : sameNode && previous->key == request.key)
            return previous->client;
    }
    if (QString name = unusedName(request.kind); !name.isEmpty()) return name;
    const observe::ClientStatus* oldest = nullptr;
    for (const observe::ClientStatus& status : shown) {
        const auto previous = nextRequestOf(QString::fromStdString(status.name));
        const bool isWatching = status.verb == observe::ClientVerb::watch && status.error.empty();
        if (!previous || roleOf(previous->kind) != roleOf(request.kind) || m_inFlight.contains(previous->client) ||
            isWatching)
            continue;
        if (oldest == nullptr || status.changedNs < oldest->changedNs) oldest = &status;
    }
    if (oldest != nullptr) return QString::fromStdString(oldest->name);
    // After several quick commands, a client may have its response before the window shows that client at all.
    for (const auto& [client, role] : m_roles)
        if (role == roleOf(request.kind) && role != Watch && !m_inFlight.contains(client)) return client;
    return {};
}

QString StageClients::unusedName(Kind kind) const {
    const auto& own = m_actions.namedClients();
    QStringList unused;
    for (const char* name : control::kClientNames)
        if (!m_roles.contains(QLatin1String(name)) && !(own && own->statusOf(name))) unused.append(QLatin1String(name));
    const auto inRole =
        std::ranges::count_if(m_roles, [kind](const auto& client) { return client.second == roleOf(kind); });
    const bool hasRoom =
        std::ssize(control::kClientNames) - unused.size() < kUsualClients || inRole < (kind == Lock ? 2 : 1);
    return hasRoom ? unused.value(0) : QString();
}

void StageClients::sendLock(const QString& node, bool withRival) {
    QString client;
    for (const auto& [name, role] : m_roles)
        if (role == Lock && !m_inFlight.contains(name)) client = name;  // it has lost the lock, and tries again
    if (client.isEmpty()) client = unusedName(Lock);
    if (client.isEmpty())
        return m_actions.say(tr("There is no room for another client. Click a client to remove it."), {}, true);
    emit m_actions.started(true);
    m_roles[client] = Lock;
    const auto sendRival = [this, queue = &m_actions.queue()](const std::stop_token& stop) {
        QMetaObject::invokeMethod(queue, [this, queue, stop] {
            queue->add([this, stop] {
                if (!stop.stop_requested()) sendLock(leader(), false);
            });
        });
    };
    runClient(client, [=, clients = m_actions.namedClients()](const std::stop_token& stop) {
        bool needsRival = withRival;
        clients->lock(client.toStdString(), node.toStdString(), kStageRequestTimeoutMs, stop, [&] {
            if (std::exchange(needsRival, false)) sendRival(stop);
        });
    });
}

void StageClients::send(Kind kind, const QString& node) {
    // The client, the node and the value depend on the moment, so they are chosen when the command starts.
    if (m_actions.postpone([this, kind, node] { send(kind, node); })) return;
    if (kind == Lock) {
        if (m_api.readOnly())
            return m_actions.say(tr("This connection is read-only. You can allow writes from the cluster menu."), {},
                                 true);
        const bool isFirst = std::ranges::none_of(m_roles, [](const auto& client) { return client.second == Lock; });
        return m_actions.whenAllowed({}, false, [this, node, isFirst] {
            sendLock(node.isEmpty() ? (isFirst ? follower() : leader()) : node, isFirst && node.isEmpty());
        });
    }
    collectResponses();
    Request request{{}, node, kind, m_key, m_value};
    if (node.isEmpty()) request.node = kind == Watch ? follower() : leader();
    if (node.isEmpty() && kind == Read && m_lastRead &&
        observe::canAcknowledge(m_history->live(), m_roster.idOf(m_lastRead->node))) {
        request.node = m_lastRead->node;
        request.kind = m_lastRead->kind;
    }
    request.client = chooseClient(request, node.isEmpty());
    if (request.client.isEmpty())
        return m_actions.say(
            tr("This request was not sent, because all of its clients are busy. Click a client to remove it."), {},
            true);
    submit(request);
}

QVariant StageClients::settingsOf(const QString& client) const {
    const auto request = nextRequestOf(client);
    if (!request) return {};
    return QVariantMap{{QStringLiteral("kind"), static_cast<int>(request->kind)},
                       {QStringLiteral("key"), request->key},
                       {QStringLiteral("command"), commandOf(*request)},
                       {QStringLiteral("value"), request->value}};
}

void StageClients::change(const QString& client, Kind kind, const QString& key, const QString& value) {
    if (m_actions.postpone([this, client, kind, key, value] { change(client, kind, key, value); })) return;
    if (const auto request = nextRequestOf(client)) submit({client, request->node, kind, key, value});
}

void StageClients::move(const QString& client, const QString& node) {
    if (m_actions.postpone([this, client, node] { move(client, node); })) return;
    auto request = nextRequestOf(client);
    if (!request) return;
    if (request->kind == Lock) return m_actions.say(tr("A lock’s client stays with its node."), {}, false);
    request->node = node;
    submit(*request);
}

void StageClients::cancel(const QString& client) {
    if (auto request = m_inFlight.extract(client)) request.mapped().stop.request_stop();
}

void StageClients::remove(const QString& client) {
    if (m_actions.postpone([this, client] { remove(client); })) return;
    for (const auto& clients : {m_actions.namedClients(), m_mirror})
        if (clients) clients->remove(client.toStdString());
    cancel(client);
    if (m_lastRead && m_lastRead->client == client) m_lastRead.reset();
    m_roles.erase(client);
}

void StageClients::clear() {
    if (m_actions.postpone([this] { clear(); })) return;
    if (m_roles.empty() && m_history->live().clients.empty())
        return m_actions.say(tr("There are no clients."), {}, false);
    for (const char* name : control::kClientNames) remove(QLatin1String(name));
}

control::ClientRequest StageClients::build(const Request& request) const {
    namespace requests = control::requests;
    const std::string key = request.key.toStdString(), value = request.value.toStdString();
    requests::Body body = requests::Get{.key = key, .serializable = request.kind == SerializableRead};
    if (request.kind == Watch) body = requests::Watch{{key}, request.fromRevision};
    if (request.kind == Write) body = requests::Put{key, value};
    // A demo must not replace real data, so on a remote cluster it can only create a key or overwrite its own write.
    if (request.kind == Write && isRemoteCluster(m_roster))
        body = requests::Txn{{{key, value}},
                             std::pair(key, m_writtenAt.contains(request.key) ? m_writtenAt.at(request.key) : 0)};
    return {.node = request.node.toStdString(), .body = body, .client = request.client.toStdString(), .useLogin = true};
}

QString StageClients::commandOf(const Request& request) const {
    const auto& members = m_roster.endpoints();
    const auto member = std::ranges::find(members, request.node, &Roster::Endpoint::name);
    if (member == members.end() || request.kind == Lock || (request.kind == Write && isRemoteCluster(m_roster)))
        return {};
    const client::Servers servers{{member->address.toStdString()}, member->credentials};
    const std::string key = request.key.toStdString();
    return QString::fromStdString(request.kind == Write ? control::etcdctlPut(servers, key, request.value.toStdString())
                                  : request.kind == Watch
                                      ? control::etcdctlWatch(servers, key, request.fromRevision)
                                      : control::etcdctlGet(servers, key, request.kind == SerializableRead));
}

void StageClients::submit(const Request& request) {
    if (request.kind == Write && m_api.readOnly())
        return m_actions.say(tr("This connection is read-only. You can allow writes from the cluster menu."), {}, true);
    if (!request.node.isEmpty()) m_actions.whenAllowed(commandOf(request), false, [this, request] { start(request); });
}

// A client's card can show the response before its worker has returned. The next request must not wait for the worker,
// or it would go to another client, and compare with an outdated revision.
void StageClients::collectResponses() {
    QStringList finished;
    for (const auto& [client, request] : m_inFlight) {
        const auto status = m_actions.namedClients()->statusOf(client.toStdString());
        if (!status || status->sentNs == request.previousSentNs || status->phase == observe::ClientPhase::waiting)
            continue;
        if (status->verb != observe::ClientVerb::write && status->verb != observe::ClientVerb::read) continue;
        if (request.writtenKey && status->phase == observe::ClientPhase::answered)
            rememberWrite(*request.writtenKey, status->revision);
        finished.append(client);
    }
    for (const QString& client : finished) cancel(client);
}

// The revision is 0 if the compare failed. The next write then succeeds only if the key has been deleted.
void StageClients::rememberWrite(const QString& key, qint64 revision) {
    m_writtenAt[key] = revision;
    if (revision == 0)
        m_actions.say(
            tr("%1 was not written, because another program has changed it. Click the client to choose another key.")
                .arg(key),
            {}, true);
}

void StageClients::start(const Request& request) {
    emit m_actions.started(true);
    collectResponses();
    cancel(request.client);
    m_roles[request.client] = roleOf(request.kind);
    InFlight& inFlight = m_inFlight[request.client];
    if (const auto previous = m_actions.namedClients()->statusOf(request.client.toStdString()))
        inFlight.previousSentNs = previous->sentNs;
    if (request.kind == Write) inFlight.writtenKey = request.key;
    const std::stop_token stop = inFlight.stop.get_token();
    runClient(request.client, [sent = build(request), clients = m_actions.namedClients()](const auto& token) {
        (void)clients->send(sent, kStageRequestTimeoutMs, token);
    });
    m_actions.say({}, {}, false);  // clears the previous notice
    if (m_actions.both() && !m_mirror) {
        if (auto fork = control::joinCluster(m_actions.copyName().toStdString()))
            m_mirror = std::make_shared<control::NamedClients>(std::move(*fork));
        else
            m_actions.say(gui::say(fork.error()), {}, true);
    }
    if (m_mirror)
        m_actions.queue().start(CommandQueue::JobKind::request, [stop, sent = build(request), mirror = m_mirror] {
            (void)mirror->send(sent, kStageRequestTimeoutMs, stop);
            return CommandQueue::Command();
        });

    m_key = request.key;
    if (request.kind == Write) m_value = incremented(request.value);
    if (request.kind == Read || request.kind == SerializableRead) m_lastRead = request;
    emit defaultsChanged();
}

}  // namespace raftarium::gui
