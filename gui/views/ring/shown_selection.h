// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// SelectionDescriber describes the selected message or log entry as a card. A message's card lists what its receiver
// checks: predicted while the message is in flight, and as reported afterward.
#pragma once

#include "cluster/observe/rules/message_decision.h"
#include "gui/kit/canvas/card.h"
#include "gui/kit/canvas/stage_view.h"

#include <optional>
#include <tuple>

namespace raftarium::gui {

struct ShownSelection {
    Card card;
    std::optional<observe::Flight> flight{};  // nothing for an entry; `held` is as of the playhead
    bool isDelayed = false;                   // its link still has it, so it can be delivered or dropped in a pause
    std::vector<observe::ComparedEntry> compared{};
};

// Its only memory is a cache.
class SelectionDescriber {
public:
    std::optional<ShownSelection> describe(const ViewInput& input);

private:
    std::optional<observe::Flight> findFlight(const ViewInput& input, const observe::MessageKey& key);
    observe::MessageDecision decisionAbout(const ViewInput& input, const observe::Flight& flight);
    QString summaryOfEntry(const ViewInput& input, const observe::EntryRef& ref);

    std::optional<observe::EntryRef> m_entry;
    QString m_entrySummary;
    std::optional<observe::MessageKey> m_key;
    observe::TimeNs m_seenNs = 0;  // a time at which that message was in flight, or 0 if it was not found
    std::optional<std::tuple<observe::MessageKey, observe::TimeNs, observe::TimeNs>> m_reportKey;
    observe::MessageDecision m_report;
};

}  // namespace raftarium::gui
