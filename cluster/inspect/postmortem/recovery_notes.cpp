// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This file writes the notes that an operator needs before and after running a recovery option's commands.
#include "cluster/common/base/coding.h"
#include "cluster/inspect/postmortem/examination.h"
#include "cluster/inspect/postmortem/phrases.h"

namespace raftarium::inspect {
namespace {

// A member grants its vote only to a log that is at least as up to date as its own. A missing log may be older.
bool olderLogCanWin(const Examination& exam, const MemberEvidence& source) {
    return std::any_of(exam.configurations.begin(), exam.configurations.end(), [&](const Configuration& each) {
        MemberIds older;
        for (const auto& [id, member] : each.membership.members) older.insert(id);
        for (const MemberPosition position : exam.ranked) {
            const MemberEvidence& other = exam.members[position];
            if (other.hasIntactWal() && other.logEnd() >= source.logEnd()) older.erase(other.report.id);
        }
        return each.hasQuorum(older);
    });
}

class OptionNotes {
public:
    OptionNotes(const Examination& exam, RecoveryOption& option)
        : m_exam(exam), m_option(option), m_source(exam.members[option.members.front()]) {}

    void addLosses() {
        const std::size_t position = m_option.notes.size();
        const IndexRange& lost = m_option.lostEntries;
        if (const DatabaseEvidence* database = m_exam.databaseOf(m_option); database && database->doubt)
            m_option.notes.push_back(
                doubtText(m_option.source.backup.empty() ? m_source.report.name : m_option.source.backup,
                          *database->doubt, database->differingKeys));
        if (const RecoveryOption& best = m_exam.report.options.front(); lost.size() > 0)
            note(m_option.lostWrites > best.lostWrites
                     ? RAFTARIUM_TEXT("PostMortem", "This discards {0} ({1}). To keep more, choose “{2}”.")
                     : RAFTARIUM_TEXT("PostMortem", "This discards {0} ({1})."),
                 {entryCountText(lost.size()), indexRangeText(lost), best.title});
        m_option.notes.insert(
            m_exam.copiesDiffer ? m_option.notes.begin() + static_cast<std::ptrdiff_t>(position) : m_option.notes.end(),
            m_option.copyNotes.begin(), m_option.copyNotes.end());
        if (m_option.notes.size() > position) m_option.lossNote = position;
        if (m_option.kind == RecoveryKind::partial || (!m_option.lossNote && m_option.rebuilds() && position > 0))
            m_option.lossNote = 0;
        if (!m_option.restarts() && m_option.upToIndex > std::max(m_exam.report.commit, m_exam.report.consistentIndex))
            note(RAFTARIUM_TEXT("PostMortem",
                                "This applies every entry in the WAL, including writes that no client saw succeed."));
    }

    void addForcedStart() {
        if (m_option.kind != RecoveryKind::forceNewCluster) return;
        if (const MemberPosition best = m_exam.ranked.front();
            m_source.knownCommit() > m_exam.members[best].knownCommit())
            note(RAFTARIUM_TEXT("PostMortem", "This uses {0}, because it recorded a higher commit index than {1}."),
                 {m_exam.nameOf(m_option.members.front()), m_exam.nameOf(best)});
        if (m_option.needsFixedRelease && !m_option.lossNote) m_option.lossNote = m_option.notes.size();
        if (m_option.needsFixedRelease)
            note(RAFTARIUM_TEXT("PostMortem",
                                "The database is ahead of the recorded commit, so older releases will skip new entries "
                                "up to index {0}. Use etcd 3.5.22, 3.6.1 or later, or restore the database instead."),
                 {m_source.report.consistentIndex});
    }

    void addOtherMembers() {
        bool replaces = m_option.kind != RecoveryKind::quorum && m_exam.known.size() > 1;
        if (replaces)
            note(RAFTARIUM_TEXT("PostMortem",
                                "Keep the other members stopped. Keep a copy of their files, and then add them back "
                                "with empty data directories."));
        if (m_option.kind == RecoveryKind::quorum &&
            m_exam.configurations.back().membership.members.size() > m_option.members.size() &&
            olderLogCanWin(m_exam, m_source))
            note(RAFTARIUM_TEXT("PostMortem",
                                "Start the remaining members only after a leader is elected, because a member with an "
                                "older log could otherwise win."));
        if (m_option.restarts() && !m_exam.configurations.empty())
            for (const auto& [id, member] : m_exam.configurations.front().membership.members)
                replaces = addMember(id, member.learner) || replaces;
        if (replaces)
            note(RAFTARIUM_TEXT("PostMortem",
                                "Add one member at a time: run “etcdctl member add NAME --learner --peer-urls URL”, "
                                "start it with the settings that this prints, and run “etcdctl member promote ID”."));
    }

