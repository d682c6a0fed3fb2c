// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These functions produce the text that several parts of the Store view share.
#pragma once

#include "gui/kit/canvas/size_text.h"
#include "gui/views/store/store_canvas.h"

namespace raftarium::gui::storeview {

QString keyText(std::string_view key);
// A value that is large or redacted is shown as its size.
QString valueText(std::string_view value, std::uint32_t size);
QString assignmentText(const observe::StoreRow& row);  // "x = a"
QString revisionText(observe::RevisionRef revision);   // "5.1"
QString rowTooltip(const observe::StoreRow& row);
QString leaseName(std::int64_t id);

QString readRequestText(const observe::KeyRead& read);
QString readResponseText(const observe::KeyRead& read);
std::int64_t revisionRead(const observe::KeyRead& read);
bool isRejected(const observe::KeyRead& read);

struct LeaseTime {
    QString text;  // "42 s left" on the leader, and the granted TTL on other nodes
    qreal share = 1;
    bool counting = false;
};
LeaseTime leaseTime(const ViewInput& input, const observe::NodeState& node, const observe::Lease& lease);

}  // namespace raftarium::gui::storeview
