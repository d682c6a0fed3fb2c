// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/workspaces/keys/source/key_source.h"

#include "cluster/control/keys/offline_reader.h"
#include "cluster/control/keys/recorded_reader.h"
#include "cluster/control/plan/plan_sources.h"

#include <QElapsedTimer>
#include <QTimer>

#include <algorithm>

namespace raftarium::gui {

namespace {
constexpr qint64 kIndexSliceMs = 6;
constexpr std::size_t kEventsPerClockCheck = 256;
}  // namespace

KeySource::KeySource(QObject* parent) : SessionModel(parent) {}

KeySource::~KeySource() = default;

double KeySource::offlineRevision() const {
    return offline() && m_reader ? static_cast<double>(session()->offline()->info().revision) : 0;
}

double KeySource::databaseRevision() const {
    return offline() && m_reader ? static_cast<double>(session()->offline()->info().databaseRevision) : 0;
}

bool KeySource::incomplete() const { return offline() && m_reader && session()->offline()->info().incomplete; }

bool KeySource::remote() const {
    return live() && std::ranges::any_of(session()->roster()->endpoints(),
                                         [](const Roster::Endpoint& member) { return !member.can().localProcess; });
}

void KeySource::setKeyPrefix(const QString& prefix) {
    if (!live()) return;
    std::vector<Roster::Endpoint> endpoints = session()->roster()->endpoints();
    for (Roster::Endpoint& endpoint : endpoints) endpoint.credentials.keyPrefix = prefix.toStdString();
    session()->setEndpoints(std::move(endpoints));
}

KeySource::ReaderFactory KeySource::readerFactory() const {
    if (live())
        return [servers = m_api.clientOptions()](bool serializable) {
            return control::clusterReader(servers, serializable);
        };
    return [reader = m_reader](bool) {
        return [reader](const std::string& key, const client::RangeOptions& options) {
            return reader->range(key, options);
        };
    };
}

void KeySource::chooseMember() {
    if (!session()) return m_api.setEndpoints({});
    const ClusterApi& all = *session()->api();
    m_api.setClock(all.clock());
    m_api.setEndpoints(all.endpoints().mid(0, 1), all.credentials());
    if (!m_api.reachable()) return;
    const QString before = std::exchange(m_lastAddress, m_api.endpoints().front());
    if (!before.isEmpty() && before != m_lastAddress) emit memberChanged();
}

const Roster::Endpoint* KeySource::endpoint() const {
    if (!live() || !m_api.reachable()) return nullptr;
    const auto& members = session()->roster()->endpoints();
    const auto found = std::ranges::find(members, m_api.endpoints().front(), &Roster::Endpoint::address);
    return found == members.end() ? nullptr : &*found;
}

QString KeySource::member() const { return endpoint() != nullptr ? endpoint()->name : QString(); }

void KeySource::followEndpoints() {
    chooseMember();
    if (session()->api()->credentials().keyPrefix != m_keyPrefix) detectReplacement();
    emit changed();
}

void KeySource::setPinnedRevision(double revision) {
    if (!m_selection || revision == pinnedRevision()) return;
    m_selection->state.pinnedRevision = static_cast<std::int64_t>(revision);
    emit m_selection->pinnedRevisionChanged();
}

void KeySource::updateCompactRevision() {
    std::int64_t newest = offline() && m_reader ? session()->offline()->info().compactRevision : 0;
    if (live())
        for (const auto& [id, node] : session()->history().live().nodes)
            newest = std::max(newest, node.compactRevision);
    if (std::exchange(m_compacted, newest) != newest) emit compacted();
}

// Returns the admin socket of the node that receives the reads, or nothing if that is not a Raftarium node.
std::string KeySource::adminSocket() const {
    const Roster::Endpoint* node = endpoint();
    return node != nullptr && node->can().storeInternals ? node->adminSocket.toStdString() : std::string();
}

void KeySource::followSession() {
    if (m_selection) m_selection->disconnect(this);
    m_selection = session() ? KeySelection::of(session()) : nullptr;
    if (session()) {
        connect(session(), &Session::phaseChanged, this, &KeySource::openStore);
        connect(session()->offline(), &OfflineSource::storeChanged, this, &KeySource::openStore);
        connect(session(), &Session::recordingRead, this, &KeySource::indexRecording);
        connect(session(), &Session::frameAdvanced, this, &KeySource::updateCompactRevision);
        connect(session()->api(), &ClusterApi::endpointsChanged, this, &KeySource::followEndpoints);
        connect(session()->selection(), &Selection::changed, this, &KeySource::selected);
        connect(session()->links(), &CrossLinks::changed, this,
                &KeySource::selected);  // its revision may be found later
        connect(m_selection, &KeySelection::overviewRequested, this, &KeySource::overviewRequested);
        connect(m_selection, &KeySelection::pinnedRevisionChanged, this, &KeySource::pinnedRevisionChanged);
    }
    openStore();
    emit pinnedRevisionChanged();
}

void KeySource::openStore() {
    chooseMember();
    m_reader.reset();
    m_recording = recorded() ? std::make_shared<keys::RecordedStore>() : nullptr;
    m_indexedEvents = 0;
    const auto preview = offline() ? session()->offline()->preview() : nullptr;
    if (offline() && (preview || session()->offline()->readable()))
        m_reader = std::make_shared<keys::OfflineReader>(preview ? preview : session()->offline()->store());
    if (std::exchange(m_previewing, preview != nullptr)) m_store.clear();  // what was read is incomplete
    detectReplacement();
    updateCompactRevision();
    emit changed();
    if (m_recording) QTimer::singleShot(0, this, &KeySource::indexRecording);
}

void KeySource::detectReplacement() {
    m_keyPrefix = session() ? session()->api()->credentials().keyPrefix : std::string();
    QString store;
    if (session())
        store = session()->clusterName() + u'\n' + keyPrefixText() + u'\n' +
                (recorded() ? QStringLiteral("recording") : session()->offline()->path()) + u'\n' +
                QString::number(session()->time()->clock()->rewinds() / 2);  // revisions are reused after a rewind
    if (m_selection && m_selection->state.store != store) {
        m_selection->state = {};
        m_selection->state.store = store;
        emit m_selection->pinnedRevisionChanged();
    }
    if (std::exchange(m_store, store) != store) emit replaced();
}

void KeySource::indexRecording() {
    if (!recorded() || !m_recording || session()->readShare() < 1) return;
    const observe::History& history = session()->history();
    QElapsedTimer since;
    since.start();
    for (; m_indexedEvents < history.size(); ++m_indexedEvents) {
        if (m_indexedEvents % kEventsPerClockCheck == 0 && since.elapsed() >= kIndexSliceMs) {
            QTimer::singleShot(0, this, &KeySource::indexRecording);
            return;
        }
        const observe::Event& event = history.at(m_indexedEvents);
        if (const auto* change = std::get_if<observe::KeyChanged>(&event.kind)) m_recording->add(*change);
        if (const auto* compacted = std::get_if<observe::Compacted>(&event.kind))
            m_recording->compacted(compacted->revision);
    }
    m_reader = std::make_shared<keys::RecordedReader>(std::exchange(m_recording, nullptr));
    emit changed();
}

void KeySource::setRecovered(std::shared_ptr<const inspect::StoreHistory> history) {
    const auto extent = [this] {
        return m_recovered ? std::pair(m_recovered->info().oldestRevision, m_recovered->info().compactRevision)
                           : std::pair<std::int64_t, std::int64_t>();
    };
    const auto before = extent();
    m_recovered =
        history && history->info().oldestRevision < history->info().compactRevision ? std::move(history) : nullptr;
    if (extent() != before) emit recoveredChanged();
}

}  // namespace raftarium::gui
