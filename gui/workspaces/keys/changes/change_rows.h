// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// ChangeRows is the list model of a ChangeListing, with its check boxes. It reads values only for the rows in view.
#pragma once

#include "cluster/inspect/history/change_listing.h"
#include "gui/session/models/latest_task.h"
#include "gui/session/models/row_model.h"

#include <QTimer>

#include <set>

namespace raftarium::gui {

struct ChangeRow {
    Q_GADGET
    QML_VALUE_TYPE(changeRow)
    Q_PROPERTY(QString sign MEMBER sign CONSTANT)
    Q_PROPERTY(QString name MEMBER name CONSTANT)
    Q_PROPERTY(QString summary MEMBER summary CONSTANT)
    Q_PROPERTY(QString writer MEMBER writer CONSTANT)
    Q_PROPERTY(QString revision MEMBER revision CONSTANT)
    Q_PROPERTY(QString badge MEMBER badge CONSTANT)
    Q_PROPERTY(bool heading MEMBER heading CONSTANT)
    Q_PROPERTY(bool checked MEMBER checked CONSTANT)
    Q_PROPERTY(bool partly MEMBER partly CONSTANT)
    Q_PROPERTY(bool checkable MEMBER checkable CONSTANT)
    Q_PROPERTY(bool doubtful MEMBER doubtful CONSTANT)

public:
    QString sign{}, name{}, summary{}, writer{}, revision{}, badge{};
    bool heading = false, checked = false, partly = false, checkable = false, doubtful = false;
    friend bool operator==(const ChangeRow&, const ChangeRow&) = default;
};

class ChangeRows : public raftarium::gui::Rows {
    Q_OBJECT
    QML_ELEMENT
    QML_UNCREATABLE("belongs to a ChangeList")
    Q_PROPERTY(int selectedCount READ selectedCount NOTIFY selectionChanged)

public:
    explicit ChangeRows(QObject* parent);

    int rowCount(const QModelIndex& parent = {}) const override {
        return parent.isValid() ? 0 : static_cast<int>(m_listing->rows.size());
    }
    QVariant data(const QModelIndex& index, int role) const override;
    QHash<int, QByteArray> roleNames() const override { return {{kWholeRow, "row"}}; }

    void show(std::shared_ptr<const inspect::ChangeListing> listing);  // keys that it does not list are deselected
    const std::shared_ptr<const inspect::ChangeListing>& listing() const { return m_listing; }
    const inspect::KeyChange* changeAt(int row) const;  // null for a heading
    int selectedCount() const { return static_cast<int>(m_selected.size()); }
    const std::vector<std::uint32_t>& selected() const { return m_selected; }  // ascending positions in the set

    // A heading, or -1 for all rows, selects only the changes that are certain.
    Q_INVOKABLE void toggle(int row);

    static QString countsText(const inspect::ChangeListing::Counts& counts);
    static QString writerText(const inspect::KeyChange& change, const inspect::ChangeDetails& details, bool brief);

signals:
    void selectionChanged();

private:
    using Details = std::map<int, std::pair<QString, QString>>;  // the summary and the writer, by row

    ChangeRow headingRow(std::size_t row) const;
    int checkedIn(std::size_t first, std::size_t end) const;
    void readDetails();
    void publishSelection();

    std::shared_ptr<const inspect::ChangeListing> m_listing = std::make_shared<inspect::ChangeListing>();
    std::string m_checked;  // a flag for each change in the set
    std::vector<std::uint32_t> m_selected;
    Details m_details;
    mutable std::set<int> m_wanted;
    mutable QTimer m_readSoon;
    LatestTask m_read;
};

}  // namespace raftarium::gui
