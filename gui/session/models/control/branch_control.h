// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// BranchControl lists the branches of a rewindable cluster under their titles, and renames and deletes them. It is used
// on the GUI thread. RewindControl provides the branches and goes back to them, and SecondCluster shows them.
#pragma once

#include "cluster/control/controller.h"
#include "gui/session/models/row_model.h"

#include <QObject>
#include <QtQml/qqmlregistration.h>

#include <functional>
#include <memory>

namespace raftarium::gui {

class Actions;
class RewindControl;

struct BranchRow {
    Q_GADGET
    QML_VALUE_TYPE(branchRow)
    Q_PROPERTY(int number MEMBER number CONSTANT)
    Q_PROPERTY(QString title MEMBER title CONSTANT)

public:
    int number = 0;
    QString title;  // elided for a menu
    int key() const { return number; }
    friend bool operator==(const BranchRow&, const BranchRow&) = default;
};

class BranchControl : public QObject {
    Q_OBJECT
    QML_ELEMENT
    QML_UNCREATABLE("belongs to the session")
    Q_PROPERTY(raftarium::gui::Rows* rows READ rows CONSTANT)
    // These two are the label and the hint of a control that calls RewindControl::goTo().
    Q_PROPERTY(QString goToText READ goToText NOTIFY changed)
    Q_PROPERTY(QString goToHint READ goToHint NOTIFY changed)

public:
    BranchControl(const RewindControl& rewind, Actions& actions);

    void setCluster(std::shared_ptr<control::Cluster> cluster);  // null if there is none

    Rows* rows() { return &m_rows; }
    QString goToText() const;
    QString goToHint() const;
    const control::Branch* branch(int number) const;  // null if there is no such branch
    bool sharesPastWith(int number) const;            // false for a branch of an earlier session

    // Titles are one line of plain text in the user's language. They are empty if there is no such branch.
    Q_INVOKABLE QList<int> numbers() const;
    Q_INVOKABLE QString titleOf(int number) const;  // "Branch 1: n3 timed out first"
    QString elidedTitleOf(int number, int maxWidthInEm) const;
    QString currentRunTitle(int comparedWith) const;
    Q_INVOKABLE QString automaticTitleOf(int number) const;  // "n3 timed out first"
    Q_INVOKABLE QString customTitleOf(int number) const;

    Q_INVOKABLE void replay(int number) { emit replayRequested(number); }
    Q_INVOKABLE void compare(int number) { emit compareRequested(number); }
    Q_INVOKABLE void askRename(int number) { emit renameRequested(number); }
    Q_INVOKABLE void rename(int number, const QString& title);  // an empty title restores the automatic one
    Q_INVOKABLE void askDelete(int number) { emit deleteConfirmationRequested(number); }
    Q_INVOKABLE void deleteBranch(int number);

signals:
    void changed();  // the branches, their titles or the language
    void replayRequested(int number);
    void compareRequested(int number);
    void renameRequested(int number);
    void deleteConfirmationRequested(int number);

private:
    void refresh();
    void runInBackground(std::function<base::Status(control::Cluster&)> work);

    const RewindControl& m_rewind;
    Actions& m_actions;
    std::shared_ptr<control::Cluster> m_cluster;
    RowModel<BranchRow> m_rows;
};

}  // namespace raftarium::gui
