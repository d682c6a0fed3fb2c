// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// What is said of each node on the stage, a row per node, in QML's texts. They seldom change; what does with every
// frame is drawn with the shapes. Refreshed once a frame; only rows that changed are announced.
#pragma once

#include "gui/models/node_process.h"
#include "gui/models/session.h"
#include "gui/stage/stage_frame.h"
#include "gui/theme/palette.h"

#include <QAbstractListModel>
#include <QColor>
#include <QtQml/qqmlregistration.h>

#include <vector>

namespace raftarium::gui {

class StageModel : public QAbstractListModel {
    Q_OBJECT
    QML_ANONYMOUS

public:
    enum Roles {
        NameRole = Qt::UserRole,
        CentreRole,
        WordsRole,
        TermTextRole,
        InkRole,
        LineRole,
        DimRole,
        AlarmedRole,
        ProcessRole,
        RoleRole,
        DescriptionRole,
        DiscNameRole,
    };
    struct Row {
        QString name;
        QPointF centre;
        QRectF words;
        QString termText, line;
        QColor ink;
        bool dim = false, alarmed = false;
        NodeProcess::State process = NodeProcess::Running;
        QString role;
        QString reason;    // why it is stopped
        QString discName;  // the name, shortened to fit the disc
        QString details;   // of a node that runs etcd
        friend bool operator==(const Row&, const Row&) = default;
    };

    explicit StageModel(QObject* parent = nullptr) : QAbstractListModel(parent) {}
    int rowCount(const QModelIndex& parent = {}) const override;
    QVariant data(const QModelIndex& index, int role) const override;
    QHash<int, QByteArray> roleNames() const override;

    void refresh(const Session& session, const StageLayout& layout, const Palette& palette,
                 const StageLooks& looks = {});
    // {process, role, line} of a node, by name.
    Q_INVOKABLE QVariant named(const QString& name) const;
    const std::vector<Row>& rows() const { return m_rows; }

private:
    std::vector<Row> m_rows;
};

}  // namespace raftarium::gui
