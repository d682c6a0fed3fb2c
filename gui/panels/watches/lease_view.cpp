// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/panels/watches/lease_view.h"

#include "cluster/base/lease_id.h"
#include "cluster/observe/store_events.h"
#include "gui/models/text/byte_text.h"
#include "gui/models/text/time_text.h"

#include <algorithm>
#include <utility>

namespace raftarium::gui {

using observe::TimeNs;

namespace {

constexpr std::size_t kLeasesAsked = 50;
constexpr std::size_t kKeysShown = 100, kNotesShown = 50;
constexpr qint64 kKeysEachMs = 1000;  // a question to the cluster for each lease

double secondsOf(TimeNs ns) { return static_cast<double>(ns) / 1e9; }
QString hexOf(std::int64_t lease) { return QString::fromStdString(base::leaseIdText(lease)); }

}  // namespace

LeaseView::LeaseView(QObject* parent)
    : PlayheadFollower(parent), m_question([this](ClusterApi& api) {
          api.run<Answers>(
              this,
              [ids = m_ids, all = m_foreign](client::EtcdClient& client) mutable {
                  if (all) {
                      auto listed = client.leases();
                      ids = listed ? std::move(*listed) : std::vector<std::int64_t>();
                  }
                  if (ids.size() > kLeasesAsked) ids.resize(kLeasesAsked);
                  Answers found;
                  for (const std::int64_t id : ids)
                      if (auto lease = client.leaseTimeToLive(id, true)) found[id] = std::move(*lease);
                  return found;
              },
              [this](Answers found) {
                  m_known = std::move(found);
                  m_knownAt.start();
                  m_question.answered(session() ? session()->api() : nullptr);
                  refreshNow();
              });
      }) {}

void LeaseView::opened(Session* session) {
    const QString cluster = session ? session->clusterName() : QString();
    if (cluster == m_cluster) return;
    m_cluster = cluster;
    m_known.clear();
    m_askedRevision = -1;
    choose({});
}

void LeaseView::refresh() {
    const std::vector<std::int64_t> before = std::exchange(m_ids, {});
    m_foreign = showsNow() && isCountedByEtcd();
    m_leases.show(m_foreign ? answered() : reported());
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

// The leader counts, or, while there is none, whoever led last.
bool LeaseView::isCountedByEtcd() const {
    const Roster& roster = *session()->roster();
    const auto isEtcd = [](const Roster::Endpoint& one) { return one.engine != control::EngineKind::raftarium; };
    if (const observe::NodeId leader = session()->view().leader; leader != 0)
        return roster.engineOf(roster.nameOf(leader)) != control::EngineKind::raftarium;
    return std::any_of(roster.endpoints().begin(), roster.endpoints().end(), isEtcd);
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
        const auto known = m_known.find(id);
        m_ids.push_back(id);
        leases.push_back({hexOf(id), static_cast<double>(lease.ttlSeconds),
                          std::max(0.0, secondsOf(lease.deadlineNs - at)), lease.deadlineNs != 0,
                          showsNow() && known != m_known.end() ? static_cast<int>(known->second.keys.size()) : -1});
    }
    return leases;
}

// A real etcd reports nothing, but answers.
std::vector<LeaseRow> LeaseView::answered() {
    m_counter = session()->roster()->nameOf(session()->view().leader);
    const double since = m_knownAt.isValid() ? static_cast<double>(m_knownAt.elapsed()) / 1000 : 0;
    std::vector<LeaseRow> leases;
    for (const auto& [id, lease] : m_known) {
        if (lease.ttl < 0) continue;  // it has ended
        m_ids.push_back(id);
        leases.push_back({hexOf(id), static_cast<double>(lease.grantedTtl),
                          std::max(0.0, static_cast<double>(lease.ttl) - since), true,
                          static_cast<int>(lease.keys.size())});
    }
    return leases;
}

bool LeaseView::there() const {
    const auto& rows = m_leases.rows();
    return std::any_of(rows.begin(), rows.end(), [this](const LeaseRow& row) { return row.name == m_chosen; });
}

void LeaseView::askKeys() {
    const std::int64_t revision = session()->view().revision;
    const auto isKnown = [this](std::int64_t id) { return m_known.contains(id); };
    const bool allKnown = std::all_of(m_ids.begin(), m_ids.end(), isKnown) || m_known.size() >= kLeasesAsked;
    if (!m_foreign && (m_ids.empty() || (revision == m_askedRevision && allKnown))) return;
    if (m_askedAt.isValid() && m_askedAt.elapsed() < kKeysEachMs) return;
    m_askedAt.start();
    m_askedRevision = revision;
    m_question.ask(session()->api());
}

void LeaseView::fillChosen() {
    std::vector<LeaseKeyRow> keyRows;
    std::vector<LeaseNoteRow> noteRows;
    m_keyCount = 0;
    if (const auto id = base::parseAnyLeaseId(m_chosen.toStdString())) {
        const std::int64_t lease = *id;
        const TimeNs at = session()->player()->atNs();
        const auto known = m_known.find(lease);
        const std::vector<std::string> keys = showsNow() && known != m_known.end()
                                                  ? known->second.keys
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
