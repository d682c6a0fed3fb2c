// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/workspaces/keys/changes/change_list.h"

#include "cluster/inspect/history/doubt_text.h"
#include "gui/session/models/text/byte_text.h"
#include "gui/session/models/text/say.h"

namespace raftarium::gui {

ChangeList::ChangeList(QObject* parent) : HistoryModel(parent) {
    connect(this, &ChangeList::filterChanged, this, &ChangeList::queryChanged);
}

QString ChangeList::prefixText() const { return textOfBytes(m_prefix); }

double ChangeList::a() const {
    if (!history()) return 0;
    if (store()->compared()) return static_cast<double>(store()->compared()->info().revision);
    return m_from > 0
               ? m_from
               : static_cast<double>(std::max(history()->info().oldestRevision, history()->info().backupRevision));
}

double ChangeList::b() const { return !history() ? 0 : m_to > 0 && !store()->compared() ? m_to : store()->revision(); }

void ChangeList::compute() {
    using inspect::ChangeListing;
    using inspect::ChangeSet;
    if (!history() || store()->needsScan()) return show(std::make_shared<const ChangeListing>());
    const ChangeSet wanted{store()->compared() ? store()->compared() : history(), history(),
                           static_cast<std::int64_t>(a()), static_cast<std::int64_t>(b())};
    const auto sides = [](const ChangeSet& set) { return std::tie(set.older, set.newer, set.from, set.to); };
    const auto known = ready() && sides(*listing()->set) == sides(wanted) ? listing()->set : nullptr;
    const inspect::ChangeFilter filter{m_prefix.toStdString(), m_text.toStdString(), m_onlyDeleted, m_hideLeases,
                                       m_hideEvents};
    if (known && filter == listing()->filter) return show(listing());
    // The old rows must not stay under new revisions, and would double the memory.
    if (!known) show(std::make_shared<const ChangeListing>());
    m_task.run(
        this,
        [wanted, known, filter, scope = store()->source()->keyPrefix()]() -> Listed {
            if (known) return std::make_shared<const ChangeListing>(ChangeListing::of(known, filter));
            auto set = wanted.older == wanted.newer ? ChangeSet::between(wanted.newer, scope, wanted.from, wanted.to)
                                                    : ChangeSet::ofStores(wanted.older, wanted.newer, scope);
            if (!set) return set.error();
            return std::make_shared<const ChangeListing>(
                ChangeListing::of(std::make_shared<ChangeSet>(std::move(*set)), filter));
        },
        [this](const Listed& listed) { show(listed); });
}

void ChangeList::show(const Listed& listed) {
    const bool same = listed && *listed == listing();
    if (!listed || (*listed)->set || !history() || store()->needsScan()) markCurrent();
    m_error = listed ? QString() : say(listed.error());
    m_rows.show(listed ? *listed : std::make_shared<const inspect::ChangeListing>());
    emit changed();
    setCurrent(same ? m_current : m_rows.changeAt(0) ? 0 : 1);
}

QStringList ChangeList::notes() const {
    QStringList texts;
    if (!ready()) return texts;
    for (const base::Text& warning : listing()->set->warnings) texts << say(warning);
    for (const base::Text& note : listing()->set->notes) texts << say(note);
    return texts;
}

QVariantList ChangeList::spans() const {
    QVariantList spans;
    if (!history() || store()->compared() || store()->needsScan()) return spans;
    const inspect::HistoryInfo& info = history()->info();
    qint64 from = 1;
    const auto add = [&](qint64 to, const char* source, const QString& title) {
        if (to > from)
            spans << QVariantMap{{"from", std::exchange(from, to)}, {"to", to}, {"source", source}, {"title", title}};
    };
    add(info.oldestRevision, "none", tr("Unknown"));
    add(std::min(info.backupFrom, info.completeFrom), "gap", tr("Incomplete"));
    add(info.backupFrom, "recovered", tr("Recovered from the WAL"));
    add(std::min(info.backupRevision, info.compactRevision), "recovered", tr("From the backup"));
    add(info.completeFrom, "gap", tr("Incomplete"));
    add(info.compactRevision, "recovered", tr("Recovered from the WAL"));
    add(info.revision, "store", tr("In the store"));
    return spans;
}

ValuePair ChangeList::pairOf(const inspect::ChangeSet& set, const inspect::KeyChange& change) {
    constexpr std::size_t kKeyBytes = 300;
    auto details = set.details(change);
    ValuePair pair{QByteArray(change.key.data(), std::ssize(change.key)),
                   QString::fromStdString(base::byteTextEnds(change.key, kKeyBytes)),
                   details ? say(details->summary) : say(details.error())};
    if (!details) return pair;
    if (details->before)
        pair.facts << (change.recoveredIsAtA ? tr("Value at A") : tr("Last known value"))
                   << say(provenanceOf(*set.older, *change.recovered));
    // Returns true unless the value is known to be certain.
    const auto addDoubt = [&pair](const QString& label, const base::Result<std::optional<inspect::KeyDoubt>>& doubt) {
        if (doubt && !*doubt) return false;
        pair.facts << label
                   << (doubt ? say(inspect::otherStatesText(**doubt))
                             : tr("Unknown, because a read failed: %1").arg(say(doubt.error())));
        return true;
    };
    const bool recoveredIsGuess = addDoubt(tr("Could also be"), set.doubtOf(change));
    const bool afterIsGuess = addDoubt(tr("Possible at B"), set.doubtAtB(change));
    pair.doubtful = details->after ? afterIsGuess : recoveredIsGuess;
    if (change.last)
        pair.facts << (change.last->deleted ? tr("Deletion") : tr("Last write"))
                   << say(provenanceOf(*set.newer, *change.last));
    if (details->terminatingFrom > 1)
        pair.facts << tr("Terminating")
                   << tr("Marked for deletion after revision %1").arg(details->terminatingFrom - 1);
    QString writer = ChangeRows::writerText(change, *details, false);
    if (change.isDeletion() && !set.partsOf(change.key).root.empty())
        writer = (writer + u'\n' + tr("Only the API server’s audit log names the Kubernetes user.")).trimmed();
    pair.facts << (change.isDeletion() ? tr("Deleted by") : tr("Written by"))
               << (writer.isEmpty() ? tr("Not recorded") : writer);
    pair.before = std::move(details->before);
    pair.after = std::move(details->after);
    return pair;
}

void ChangeList::setCurrent(int row) {
    m_current = std::min(std::max(0, row), m_rows.count() - 1);
    emit currentChanged();
    m_pairRead.run(
        this,
        [set = listing()->set, change = m_rows.changeAt(m_current)] {
            return change ? pairOf(*set, *change) : ValuePair();
        },
        [this](ValuePair pair) {
            if (pair == m_pair) return;
            m_pair = std::move(pair);
            emit pairChanged();
        });
}

}  // namespace raftarium::gui
