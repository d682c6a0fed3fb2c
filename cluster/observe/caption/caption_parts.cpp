// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/observe/caption/caption_parts.h"

#include "cluster/telemetry/operation_text.h"

#include <algorithm>

namespace raftarium::observe::captions {

base::TextValue nameList(const ClusterState& state, std::vector<NodeId> ids) {
    std::ranges::sort(ids, {}, [&state](NodeId id) { return state.nameOf(id); });
    base::TextValue list = ids.empty() ? std::string() : state.nameOf(ids.front());
    for (std::size_t i = 1; i < ids.size(); ++i)
        list = base::Text{
            i + 1 < ids.size() ? RAFTARIUM_TEXT("NameList", "{0}, {1}") : RAFTARIUM_TEXT("NameList", "{0} and {1}"),
            {list, state.nameOf(ids[i])}};
    return list;
}

base::TextValue writeText(const Operation& operation) {
    if (operation.kind == OperationKind::put) return assignmentText(operation);
    if (const BasicOperation* const put = lockPutOf(operation))
        return base::Text{RAFTARIUM_TEXT("Caption", "the conditional write {0}"), {assignmentText(*put)}};
    if (operation.kind == OperationKind::txn) return base::Text{RAFTARIUM_TEXT("Caption", "a transaction"), {}};
    return summaryOf(operation);
}

}  // namespace raftarium::observe::captions
