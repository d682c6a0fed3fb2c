// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/inspect/history/doubt_text.h"

#include "cluster/common/base/binary_size.h"
#include "cluster/common/base/byte_text.h"
#include "cluster/inspect/history/usage_report.h"
#include "cluster/inspect/values/secrets.h"

namespace raftarium::inspect {

base::Text otherStatesText(const KeyDoubt& doubt) {
    constexpr std::size_t kMaxStates = 20, kMaxValueBytes = 100;
    std::vector<base::Text> states;
    for (std::size_t i = 0; i < std::min(doubt.others.size(), kMaxStates); ++i) {
        const auto& [value, index] = doubt.others[i];
        base::Text text{RAFTARIUM_TEXT("History", "absent"), {}};
        if (value && isShownAsText(doubt.key, *value))
            text = {RAFTARIUM_TEXT("History", "\"{0}\""), {base::byteTextEnds(*value, kMaxValueBytes)}};
        else if (value)
            text = {RAFTARIUM_TEXT("History", "another version ({0})"), {base::binarySize(value->size())}};
        states.push_back(index == 0 ? text
                                    : base::Text{RAFTARIUM_TEXT("History", "{0} (WAL entry {1})"), {text, index}});
    }
    if (doubt.others.size() > kMaxStates)
        states.push_back({RAFTARIUM_TEXT("History", "one of {0} older values"), {doubt.others.size() - kMaxStates}});
    if (doubt.mayBeUnknown || states.empty())
        states.push_back({RAFTARIUM_TEXT("History", "something that the files do not show"), {}});

    base::Text list = states.front();
    for (std::size_t i = 1; i < states.size(); ++i)
        list = {i + 1 < states.size() ? RAFTARIUM_TEXT("History", "{0}, {1}") : RAFTARIUM_TEXT("History", "{0} or {1}"),
                {list, states[i]}};
    return list;
}

bool listsLatestDoubts(const base::Text& caveat) {
    return caveat.pattern == RAFTARIUM_TEXT("Offline", "The value of {0} of the keys is doubtful: {1}");
}

std::vector<base::Text> storeDoubts(const OfflineInfo& info) {
    std::vector<base::Text> doubts = info.caveats;
    std::erase_if(doubts, [](const base::Text& caveat) {
        return listsLatestDoubts(caveat) ||
               caveat.pattern ==
                   RAFTARIUM_TEXT("Offline",
                                  "Whether the request at index {0} takes effect depends on etcd’s release, so "
                                  "keys and revisions from there on may differ from etcd’s.");
    });
    return doubts;
}

base::Text snapshotLosesDoubtsText() {
    return {RAFTARIUM_TEXT("History",
                           "A snapshot cannot mark keys as doubtful. It has a guess for each of them, which looks "
                           "certain after a restore, so keep the list of these keys."),
            {}};
}

}  // namespace raftarium::inspect
