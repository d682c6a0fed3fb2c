// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/observe/caption/caption_parts.h"

#include "cluster/telemetry/operation_text.h"

#include <algorithm>

namespace raftarium::observe::captions {

base::TextValue listOf(const std::vector<base::TextValue>& items) {
    base::TextValue list = items.empty() ? base::TextValue(std::string()) : items.front();
    for (std::size_t i = 1; i < items.size(); ++i)
        list = base::Text{
            i + 1 < items.size() ? RAFTARIUM_TEXT("NameList", "{0}, {1}") : RAFTARIUM_TEXT("NameList", "{0} and {1}"),
            {list, items[i]}};
    return list;
}

base::TextValue nameList(const ClusterState& state, std::vector<NodeId> ids) {
    std::ranges::sort(ids, {}, [&state](NodeId id) { return state.nameOf(id); });
    std::vector<base::TextValue> names;
    names.reserve(ids.size());
    for (const NodeId id : ids) names.emplace_back(state.nameOf(id));
    return listOf(names);
}

base::TextValue writeText(const Operation& operation) {
    if (operation.kind == OperationKind::put) return assignmentText(operation);
    if (const BasicOperation* const put = lockPutOf(operation))
        return base::Text{RAFTARIUM_TEXT("Caption", "the conditional write {0}"), {assignmentText(*put)}};
    if (operation.kind == OperationKind::txn) return base::Text{RAFTARIUM_TEXT("Caption", "a transaction"), {}};
    return summaryOf(operation);
}

}  // namespace raftarium::observe::captions
