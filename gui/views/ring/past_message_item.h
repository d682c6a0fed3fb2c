// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// The message that belongs to what is selected, once it flies no more: a dotted way with its glyph, and when it was
// sent. While it flies, the stage itself shows it.
#pragma once

#include "gui/kit/theme/shape_item.h"
#include "gui/session/models/session_item.h"
#include "gui/views/ring/stage_item.h"

#include <QPointer>

namespace raftarium::gui {

class PastMessageItem : public raftarium::gui::SessionItem {
    Q_OBJECT
    QML_ELEMENT
    Q_PROPERTY(raftarium::gui::StageItem* scene READ scene WRITE setScene NOTIFY sceneChanged REQUIRED)
    Q_PROPERTY(QString text READ text NOTIFY told)  // empty: nothing is drawn
    Q_PROPERTY(QRectF textPlace READ textPlace NOTIFY told)

public:
    using SessionItem::SessionItem;
    StageItem* scene() const { return m_scene; }
    void setScene(StageItem* scene);
    QString text() const { return m_text; }
    QRectF textPlace() const { return m_textPlace; }

signals:
    void sceneChanged();
    void told();

protected:
    void draw(ShapeList& shapes) override;

private:
    void followSession() override;
    void frame();
    bool coversNote() const;
    QString say(const observe::Flight& flight) const;
    int placeOf(observe::NodeId id) const;

    QPointer<StageItem> m_scene;
    std::optional<observe::Flight> m_flight;  // that is drawn
    QPointF m_from, m_to;
    QString m_text;
    QString m_placedText;  // a place was sought for it in the present layout
    observe::TimeNs m_selectedNs = 0;
    QRectF m_textPlace;
};

}  // namespace raftarium::gui
