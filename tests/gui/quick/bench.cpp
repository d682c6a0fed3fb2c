// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "tests/gui/quick/bench.h"

#include "cluster/common/base/clock.h"
#include "cluster/observe/store_comparison.h"
#include "gui/kit/theme/shape_item.h"
#include "gui/session/models/text/say.h"
#include "tests/observe/synthetic_cluster.h"

#include <QFileInfo>
#include <QQmlEngine>

namespace raftarium::testing {

using observe::TimeNs;

Bench::~Bench() { close(); }

void Bench::reset() {
    m_link.reset();
    m_lastContent = std::move(m_content);
    m_last = std::move(m_session);
    m_cluster = std::make_shared<FakeCluster>();
}

gui::WindowContent* Bench::newContent() {
    m_content = std::make_unique<gui::WindowContent>(*m_session, [this] { return m_now; });
    QQmlEngine::setObjectOwnership(m_content.get(), QQmlEngine::CppOwnership);
    return m_content.get();
}

void Bench::close() {
    m_link.reset();
    m_directory.reset();
}

void Bench::model(double seconds, int nodes) {
    reset();
    SyntheticOptions options;
    options.nodes = nodes;
    m_now = options.startNs + static_cast<TimeNs>(seconds * 1e9);
    m_session = std::make_unique<gui::Session>([this] { return m_now; });
    m_session->startLive(QStringLiteral("model"), m_cluster);
    std::vector<observe::Event> events;
    for (observe::Event& event : synthesize(options))
        if (event.atNs <= m_now) events.push_back(std::move(event));
    m_session->post(std::move(events));
    m_session->advance(0.016);
    emit sessionChanged();
}

void Bench::recording() {
    reset();
    m_session = std::make_unique<gui::Session>([this] { return m_now; });
    m_session->startReplay(QStringLiteral("lecture"), synthesize({}));
    m_session->advance(0.016);
    emit sessionChanged();
}

bool Bench::nodeProgramIsBuilt() const {
    return QFileInfo::exists(qEnvironmentVariable("RAFTARIUM_BIN") + QStringLiteral("/raftarium-node"));
}

bool Bench::real(int nodes, int quotaMib) {
    reset();
    m_directory.emplace();
    if (!m_directory->isValid()) return false;
    qputenv("XDG_DATA_HOME", m_directory->filePath(QStringLiteral("data")).toUtf8());
    qputenv("XDG_RUNTIME_DIR", m_directory->path().toUtf8());
    m_session = std::make_unique<gui::Session>([] { return base::SystemClock().monotonicNow(); });
    m_link = std::make_unique<gui::ClusterLink>(m_session.get());
    gui::OpenRequest request;
    request.name = "quick";
    request.create.nodes = nodes;
    request.create.pace = control::PacePreset::etcd;
    request.create.quotaBytes = std::int64_t{quotaMib} << 20;
    request.firstWrites = false;
    m_link->open(request);
    emit sessionChanged();
    return true;
}

QString Bench::file(const QString& name) const { return m_directory ? m_directory->filePath(name) : QString(); }

void Bench::lease(const QString& key, const QString& value, int seconds) {
    m_session->api()->run<bool>(
        this,
        [key = key.toStdString(), value = value.toStdString(), seconds](client::EtcdClient& client) {
            const auto granted = client.leaseGrant(seconds);
            client::PutOptions options;
            if (granted) options.lease = granted->id;
            return granted.ok() && client.put(key, value, options).ok();
        },
        [](bool) {});
}

void Bench::write(const QString& key, int times, int bytes, bool numbered) {
    m_session->api()->run<bool>(
        this,
        [key = key.toStdString(), times, numbered,
         value = std::string(static_cast<std::size_t>(bytes), 'x')](client::EtcdClient& client) {
            for (int i = 0; i < times; ++i)
                if (!client.put(numbered ? key + std::to_string(i) : key, value).ok()) return false;
            return true;
        },
        [](bool) {});
}

double Bench::revision() {
    const auto response = client::EtcdClient::create(m_session->api()->clientOptions())->range("any");
    if (response) return static_cast<double>(response->header.revision);
    qjsEngine(this)->throwError(gui::say(response.error()));
    return 0;
}

void Bench::holdMessage(const QString& from, const QString& to) {
    const observe::NodeId sender = m_session->roster()->idOf(from), receiver = m_session->roster()->idOf(to);
    const observe::Message message{
        .key = {sender, 1, 1'000'000}, .kind = observe::MessageKind::append, .from = sender, .to = receiver};
    m_now += 1'000'000'000;
    m_session->post({{m_now - 500'000'000, sender, 0, observe::MessageDelayed{message, 0, false}}});
    m_session->advance(2);  // the playhead has time to follow
}

void Bench::slowLink(const QString& from, const QString& to) {
    const observe::NodeId sender = m_session->roster()->idOf(from);
    observe::FaultsChanged faults;
    faults.links.push_back({.from = sender, .to = m_session->roster()->idOf(to), .delayNs = 2'000'000'000});
    m_session->post({{m_now, sender, 0, faults}});
    pass(2);
}

void Bench::pass(double seconds) {
    m_now += static_cast<TimeNs>(seconds * 1e9);
    m_session->advance(seconds);
}

void Bench::twoLeaders() {
    constexpr std::uint64_t kTerm = 70;
    const auto& nodes = m_session->roster()->nodes();
    std::vector<observe::Event> events;
    for (std::size_t i = 0; i < 2; ++i) {
        const observe::RoleChanged role{observe::Role::leader, kTerm, nodes[i].id, observe::RoleCause::voteWon, 0};
        events.push_back({m_now + static_cast<TimeNs>(i) * 100'000'000, nodes[i].id, 1'000'000, role});
    }
    m_session->post(std::move(events));
    pass(1);
}

void Bench::setStoreDamaged(bool damaged) {
    const auto& nodes = m_session->roster()->nodes();
    observe::ActionTaken damage;
    damage.json = R"({"action":"damageStore"})";
    observe::StoreComparison match{observe::StoreComparison::Basis::hashes, 1, {}, false};
    match.groups.push_back({7, {nodes[0].id, nodes[1].id}});
    m_session->post({damaged ? observe::Event{m_now, nodes[0].id, 0, damage} : observe::eventOf(match, m_now)});
    pass(1);
}

void Bench::setHashingDenied(bool denied) {
    using Reason = observe::HashGap::Reason;
    m_session->post({observe::eventOf(observe::HashGap{denied ? Reason::denied : Reason::none, {}}, m_now)});
    pass(1);
}

QStringList Bench::done() const {
    QStringList words;
    for (const std::string& one : m_cluster->done()) words.append(QString::fromStdString(one));
    return words;
}

QRectF Bench::drawnText(QQuickItem* item, const QString& start) const {
    auto* drawing = qobject_cast<gui::ShapeItem*>(item);
    if (!drawing) return {};
    drawing->ensurePolished();
    for (const gui::LetteredText& text : drawing->shapes().texts())
        if (text.text.startsWith(start)) return text.box;
    return {};
}

}  // namespace raftarium::testing
