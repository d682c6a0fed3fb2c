// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// Each session has one HashRequest, which connects the header's button to the monitor of the open cluster.
#pragma once

#include "cluster/control/feed/store_monitor.h"

#include <QObject>

#include <memory>

namespace raftarium::gui {

class SessionHashRequest : public QObject {
    Q_OBJECT

public:
    using QObject::QObject;

    // Call this on the GUI thread.
    static std::shared_ptr<control::HashRequest> of(QObject* session) {
        const auto* existing = session->findChild<SessionHashRequest*>(QString(), Qt::FindDirectChildrenOnly);
        return (existing != nullptr ? existing : new SessionHashRequest(session))->m_request;
    }

private:
    const std::shared_ptr<control::HashRequest> m_request = std::make_shared<control::HashRequest>();
};

}  // namespace raftarium::gui
