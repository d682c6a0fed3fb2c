// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// The one thing that is selected in the whole window (besides the member, which the roster has): a message, a log
// entry, a WAL record, a revision, a watch event, a client's call or another event. Whatever shows it marks it, also
// under its other names (cross_links.h). It stays when the playhead moves. GUI thread.
#pragma once

#include "cluster/observe/subject.h"

#include <QByteArray>
#include <QObject>
#include <QString>
#include <QtQml/qqmlregistration.h>

#include <functional>
#include <optional>
#include <utility>

namespace raftarium::gui {

class Selection : public QObject {
    Q_OBJECT
    QML_ELEMENT
    QML_UNCREATABLE("belongs to the session")
    Q_PROPERTY(bool any READ any NOTIFY changed)

public:
    using QObject::QObject;

    const observe::Subject& subject() const { return m_subject; }
    bool any() const { return m_subject.index() != 0; }
    void select(observe::Subject subject) {
        if (subject == m_subject) return;
        m_subject = std::move(subject);
        m_keyRequest.reset();
        emit changed();
    }
    Q_INVOKABLE void clear() { select({}); }
    Q_INVOKABLE void selectEntry(qint64 index, qint64 term) {
        select(observe::EntryRef{static_cast<std::uint64_t>(index), static_cast<std::uint64_t>(term)});
    }
    Q_INVOKABLE void selectRevision(qint64 main, qint64 sub = 0) { select(observe::RevisionRef{main, sub}); }
    // Asks the inspector to open a tab, as --tab names it. The tab shows what is selected.
    Q_INVOKABLE void openTab(const QString& tab) { emit tabAsked(tab); }
    // Switches the window to a workspace, as --workspace names it. The workspace shows what is selected.
    Q_INVOKABLE void openWorkspace(const QString& workspace) { emit workspaceRequested(workspace); }

    // A link asks Keys to show a change of the selected write, even if it has shown that write before.
    struct KeyRequest {
        QByteArray key;  // empty for any key that changed at the revision
        std::int64_t revision = 0;
    };
    void requestKey(KeyRequest request) { m_keyRequest = std::move(request); }
    std::optional<KeyRequest> takeKeyRequest() { return std::exchange(m_keyRequest, std::nullopt); }

    // A lesson's question can take a click on the stage as its answer, and then returns true. `node` may be 0.
    using Picker = std::function<bool(observe::NodeId node, const observe::Subject& subject)>;
    void setPicker(Picker picker) { m_picker = std::move(picker); }
    bool pick(observe::NodeId node, const observe::Subject& subject) const {
        return m_picker && m_picker(node, subject);
    }

signals:
    void changed();
    void tabAsked(const QString& tab);
    void workspaceRequested(const QString& workspace);

private:
    observe::Subject m_subject;
    std::optional<KeyRequest> m_keyRequest;
    Picker m_picker;
};

}  // namespace raftarium::gui
