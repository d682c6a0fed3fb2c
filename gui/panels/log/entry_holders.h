// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// Who has a log entry: a cell for each member, which looks as everywhere (gui/kit/glyphs/entry_cell.h).
#pragma once

#include "gui/kit/theme/shape_item.h"

#include <QtQml/qqmlregistration.h>

namespace raftarium::gui {

class EntryHolders : public raftarium::gui::ShapeItem {
    Q_OBJECT
    QML_ELEMENT
    // A letter for each member, in the order of names: '.' missing, '-' compacted, 'l' in its log, 'd' on its disk, 'c'
    // committed there, 'a' applied there, 'x' it has another entry at this index, '?' unknown.
    Q_PROPERTY(QString holders READ holders WRITE setHolders NOTIFY changed)
    Q_PROPERTY(double term READ term WRITE setTerm NOTIFY changed)

public:
    explicit EntryHolders(QQuickItem* parent = nullptr);
    QString holders() const { return m_holders; }
    void setHolders(const QString& holders);
    double term() const { return m_term; }
    void setTerm(double term);

signals:
    void changed();

protected:
    void draw(ShapeList& shapes) override;

private:
    QString m_holders;
    double m_term = 0;
};

}  // namespace raftarium::gui
