// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// RowWindow is the scroll position of a list that shows whole rows. The panes create only the rows inside it, because
// the pixel coordinates of a ListView lose precision with millions of rows.
#pragma once

#include <QObject>
#include <QtQml/qqmlregistration.h>

#include <algorithm>

namespace raftarium::gui {

class RowWindow : public QObject {
    Q_OBJECT
    QML_ELEMENT
    QML_UNCREATABLE("belongs to a list")
    Q_PROPERTY(int count READ count NOTIFY countChanged)            // of all rows
    Q_PROPERTY(int first READ first WRITE setFirst NOTIFY changed)  // the row at the top
    Q_PROPERTY(int size READ size WRITE setSize NOTIFY changed)     // the number of rows that fit

public:
    using QObject::QObject;

    int count() const { return m_count; }
    int first() const { return m_first; }
    int size() const { return m_size; }
    int end() const { return std::min(m_count, m_first + m_size); }

    void setFirst(int first) { update(m_count, first, m_size); }
    void setSize(int size) {
        const bool wasAtEnd = end() == m_count;
        update(m_count, m_first, std::max(1, size));
        emit resized(wasAtEnd);
    }
    void setCount(int count, bool followEnd = false) {
        update(count, followEnd && end() == m_count ? count : m_first, m_size);
    }
    // Scrolls by one row to reach a neighbor of the visible rows, and centers any row that is farther away.
    void reveal(int row) {
        if (row < m_first) setFirst(row == m_first - 1 ? row : row - m_size / 2);
        if (row >= end()) setFirst(row == end() ? m_first + 1 : row - m_size / 2);
    }

signals:
    void changed();
    void countChanged();
    void resized(bool wasAtEnd);

private:
    void update(int count, int first, int size) {
        first = std::clamp(first, 0, std::max(0, count - size));
        if (count == m_count && first == m_first && size == m_size) return;
        const bool isRecounted = count != m_count;
        m_count = count;
        m_first = first;
        m_size = size;
        emit changed();
        if (isRecounted) emit countChanged();
    }

    int m_count = 0, m_first = 0, m_size = 10;
};

}  // namespace raftarium::gui
