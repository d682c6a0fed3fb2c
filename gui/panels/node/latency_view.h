// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// How fast the selected member writes to its disk and applies entries, in the minute before the playhead: the numbers
// beside the plots, and their bars.
#pragma once

#include "gui/panels/node/latency_window.h"
#include "gui/session/widgets/playhead_follower.h"

#include <QVariantList>

namespace raftarium::gui {

// The base is named in full for the tools that read the types of QML: they do not look into namespaces for it.
class LatencyView : public raftarium::gui::PlayheadFollower {
    Q_OBJECT
    QML_ELEMENT
    // {any, median, high (texts), line (the height of `high`, 0 to 1), bars: [{x, height, over}]}; all in shares of the
    // plot's width and height. `high`: what 99 % of them do not pass; `over`: one that does.
    Q_PROPERTY(QVariantMap syncs READ syncs NOTIFY changed)
    Q_PROPERTY(QVariantMap applies READ applies NOTIFY changed)
    Q_PROPERTY(QString spanText READ spanText NOTIFY changed)  // how long the plots are

public:
    using PlayheadFollower::PlayheadFollower;

    QVariantMap syncs() const { return m_syncs; }
    QVariantMap applies() const { return m_applies; }
    QString spanText() const { return m_spanText; }

signals:
    void changed();

protected:
    void refresh() override;
    void opened(Session* session) override;

private:
    LatencyWindow m_window;
    QVariantMap m_syncs, m_applies;
    QString m_spanText;
};

}  // namespace raftarium::gui
