// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// ChangeList finds the keys that changed between revisions A and B, and reads the values of the current one.
#pragma once

#include "gui/workspaces/keys/changes/change_rows.h"
#include "gui/workspaces/keys/source/history_model.h"
#include "gui/workspaces/keys/value/value_pair.h"

namespace raftarium::gui {

class ChangeList : public raftarium::gui::HistoryModel {
    Q_OBJECT
    QML_ELEMENT
    Q_PROPERTY(double from MEMBER m_from NOTIFY filterChanged)  // 0 for the oldest known revision
    Q_PROPERTY(double to MEMBER m_to NOTIFY filterChanged)      // 0 for the latest
    Q_PROPERTY(QByteArray prefix MEMBER m_prefix NOTIFY filterChanged)
    Q_PROPERTY(QString text MEMBER m_text NOTIFY filterChanged)
    Q_PROPERTY(bool onlyDeleted MEMBER m_onlyDeleted NOTIFY filterChanged)
    Q_PROPERTY(bool hideLeases MEMBER m_hideLeases NOTIFY filterChanged)
    Q_PROPERTY(bool hideEvents MEMBER m_hideEvents NOTIFY filterChanged)
    Q_PROPERTY(QString prefixText READ prefixText NOTIFY filterChanged)

    Q_PROPERTY(double a READ a NOTIFY changed)
    Q_PROPERTY(double b READ b NOTIFY changed)
    Q_PROPERTY(bool ready READ ready NOTIFY changed)
    Q_PROPERTY(QString error READ error NOTIFY changed)
    Q_PROPERTY(QString summary READ summary NOTIFY changed)
    Q_PROPERTY(QStringList notes READ notes NOTIFY changed)
    Q_PROPERTY(int leases READ leases NOTIFY changed)
    Q_PROPERTY(int events READ events NOTIFY changed)
    Q_PROPERTY(bool kubernetes READ kubernetes NOTIFY changed)
    // The stretches of the history, each with from, to, title and source. It is empty if two files are compared.
    Q_PROPERTY(QVariantList spans READ spans NOTIFY changed)
    Q_PROPERTY(raftarium::gui::ChangeRows* rows READ rows CONSTANT)
    Q_PROPERTY(int current READ current WRITE setCurrent NOTIFY currentChanged)
    Q_PROPERTY(raftarium::gui::ValuePair pair READ pair NOTIFY pairChanged)

public:
    explicit ChangeList(QObject* parent = nullptr);

    QString prefixText() const;
    double a() const;
    double b() const;
    bool ready() const { return listing()->set != nullptr; }
    QString error() const { return m_error; }
    QString summary() const { return ChangeRows::countsText(listing()->counts); }
    QStringList notes() const;
    int leases() const { return listing()->leases; }
    int events() const { return listing()->events; }
    bool kubernetes() const { return listing()->kubernetes; }
    QVariantList spans() const;
    ChangeRows* rows() { return &m_rows; }
    int current() const { return m_current; }
    void setCurrent(int row);
    ValuePair pair() const { return m_pair; }
    const std::shared_ptr<const inspect::ChangeListing>& listing() const { return m_rows.listing(); }

signals:
    void filterChanged();
    void changed();
    void currentChanged();
    void pairChanged();

private:
    using Listed = base::Result<std::shared_ptr<const inspect::ChangeListing>>;
    static ValuePair pairOf(const inspect::ChangeSet& set, const inspect::KeyChange& change);
    void compute() override;
    void show(const Listed& listed);

    double m_from = 0, m_to = 0;
    QByteArray m_prefix;
    QString m_text, m_error;
    bool m_onlyDeleted = false, m_hideLeases = true, m_hideEvents = true;
    ChangeRows m_rows{this};
    int m_current = -1;
    ValuePair m_pair;
    LatestTask m_pairRead;
};

}  // namespace raftarium::gui
