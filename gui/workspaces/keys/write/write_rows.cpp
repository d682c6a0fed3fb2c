// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/workspaces/keys/write/write_rows.h"

#include "cluster/common/base/binary_size.h"
#include "cluster/control/keys/value_excerpts.h"
#include "cluster/control/plan/plan_text.h"
#include "cluster/inspect/history/usage_report.h"
#include "cluster/inspect/values/change_summary.h"
#include "cluster/inspect/values/kubernetes_object.h"
#include "cluster/inspect/values/secrets.h"
#include "cluster/inspect/values/value_format.h"
#include "gui/session/models/text/byte_text.h"
#include "gui/session/models/text/say.h"

namespace raftarium::gui {
namespace {

using control::WriteKind;
using control::WriteOutcome;

enum class Attention : std::uint8_t {
    unknown,
    conflict,
    notWritten,
    doubtful,
    deletion,
    overwrite,
    skipped,
    none,
    count
};

Attention attentionFor(const control::WritePlan& plan, const control::WriteStep& step, bool afterWriting) {
    const WriteKind kind = plan.kindOf(step);
    if (afterWriting && isWritten(kind)) {
        if (step.outcome == WriteOutcome::unknown) return Attention::unknown;
        if (step.outcome == WriteOutcome::conflict) return Attention::conflict;
        if (step.outcome == WriteOutcome::notWritten) return Attention::notWritten;
    }
    if (step.isDoubtful() && !step.valueUnknown) return Attention::doubtful;
    if (kind == WriteKind::remove) return Attention::deletion;
    if (kind == WriteKind::overwrite) return Attention::overwrite;
    return kind == WriteKind::create || kind == WriteKind::unchanged ? Attention::none : Attention::skipped;
}

QString excerptOf(const std::string& bytes, std::size_t maxBytes) {
    return QString::fromStdString(base::byteTextEnds(bytes, maxBytes));
}

QString valueExcerptOf(const std::string& key, const std::string& value, std::size_t maxBytes) {
    return inspect::isShownAsText(key, value) ? excerptOf(value, maxBytes)
                                              : textOfBytes(inspect::identifyValue(value).kind);
}

std::string userOfEntry(const inspect::StoreHistory& history, const std::string& key, std::uint64_t index) {
    for (const inspect::HistoryVersion& version : history.versions(history.find(key, false)))
        if (index != 0 && history.entryIndex(version) == index) return history.user(version);
    return {};
}

}  // namespace

void WriteRows::show(std::shared_ptr<control::WritePlan> plan, bool afterWriting) {
    std::array<std::vector<std::uint32_t>, static_cast<std::size_t>(Attention::count)> groups;
    for (std::uint32_t i = 0; plan && i < plan->steps.size(); ++i)
        groups[static_cast<std::size_t>(attentionFor(*plan, plan->steps[i], afterWriting))].push_back(i);
    beginResetModel();
    m_plan = std::move(plan);
    m_afterWriting = afterWriting;
    m_hasCurrent = m_plan && std::ranges::any_of(m_plan->steps, [](const control::WriteStep& step) {
                       return step.otherCurrentValue || (step.currentValue() && step.isDoubtful());
                   });
    m_order.clear();
    for (const std::vector<std::uint32_t>& group : groups) m_order.insert(m_order.end(), group.begin(), group.end());
    endResetModel();
    emit countChanged();
    emit shown();
}

void WriteRows::refresh() {
    if (count() > 0) emit dataChanged(index(0), index(count() - 1));
}

control::WriteStep* WriteRows::stepAt(int row) const {
    return row < 0 || row >= count() ? nullptr : &m_plan->steps[m_order[static_cast<std::size_t>(row)]];
}

QVariant WriteRows::data(const QModelIndex& index, int role) const {
    constexpr std::size_t kMaxNameBytes = 300, kMaxValueBytes = 32;
    const control::WriteStep* step = stepAt(index.row());
    if (step == nullptr || role != kWholeRow) return {};
    const WriteKind kind = m_plan->kindOf(*step);
    WriteRow row{.name = excerptOf(step->key, kMaxNameBytes),
                 .writes = isWritten(kind),
                 .checkable = !m_afterWriting && isCheckable(kind)};
    if (!step->sourceKey.empty() && step->sourceKey != step->key)
        row.name.prepend(excerptOf(step->sourceKey, kMaxNameBytes) + QStringLiteral(" → "));
    row.action = say(m_afterWriting ? outcomeText(*m_plan, kind, step->outcome) : plannedText(*m_plan, kind));
    row.alarming = row.writes && (m_afterWriting ? step->outcome != WriteOutcome::written : kind != WriteKind::create);

    QStringList details;
    const std::optional<std::string>& value = step->chosenState().value;
    if (step->isDoubtful() && !step->valueUnknown) details << tr("doubtful");
    if (row.writes && value && inspect::isTerminating(*value)) details << tr("marked for deletion");
    if (m_plan->losesLease(*step)) details << tr("loses its lease");
    if (step->deletedAt != 0) details << tr("deleted at %1").arg(step->deletedAt);
    if (value) details << QString::fromStdString(base::binarySize(value->size()));
    const keys::ValueExcerpts values = keys::valueExcerpts(*step, kMaxValueBytes);
    if (values.chosen) row.value = say(*values.chosen);
    if (values.current) row.current = (m_afterWriting ? tr("was %1") : tr("currently %1")).arg(say(*values.current));
    row.detail = details.join(QStringLiteral(" · "));
    return QVariant::fromValue(row);
}

bool WriteRows::isCheckable(WriteKind kind) {
    return isWritten(kind) || kind == WriteKind::leased || kind == WriteKind::unchecked;
}

QVariantList WriteRows::choicesOf(const control::WriteStep& step, const inspect::StoreHistory* history) {
    constexpr std::size_t kMaxValueBytes = 200;
    QVariantList choices;
    for (std::size_t i = 0; i <= step.others.size(); ++i) {
        const control::WantedState& state = i == 0 ? step.wanted : step.others[i - 1];
        QStringList details;
        if (i == 0) details << tr("Newest (a guess)");
        if (state.entryIndex != 0) details << tr("WAL entry %1").arg(state.entryIndex);
        if (const std::string user = history ? userOfEntry(*history, step.key, state.entryIndex) : ""; !user.empty())
            details << tr("etcd user %1").arg(textOfBytes(user));
        QString text = tr("(the key does not exist)");
        if (state.value) {
            text = valueExcerptOf(step.key, *state.value, kMaxValueBytes);
            details << QString::fromStdString(base::binarySize(state.value->size()));
            const bool isAbridged = state.value->size() > kMaxValueBytes / 4;
            if (i > 0 && step.wanted.value && isAbridged)
                details << say(inspect::summarizeChange(step.key, *step.wanted.value, *state.value));
        }
        choices << QVariantMap{{"text", text}, {"detail", details.join(QStringLiteral(" · "))}};
    }
    return choices;
}

}  // namespace raftarium::gui