    void addSettings() {
        if (m_exam.isKubernetes) addKubernetes();
        if (hasAlarm(alarmsAfter(m_exam, m_option), mvcc::AlarmType::noSpace))
            note(RAFTARIUM_TEXT("PostMortem",
                                "The NOSPACE alarm returns with your old quota, unless you first run “etcdctl compact "
                                "REVISION” and “etcdctl defrag --cluster”."));
        if (m_exam.hasV2Keys && !m_option.restarts())
            note(std::ranges::any_of(m_exam.report.options, &RecoveryOption::restarts)
                     ? RAFTARIUM_TEXT(
                           "PostMortem",
                           "A restore drops all keys of the v2 API, because only the .snap files and the WAL have "
                           "them. To keep them, restart a member instead.")
                     : RAFTARIUM_TEXT(
                           "PostMortem",
                           "A restore drops all keys of the v2 API, because only the .snap files and the WAL have "
                           "them. Keep a copy of those files."));
        if (const std::int64_t revision = m_option.revision.value_or(INT64_MAX);
            !m_exam.isKubernetes && !m_option.source.repair && revision < m_exam.highestRevision)
            note(RAFTARIUM_TEXT("PostMortem",
                                "The revision goes back from {0} to {1}, so restart every client that watches keys or "
                                "remembers a revision."),
                 {m_exam.highestRevision, revision});
        if (m_option.authEnabled)
            note(RAFTARIUM_TEXT(
                "PostMortem",
                "Authentication stays enabled, so add --user to the etcdctl commands that contact the cluster."));
        if (m_exam.hasLeases)
            note(RAFTARIUM_TEXT("PostMortem", "The revision will rise when leases that have keys expire."));
        if (mentions("https://"))
            note(RAFTARIUM_TEXT("PostMortem", "Add your TLS flags, because a data directory does not record them."));
        for (const std::string variable : {"PEER_URL", "CLIENT_URL"})
            if (mentions("${" + variable))
                note(RAFTARIUM_TEXT(
                         "PostMortem",
                         "Set the shell variable {0} for each member, because the files do not show that URL."),
                     {variable});
    }

private:
    void note(base::TextTemplate pattern, std::vector<base::TextValue> values = {}) {
        m_option.notes.push_back({pattern, std::move(values)});
    }
    bool mentions(const std::string& text) const {
        return std::ranges::any_of(m_option.steps, [&](const RecoveryStep& step) {
            return std::ranges::any_of(step.commands,
                                       [&](const std::string& line) { return line.find(text) != std::string::npos; });
        });
    }

    // Returns true if the member has to be replaced.
    bool addMember(std::uint64_t id, bool learner) {
        const std::string name = m_exam.nameOfId(id);
        const std::vector<base::TextValue> values{base::byteText(name), base::hexId(id)};
        if (m_option.kind == RecoveryKind::forceNewCluster) {
            if (learner)
                note(RAFTARIUM_TEXT("PostMortem",
                                    "If the learner {0} is still listed afterward, run “etcdctl member remove {1}”."),
                     values);
            return false;
        }
        const bool unsafe = std::ranges::any_of(m_exam.ranked, [&](MemberPosition position) {
            const MemberEvidence& other = m_exam.members[position];
            return other.report.name == name && (!other.report.usable || other.knownCommit() > m_option.upToIndex);
        });
        if (unsafe)
            note(RAFTARIUM_TEXT("PostMortem",
                                "Do not start {0} from its old files, but keep a copy of them. Then run “etcdctl "
                                "member remove {1}”, and add it back "
                                "with an empty data directory."),
                 values);
        if (!unsafe && learner)
            note(RAFTARIUM_TEXT(
                     "PostMortem",
                     "{0} remains a learner. To make it a voter, start it and run “etcdctl member promote {1}”."),
                 values);
        return unsafe;
    }

    void addKubernetes() {
        if (m_option.revisionBump != 0) {
            note(RAFTARIUM_TEXT("PostMortem",
                                "This is a Kubernetes store, so the restore bumps the revision to make all controllers "
                                "reload. The flags need etcdutl 3.5.10 or later."));
        } else if (!m_option.restarts()) {
            note(RAFTARIUM_TEXT(
                "PostMortem",
                "This is a Kubernetes store. With etcdctl 3.4.27 or later, add --bump-revision 1000000000 "
                "--mark-compacted to the restore. Otherwise, restart all Kubernetes components."));
        } else if (!m_option.lossless) {
            note(RAFTARIUM_TEXT(
                "PostMortem",
                "Restart all Kubernetes components afterward, because they may have cached newer revisions."));
        }
    }

    const Examination& m_exam;
    RecoveryOption& m_option;
    const MemberEvidence& m_source;
};

}  // namespace

void addRecoveryNotes(Examination& exam) {
    for (RecoveryOption& option : exam.report.options) {
        OptionNotes notes(exam, option);
        notes.addLosses();
        notes.addForcedStart();
        notes.addOtherMembers();
        notes.addSettings();
    }
}

}  // namespace raftarium::inspect
