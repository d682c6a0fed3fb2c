// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// LatestTask runs background work of which only the newest result matters. Use it on the GUI thread.
#pragma once

#include "gui/session/models/on_pool.h"

namespace raftarium::gui {

class LatestTask {
public:
    using Ticket = std::weak_ptr<void>;

    // Like onPool(), but `done` is not called after cancel() or a later run().
    template <typename Work, typename Done>
    void run(QObject* receiver, Work work, Done done) {
        cancel();
        onPool(receiver, std::move(work), [current = ticket(), done = std::move(done)](auto result) {
            if (!current.expired()) done(std::move(result));
        });
    }
    void cancel() { m_token = std::make_shared<bool>(); }
    // A ticket expires with the next cancel() or run(). It serves work that must be cleaned up even if it is outdated.
    Ticket ticket() const { return m_token; }

private:
    std::shared_ptr<void> m_token = std::make_shared<bool>();
};

}  // namespace raftarium::gui
