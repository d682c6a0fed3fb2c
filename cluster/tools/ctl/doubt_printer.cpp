// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/tools/ctl/doubt_printer.h"

#include "cluster/common/base/byte_text.h"
#include "cluster/inspect/history/doubt_text.h"
#include "cluster/inspect/history/revision_doubts.h"
#include "cluster/inspect/outcomes/wal_check.h"

namespace raftarium::tools::db {
namespace {

constexpr std::size_t kMaxDoubtLines = 1000;

}  // namespace

parts::Json otherValuesJson(const inspect::KeyDoubt& doubt, const Arguments& arguments) {
    parts::Json states = parts::Json::array();
    for (const auto& [value, index] : doubt.others) {
        states.push_back(!value ? parts::Json{{"deleted", true}}
                         : masksValue(doubt.key, *value, arguments)
                             ? parts::Json{{"masked", true}}
                             : parts::Json{{"value", printedBytes(*value, arguments)}});
        parts::addUnlessZero(states.back(), "index", index);
    }
    if (doubt.mayBeUnknown) states.push_back({{"value_unknown", true}});
    return states;
}

void DoubtPrinter::add(const inspect::KeyDoubt& doubt) {
    if (!m_keys.insert(doubt.key).second) return;
    if (m_arguments.json)
        m_json += (m_json.empty() ? "" : ",") + jsonText({{"key", printedBytes(doubt.key, m_arguments)},
                                                          {"key_text", base::byteText(doubt.key)},
                                                          {"other_values", otherValuesJson(doubt, m_arguments)}});
    else if (m_keys.size() <= kMaxDoubtLines)
        printNote("Doubtful: " + base::byteText(doubt.key) + " could also be " +
                  inspect::otherStatesText(doubt).english());
}

base::Status DoubtPrinter::addAll(const inspect::OfflineStore& store, const inspect::RangeQuery& query) {
    return inspect::visitDoubtsAt(store, query, [this](const inspect::KeyDoubt& doubt) { add(doubt); });
}

base::Status DoubtPrinter::addAllRevisions(const inspect::OfflineStore& store, const inspect::RangeQuery& query) {
    if (auto added = addAll(store, query); !added) return added;
    for (const inspect::KeyDoubt& doubt : inspect::contradictionsIn(store, {query.key, query.rangeEnd})) add(doubt);
    return {};
}

std::string DoubtPrinter::finish() const {
    if (!m_arguments.json && m_keys.size() > kMaxDoubtLines)
        printNote("Warning: " + std::to_string(m_keys.size() - kMaxDoubtLines) +
                  " more keys are doubtful; -w json lists them all");
    return m_json.empty() ? "" : ",\"doubtful_keys\":[" + m_json + "]";
}

}  // namespace raftarium::tools::db
