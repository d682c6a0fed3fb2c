// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// The members of the cluster at the playhead, the change of them that is under way, and what stands against one. What a
// person does here acts on the cluster as it is now.
#pragma once

#include "gui/panels/members/member_rows.h"
#include "gui/panels/members/member_status_poller.h"
#include "gui/panels/members/membership.h"
#include "gui/panels/members/promotion.h"
#include "gui/panels/node/last_heard.h"
#include "gui/session/models/row_model.h"
#include "gui/session/widgets/playhead_follower.h"

namespace raftarium::gui {

// The base is named in full for the tools that read the types of QML: they do not look into namespaces for it.
class MembersView : public raftarium::gui::PlayheadFollower {
    Q_OBJECT
    QML_ELEMENT
    Q_PROPERTY(QString title READ title NOTIFY changed)            // what is changing, or how many vote
    Q_PROPERTY(bool joint READ joint NOTIFY changed)               // both groups decide
    Q_PROPERTY(double waitsFor READ waitsFor NOTIFY changed)       // the index of the entry that is on its way; 0: none
    Q_PROPERTY(raftarium::gui::Rows* groups READ groups CONSTANT)  // of VoterGroupItem: one, or two during a change
    Q_PROPERTY(raftarium::gui::Rows* steps READ steps CONSTANT)    // of ChangeStep
    Q_PROPERTY(raftarium::gui::Rows* rows READ rows CONSTANT)      // of MemberItem
    Q_PROPERTY(raftarium::gui::LearnerStatus learner READ learner NOTIFY changed)
    Q_PROPERTY(raftarium::gui::ChangeRefusal refusal READ refusal NOTIFY changed)
    Q_PROPERTY(QString waiting READ waiting NOTIFY changed)  // the learner that gets its vote when it is ready
    Q_PROPERTY(QString waitingText READ waitingText NOTIFY changed)
    Q_PROPERTY(QString whyNoVoter READ whyNoVoter NOTIFY changed)  // why none can be added now; empty: one can
    Q_PROPERTY(QString whyNoLearner READ whyNoLearner NOTIFY changed)

public:
    explicit MembersView(QObject* parent = nullptr);

    QString title() const { return m_now.title; }
    bool joint() const { return m_now.change.kind == MemberChange::Kind::joint; }
    double waitsFor() const { return static_cast<double>(m_now.change.index); }
    Rows* groups() { return &m_groups; }
    Rows* steps() { return &m_steps; }
    Rows* rows() { return &m_rows; }
    const std::vector<MemberItem>& lines() const { return m_rows.rows(); }
    const LearnerStatus& learner() const { return m_now.learner; }
    const ChangeRefusal& refusal() const { return m_refusal; }
    QString waiting() const { return m_promotion.learner(); }
    QString waitingText() const { return m_promotion.text(); }
    QString whyNoVoter() const { return m_now.whyNoVoter; }
    QString whyNoLearner() const { return m_now.whyNoLearner; }

    Q_INVOKABLE void add(bool learner);
    Q_INVOKABLE void promote(const QString& name);
    Q_INVOKABLE void promoteWhenReady(const QString& name);
    Q_INVOKABLE void cancelPromotion() { m_promotion.cancel(); }
    // Another port on which the others reach it; 0: one that is free.
    Q_INVOKABLE void movePeerPort(const QString& name, int port);
    Q_INVOKABLE QString moveCommand(const QString& name, int port) const;  // that does the same
    Q_INVOKABLE void forgetRefusal();

signals:
    void changed();

protected:
    void refresh() override;
    void opened(Session* session) override;

private:
    struct Shown {
        MemberChange change;
        QString title, whyNoVoter, whyNoLearner;
        LearnerStatus learner;
        friend bool operator==(const Shown&, const Shown&) = default;
    };
    QString nameOf(observe::NodeId id) const;
    VoterGroupItem groupOf(const VoterGroup& group, std::size_t place) const;
    MemberItem lineOf(const observe::Member& member, const LastHeard& heard) const;
    void heardAnswer(const control::Action& action, const Actions::Outcome& outcome);

    Promotion m_promotion;
    QMetaObject::Connection m_answers;
    Shown m_now;
    ChangeRefusal m_refusal;
    MemberStatusPoller m_statusPoller;
    RowModel<MemberItem> m_rows;
    RowModel<VoterGroupItem> m_groups;
    RowModel<ChangeStep> m_steps;
};

}  // namespace raftarium::gui
