// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "tests/control/proxy/proxy_fixture.h"

#include "cluster/common/base/check.h"
#include "tests/ports/free_ports.h"

namespace raftarium::test {
namespace {

class RecordingObserver final : public evidence::NodeObserver {
public:
    RecordingObserver(ProxiedMember& owner, std::uint64_t incarnation) : m_owner(owner), m_incarnation(incarnation) {}
    void onSent(const raft::Message& message, const telemetry::MessageKey&) override { record({true, message}); }
    void onReceived(const raft::Message& message, const telemetry::MessageKey&) override { record({false, message}); }
    void finish() override { m_owner.host.publish({0, 0, 0, telemetry::LogTruncated{}}); }
    telemetry::FullState state() const override {
        telemetry::FullState state;
        state.version = "3.5.99";
        state.incarnation = m_incarnation;
        return state;
    }

private:
    void record(ProxiedMember::Observed call) {
        const std::lock_guard lock(m_owner.mutex);
        m_owner.calls.push_back(std::move(call));
    }

    ProxiedMember& m_owner;
    const std::uint64_t m_incarnation;
};

}  // namespace

AdminRecorder::AdminRecorder(const std::string& socket) : m_control(client::ControlClient::create("unix:" + socket)) {
    const auto record = [this](std::uint64_t, std::vector<telemetry::Event> events) {
        const std::lock_guard lock(m_mutex);
        m_events.insert(m_events.end(), events.begin(), events.end());
    };
    m_stream = client::TelemetryStream::open("unix:" + socket, 0, {record, nullptr});
}

std::vector<telemetry::Event> AdminRecorder::events() const {
    const std::lock_guard lock(m_mutex);
    return m_events;
}

std::vector<telemetry::Message> AdminRecorder::held() {
    const auto state = m_control->state();
    return state ? state->held : std::vector<telemetry::Message>();
}

ProxiedMember::ProxiedMember(raft::NodeId id, const QTemporaryDir& directory, const tls::Settings& tls, int pid) {
    const std::string prefix = tls.given() ? "https://127.0.0.1:" : "http://127.0.0.1:";
    url = prefix + std::to_string(freePort());
    options.node.id = id;
    options.node.pid = pid;
    options.listenUrl = url;
    options.targetUrl = prefix + std::to_string(freePort());
    options.adminSocket = directory.path().toStdString() + "/admin" + std::to_string(id);
    options.notesDirectory = directory.path().toStdString() + "/notes";
    options.peerTls = tls;
    member = std::make_unique<FakeMember>(id, options.targetUrl, tls);
    const auto makeObserver = [this](const evidence::ObservedNode& node, evidence::NodeObserver::Host given) {
        host = std::move(given);
        return std::make_unique<RecordingObserver>(*this, node.incarnation);
    };
    auto started = proxy::Proxy::start(options, makeObserver, [](const std::string&) {});
    RAFTARIUM_CHECK_MSG(started.ok(), started.error().text);
    proxy = std::move(*started);
    admin = std::make_unique<AdminRecorder>(options.adminSocket);
    RAFTARIUM_CHECK(
        QTest::qWaitFor([this] { return !admin->all<telemetry::Shared<telemetry::FullState>>().empty(); }, 60'000));
}

ProxiedMember::~ProxiedMember() = default;

std::vector<ProxiedMember::Observed> ProxiedMember::observed() const {
    const std::lock_guard lock(mutex);
    return calls;
}

bool connectStreams(ProxiedMember& first, ProxiedMember& second) {
    first.member->follow(second.options.node.id, second.url);
    second.member->follow(first.options.node.id, first.url);
    return QTest::qWaitFor([&] { return first.member->openReaders() == 2 && second.member->openReaders() == 2; },
                           60'000);
}

bool setLink(ProxiedMember& from, ProxiedMember& to, telemetry::LinkFaults faults) {
    faults.from = from.options.node.id;
    faults.to = to.options.node.id;
    return to.admin->control().setLinkFaults({{faults.from, faults.to, faults.cut}}).ok() &&
           from.admin->control().setLinkFaults({faults}).ok();
}

raft::Message peerMessage(raft::MessageType type, raft::NodeId from, raft::NodeId to, raft::Index index) {
    raft::Message message;
    message.type = type;
    message.from = from;
    message.to = to;
    message.term = message.logTerm = 3;
    message.index = index;
    if (type == raft::MessageType::app)
        message.entries.push_back({3, index + 1, raft::EntryType::normal, base::Bytes("v" + std::to_string(index))});
    return message;
}

std::vector<raft::Index> indexesOf(const std::vector<raft::Message>& messages) {
    std::vector<raft::Index> indexes;
    for (const raft::Message& message : messages) indexes.push_back(message.index);
    return indexes;
}

}  // namespace raftarium::test
