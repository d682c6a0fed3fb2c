// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/workspaces/wal/workspace/record_effect.h"

#include "cluster/common/base/byte_text.h"
#include "cluster/common/base/lease_id.h"
#include "cluster/inspect/listing/wal_effect_text.h"
#include "cluster/inspect/outcomes/replayed_store.h"
#include "cluster/inspect/values/change_summary.h"
#include "cluster/observe/entry_fate.h"
#include "gui/session/models/text/say.h"

namespace raftarium::gui {

namespace record_effect {
namespace {

using base::Text;
using inspect::KeyEffect;

// Returns "version = 1 is false: it was 4".
Text comparisonText(std::string_view key, const inspect::ComparisonResult& comparison, const Text& foundValue) {
    constexpr std::array kTargets{"version", "create_revision", "mod_revision", "value", "lease", "?"};
    constexpr std::array kSigns{"=", ">", "<", "!=", "?"};
    const auto operand = [&](std::int64_t number, const Text& value) -> base::TextValue {
        if (comparison.target == mvcc::CompareTarget::value) return value;
        return comparison.target == mvcc::CompareTarget::lease ? base::leaseIdText(number) : std::to_string(number);
    };
    Text text = inspect::untranslated(
        "{0} {1} {2}",
        {kTargets[static_cast<std::size_t>(comparison.target)], kSigns[static_cast<std::size_t>(comparison.wanted)],
         operand(comparison.number, inspect::storedValueText(key, comparison.value))});
    if (comparison.isRange) text = {RAFTARIUM_TEXT("Effect", "{0} for all keys in the range"), {text}};
    if (!comparison.holds) return {RAFTARIUM_TEXT("Effect", "the files do not show whether {0}"), {text}};
    const Text verdict = *comparison.holds
                             ? inspect::styled(inspect::TextStyle::good, Text{RAFTARIUM_TEXT("Effect", "true"), {}})
                             : inspect::styled(inspect::TextStyle::bad, Text{RAFTARIUM_TEXT("Effect", "false"), {}});
    if (comparison.isAbsent) return {RAFTARIUM_TEXT("Effect", "{0} is {1}: the key did not exist"), {text, verdict}};
    if (comparison.found == nullptr || (*comparison.holds && comparison.wanted == mvcc::CompareResult::equal))
        return {RAFTARIUM_TEXT("Effect", "{0} is {1}"), {text, verdict}};
    return {RAFTARIUM_TEXT("Effect", "{0} is {1}: it was {2}"),
            {text, verdict, operand(comparison.foundNumber, foundValue)}};
}

Text changeText(const KeyEffect& effect) {
    const auto valueText = [&effect](const std::optional<std::string>& value) {
        return value ? inspect::storedValueText(effect.key, *value)
                     : Text{RAFTARIUM_TEXT("Effect", "an unknown value"), {}};
    };
    const Text before = valueText(effect.before), after = valueText(effect.after);
    if (effect.comparison) return comparisonText(effect.key, *effect.comparison, before);
    Text text{RAFTARIUM_TEXT("Effect", "set to {0}"), {after}};
    if (effect.kind == KeyEffect::Kind::created) text = {RAFTARIUM_TEXT("Effect", "created as {0}"), {after}};
    if (effect.kind == KeyEffect::Kind::changed)
        text = {RAFTARIUM_TEXT("Effect", "changed from {0} to {1}"), {before, after}};
    // Two long values, or two versions of a Kubernetes object, look the same in short.
    if (effect.before && effect.after && before == after)
        text = {RAFTARIUM_TEXT("Effect", "changed: {0}"),
                {inspect::summarizeChange(effect.key, *effect.before, *effect.after)}};
    if (effect.before && effect.before == effect.after)
        text = {RAFTARIUM_TEXT("Effect", "written again as {0}"), {after}};
    if (effect.leaseAfter != 0)
        text = {RAFTARIUM_TEXT("Effect", "{0}, on lease {1}"), {text, base::leaseIdText(effect.leaseAfter)}};
    else if (effect.leaseBefore != 0)
        text = {RAFTARIUM_TEXT("Effect", "{0}, and detached from its lease"), {text}};
    if (effect.kind == KeyEffect::Kind::deleted) text = {RAFTARIUM_TEXT("Effect", "deleted, was {0}"), {before}};
    return effect.isCertain ? text : Text{RAFTARIUM_TEXT("Effect", "possibly {0}"), {text}};
}

observe::TimeNs overwriteTime(const observe::History& history, observe::NodeId node, const inspect::WalMark& mark) {
    constexpr std::size_t kMaxEventsVisited = 20'000;
    observe::TimeNs timeNs = 0;
    history.visitBack(history.endNs(), observe::kindSet<observe::LogTruncated>(), kMaxEventsVisited,
                      [&](const observe::Event& event) {
                          const auto& cut = std::get<observe::LogTruncated>(event.kind);
                          if (event.node == node && cut.fromIndex <= mark.index && mark.index <= cut.toIndex &&
                              (cut.fromIndex == mark.index ? cut.fromTerm == mark.term : cut.fromTerm <= mark.term))
                              timeNs = event.atNs;
                          return timeNs == 0;
                      });
    return timeNs;
}

}  // namespace
}  // namespace record_effect

RecordEffect::RecordEffect(QObject* parent) : QObject(parent) {
    connect(&m_read, &ProgressTask::stateChanged, this, &RecordEffect::refresh, Qt::QueuedConnection);
}

void RecordEffect::setLog(WalModel* log) {
    if (log == m_log) return;
    if (m_log) m_log->disconnect(this);
    m_log = log;
    if (log) {
        connect(log, &WalModel::restarted, this, &RecordEffect::forgetHistory);
        for (const auto signal : {&WalModel::chosenChanged, &WalModel::detailsChanged, &WalModel::stateChanged})
            connect(log, signal, this, &RecordEffect::refresh);
    }
    forgetHistory();
    refresh();
}

void RecordEffect::forgetHistory() {
    m_read.reset();
    m_search.cancel();
    m_readFor.reset();
    m_searchedFor.reset();
    // Freeing a million keys would block the window.
    backgroundPool()->start([history = std::exchange(m_history, {}), effect = std::exchange(m_effect, {})] {});
}

bool RecordEffect::usesOpenStore() const {
    const Session* session = m_log->session();
    return session != nullptr && session->phase() == Session::Offline && session->offline()->hasStore();
}

// Two logs that share an entry also share all earlier ones.
bool RecordEffect::historyCovers(const inspect::WalMark& mark) const {
    return m_history.versions && mark.index <= m_history.lastIndex &&
           (!m_log->live() || mark.index <= m_history.commit ||
            m_log->log().overview().termAt(m_history.lastIndex) == m_history.lastTerm);
}

void RecordEffect::readHistory() {
    const OfflineSource* files = usesOpenStore() ? m_log->session()->offline() : nullptr;
    if (m_read.running() || (files != nullptr && files->state() != OfflineSource::Loaded)) return;
    m_readFor = m_log->chosenEntry().value_or(inspect::WalMark());
    m_read.start(
        [open = files != nullptr ? files->store() : nullptr,
         readOpen = files != nullptr ? files->historyReader() : OfflineSource::HistoryReader(),
         isWalOnly = !m_log->live(),
         folder = m_log->log().directory()](const inspect::ProgressCallback& progress) -> base::Result<History> {
            std::shared_ptr<const inspect::OfflineStore> store = open;
            if (!store) {
                auto loaded = isWalOnly ? inspect::OfflineStore::loadWal(folder, progress)
                                        : inspect::OfflineStore::load(folder, {}, progress);
                if (!loaded) return loaded.error();
                store = std::move(*loaded);
            }
            auto versions =
                open ? readOpen(progress) : inspect::readHistory(store, {.measuresOtherUsage = false}, progress);
            if (!versions) return versions.error();
            History history{std::move(*versions), store->info().commit, store->info().replayedIndex};
            (void)store->withStore(
                [&](inspect::ReplayedStore& replayed) { history.lastTerm = replayed.store().consistentTerm(); });
            return history;
        },
        [this](History history) {
            m_history = std::move(history);
            m_searchedFor.reset();
        });
}

void RecordEffect::refresh() {
    if (!m_log || !m_log->active()) return;
    for (QString* text : {&m_fate, &m_fateAtPlayhead, &m_text, &m_caveat, &m_client}) text->clear();
    m_replacedBy = -1;
    m_momentNs = 0;
    m_isBusy = false;
    if (usesOpenStore() && m_log->session()->offline()->state() != OfflineSource::Loaded && m_readFor) forgetHistory();
    if (usesOpenStore() && !m_readFor && m_log->total() > 0) readHistory();  // so that it is ready for any entry
    const auto mark = m_log->chosenEntry();
    const KnownFate fate = mark ? m_log->fateOf(*mark) : KnownFate();
    if (mark != m_searchedFor || !mayTakeEffect(fate.kind())) {
        m_search.cancel();
        m_searchedFor.reset();
        m_effect.reset();
        m_keyLimit = kFirstKeys;
    }
    if (mark)
        describeFate(*mark, fate);
    else
        describeAbsence();
    listKeys();
    emit changed();
}

void RecordEffect::describeFate(const inspect::WalMark& mark, const KnownFate& fate) {
    m_fate = fateSentence(fate);
    m_isCommitted = fate.kind() == inspect::RecordFate::committed;
    m_isLost = fate.kind() == inspect::RecordFate::lost || fate.kind() == inspect::RecordFate::overwritten;
    m_client = clientText(mark);
    if (Session* session = m_log->session(); m_log->live() && session->player()->past()) {
        const auto then =
            observe::fateOf(session->view(), mark.index, mark.term, session->roster()->idOf(m_log->member()));
        if (const QString sentence = fateSentence({{}, then}); then && sentence != m_fate)
            m_fateAtPlayhead = tr("That happened later. At the playhead: %1").arg(sentence);
    }
    if (mayTakeEffect(fate.kind()))
        describeRequest(mark);
    else
        describeReplaced(mark, fate.kind());
}

void RecordEffect::describeAbsence() {
    m_isCommitted = m_isLost = false;
    const inspect::WalMarkList& marks = m_log->log().marks();
    if (const auto chosen = static_cast<qint64>(m_log->chosen());
        chosen >= 0 && chosen < static_cast<qint64>(marks.size())) {
        m_isLost = marks[static_cast<std::size_t>(chosen)].kind == inspect::WalRecordKind::entry;
        if (m_isLost) m_fate = tr("Unknown: its checksum is wrong, so its fields cannot be trusted.");
    } else if (const std::uint64_t index = m_log->entryOfInterest().index;
               index != 0 && m_log->log().recordOfEntry(index, 0) < 0) {
        m_fate = m_log->missingEntryText(index);
    }
}

void RecordEffect::describeReplaced(const inspect::WalMark& mark, inspect::RecordFate fate) {
    if (fate == inspect::RecordFate::lost) {
        m_text =
            tr("It changed nothing, and never will. The leader will replace it once this node is back in contact.");
        return;
    }
    const auto later = m_log->log().overview().overwriterOf(static_cast<std::size_t>(m_log->chosen()), mark.index);
    m_text = later ? tr("A WAL is only appended to, so this record is still here, but a restarting node uses the later "
                        "one instead.")
                   : tr("A WAL is only appended to, so this record is still here.");
    if (fate == inspect::RecordFate::overwritten) m_text = tr("It changed nothing. %1").arg(m_text);
    if (later) m_replacedBy = static_cast<double>(*later);
    if (Session* session = m_log->session(); m_log->live())
        m_momentNs = record_effect::overwriteTime(session->history(), session->roster()->idOf(m_log->member()), mark);
}

void RecordEffect::describeRequest(const inspect::WalMark& mark) {
    const inspect::WalSummary* summary = m_log->summaryOf(static_cast<std::size_t>(m_log->chosen()));
    const EntryOutcomes* outcomes = m_log->outcomes();
    const auto outcome = m_log->outcomeOf(mark);
    m_isBusy = summary == nullptr || (!outcome && outcomes != nullptr && outcomes->loading());
    if (summary == nullptr) return;
    if (!outcome && canChangeKeys(summary->type) && outcomes != nullptr) {
        m_text = outcomes->whyUnknown(mark.index, mark.term);
        return;
    }
    m_text = say(inspect::effectSentence(summary->type, outcome, summary->user));
    if (!m_isCommitted) m_text = tr("If it commits: %1").arg(m_text);
    if (outcome && (outcome->changedKeys || outcome->mayChangeKeys || outcome->branch == inspect::TxnBranch::failure))
        findKeys(mark, *outcome, summary->keys);
}

void RecordEffect::findKeys(const inspect::WalMark& mark, const inspect::EntryOutcome& outcome,
                            const inspect::RequestKeys& request) {
    const QString unknownKeys = request.onlyKey.empty() ? tr("The files do not show which keys it changed.")
                                                        : tr("The files do not show the key’s earlier value.");
    if (!historyCovers(mark)) {
        if (!m_readFor || (m_log->live() && m_readFor != mark)) readHistory();
        m_isBusy = m_read.running() || (m_log->live() && m_history.lastIndex > m_log->log().overview().lastIndex());
        if (m_isBusy)
            m_caveat = tr("Reading the keys’ history…");
        else if (outcome.changedKeys)
            m_caveat = m_read.error().isEmpty() ? unknownKeys : tr("Its keys are unknown: %1").arg(m_read.error());
        return;
    }
    if (m_effect && !m_effect->isComplete() && m_effect->writes() > 0)
        m_caveat = tr("It may have changed other keys too, which the files do not show.");
    else if (m_effect && !m_effect->isComplete() && outcome.changedKeys)
        m_caveat = unknownKeys;
    if (m_effect && m_effect->isComplete() && m_effect->writes() > 1)
        m_text = tr("%1 It makes %L2 changes:").arg(m_text).arg(m_effect->writes());
    m_isBusy = !m_effect;
    if (std::exchange(m_searchedFor, mark) == mark) return;
    m_search.run(
        this,
        [history = m_history.versions, outcome, request] { return inspect::EntryEffect(history, outcome, request); },
        [this](inspect::EntryEffect effect) {
            m_effect = std::move(effect);
            m_areKeysStale = true;
            refresh();
        });
}

void RecordEffect::listKeys() {
    constexpr std::size_t kMaxKeyBytes = 200;
    const std::size_t count = m_effect ? std::min(m_effect->size(), m_keyLimit) : 0;
    m_unlistedKeys = m_effect ? static_cast<int>(m_effect->size() - count) : 0;
    if (!std::exchange(m_areKeysStale, false) && count == m_keys.rows().size()) return;
    std::vector<KeyEffectRow> rows;
    for (std::size_t i = 0; i < count; ++i) {
        const auto effect = m_effect->at(i);
        const base::Text change = effect ? record_effect::changeText(*effect)
                                         : inspect::styled(inspect::TextStyle::bad, inspect::reasonOf(effect.error()));
        rows.push_back({effect ? QString::fromStdString(base::byteTextEnds(effect->key, kMaxKeyBytes)) : QString(),
                        say(change), walSpans(change)});
    }
    m_keys.show(std::move(rows));
}

QString RecordEffect::clientText(const inspect::WalMark& mark) const {
    if (!m_log->live()) return {};
    for (const observe::ClientStatus& client : m_log->session()->history().live().clients) {
        if (client.findings.entryIndex != mark.index || client.findings.entryTerm != mark.term) continue;
        return (client.phase == observe::ClientPhase::answered  ? tr("The write was acknowledged to %1.")
                : client.phase == observe::ClientPhase::waiting ? tr("%1 is still waiting for a response.")
                                                                : tr("The write was never acknowledged to %1."))
            .arg(QString::fromStdString(client.name));
    }
    return {};
}

void RecordEffect::retranslate() {
    m_areKeysStale = true;
    refresh();
}

void RecordEffect::listMore() {
    constexpr std::size_t kGrowth = 10;
    m_keyLimit = std::min(kMaxKeys, kGrowth * m_keyLimit);
    refresh();
}

void RecordEffect::openKey(int row) {
    if (!m_effect || row < 0 || row >= m_keys.count() || !linksToKeys()) return;
    const auto effect = m_effect->at(static_cast<std::size_t>(row));
    if (!effect) return;
    // A running cluster may give the revision of an uncommitted entry to another one.
    const std::int64_t revision = m_isCommitted || !m_log->live() ? effect->revision : 0;
    m_log->choose(m_log->chosen());  // the record may have been only a preview
    Selection* selection = m_log->session()->selection();
    selection->requestKey({QByteArray::fromStdString(effect->key), revision});
    selection->openWorkspace(QStringLiteral("keys"));
}

void RecordEffect::showMoment() {
    if (!hasMoment()) return;
    Session* session = m_log->session();
    const observe::TimeNs momentNs = m_momentNs;
    session->selection()->openWorkspace(QStringLiteral("cluster"));
    session->player()->pause();
    session->player()->seek(momentNs);
}

}  // namespace raftarium::gui
