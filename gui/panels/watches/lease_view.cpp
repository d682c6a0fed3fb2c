// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/panels/watches/lease_view.h"

#include "cluster/common/base/lease_id.h"
#include "cluster/control/client/denial.h"
#include "cluster/observe/store_events.h"
#include "gui/session/models/node_knowledge.h"
#include "gui/session/models/text/byte_text.h"
#include "gui/session/models/text/say.h"
#include "gui/session/models/text/time_text.h"

#include <algorithm>
#include <utility>

namespace raftarium::gui {

using observe::TimeNs;

namespace {

constexpr std::size_t kLeasesAsked = 50, kRemotePage = 12;
constexpr std::size_t kKeysShown = 100, kNotesShown = 50;
constexpr qint64 kKeysEachMs = 1000;  // a question to the cluster for each lease
constexpr qint64 kRemoteEachMs = 3000;

double secondsOf(TimeNs ns) { return static_cast<double>(ns) / 1e9; }
QString hexOf(std::int64_t lease) { return QString::fromStdString(base::leaseIdText(lease)); }

}  // namespace

LeaseView::LeaseView(QObject* parent) : PlayheadFollower(parent) {}

void LeaseView::opened(Session* session) {
    const QString cluster = session ? session->clusterName() : QString();
    if (cluster == m_cluster) return;
    m_cluster = cluster;
    m_poll = {};
    m_first = 0;
    m_deniedKeys.clear();
    m_knownAt.invalidate();
    m_askedRevision = -1;
    choose({});
}

void LeaseView::refresh() {
    const std::vector<std::int64_t> before = std::exchange(m_ids, {});
    const bool countedByEtcd = isCountedByEtcd();
    m_foreign = countedByEtcd && showsNow();
    m_hidden = countedByEtcd && !showsNow();
    m_leases.show(m_foreign ? answered() : m_hidden ? std::vector<LeaseRow>() : reported());
    // A person who grants a lease wants to do something with it.
    const auto isNew = [&](std::int64_t id) { return std::find(before.begin(), before.end(), id) == before.end(); };
    if (const auto granted = std::find_if(m_ids.begin(), m_ids.end(), isNew); m_granting && granted != m_ids.end()) {
        m_granting = false;
        m_chosen = hexOf(*granted);
    }
    if (showsNow()) askKeys();
    fillChosen();
    emit changed();
}

// The leader tracks the TTLs. While there is none, any node may have been the last leader.
bool LeaseView::isCountedByEtcd() const {
    const Roster& roster = *session()->roster();
    const observe::ClusterState& view = session()->view();
    const auto hidesLeases = [&](observe::NodeId id) {
        return !providesFacet(roster, view, id, observe::Facet::internals);
    };
    if (view.leader != 0) return hidesLeases(view.leader);
    return std::ranges::any_of(roster.nodes(), hidesLeases, &Roster::Node::id);
}

// As the members report them: the leader alone counts; the others know the leases without their deadlines. One that
// does not run may still know some that have ended.
std::vector<LeaseRow> LeaseView::reported() {
    const observe::ClusterState& view = session()->view();
    const observe::NodeState* teller = view.node(view.leader);
    const auto worth = [](const observe::NodeState& node) {
        return std::pair(node.process == observe::ProcessState::running, !node.leases.empty());
    };
    for (const auto& [id, node] : view.nodes)
        if (teller == nullptr || (view.leader == 0 && worth(node) > worth(*teller))) teller = &node;
    m_counter = teller != nullptr && teller->id == view.leader ? session()->roster()->nameOf(view.leader) : QString();
    std::vector<LeaseRow> leases;
    if (teller == nullptr) return leases;
    const TimeNs at = session()->player()->atNs();
    for (const auto& [id, lease] : teller->leases) {
        m_ids.push_back(id);
        leases.push_back({hexOf(id), static_cast<double>(lease.ttlSeconds),
                          std::max(0.0, secondsOf(lease.deadlineNs - at)), lease.deadlineNs != 0, keyCountOf(id)});
    }
    // An expired lease and its keys last until the revocation is applied, although the leader has stopped timing it.
    const auto isLevel = [teller](const auto& other) {
        return other.first != teller->id && other.second.process == observe::ProcessState::running &&
               other.second.log.appliedIndex == teller->log.appliedIndex;
    };
    if (const auto other = std::ranges::find_if(view.nodes, isLevel); other != view.nodes.end())
        for (const auto& [id, lease] : other->second.leases)
            if (!teller->leases.contains(id)) {
                m_ids.push_back(id);
                leases.push_back({hexOf(id), static_cast<double>(lease.ttlSeconds), 0.0, true, keyCountOf(id)});
            }
    return leases;
}

// A real etcd reports nothing, but answers.
std::vector<LeaseRow> LeaseView::answered() {
    m_counter = session()->roster()->nameOf(session()->view().leader);
    const double since = m_knownAt.isValid() ? static_cast<double>(m_knownAt.elapsed()) / 1000 : 0;
    std::vector<LeaseRow> leases;
    for (const auto& [id, polled] : m_poll.leases) {
        const client::LeaseInfo& lease = polled.info;
        if (lease.ttl < 0) continue;  // it has ended
        m_ids.push_back(id);
        leases.push_back({hexOf(id), static_cast<double>(lease.grantedTtl),
                          std::max(0.0, static_cast<double>(lease.ttl) - since), true, keyCountOf(id)});
    }
    return leases;
}

bool LeaseView::there() const {
    const auto& rows = m_leases.rows();
    return std::any_of(rows.begin(), rows.end(), [this](const LeaseRow& row) { return row.name == m_chosen; });
}

std::size_t LeaseView::pageSize() const { return isRemoteCluster(*session()->roster()) ? kRemotePage : kLeasesAsked; }

int LeaseView::keyCountOf(std::int64_t id) const {
    const auto found = m_poll.leases.find(id);
    const bool known = showsNow() && found != m_poll.leases.end() && found->second.hasKeys;
    return known ? static_cast<int>(found->second.info.keys.size()) : -1;
}

void LeaseView::askKeys() {
    ClusterApi& api = *session()->api();
    if (m_polling || !api.reachable()) return;
    if (std::exchange(m_credentials, api.credentials()) != api.credentials()) {
        m_poll.error.reset();
        m_deniedKeys.clear();
    }
    const std::int64_t revision = session()->view().revision;
    const auto isKnown = [this](std::int64_t id) { return m_poll.leases.contains(id); };
    const bool allKnown = std::all_of(m_ids.begin(), m_ids.end(), isKnown) || m_poll.leases.size() >= kLeasesAsked;
    if (denied() || (!m_foreign && (m_ids.empty() || (revision == m_askedRevision && allKnown)))) return;
    // The list of leases cannot be paged, so a long one is requested less often.
    const bool remote = isRemoteCluster(*session()->roster());
    const qint64 intervalMs = remote ? kRemoteEachMs + static_cast<qint64>(m_poll.total / 4) : kKeysEachMs;
    if (m_askedAt.isValid() && m_askedAt.elapsed() < intervalMs) return;
    m_askedRevision = revision;
    LeaseQuery query{std::nullopt, m_foreign ? m_first : 0, pageSize(), !remote && m_deniedKeys.empty()};
    if (!m_foreign) query.ids = m_ids;
    const auto selected = base::parseAnyLeaseId(m_chosen.toStdString());
    if (selected && !m_deniedKeys.contains(*selected)) query.selected = *selected;
    m_polling = true;
    m_askedAt.start();
    api.run<LeasePoll>(
        this, [query](client::EtcdClient& client) { return pollLeases(client, query); },
        [this, query, cluster = m_cluster](LeasePoll poll) {
            m_polling = false;
            if (cluster != m_cluster) return;
            if (m_first == query.first) m_first = poll.first;
            take(std::move(poll), query.allKeys ? 0 : query.selected);
        });
}

// `selected` is the only lease whose keys were requested, or 0 if those of all leases were.
void LeaseView::take(LeasePoll poll, std::int64_t selected) {
    if (poll.keysDenied) m_deniedKeys.insert(selected);
    m_poll = std::move(poll);
    m_knownAt.start();
    if (m_askedAt.isValid()) m_askedAt.start();  // a slow cluster still gets a full pause
    refreshNow();
}

QString LeaseView::whyUnknown() const {
    if (m_hidden) return tr("etcd does not report its leases, so they can be listed only in the live view.");
    if (!m_foreign || !session()) return {};
    if (!session()->api()->reachable()) return tr("No member is reachable.");
    return m_knownAt.isValid() ? QString() : tr("Waiting for the list of leases…");
}

QString LeaseView::error() const { return m_foreign && m_poll.error ? say(*m_poll.error) : QString(); }

bool LeaseView::denied() const { return m_poll.error && client::isDenial(*m_poll.error); }

bool LeaseView::keysDenied() const {
    const auto selected = base::parseAnyLeaseId(m_chosen.toStdString());
    return selected && m_deniedKeys.contains(*selected);
}

QString LeaseView::pageText() const {
    if (!m_foreign || !session() || m_poll.total <= pageSize()) return {};
    return tr("Leases %1–%2 of %3")
        .arg(m_poll.first + 1)
        .arg(std::min(m_poll.total, m_poll.first + pageSize()))
        .arg(m_poll.total);
}

void LeaseView::turnPage(int pages) {
    if (!session() || m_poll.total == 0) return;
    const auto size = static_cast<std::int64_t>(pageSize());
    const std::int64_t count = (static_cast<std::int64_t>(m_poll.total) + size - 1) / size;
    const std::int64_t page = (static_cast<std::int64_t>(m_first) / size + pages % count + count) % count;
    m_first = static_cast<std::size_t>(page * size);
    choose({});
    retry();
}

void LeaseView::retry() {
    m_poll.error.reset();
    m_askedAt.invalidate();
    refreshNow();
}

void LeaseView::fillChosen() {
    std::vector<LeaseKeyRow> keyRows;
    std::vector<LeaseNoteRow> noteRows;
    m_keyCount = 0;
    if (const auto id = base::parseAnyLeaseId(m_chosen.toStdString())) {
        const std::int64_t lease = *id;
        const TimeNs at = session()->player()->atNs();
        const std::vector<std::string> keys = keyCountOf(lease) >= 0
                                                  ? m_poll.leases.at(lease).info.keys
                                                  : observe::leaseKeys(session()->history(), lease, at);
        m_keyCount = static_cast<int>(keys.size());
        for (std::size_t i = 0; i < std::min(keys.size(), kKeysShown); ++i) keyRows.push_back({textOfBytes(keys[i])});
        noteRows = notesOf(observe::leaseNotes(session()->history(), lease, at));
    }
    m_keys.show(std::move(keyRows));
    m_notes.show(std::move(noteRows));
}

std::vector<LeaseNoteRow> LeaseView::notesOf(const std::vector<observe::LeaseNote>& notes) const {
    std::vector<LeaseNoteRow> rows;
    for (std::size_t i = 0; i < std::min(notes.size(), kNotesShown); ++i) {
        const observe::LeaseNote& note = notes[i];
        QString jump;
        for (std::size_t older = i + 1; older < notes.size() && jump.isEmpty(); ++older) {
            const TimeNs before = notes[older].change.lease.deadlineNs, after = note.change.lease.deadlineNs;
            if (after != 0 && before > note.atNs)
                jump = tr("%1 → %2").arg(durationText(before - note.atNs), durationText(after - note.atNs));
        }
        rows.push_back({timeText(note.atNs - session()->player()->beginNs(), 1), noteText(note.change, note.node),
                        std::move(jump)});
    }
    return rows;
}

QString LeaseView::noteText(const observe::LeaseChanged& change, observe::NodeId node) const {
    const QString seconds = QString::number(change.lease.ttlSeconds), who = session()->roster()->nameOf(node);
    switch (change.kind) {
        case observe::LeaseChange::granted:
            return tr("The lease was granted with a TTL of %1 s.").arg(seconds);
        case observe::LeaseChange::renewed:
            return tr("A client renewed the lease, resetting its TTL to %1 s.").arg(seconds);
        case observe::LeaseChange::deadlineMoved:
            return change.cause == observe::LeaseCause::expirySpread
                       ? tr("The lease was extended to prevent too many leases from expiring at once.")
                       : tr("The new leader, %1, does not know how much time has passed, so it resets the TTL or "
                            "resumes the countdown from the last checkpoint.")
                             .arg(who);
        case observe::LeaseChange::checkpoint:
            return tr("The leader checkpointed the remaining TTL (%1 s) in the log.").arg(seconds);
        case observe::LeaseChange::revoked:
            return tr("The lease was revoked, deleting %n keys.", "", static_cast<int>(change.lease.keys));
        case observe::LeaseChange::expired:
            return tr("The lease expired.");
    }
    return {};
}

void LeaseView::choose(const QString& id) {
    if (id == m_chosen) return;
    m_chosen = id;
    if (m_foreign && !id.isEmpty()) m_askedAt.invalidate();  // its keys may not have been read yet
    if (session()) fillChosen();
    emit changed();
}

void LeaseView::openKey(const QString& key) {
    const auto bytes = bytesOfShown(key);
    if (!bytes || !session()) return;
    const auto open = [this](std::int64_t revision) {
        if (revision == 0 || !session()) return;
        session()->selection()->selectRevision(revision);
        session()->selection()->openTab(QStringLiteral("keys"));
    };
    const observe::RevisionRef told = observe::newestChange(session()->history(), *bytes, session()->player()->atNs());
    if (told.main != 0) return open(told.main);
    session()->api()->run<std::int64_t>(
        this,
        [key = *bytes](client::EtcdClient& client) {
            const auto found = client.range(key);
            return found && !found->kvs.empty() ? found->kvs.front().modRevision : 0;
        },
        open);
}

void LeaseView::grant(int seconds) {
    m_granting = true;
    session()->actions()->act(control::GrantLease{seconds});
}
void LeaseView::renew(const QString& id) { session()->actions()->act(control::RenewLease{id.toStdString()}); }
void LeaseView::revoke(const QString& id) { session()->actions()->act(control::RevokeLease{id.toStdString()}); }

}  // namespace raftarium::gui
