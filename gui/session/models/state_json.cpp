// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/session/models/state_json.h"

#include "gui/session/models/text/role_text.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>

#include <array>

namespace raftarium::gui {

namespace {

QString hex(std::uint64_t id) { return QString::number(id, 16); }

// Maps each known facet to its source, as in {"role": "wire", "log": "disk"}.
QJsonObject evidenceJson(const observe::Evidence& evidence) {
    static constexpr std::array<const char*, telemetry::kFacetCount> kFacets{
        "role",     "vote", "log",   "durableIndex", "commitIndex", "appliedIndex", "progress",
        "messages", "pace", "timer", "rules",        "requests",    "store",        "internals"};
    static constexpr std::array kSources{"reported", "wire", "disk", "polled", "watched"};
    QJsonObject json;
    for (std::size_t facet = 0; facet < kFacets.size(); ++facet)
        if (const auto source = evidence.sourceOf(static_cast<observe::Facet>(facet)))
            json[QLatin1String(kFacets[facet])] = QLatin1String(kSources.at(static_cast<std::size_t>(*source)));
    return json;
}

// {"kind": "entry", "index": 17, "term": 4}; null if nothing is selected.
struct SelectionJson {
    QJsonValue operator()(std::monostate) const { return {}; }
    QJsonValue operator()(const observe::EventRef& ref) const {
        return QJsonObject{{QStringLiteral("kind"), QStringLiteral("event")},
                           {QStringLiteral("node"), hex(ref.node)},
                           {QStringLiteral("sequence"), static_cast<qint64>(ref.sequence)}};
    }
    QJsonValue operator()(const telemetry::MessageKey&) const {
        return QJsonObject{{QStringLiteral("kind"), QStringLiteral("message")}};
    }
    QJsonValue operator()(const observe::EntryRef& ref) const {
        return QJsonObject{{QStringLiteral("kind"), QStringLiteral("entry")},
                           {QStringLiteral("index"), static_cast<qint64>(ref.index)},
                           {QStringLiteral("term"), static_cast<qint64>(ref.term)}};
    }
    QJsonValue operator()(const observe::RequestRef& ref) const {
        return QJsonObject{{QStringLiteral("kind"), QStringLiteral("request")}, {QStringLiteral("id"), hex(ref.id)}};
    }
    QJsonValue operator()(const observe::RevisionRef& ref) const {
        return QJsonObject{{QStringLiteral("kind"), QStringLiteral("revision")},
                           {QStringLiteral("main"), static_cast<qint64>(ref.main)},
                           {QStringLiteral("sub"), static_cast<qint64>(ref.sub)}};
    }
    QJsonValue operator()(const observe::WalRecordRef& ref) const {
        return QJsonObject{{QStringLiteral("kind"), QStringLiteral("record")},
                           {QStringLiteral("node"), hex(ref.node)},
                           {QStringLiteral("segment"), static_cast<qint64>(ref.segment)},
                           {QStringLiteral("offset"), static_cast<qint64>(ref.offset)}};
    }
    QJsonValue operator()(const observe::WatchEventRef& ref) const {
        return QJsonObject{{QStringLiteral("kind"), QStringLiteral("watch event")},
                           {QStringLiteral("node"), hex(ref.node)},
                           {QStringLiteral("watcher"), static_cast<qint64>(ref.watcher)},
                           {QStringLiteral("main"), static_cast<qint64>(ref.revision.main)},
                           {QStringLiteral("sub"), static_cast<qint64>(ref.revision.sub)}};
    }
};

}  // namespace

QByteArray stateJson(const Session& session, const QJsonObject& window) {
    QJsonArray nodes;
    for (const Roster::Node& ref : session.roster()->nodes()) {
        QJsonObject node{{QStringLiteral("name"), ref.name}};
        if (const observe::NodeState* found = session.view().node(ref.id)) {
            const observe::NodeState& state = *found;
            node[QStringLiteral("role")] = roleWord(state.role);
            node[QStringLiteral("process")] = processWord(state.process);
            node[QStringLiteral("known")] = state.known;
            node[QStringLiteral("term")] = static_cast<qint64>(state.term);
            node[QStringLiteral("commit")] = static_cast<qint64>(state.log.commitIndex);
            node[QStringLiteral("version")] = QString::fromStdString(state.version);
            node[QStringLiteral("evidence")] = evidenceJson(state.evidence);
        }
        nodes.append(node);
    }
    static const char* const phases[] = {"empty", "opening", "live", "replay", "failed", "offline"};
    static const char* const modes[] = {"following", "playing", "paused"};
    QJsonObject state{{QStringLiteral("cluster"), session.clusterName()},
                      {QStringLiteral("phase"), QLatin1String(phases[session.phase()])},
                      {QStringLiteral("mode"), QLatin1String(modes[session.player()->mode()])},
                      {QStringLiteral("term"), static_cast<qint64>(session.view().term)},
                      {QStringLiteral("leader"), session.summary()->leaderName()},
                      {QStringLiteral("commit"), static_cast<qint64>(session.summary()->commitIndex())},
                      {QStringLiteral("revision"), static_cast<qint64>(session.summary()->revision())},
                      {QStringLiteral("events"), static_cast<qint64>(session.history().size())},
                      {QStringLiteral("caption"), FeedModel::translated(session.frameCaption().text)},
                      {QStringLiteral("error"), session.phase() == Session::Failed ? session.phaseText() : QString()},
                      {QStringLiteral("nodes"), nodes}};
    if (session.phase() == Session::Offline) {
        const OfflineSource& offline = *session.offline();
        state[QStringLiteral("revision")] = static_cast<qint64>(offline.info().revision);
        state[QStringLiteral("error")] = offline.error();
        state[QStringLiteral("paths")] = QJsonArray::fromStringList(offline.paths());
    }
    const Player& player = *session.player();
    state[QStringLiteral("seconds")] = static_cast<double>(player.atNs() - player.beginNs()) / 1e9;
    state[QStringLiteral("selected")] = session.roster()->selected();
    state[QStringLiteral("selection")] = std::visit(SelectionJson{}, session.selection()->subject());
    for (auto part = window.begin(); part != window.end(); ++part) state[part.key()] = part.value();
    return QJsonDocument(state).toJson(QJsonDocument::Compact);
}

}  // namespace raftarium::gui
