// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// Named places in time, set by a person. They are kept with the recording. Lives on the GUI thread.
#pragma once

#include "cluster/observe/event.h"

#include <QObject>
#include <QString>
#include <QtQml/qqmlregistration.h>

#include <string>
#include <utility>
#include <vector>

namespace raftarium::gui {

class Marks : public QObject {
    Q_OBJECT
    QML_ELEMENT
    QML_UNCREATABLE("belongs to the session")
    Q_PROPERTY(int count READ count NOTIFY changed)

public:
    struct Mark {
        observe::TimeNs atNs = 0;
        QString name;
    };
    // As a recording has them: one that comes later at the same time replaces the first, and one without a name takes
    // it away.
    using Recorded = std::vector<std::pair<observe::TimeNs, std::string>>;

    using QObject::QObject;

    void open(const Recorded& recorded);
    void add(const Recorded& recorded);                       // more of the same recording
    const std::vector<Mark>& all() const { return m_marks; }  // in the order of time
    int count() const { return static_cast<int>(m_marks.size()); }

    // Sets a mark, or names the one that is there. Without a name: a number that is free.
    Q_INVOKABLE void set(qint64 atNs, const QString& name = {});
    Q_INVOKABLE void remove(qint64 atNs);
    Q_INVOKABLE QString nameAt(qint64 atNs) const;  // empty: there is none
    // Time of the nearest mark after (1) or before (-1) `atNs`; -1 if there is none.
    Q_INVOKABLE qint64 beside(qint64 atNs, int direction) const;

signals:
    void changed();
    void written(qint64 atNs, const QString& name);  // for the recording

private:
    std::vector<Mark>::iterator placeOf(observe::TimeNs atNs);
    void put(observe::TimeNs atNs, const QString& name);

    std::vector<Mark> m_marks;
};

}  // namespace raftarium::gui
