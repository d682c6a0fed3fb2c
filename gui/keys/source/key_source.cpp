// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/keys/source/key_source.h"

#include "gui/keys/source/lagging_read.h"
#include "gui/keys/source/recorded_store.h"

#include <QCoreApplication>
#include <QElapsedTimer>
#include <QThreadPool>
#include <QTimer>

#include <algorithm>
#include <utility>

namespace raftarium::gui {

namespace {
constexpr qint64 kGatherAtOnceMs = 6;
constexpr std::size_t kEventsBetweenLooks = 256;  // at the clock; old events come from a file
}  // namespace

KeySource::KeySource(QObject* parent) : QObject(parent) {}

KeySource::~KeySource() = default;

bool KeySource::ready() const {
    if (!m_session) return false;
    return recorded() ? m_complete : m_session->api()->reachable();
}

// Once a frame.
void KeySource::lookForCompaction() {
    std::int64_t newest = 0;
    if (m_session && !recorded())
        for (const auto& [id, node] : m_session->history().live().nodes)
            newest = std::max(newest, node.compactRevision);
    if (std::exchange(m_compacted, newest) != newest) emit compacted();
}

std::string KeySource::adminSocket() const {
    if (!m_session || recorded() || !m_session->api()->reachable()) return {};
    for (const Roster::Endpoint& member : m_session->roster()->endpoints())
        if (member.address == m_session->api()->endpoints().front() && member.engine == control::EngineKind::raftarium)
            return member.adminSocket.toStdString();
    return {};
}

void KeySource::setSession(Session* session) {
    if (!m_session.follow(session, this)) return;
    if (session) {
        connect(session, &Session::phaseChanged, this, &KeySource::enterPhase);
        connect(session, &Session::frameAdvanced, this, &KeySource::lookForCompaction);
        connect(session->api(), &ClusterApi::endpointsChanged, this, &KeySource::changed);
        connect(session->selection(), &Selection::changed, this, &KeySource::selected);
    }
    emit sessionChanged();
    enterPhase();
}

void KeySource::enterPhase() {
    m_store.reset();
    m_gathered = 0;
    m_complete = false;
    lookForCompaction();
    emit changed();
    if (!recorded()) return;
    m_store = std::make_shared<RecordedStore>();
    QTimer::singleShot(0, this, [this] { gather(); });  // when its events are there
}

void KeySource::gather() {
    if (!recorded() || !m_store || m_complete) return;
    const observe::History& history = m_session->history();
    QElapsedTimer since;
    since.start();
    for (; m_gathered < history.size(); ++m_gathered) {
        if (m_gathered % kEventsBetweenLooks == 0 && since.elapsed() >= kGatherAtOnceMs) break;
        const observe::Event& event = history.at(m_gathered);
        if (const auto* change = std::get_if<observe::KeyChanged>(&event.kind)) m_store->add(*change);
        if (const auto* compacted = std::get_if<observe::Compacted>(&event.kind))
            m_store->compacted(compacted->revision);
    }
    m_complete = m_gathered >= history.size();
    if (m_complete)
        emit changed();
    else
        QTimer::singleShot(0, this, [this] { gather(); });
}

KeySource::Store KeySource::storeOf(client::EtcdClient& client) {
    Store out;
    out.range = [&client](const std::string& key, const client::RangeOptions& options) {
        const auto range = [&client](const auto& name, const auto& how) { return client.range(name, how); };
        return readAfterCatchUp(range, key, options);
    };
    out.past = [&client](const std::string& key, std::size_t max, const client::KeyPast* known) {
        return client::readKeyPast(client, key, max, false, known);
    };
    out.pastOfRows = [&client](const std::string& key, const client::KeyRows& rows, std::size_t max,
                               const client::KeyPast* known) {
        return client::pastOfRows(client, key, rows, max, known);
    };
    out.changes = [&client](std::int64_t from, std::size_t max) { return readChanges(client, from, max); };
    return out;
}

KeySource::Store KeySource::storeOf(const RecordedStore& store) {
    Store out;
    out.range = [&store](const std::string& key, const client::RangeOptions& options) {
        return store.range(key, options);
    };
    out.past = [&store](const std::string& key, std::size_t max, const client::KeyPast*) {
        return base::Result<client::KeyPast>(store.past(key, max));
    };
    out.changes = [&store](std::int64_t from, std::size_t) { return base::Result<KeyChanges>(store.changes(from)); };
    out.valueSize = [&store](const std::string& key, std::int64_t revision) { return store.valueSize(key, revision); };
    return out;
}

void KeySource::inPool(std::function<void()> job) { QThreadPool::globalInstance()->start(std::move(job)); }

void KeySource::inGui(std::function<void()> call) {
    QMetaObject::invokeMethod(QCoreApplication::instance(), std::move(call), Qt::QueuedConnection);
}

}  // namespace raftarium::gui
