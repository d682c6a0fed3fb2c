// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// The stage: nodes, links, walls, messages, clients, as one drawing; what is said about them and where; and what is
// under the pointer.
#pragma once

#include "gui/models/followed_session.h"
#include "gui/stage/glide.h"
#include "gui/stage/seen_signs.h"
#include "gui/stage/stage_card.h"
#include "gui/stage/stage_frame.h"
#include "gui/stage/stage_model.h"
#include "gui/stage/stage_notes.h"
#include "gui/theme/shape_item.h"

#include <QStringList>
#include <QVariant>

#include <map>
#include <utility>
#include <vector>

namespace raftarium::gui {

// The base is named in full for the tools that read the types of QML: they do not look into namespaces for it.
class StageItem : public raftarium::gui::ShapeItem {
    Q_OBJECT
    QML_ELEMENT
    Q_PROPERTY(raftarium::gui::Session* session READ session WRITE setSession NOTIFY sessionChanged REQUIRED)
    Q_PROPERTY(raftarium::gui::StageModel* labels READ labels CONSTANT)
    Q_PROPERTY(qreal discRadius READ discRadius NOTIFY layoutChanged)
    Q_PROPERTY(qreal ringRadius READ ringRadius NOTIFY layoutChanged)
    // Kept free: at the top left for the switches, at the foot for the legend.
    Q_PROPERTY(QSizeF corner MEMBER m_corner NOTIFY roomChanged)
    Q_PROPERTY(qreal bottomReserve MEMBER m_bottomReserve NOTIFY roomChanged)
    Q_PROPERTY(int messageFocus READ messageFocus WRITE setMessageFocus NOTIFY messageFocusChanged)  // a MessageFocus
    // What the picture leaves out or adds: "values" in the cells and on messages, the "value" in the discs, a "sheet"
    // without anything beside it, "quiet": no election rings.
    Q_PROPERTY(QStringList looks READ looks WRITE setLooks NOTIFY looksChanged)
    Q_PROPERTY(bool logsFolded READ logsFolded NOTIFY looksChanged)  // they do not fill their strips
    Q_PROPERTY(bool valueShown READ valueShown NOTIFY looksChanged)
    Q_PROPERTY(int textSize READ textSize NOTIFY layoutChanged)  // of what is written on the stage
    Q_PROPERTY(bool divided READ divided NOTIFY sceneChanged)
    Q_PROPERTY(QVariantList notes READ notes NOTIFY notesChanged)  // see stage_notes.h
    Q_PROPERTY(QVariantMap card READ card NOTIFY cardChanged)      // see stage_card.h
    Q_PROPERTY(QStringList kinds READ kinds NOTIFY kindsChanged)   // what the legend explains
    // How slow it must be for messages to be seen; 0 if they can be.
    Q_PROPERTY(qreal slowMotion READ slowMotion NOTIFY slowMotionChanged)

public:
    explicit StageItem(QQuickItem* parent = nullptr);

    Session* session() const { return m_session; }
    void setSession(Session* session);
    StageModel* labels() { return &m_labels; }
    qreal discRadius() const { return m_layout.discRadius; }
    qreal ringRadius() const { return m_layout.ringRadius; }
    int messageFocus() const { return static_cast<int>(m_frame.focus); }
    void setMessageFocus(int focus);
    const QStringList& looks() const { return m_looks; }
    void setLooks(const QStringList& looks);
    bool logsFolded() const { return m_frame.looks.values || m_frame.looks.ballots; }
    bool valueShown() const { return m_frame.looks.discValue; }
    int textSize() const { return m_layout.text; }
    bool divided() const { return !m_frame.walls.empty(); }
    QVariantList notes() const { return m_notes.list(); }
    QVariantMap card() const { return m_card.shown(); }
    QStringList kinds() const { return m_signs.names(); }
    qreal slowMotion() const { return m_slowMotion; }
    const StageLayout& layout() const { return m_layout; }

    // Under the pointer: {kind: "node"|"message"|"cell"|"link"|"wall"|"", text: what it is, ...}.
    Q_INVOKABLE QVariantMap at(qreal x, qreal y) const;
    Q_INVOKABLE void hover(qreal x, qreal y);
    Q_INVOKABLE void select(qreal x, qreal y);  // the message or entry there; nothing there: nothing is selected
    Q_INVOKABLE void resolve(const QString& how) { m_card.resolve(how, *m_session); }  // deliver, drop, duplicate
    Q_INVOKABLE void stroke(qreal x, qreal y);  // one more point of the wall being drawn
    Q_INVOKABLE QVariantList endStroke();       // groups of names; empty if it separates nothing
    Q_INVOKABLE QPointF centreOf(const QString& name) const;
    // {cutOff: no message from or to it passes, faulty: something is done to one of its links}
    Q_INVOKABLE QVariantMap linksOf(const QString& name) const;

signals:
    void sessionChanged();
    void layoutChanged();
    void roomChanged();
    void messageFocusChanged();
    void looksChanged();
    void sceneChanged();
    void notesChanged();
    void cardChanged();
    void kindsChanged();
    void slowMotionChanged();

protected:
    void draw(ShapeList& shapes) override;
    void geometryChange(const QRectF& now, const QRectF& before) override;
    void itemChange(ItemChange change, const ItemChangeData& data) override;

private:
    void frame();
    void relayout();
    void takeSession();
    void takeFlights();
    void takeValues();
    void takeElection();
    void takeScriptedVotes();
    void takeWalls();
    void tell();
    QVariantMap cellAt(QPointF point) const;
    QVariantMap linkAt(QPointF point) const;
    QString nameAt(std::size_t place) const;

    FollowedSession m_session;
    StageModel m_labels;
    StageLayout m_layout;  // where nodes are going to stand
    StageLayout m_shown;   // where they are drawn now
    Glide m_glide;
    StageFrame m_frame;
    StageNotes m_notes;
    StageCard m_card;
    std::vector<QPointF> m_stroke;
    QStringList m_looks;
    struct Value {
        QString said;
        observe::TimeNs sinceNs = 0;
    };
    std::map<observe::NodeId, Value> m_values;
    observe::TimeNs m_valuesNs = 0;                        // when they were looked at
    std::pair<std::uint64_t, observe::TimeNs> m_election;  // the term of the latest that was seen, and its end
    QSizeF m_corner{0, 0};
    qreal m_bottomReserve = 0, m_slowMotion = 0;
    std::size_t m_laidOut = 0;  // one more than the nodes it is laid out for; 0 = not at all
    SeenSigns m_signs;
};

}  // namespace raftarium::gui
